// Measures and recovers free space in the Durable Object. The runtime does not report the size limit, so the object
// writes filler rows until SQLite refuses one, and then rolls them back.
import type { Storage } from 'cloudflare:workers';

/** The sizes of the filler rows: large ones first for speed, then smaller ones for precision. */
const ROW_BYTES = [250_000, 64_000, 8_000];

/**
 * Inserts one filler row. It uses a table that always exists, because a full database cannot create one. It selects
 * from a one-item list, because with VALUES, `SQLITE_FULL` would reset the object instead of failing the statement.
 */
const WRITE = "INSERT INTO object_mark (mark) SELECT zeroblob(?) FROM json_each('[0]')";

/** How many of the newest rows of `events`, the log of the mails' status changes, one deletion examines. */
const EVENTS_MAX = 10_000;
/** How many contents one deletion removes. */
const CONTENTS_MAX = 20;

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

/**
 * Frees pages in a database that has none left for a migration or a backup, and returns whether it deleted anything. It
 * deletes recent status changes that only a mail's history shows, and needs neither a free page nor the newest schema.
 *
 * The events reported to apps depend on two kinds of row, so those stay: the newest (`OFFSET 1`), and those of mails
 * that repeat an earlier one (`copy_of`, `resend_of`).
 */
export function deleteRoutineEvents({ sql }: Storage): boolean {
  const deletion = `DELETE FROM events WHERE seq IN (
    SELECT e.seq FROM (SELECT * FROM events ORDER BY seq DESC LIMIT ${EVENTS_MAX} OFFSET 1) e
      CROSS JOIN outbox o ON o.id = e.outbox_id
    WHERE e.to_status IN ('pending', 'enqueued', 'processing') AND e.cause IN ('recorded', 'published', 'claimed')
      AND coalesce(o.copy_of, o.resend_of) IS NULL)`;
  return sql.exec(deletion).rowsWritten > 0;
}

/**
 * Deletes the contents (`letters`) of the oldest finished mails, and returns whether there were any. The scheduled job
 * would prune them next, but it needs free pages and the newest schema to run.
 */
export function deleteFinishedContents({ sql }: Storage): boolean {
  const deletion = `DELETE FROM letters WHERE outbox_id IN (
    SELECT id FROM outbox INDEXED BY outbox_prunable CROSS JOIN letters ON outbox_id = id
    WHERE settled_at > 0 AND pruned_at IS NULL ORDER BY settled_at LIMIT ${CONTENTS_MAX})`;
  return sql.exec(deletion).rowsWritten > 0;
}
