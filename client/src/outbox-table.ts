// Every statement with which Sealpost's client reads or changes the outbox's table, for SQLite and Postgres alike.
//
// `refused_by` is a row's only state:
//
// - NULL: it waits.
// - A hash of Sealpost's settings: those settings refused it, and others may accept it.
// - '': no settings would accept it.
//
// One row is no mail, but production's *mark*, with Sealpost's text as its `intent`. Its `seq` is 0, its state NULL and
// its time far ahead, so that no statement for waiting, refused or old rows finds it, in any client.
//
// Drivers differ, so each parameter is a text, each result column is named by one word in lower case, and a number may
// arrive as a string or a bigint.
import type { KeyRange } from './outbox-ids.js';

type Rows = Iterable<unknown> | { rows: Iterable<unknown> };

/** Runs one statement outside any transaction, and returns its rows as objects: as a list, or under `rows`. */
export type RunSql = (sql: string, values: string[]) => Rows | PromiseLike<Rows>;

type Columns = Record<string, unknown>;

/** What differs between the databases. In its pieces of SQL, `o` is the table and `?` a parameter. */
export interface Engine {
  /** A number that rises with each insert. In Postgres, a lower one may be committed later. */
  seq: string;
  /** The column behind `seq`. */
  seqColumn: string;
  /** A value for `committed_at` in the year 9999. */
  never: string;
  committedMs: string;
  nowMs: string;
  /** A row's `intent` without its bulk. It keeps the family, the key, the revision, `replace` and `cancel`. */
  outline: string;
  /** A table with a `value` for each item of a JSON list. */
  items: string;
  /** Follows `CROSS JOIN`: the rows `o` whose id meets a condition. The database must find them by the primary key. */
  rowsById(condition: string): string;
  /** Locks the rows with the selected ids in one order, so that two sweeps cannot deadlock. */
  lock(ids: string): string;
  /** Runs a query that has the column `id`. The rows come in any order. */
  read(sql: string, values: string[]): Promise<Columns[]>;
  write(sql: string, values: string[]): Promise<Columns[]>;
  /** A fault of the set-up that the last read has found, and that holds no mail back. */
  warning?: Error | undefined;
  /** Whether that fault may keep rows out of a read. */
  mayHideRows?: boolean;
  /** Whether a read has shown that only this program can reach the table, which then needs no mark. */
  isPrivate?: boolean;
}

/** The columns that an app fills. The database adds the time of the commit. */
export interface OutboxRow {
  id: string;
  /** The mail, as JSON. */
  intent: string;
}

export interface StoredRow extends OutboxRow {
  /** Unix milliseconds. */
  committedAt: number;
}

export interface RefusedRow extends StoredRow {
  /** The wrong fields with their codes, and what to do. */
  refusal: string;
}

/** A row without its mail. */
export interface Entry {
  id: string;
  seq: number;
  bytes: number;
  ageMs: number;
}

export interface PageRow extends StoredRow {
  seq: number;
  refusedBy: string | null;
}

export interface Refusal {
  id: string;
  /** Its `refused_by` when it was read. */
  readAs: string | null;
  refusedBy: string;
  refusal: string;
}

/** What to read for the next page. */
export interface PageChoice {
  rowsMax: number;
  /** The values of `refused_by` whose rows are left out. */
  except: string[];
}

const MARK_ID = "'sealpost-mark'";

/** A page has at most this many bytes for each row that it may have, unless its first row alone is larger. */
export const PAGE_BYTES_PER_ROW = 10_000;

export function rowsOf(result: Rows): Columns[] {
  const found = (result as { rows?: Iterable<unknown> } | undefined)?.rows ?? result;
  const rows = Symbol.iterator in Object(found) ? [...(found as Iterable<Columns>)] : undefined;
  if (rows?.every((row) => 'id' in Object(row))) return rows;
  throw new TypeError("Sealpost: the outbox's function for SQL must return the rows, as a list of objects.");
}

/** It lasts for one sweep or call. */
export class OutboxTable {
  private readonly engine: Engine;
  private lastMark: string | null | undefined;
  private isMarkDisplaced = false;

  constructor(engine: Engine) {
    this.engine = engine;
  }

  /** The mark that came with the last rows, or null if there was none. Undefined if it is unknown or not needed. */
  get mark(): string | null | undefined {
    return this.engine.isPrivate ? undefined : this.lastMark;
  }

  /** Lists the newest waiting rows, the newest first, and reads the mark. */
  async newest(rowsMax: number): Promise<Entry[]> {
    const sql = `SELECT *, NULL AS mark FROM (${this.listQuery('DESC', 'IS NULL', rowsMax)}) listed
      UNION ALL SELECT id, ${this.engine.seq}, 0, 0, intent FROM sealpost_outbox o WHERE id = ${MARK_ID}`;
    const found = await this.read(sql, '0');
    const mark = found.find((row) => typeof row.mark === 'string');
    this.lastMark = (mark?.mark as string) ?? null;
    this.isMarkDisplaced = Number(mark?.seq) > 0;
    const rows = found.filter((row) => row !== mark);
    return rows.map(entryOf).reverse();
  }

