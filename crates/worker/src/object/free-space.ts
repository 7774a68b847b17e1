// The runtime does not tell an object its limit, so the object tries how much more it can write, and rolls that back.
import type { Storage } from 'cloudflare:workers';

/** The sizes of the rows that it writes, in bytes. */
const ROW_BYTES = [250_000, 64_000, 8_000];

/** A full object cannot create a table, so this takes one that each has. With VALUES, SQLITE_FULL would reset the object. */
const WRITE = "INSERT INTO object_mark (mark) SELECT zeroblob(?) FROM json_each('[0]')";

/** How many of the newest events one deletion examines. */
const EVENTS_MAX = 10_000;

const ROLL_BACK = new Error('only tried');

/** Cloudflare's limit, in the words that its users report. It may refuse only a commit, which no probe reaches. */
export const isPlanLimit = (error: unknown): boolean => String(error).includes('maximum database size');

export const isFull = (error: unknown): boolean => String(error).includes('SQLITE_FULL') || isPlanLimit(error);

/** The bytes that the object can still take, counted up to `bytesMax`. */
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

/**
 * Frees pages in a database that has none left for a migration or a backup, and returns whether it deleted anything.
 * It deletes recent events that only a mail's history shows, and needs neither a free page nor the newest schema. The
 * newest event and those of mails that were sent again stay, because the apps' event feed depends on them.
 */
export function deleteRoutineEvents({ sql }: Storage): boolean {
  const deletion = `DELETE FROM events WHERE seq IN (
    SELECT e.seq FROM (SELECT * FROM events ORDER BY seq DESC LIMIT ${EVENTS_MAX} OFFSET 1) e
      CROSS JOIN outbox o ON o.id = e.outbox_id
    WHERE e.to_status IN ('pending', 'enqueued', 'processing') AND e.cause IN ('recorded', 'published', 'claimed')
      AND coalesce(o.copy_of, o.resend_of) IS NULL)`;
  return sql.exec(deletion).rowsWritten > 0;
}
