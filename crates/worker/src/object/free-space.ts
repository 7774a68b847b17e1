// Measures the free space in the Durable Object. The runtime does not report the size limit, so the object
// writes filler rows until SQLite refuses one, and then rolls them back.
import type { Storage } from 'cloudflare:workers';

/** The sizes of the filler rows: large ones first for speed, then smaller ones for precision. */
const ROW_BYTES = [250_000, 64_000, 8_000];

/**
 * Inserts one filler row. It uses a table that always exists, because a full database cannot create one. It selects
 * from a one-item list, because with VALUES, `SQLITE_FULL` would reset the object instead of failing the statement.
 */
const WRITE = "INSERT INTO object_mark (mark) SELECT zeroblob(?) FROM json_each('[0]')";

const ROLL_BACK = new Error('only tried');

/**
 * Recognises Cloudflare's own size error, by the message that its users report. It may come only at a commit, so trial
 * writes cannot be relied on to find this limit.
 */
export const isPlanLimit = (error: unknown): boolean => String(error).includes('maximum database size');

export const isFull = (error: unknown): boolean => String(error).includes('SQLITE_FULL') || isPlanLimit(error);

/** Returns how many more bytes can be written. It stops measuring at `bytesMax`. */
export function freeBytes(storage: Storage, bytesMax: number): number {
  let free = 0;
  try {
    storage.transactionSync(() => {
      for (const bytes of ROW_BYTES) while (free < bytesMax && canWrite(storage, bytes)) free += bytes;
      throw ROLL_BACK;
    });
  } catch (error) {
    if (error !== ROLL_BACK) throw error;
  }
  return free;
}

function canWrite({ sql }: Storage, bytes: number): boolean {
  try {
    sql.exec(WRITE, bytes);
    return true;
  } catch (error) {
    if (isFull(error)) return false;
    throw error;
  }
}
