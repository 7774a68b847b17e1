// Counts the rows that the Durable Object writes and reads in a UTC day.
//
// An instance can end after any call, and saving the count is itself a written row. So the count is saved in whole
// steps, and each instance starts at a random point within a step. One that writes 16 rows then saves a step of 64 in one
// of four cases, which is right on average. After a full day, the standard error is under 2 % of the plan's limit.
import type { Cursor, SqlStorage } from 'cloudflare:workers';
import type { RowCount } from './protocol.ts';
import { NO_ROWS, rowsBy } from './row-rules.ts';

/** A mail writes about 90 rows, so counting adds fewer than two. */
const STEP: RowCount = { written: 64, read: 6_400 };

export class RowMeter {
  readonly #offset: number;
  #used = NO_ROWS;
  /** A cursor knows its rows only once it has been read. */
  readonly #cursors: Cursor[] = [];

  /** From now on, counts every statement of `sql`. `offset` is random, from 0 to below 1. */
  constructor(sql: SqlStorage, offset: number) {
    this.#offset = offset;
    const exec = sql.exec.bind(sql);
    sql.exec = (...given) => {
      const cursor = exec(...given);
      this.#cursors.push(cursor);
      return cursor;
    };
  }

  /** Goes on from saved `steps`, or from none on a new day. */
  startAt(steps: RowCount): void {
    this.#used = steps;
  }

  /** Counts rows that no statement reports, such as those of the key-value storage. */
  add(rows: RowCount): void {
    this.#used = rowsBy((kind) => this.#used[kind] + rows[kind]);
  }

  get used(): RowCount {
    for (const cursor of this.#cursors.splice(0)) this.add({ written: cursor.rowsWritten, read: cursor.rowsRead });
    return this.#used;
  }

  /** The count to save whenever it changes. */
  get steps(): RowCount {
    return rowsBy((kind) => Math.floor(this.used[kind] / STEP[kind] + this.#offset) * STEP[kind]);
  }
}
