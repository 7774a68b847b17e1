// Posts the rows that a sweep has read to Sealpost, and *closes* them: it deletes them, or marks them as refused.
//
// The IO steps for a page, and what a crash right after each leaves behind:
//
// 1. Post the rows. Sealpost has their mails, and recognises them by their keys when the next sweep posts them again.
// 2. Delete the refused rows that a `replace` or `cancel` among them has ended. That row is still there to do the rest.
// 3. Delete the recorded rows. The refused ones still wait, and are refused again.
// 4. Mark the refused rows.
import { adviceForRefusal } from './advice.js';
import { type Problem, SealpostError } from './error.js';
import type { Options } from './exchange.js';
import { endedRows } from './outbox-ended.js';
import { outlineOf, rangeOfRow } from './outbox-ids.js';
import { isTableTaken } from './outbox-mark.js';
import type { OutboxTable, PageRow, Refusal } from './outbox-table.js';
import type { World } from './world.js';

/** As many rows as Sealpost's Durable Object takes without the Worker, whose CPU time is short on the free plan. */
export const SMALL_PAGE_ROWS = 10;
/** No request begins after this time, because Cloudflare ends `waitUntil` after 30 seconds. */
const SWEEP_MS = 25_000;
/** After this many failed requests in a row, the fault is taken to be Sealpost's, and not that of some rows. */
const FAILURES_MAX = 15;
/** The errors for a full database and for the free plan's daily rows, which spare urgent mail. */
const NO_ROOM = ['database_full', 'database_refused'];

export interface SweepResult {
  /** The rows that this sweep has deleted, because Sealpost has taken them. */
  handedOver: number;
  /** The rows that it has marked as refused. */
  refused: number;
  /** The last failure, which has been logged. Any rows that are left wait for the next sweep. */
  error?: unknown;
}

/** The response of `POST /v1/outbox`. */
export interface Verdicts {
  settings: string;
  rows: { id?: string; refusal?: Problem; dependsOnSettings?: boolean }[];
}

export type Post = (rows: PageRow[], options?: Options) => Promise<Verdicts>;

/** It lasts for one sweep. */
export class Poster {
  readonly result: SweepResult = { handedOver: 0, refused: 0 };
  /** The hash of Sealpost's settings, once it has responded. */
  settings: string | undefined;
  private readonly table: OutboxTable;
  private readonly post: Post;
  private readonly world: World;
  private readonly beganAt: number;
  private failuresInARow = 0;
  /** The keys of rows that have failed. All their rows wait for the next sweep. */
  private readonly failedKeys = new Set<string>();

  constructor(table: OutboxTable, post: Post, world: World) {
    this.table = table;
    this.post = post;
    this.world = world;
    this.beganAt = world.now();
  }

  get elapsedMs(): number {
    return this.world.now() - this.beganAt;
  }

  get isOver(): boolean {
    return this.failuresInARow >= FAILURES_MAX || this.elapsedMs >= SWEEP_MS || isTableTaken(this.result.error);
  }

  /** Asks for `settings` unless they are known, and returns whether they are. */
  async learnSettings(): Promise<boolean> {
    return this.settings !== undefined || this.request([]);
  }

  /** Splits a request that fails, because its size or a single row may be the cause, as at a limit of CPU time. */
  async offer(page: PageRow[]): Promise<void> {
    const rows = this.withoutFailed(page);
    if (rows.length === 0 || (await this.request(rows))) return;
    if (rows.length === 1) return this.giveUp(rows);
    const parts =
      rows.length > SMALL_PAGE_ROWS ? chunks(rows, SMALL_PAGE_ROWS) : chunks(grouped(rows, keyOf).flat(), 1);
    for (const part of parts) if (!this.isOver) await this.offer(part);
  }