  /** Lists the oldest rows of a state after a `seq`. */
  async oldest(refusedBy: string | null, after: number, rowsMax: number): Promise<Entry[]> {
    const sql = this.listQuery('ASC', refusedBy === null ? 'IS NULL' : '= ?', rowsMax);
    return (await this.read(sql, String(after), ...(refusedBy === null ? [] : [refusedBy]))).map(entryOf);
  }

  /** Reads the rows of these keys page by page, the oldest first, and with them the mark. */
  async *pages(keys: KeyRange[], choose: () => PageChoice): AsyncGenerator<PageRow[]> {
    const ranges = JSON.stringify([...new Map(keys)]);
    let after = 0;
    for (let hasMore = keys.length > 0; hasMore; ) {
      const choice = choose();
      const found = await this.read(this.pageQuery(choice), ranges, String(after), ...choice.except);
      if (found[0]) this.lastMark = (found[0].mark as string) ?? null;
      hasMore = Number(found[0]?.matches) > found.length;
      after = Number(found.at(-1)?.seq);
      yield found.map(pageRow);
    }
  }

  /**
   * Reads the rows of these keys in one query, each with only the outline of its mail. An id that the app has made
   * itself says nothing about the key, so such a row is read if it contains one of the `clues`. To find those, the
   * query reads the ids of all rows.
   */
  async outlines(keys: KeyRange[], clues: string[]): Promise<PageRow[]> {
    const { seq, committedMs, outline, items, rowsById } = this.engine;
    const columns = `o.id, ${seq} AS seq, refused_by AS state, ${committedMs} AS committed, ${outline} AS intent`;
    const sql = `WITH clues AS MATERIALIZED (SELECT value ->> 0 AS clue FROM ${items}),
      others AS MATERIALIZED (
        SELECT ${columns} FROM (SELECT id AS own FROM sealpost_outbox) ids CROSS JOIN ${rowsById('= own')}
        WHERE own <> ${MARK_ID} AND (own NOT LIKE '________:________-%' OR ltrim(substr(own, 1, 8), '0123456789abcdef') <> '')
      )
      SELECT ${columns} FROM ${items} CROSS JOIN ${rowsById('BETWEEN (value ->> 0) AND (value ->> 1)')}
      UNION ALL
      SELECT * FROM others WHERE EXISTS (SELECT 1 FROM clues WHERE clue = '' OR replace(intent, clue, '') <> intent)`;
    const lists = [[...new Set(clues)].map((clue) => [clue]), [...new Map(keys)]];
    return (await this.read(sql, ...lists.map((list) => JSON.stringify(list)))).map(pageRow);
  }

  /** Stores a mark, unless the table has another than `former` by now. Either is `mark` afterwards. */
  async replaceMark(former: string, mark: string): Promise<void> {
    const { seqColumn, never } = this.engine;
    const sql = `INSERT INTO sealpost_outbox (id, ${seqColumn}, committed_at, intent) VALUES (${MARK_ID}, 0, ${never}, ?)
      ON CONFLICT (id) DO UPDATE
      SET intent = CASE sealpost_outbox.intent WHEN ? THEN excluded.intent ELSE sealpost_outbox.intent END
      RETURNING id, intent`;
    this.lastMark = (await this.engine.write(sql, [mark, former]))[0]?.intent as string;
  }

  /** A dump of SQLite has no rowids, so its import puts the mark among the mails. */
  async putMarkBack(): Promise<void> {
    if (!this.isMarkDisplaced) return;
    const sql = `UPDATE sealpost_outbox SET ${this.engine.seqColumn} = 0, refused_by = NULL, refusal = NULL
      WHERE id = ${MARK_ID} RETURNING id`;
    await this.engine.write(sql, []);
  }

  /** Throws if a row that the last read did not find may be there all the same. */
  assertNoneHidden(): void {
    if (this.engine.mayHideRows) throw this.engine.warning;
  }

  /** Returns how many of the rows were still there. */
  async delete(rows: { id: string }[]): Promise<number> {
    if (rows.length === 0) return 0;
    const sql = `DELETE FROM sealpost_outbox WHERE id IN (${this.listedIds}) RETURNING id`;
    return (await this.engine.write(sql, [idList(rows)])).length;
  }

