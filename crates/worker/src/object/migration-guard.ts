// Keeps migrations from using up the free plan's daily rows.
//
// The runtime reports only the rows of a script's last statement, so a migration's rows are estimated for the budget.
// And each request tries a missing migration again. So once one has failed twice, its last response stands in for it
// during a wait that grows with its cost. A new deployment ends the wait.
import type { Storage } from 'cloudflare:workers';
import { type Capacity, FULL_RESPONSE } from './capacity.ts';
import { DAY_MS } from './growth.ts';
import { newestSeq } from './reserve.ts';
import type { RowBudget } from './row-budget.ts';

/** The key in the object's key-value storage. */
const KEY = 'migration';
/** Captures the version from the statement with which src/db/migrations.rs ends each script. */
const VERSION = /INSERT INTO schema_migrations \([^)]*\) VALUES \((\d+),/;
/** Each of these reads all mails once. */
const INDEX_OF_MAILS = /CREATE (?:UNIQUE )?INDEX \w+ ON outbox /g;
/** What a script reads of the schema itself. */
const READS_FIXED = 1_000;
/** Even a pruned mail takes this much space, which bounds the number of mails where some have been deleted. */
const MAIL_BYTES_MIN = 1_000;
/** The first wait lets attempts read at this rate, and each further one is twice as long. */
const RETRY_READS_PER_DAY = 1_000_000;

interface Failure {
  /** The deployment and the migration. */
  subject: string;
  count: number;
  retryAt: number;
  response: string;
}

function waitMs(failures: number, reads: number): number {
  return failures < 2 ? 0 : DAY_MS * Math.min((reads / RETRY_READS_PER_DAY) * 2 ** (failures - 2), 1);
}

export class MigrationGuard {
  readonly #storage: Storage;
  readonly #capacity: Capacity;
  readonly #budget: RowBudget;
  readonly #deployment: unknown;

  constructor(storage: Storage, capacity: Capacity, budget: RowBudget, deployment: unknown) {
    this.#storage = storage;
    this.#capacity = capacity;
    this.#budget = budget;
    this.#deployment = deployment;
  }

  /** Takes the place of `Capacity.runLeaving` for the requests with which the Worker migrates. */
  runLeaving(request: string, freeBytesMin: number | undefined): string {
    const run = () => this.#capacity.runLeaving(request, freeBytesMin);
    const version = Number(VERSION.exec(request)?.[1] ?? 0);
    // The first migration has no mails to read, and one that another request has applied fails at once.
    if (version <= 1 || this.#isApplied(version)) return run();
    // It could not leave that space, nor could its failure be saved.
    if (freeBytesMin && !this.#capacity.canSave) return FULL_RESPONSE;

    const subject = `${this.#deployment} ${version}`;
    const saved = this.#storage.kv.get<Failure>(KEY);
    const last = saved?.subject === subject ? saved : undefined;
    if (last && Date.now() < last.retryAt) return last.response;

    const reads = this.#readsOf(request);
    this.#budget.add({ written: 0, read: reads }, Date.now());
    const response = run();
    if (!this.#isApplied(version) && this.#capacity.canSave) {
      const count = (last?.count ?? 0) + 1;
      const retryAt = Date.now() + waitMs(count, reads);
      this.#storage.kv.put(KEY, { subject, count, retryAt, response } satisfies Failure);
    }
    return response;
  }

  #isApplied(version: number): boolean {
    return this.#storage.sql.exec('SELECT 1 FROM schema_migrations WHERE version = ?', version).toArray().length > 0;
  }

  #readsOf(script: string): number {
    const { sql } = this.#storage;
    const mails = Math.min(newestSeq(sql), Math.floor(sql.databaseSize / MAIL_BYTES_MIN));
    return READS_FIXED + mails * (script.match(INDEX_OF_MAILS)?.length ?? 0);
  }
}
