// Frees space in a Durable Object that has almost none left. It compresses and deletes, so that the database can still
// be migrated and backed up.
import type { Storage } from 'cloudflare:workers';
import type { Engine } from './engine.ts';
import { isFull } from './free-space.ts';
import type { SizeLimit } from './size-limit.ts';

/** Below this share of the limit, nothing is cleaned up. */
const AMPLE_SHARE = 0.5;
/** The free space to recover in a completely full database, so that it can be migrated and backed up. */
const FREE_BYTES_MIN = 200_000;
/** With less free space a backup cannot begin, so finished mails lose their content. */
const BACKUP_BYTES_MIN = 60_000;
/** How many batches of compression or deletion one request runs to recover that space. */
const BATCHES_MAX = 32;
/** How many of the newest rows of `events`, the log of the mails' status changes, one deletion examines. */
const EVENTS_MAX = 10_000;
/** How many contents one deletion removes. */
const CONTENTS_MAX = 20;

export class CleanUp {
  readonly #storage: Storage;
  readonly #engine: Engine;
  readonly #limit: SizeLimit;
  /** The database's size before the last search for space to recover. */
  #searchedAtBytes: number | undefined;

  constructor(storage: Storage, engine: Engine, limit: SizeLimit) {
    this.#storage = storage;
    this.#engine = engine;
    this.#limit = limit;
  }

  /** Frees space for a request of this size. The remedies that lose no data come first. */
  run(requestBytes: number): void {
    if (this.#limit.usedBytes < this.#limit.bytes * AMPLE_SHARE) return;
    this.#freeUp(FREE_BYTES_MIN + requestBytes, () => this.#engine.contents.compressOld());
    // These searches read many rows, which count towards the plan's daily limit. If they free nothing, they are not
    // repeated until the database's size has changed.
    const { usedBytes, freeBytes } = this.#limit;
    if (usedBytes !== this.#searchedAtBytes) {
      this.#searchedAtBytes = freeBytes < FREE_BYTES_MIN ? usedBytes : undefined;
      this.#freeUp(FREE_BYTES_MIN, () =>
        this.#storage.transactionSync(() => this.#engine.longTexts.deflateAttachment()),
      );
      this.#freeUp(FREE_BYTES_MIN, () => deleteRoutineEvents(this.#storage));
      this.#freeUp(BACKUP_BYTES_MIN, () => deleteFinishedContents(this.#storage));
    }
  }

  /** Repeats `runBatch` until `bytes` are free, or until it returns false because it has nothing left to do. */
  #freeUp(bytes: number, runBatch: () => boolean): void {
    try {
      for (let batch = 0; batch < BATCHES_MAX && this.#limit.freeBytes < bytes; batch += 1) if (!runBatch()) return;
    } catch (error) {
      if (!isFull(error)) throw error;
    }
  }
}

/**
 * Frees pages in a database that has none left for a migration or a backup, and returns whether it deleted anything. It
 * deletes recent status changes that only a mail's history shows, and needs neither a free page nor the newest schema.
 *
 * The events reported to apps depend on two kinds of row, so those stay: the newest (`OFFSET 1`), and those of mails
 * that repeat an earlier one (`copy_of`, `resend_of`).
 */
function deleteRoutineEvents({ sql }: Storage): boolean {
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
function deleteFinishedContents({ sql }: Storage): boolean {
  const deletion = `DELETE FROM letters WHERE outbox_id IN (
    SELECT id FROM outbox INDEXED BY outbox_prunable CROSS JOIN letters ON outbox_id = id
    WHERE settled_at > 0 AND pruned_at IS NULL ORDER BY settled_at LIMIT ${CONTENTS_MAX})`;
  return sql.exec(deletion).rowsWritten > 0;
}