  /** Marks those rows as refused that still have the state in which they were read, and returns them. */
  async refuse(refusals: Refusal[]): Promise<Refusal[]> {
    if (refusals.length === 0) return [];
    const sql = `UPDATE sealpost_outbox SET refused_by = value ->> 'refusedBy', refusal = value ->> 'refusal'
      FROM ${this.engine.items}
      WHERE sealpost_outbox.id = value ->> 'id' AND sealpost_outbox.id || '' IN (${this.listedIds})
        AND coalesce(refused_by, 'waits') = coalesce(value ->> 'readAs', 'waits')
      RETURNING id`;
    const marked = await this.engine.write(sql, [JSON.stringify(refusals), idList(refusals)]);
    return refusals.filter(({ id }) => marked.some((row) => row.id === id));
  }

  /** The next hash of settings that have refused a row. It reads one row, however many are refused. */
  async nextSettings(after: string): Promise<string | undefined> {
    const sql = 'SELECT id, refused_by AS state FROM sealpost_outbox WHERE refused_by > ? ORDER BY refused_by LIMIT 1';
    return (await this.read(sql, after))[0]?.state as string | undefined;
  }

  /** Some refused rows, the newest of each state first. It reads no more than it returns. */
  async someRefused(rowsMax: number): Promise<{ id: string }[]> {
    const { seq } = this.engine;
    const sql = `SELECT id, ${seq} AS seq FROM sealpost_outbox o WHERE refused_by >= ''
      ORDER BY refused_by DESC, ${seq} DESC LIMIT ${rowsMax}`;
    return (await this.read(sql)).map(({ id }) => ({ id: id as string }));
  }

  async refused(limit: number): Promise<RefusedRow[]> {
    const { seq, committedMs } = this.engine;
    const sql = `SELECT id, ${seq} AS seq, ${committedMs} AS committed, refusal, intent FROM sealpost_outbox o WHERE id IN (
      SELECT id FROM sealpost_outbox o WHERE refused_by IS NOT NULL ORDER BY ${seq} DESC LIMIT CAST(? AS bigint)
    )`;
    const found = await this.read(sql, String(limit));
    return found.reverse().map((row) => ({ ...stored(row), refusal: row.refusal as string }));
  }

  private get listedIds(): string {
    return this.engine.lock(`SELECT value ->> 'id' FROM ${this.engine.items}`);
  }

  private listQuery(order: 'ASC' | 'DESC', state: 'IS NULL' | '= ?', rowsMax: number): string {
    const { seq, committedMs, nowMs } = this.engine;
    return `SELECT id, ${seq} AS seq, octet_length(intent) AS bytes, ${nowMs} - ${committedMs} AS age
      FROM sealpost_outbox o WHERE ${seq} > CAST(? AS bigint) AND refused_by ${state} AND id <> ${MARK_ID}
      ORDER BY refused_by ${order}, ${seq} ${order} LIMIT ${rowsMax}`;
  }

  /**
   * `octet_length` does not load a text, so only the mails that fit the page are read. The `+ 0` and the `coalesce`
   * leave the ids as the only way to find the rows.
   */
  private pageQuery({ rowsMax, except }: PageChoice): string {
    const { seq, committedMs, items, rowsById } = this.engine;
    return `SELECT id, seq, state, committed, matches, (SELECT intent FROM sealpost_outbox WHERE id = page.id) AS intent,
      (SELECT intent FROM sealpost_outbox WHERE id = ${MARK_ID}) AS mark
    FROM (
      SELECT *, count(*) OVER () AS matches,
        sum(bytes) OVER (ORDER BY seq) AS total
      FROM (
        SELECT o.id, ${seq} + 0 AS seq, refused_by AS state, ${committedMs} AS committed, octet_length(intent) AS bytes
        FROM ${items} CROSS JOIN ${rowsById('BETWEEN (value ->> 0) AND (value ->> 1)')}
        WHERE ${seq} + 0 > CAST(? AS bigint)
          ${except.map(() => 'AND coalesce(refused_by <> ?, true)').join(' ')}
        ORDER BY 2 LIMIT ${rowsMax + 1}
      ) matching
    ) page
    WHERE total <= ${rowsMax * PAGE_BYTES_PER_ROW} OR total = bytes
    ORDER BY seq LIMIT ${rowsMax}`;
  }

  private async read(sql: string, ...values: string[]): Promise<Columns[]> {
    return (await this.engine.read(sql, values)).sort((one, other) => Number(one.seq) - Number(other.seq));
  }
}

function stored({ id, committed, intent }: Columns): StoredRow {
  return { id: id as string, committedAt: Number(committed), intent: intent as string };
}

function pageRow(row: Columns): PageRow {
  return { ...stored(row), seq: Number(row.seq), refusedBy: (row.state as string) ?? null };
}

function entryOf({ id, seq, bytes, age }: Columns): Entry {
  return { id: id as string, seq: Number(seq), bytes: Number(bytes), ageMs: Number(age) };
}

function idList(rows: { id: string }[]): string {
  return JSON.stringify(rows.map(({ id }) => ({ id })));
}
