// The runtime does not tell an object its limit, so the object tries how much more it can write, and rolls that back.
import type { Storage } from 'cloudflare:workers';

/** The sizes of the rows that it writes, in bytes. */
const ROW_BYTES = [250_000, 64_000, 8_000];

/** A full object cannot create a table, so this takes one that each has. With VALUES, SQLITE_FULL would reset the object. */
const WRITE = "INSERT INTO object_mark (mark) SELECT zeroblob(?) FROM json_each('[0]')";

const ROLL_BACK = new Error('only tried');

/** Cloudflare's limit, in the words that its users report. It may refuse only a commit, which no probe reaches. */
export const isPlanLimit = (error: unknown): boolean => String(error).includes('maximum database size');

export const isFull = (error: unknown): boolean => String(error).includes('SQLITE_FULL') || isPlanLimit(error);

/** The bytes that the object can still take, counted up to `bytesMax`. */
export function freeBytes(storage: Storage, bytesMax: number): number {
  let free = 0;
  try {
    storage.transactionSync(() => {
      for (const bytes of ROW_BYTES) while (free < bytesMax && takes(storage, bytes)) free += bytes;
      throw ROLL_BACK;
    });
  } catch (error) {
    if (error !== ROLL_BACK) throw error;
  }
  return free;
}

function takes({ sql }: Storage, bytes: number): boolean {
  try {
    sql.exec(WRITE, bytes);
    return true;
  } catch (error) {
    if (isFull(error)) return false;
    throw error;
  }
}
