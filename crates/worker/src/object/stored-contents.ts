// Applies compression.ts to the table `letters`, which holds mails' contents: to new rows as they are inserted, and in
// batches to rows that were stored uncompressed, once the object is full.
//
// The table `object_mark` has one column, `mark`, and up to two rows:
// - Row 1 is a random string, by which compressed values are recognised.
// - Row 2 is the progress of the batches: the last rowid of `letters` that they have examined.
import type { Storage } from 'cloudflare:workers';
import { CONTENT_BYTES_MIN, Compression } from './compression.ts';
import { isFull } from './free-space.ts';

/** A batch ends after this many rows, or with the row that exceeds `BATCH_BYTES_MAX`. */
const BATCH_ROWS_MAX = 200;
const BATCH_BYTES_MAX = 250_000;

/**
 * Compression uses only this prefix of the database's random mark. The whole mark would make the triggers of
 * long-texts.ts parse every content.
 */
const MARK_DIGITS = 24;

export class StoredContents {
  readonly #storage: Storage;
  readonly #mark: string;
  readonly #compression: Compression;
  #hasUnexaminedRows = true;

  constructor(storage: Storage, mark: string) {
    this.#storage = storage;
    this.#mark = mark.slice(0, MARK_DIGITS);
    this.#compression = new Compression(this.#mark);
  }

  /** Returns a content as it is to be stored. */
  compressed(content: string): string {
    return this.#compression.compressed(content);
  }

  /** Compresses the `text` of each item in a JSON list, which src/db/lists.rs has written. */
  compressedList(list: string): string {
    const items = JSON.parse(list) as { text: string | null }[];
    return JSON.stringify(items.map((item) => ({ ...item, text: item.text && this.compressed(item.text) })));
  }

  expanded(text: string): string {
    return this.#compression.expanded(text);
  }

  /** Compresses the next batch of old contents, even in a full database. Returns false if none were left to examine. */
  compressOld(): boolean {
    if (!this.#hasUnexaminedRows) return false;
    const { sql } = this.#storage;
    // From the inside out: take the rows after the saved position, add a running total of their sizes, and cut the
    // batch off by that total. `place` is the rowid. `body` is NULL if it is too short or already compressed.
    const nextBatch = `SELECT place, iif(bytes >= ${CONTENT_BYTES_MIN} AND NOT instr(body, ?), body, NULL) AS body
      FROM (SELECT place, bytes, sum(bytes) OVER (ORDER BY place) - bytes AS bytes_before
        FROM (SELECT rowid AS place, octet_length(body) AS bytes FROM letters
          WHERE rowid > coalesce((SELECT CAST(mark AS INTEGER) FROM object_mark WHERE rowid = 2), 0) ORDER BY rowid LIMIT ${BATCH_ROWS_MAX}))
      CROSS JOIN letters ON letters.rowid = place WHERE bytes_before < ${BATCH_BYTES_MAX} ORDER BY place`;
    const rows = sql.exec(nextBatch, this.#mark).toArray() as { place: number; body: string | null }[];
    this.#hasUnexaminedRows = rows.length > 0;
    if (!this.#hasUnexaminedRows) return false;
    const changed = rows
      .map((row) => ({ ...row, stored: row.body && this.#compression.compressed(row.body) }))
      .filter(({ body, stored }) => stored !== body);
    // Setting the rowid makes SQLite delete the old row first, which frees pages for the new one. The subquery makes
    // `SQLITE_FULL` fail only this statement, instead of resetting the object.
    const update = 'UPDATE letters SET rowid = rowid, body = ? WHERE rowid IN (SELECT value FROM json_each(?))';
    try {
      this.#storage.transactionSync(() => {
        for (const { place, stored } of changed) sql.exec(update, stored, `[${place}]`);
        this.#saveProgress(rows);
      });
    } catch (error) {
      if (!isFull(error)) throw error;
      // This batch frees no page, so skip it. The next one may.
      this.#saveProgress(rows);
    }
    return true;
  }

  #saveProgress(rows: { place: number }[]): void {
    this.#storage.sql.exec('REPLACE INTO object_mark (rowid, mark) VALUES (2, ?)', String(rows.at(-1)?.place));
  }
}
