// Which letters are compressed: each that a statement inserts, and on demand those that release 0.4.0 stored.
//
// That release would take a compressed letter for a damaged one. Its object starts only if `object_mark` has one row, so the first
// transaction that compresses adds a second. That row also holds the rowid up to which old letters have been looked at.
import type { Storage } from 'cloudflare:workers';
import { CONTENT_BYTES_MIN, Compression } from './compression.ts';
import { isFull } from './free-space.ts';

/** The old letters that one transaction looks at. It ends early with the one that takes it beyond the bytes. */
const OLD_CONTENTS_MAX = 200;
const OLD_BYTES_MAX = 250_000;

/** How many hexadecimal digits of the object's mark a letter has. With all, the triggers of long-texts.ts would parse each letter. */
const MARK_DIGITS = 24;

export class StoredContents {
  readonly #storage: Storage;
  readonly #mark: string;
  readonly #compression: Compression;
  #hasOld = true;

  constructor(storage: Storage, mark: string) {
    this.#storage = storage;
    this.#mark = mark.slice(0, MARK_DIGITS);
    this.#compression = new Compression(this.#mark);
  }

  /** Returns a content as it is to be stored. */
  compressed(content: string): string {
    const short = this.#compression.compressed(content);
    if (short !== content) this.#storage.sql.exec('INSERT OR IGNORE INTO object_mark (rowid, mark) VALUES (2, 0)');
    return short;
  }

  /** Compresses the `text` of each item in a JSON list, which src/db/lists.rs has written. */
  compressedList(list: string): string {
    const items = JSON.parse(list) as { text: string | null }[];
    return JSON.stringify(items.map((item) => ({ ...item, text: item.text && this.compressed(item.text) })));
  }

  expanded(text: string): string {
    return this.#compression.expanded(text);
  }

  /** Compresses the next old letters in one transaction, and returns whether there were any to look at. It needs no free page. */
  compressOld(): boolean {
    if (!this.#hasOld) return false;
    const { sql } = this.#storage;
    const next = `SELECT place, iif(bytes >= ${CONTENT_BYTES_MIN} AND NOT instr(body, ?), body, NULL) AS body
      FROM (SELECT place, bytes, sum(bytes) OVER (ORDER BY place) - bytes AS bytes_before
        FROM (SELECT rowid AS place, octet_length(body) AS bytes FROM letters
          WHERE rowid > coalesce((SELECT CAST(mark AS INTEGER) FROM object_mark WHERE rowid = 2), 0) ORDER BY rowid LIMIT ${OLD_CONTENTS_MAX}))
      CROSS JOIN letters ON letters.rowid = place WHERE bytes_before < ${OLD_BYTES_MAX} ORDER BY place`;
    const rows = sql.exec(next, this.#mark).toArray() as { place: number; body: string | null }[];
    this.#hasOld = rows.length > 0;
    if (!this.#hasOld) return false;
    const changed = rows
      .map((row) => ({ ...row, short: row.body && this.#compression.compressed(row.body) }))
      .filter(({ body, short }) => short !== body);
    // Setting the rowid makes SQLite delete the row before it writes the new one, and join the pages that become empty. With a
    // subquery, a full database fails only the statement; otherwise it would reset the object.
    const update = 'UPDATE letters SET rowid = rowid, body = ? WHERE rowid IN (SELECT value FROM json_each(?))';
    try {
      this.#storage.transactionSync(() => {
        for (const { place, short } of changed) sql.exec(update, short, `[${place}]`);
        this.#saveProgress(rows);
      });
    } catch (error) {
      if (!isFull(error)) throw error;
      // These letters free no page. The next ones may.
      this.#saveProgress(rows);
    }
    return true;
  }

  #saveProgress(rows: { place: number }[]): void {
    this.#storage.sql.exec('REPLACE INTO object_mark (rowid, mark) VALUES (2, ?)', String(rows.at(-1)?.place));
  }
}
