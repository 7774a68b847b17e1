// A sweep chooses which committed rows of the app's outbox go to Sealpost, and in which order.
//
// Whichever row it chooses, it hands over all rows of that key, the oldest first. So no row overtakes one of its own
// key, whose first row decides the mail's content. Sweeps that overlap are harmless, so no row is claimed.

import { rangeOfRow } from './outbox-ids.js';
import { chunks, type Poster, SMALL_PAGE_ROWS } from './outbox-poster.js';
import { type Entry, type OutboxTable, PAGE_BYTES_PER_ROW, type PageRow } from './outbox-table.js';

/** As many rows as Sealpost takes in one request. */
const PAGE_ROWS_MAX = 100;
/** A younger row is probably being handed over by its own request, whose retries take about ten seconds. */
const LEFT_BEHIND_MS = 15_000;

export class Sweep {
  private readonly table: OutboxTable;
  private readonly poster: Poster;

  constructor(table: OutboxTable, poster: Poster) {
    this.table = table;
    this.poster = poster;
  }

  /** Takes a request's own rows, and then a few that others have left behind, for an app that seldom sweeps all. */
  async own(rows: { id: string }[]): Promise<void> {
    const missing = new Set(rows.map(({ id }) => id));
    for (const part of chunks(rows, PAGE_ROWS_MAX)) {
      for await (const page of this.pages(part)) {
        for (const { id } of page) missing.delete(id);
        await this.poster.offer(page);
      }
    }
    if (this.poster.result.error || this.poster.isOver) return;
    // Not an error: an uncommitted row looks the same as one that is gone, or was never stored.
    if (missing.size > 0)
      console.warn(
        `Sealpost: handOver did not find ${missing.size} of its ${rows.length} rows waiting in sealpost_outbox. Call it after the commit, and not inside the transaction, or the email waits for a later sweep. Nothing is wrong if another sweep took the row, or your app did not store it.`,
      );
    await this.handOver(this.leftBehind(await this.table.oldest(null, 0, SMALL_PAGE_ROWS)));
    const { value: former } = await this.formerSettings().next();
    if (former) await this.handOver(await this.table.oldest(former, 0, SMALL_PAGE_ROWS));
  }

  /** Takes all rows. The newest few go ahead, so that a code does not wait behind a backlog. */
  async all(): Promise<void> {
    const newest = firstPage(await this.table.newest(SMALL_PAGE_ROWS), SMALL_PAGE_ROWS);
    // The others follow from the oldest on, so a code whose own hand-over failed may still wait for a backlog. Of rows
    // that merge by `id`, the later one may then be the one that is sent.
    const isOvertaken = !(await this.handOver(newest.entries));
    if (newest.mayHaveMore) await this.backlog(null, isOvertaken);
    for await (const settings of this.formerSettings()) await this.backlog(settings);
    // While Sealpost has room only for urgent mail, the newest rows are offered family by family, so that the codes
    // among them pass. Such a sweep reads on the order of a thousand rows.
    if (this.poster.startAgainIfShortOfRoom()) {
      // One page only: reading a whole backlog every minute would use up the daily rows of the app's own D1.
      const { entries } = firstPage(await this.table.newest(PAGE_ROWS_MAX), PAGE_ROWS_MAX);
      for await (const page of this.pages(entries, PAGE_ROWS_MAX)) await this.poster.offerByFamily(page);
    }
    await this.table.putMarkBack();
  }

  /**
   * An app may sweep all in each request, and must not post its backlog once for each. So a sweep that others have
   * overtaken leaves the young rows to them, and stops if one has taken more old rows than `own` does.
   */
  private async backlog(refusedBy: string | null, isOvertaken = false): Promise<void> {
    for (let after = 0; !this.poster.isOver; ) {
      const rowsMax = this.pageRows;
      const listed = await this.table.oldest(refusedBy, after, rowsMax);
      const entries = isOvertaken ? this.leftBehind(listed) : listed;
      const hasAnotherSweep = !(await this.handOver(entries)) && entries.length > SMALL_PAGE_ROWS;
      if (hasAnotherSweep || entries.length < rowsMax) return;
      after = entries.at(-1)?.seq ?? after;
    }
  }

  /** While Sealpost is slow, the other requests need as much longer as this one has. */
  private leftBehind(entries: Entry[]): Entry[] {
    return entries.filter(({ ageMs }) => ageMs >= LEFT_BEHIND_MS + this.poster.elapsedMs);
  }

  /** Returns false if other sweeps have closed all these rows. */
  private async handOver(rows: { id: string }[]): Promise<boolean> {
    const { result } = this.poster;
    // A sweep needs one request and three or four queries for 100 rows or 1 MB.
    const closedBefore = result.handedOver + result.refused;
    for await (const page of this.pages(rows)) await this.poster.offer(page);
    return result.handedOver + result.refused > closedBefore || Boolean(result.error);
  }

  /** Reads the rows with the same keys as these, except those that Sealpost is known to refuse. */
  private async *pages(rows: { id: string }[], rowsMax?: number): AsyncGenerator<PageRow[]> {
    if (this.poster.isOver) return;
    const choose = () => ({ rowsMax: rowsMax ?? this.pageRows, except: ['', this.poster.settings ?? ''] });
    for await (const page of this.table.pages(rows.map(rangeOfRow), choose)) {
      yield page;
      if (this.poster.isOver) return;
    }
  }

  /** Pages are large only while Sealpost is known to work. */
  private get pageRows(): number {
    return this.poster.settings === undefined || this.poster.result.error ? SMALL_PAGE_ROWS : PAGE_ROWS_MAX;
  }

  /** The settings that have refused rows, and that a deployment has replaced since. */
  private async *formerSettings(): AsyncGenerator<string, undefined> {
    let refusedBy = await this.table.nextSettings('');
    while (refusedBy !== undefined && !this.poster.isOver && (await this.poster.learnSettings())) {
      if (refusedBy !== this.poster.settings) yield refusedBy;
      refusedBy = await this.table.nextSettings(refusedBy);
    }
  }
}

/** Keeps the entries whose mails fit one page, so that the newest does not wait for large ones. */
function firstPage(listed: Entry[], rowsMax: number): { entries: Entry[]; mayHaveMore: boolean } {
  let total = 0;
  const entries = listed.filter(({ bytes }, index) => {
    total += bytes;
    return index === 0 || total <= rowsMax * PAGE_BYTES_PER_ROW;
  });
  return { entries, mayHaveMore: entries.length < listed.length || listed.length === rowsMax };
}