  /** Returns whether Sealpost has lacked room. The failures then say nothing about urgent mail, and are forgotten. */
  startAgainIfShortOfRoom(): boolean {
    const { error } = this.result;
    if (!(error instanceof SealpostError && NO_ROOM.includes(error.code))) return false;
    this.failuresInARow = 0;
    return true;
  }

  /** Offers each family until it fails. When room is short, the least urgent family of a request decides for all. */
  async offerByFamily(page: PageRow[]): Promise<void> {
    for (const family of grouped(this.withoutFailed(page), (row) => outlineOf(row).family)) {
      for (const part of chunks(family, SMALL_PAGE_ROWS)) {
        if (!this.isOver && (await this.request(part))) continue;
        this.giveUp(family);
        break;
      }
    }
  }

  private giveUp(rows: PageRow[]): void {
    for (const row of rows) this.failedKeys.add(keyOf(row));
  }

  /** It parses no mail unless one has failed. */
  private withoutFailed(rows: PageRow[]): PageRow[] {
    return rows.filter((row) => this.failedKeys.size === 0 || !this.failedKeys.has(keyOf(row)));
  }

  /** The first request is retried like that of `send`. Later ones are made once, to leave time for other rows. */
  private async request(rows: PageRow[]): Promise<boolean> {
    const isFirst = this.settings === undefined && !this.result.error;
    let verdicts: Verdicts;
    try {
      verdicts = await this.post(rows, isFirst ? {} : { limits: { tries: 1 } });
    } catch (error) {
      this.result.error = error;
      this.failuresInARow += 1;
      return false;
    }
    this.settings = verdicts.settings;
    this.failuresInARow = 0;
    await this.close(rows, verdicts);
    return true;
  }

  private async close(rows: PageRow[], verdicts: Verdicts): Promise<void> {
    const refusedNow = rows.filter((_, index) => verdicts.rows[index]?.refusal);
    await this.table.delete(await endedRows(this.table, rows, refusedNow));
    this.result.handedOver += await this.table.delete(rows.filter((_, index) => verdicts.rows[index]?.id));
    const refusals = await this.table.refuse(newRefusals(rows, verdicts));
    this.result.refused += refusals.length;
    for (const { id, refusal } of refusals) {
      const family = familyForLog(rows.find((row) => row.id === id));
      console.error(`Sealpost refused the row ${id} of sealpost_outbox. ${refusal}${family}`);
    }
  }
}

export function chunks<Item>(items: Item[], size: number): Item[][] {
  const parts: Item[][] = [];
  for (let at = 0; at < items.length; at += size) parts.push(items.slice(at, at + size));
  return parts;
}

/** Two families may use the same key, as a sign-up's welcome and its code do with the user's id. */
function keyOf(row: PageRow): string {
  return JSON.stringify([rangeOfRow(row), outlineOf(row).family]);
}

/** The group of the newest row comes first, and each keeps its order. */
function grouped(rows: PageRow[], groupOf: (row: PageRow) => unknown): PageRow[][] {
  const groups = rows.map(groupOf);
  return [...new Set([...groups].reverse())].map((group) => rows.filter((_, index) => groups[index] === group));
}

/** Leaves out a value that does not look like a family's name, because it could be personal data. */
function familyForLog(row: PageRow | undefined): string {
  const family = row && outlineOf(row).family;
  return typeof family === 'string' && /^[a-z][\w-]{0,63}$/.test(family) ? ` Its family is ${family}.` : '';
}

function newRefusals(rows: PageRow[], verdicts: Verdicts): Refusal[] {
  return rows.flatMap(({ id, refusedBy: readAs }, index) => {
    const { refusal, dependsOnSettings } = verdicts.rows[index] ?? {};
    const refusedBy = dependsOnSettings ? verdicts.settings : '';
    if (!refusal || refusedBy === readAs) return [];
    // The name of a field may contain a NUL, which Postgres cannot store.
    return [{ id, readAs, refusedBy, refusal: `${refusal.code}. ${adviceForRefusal(refusal)}`.replaceAll('\0', '') }];
  });
}
