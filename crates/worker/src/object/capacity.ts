// Keeps the Durable Object, which holds the database, from filling up before the mails in it have been sent. This code
// runs inside the object. A "request" is a SQL transaction that the Worker sends to it.
//
// Sending a mail writes more rows, so space is reserved for every waiting mail (`reserveBytes`). For example, with a
// limit of 1,000 MB, 850 MB used and 60 MB reserved, an ordinary mail is refused (above 90 %), while an urgent one is
// accepted (below 95 %).
//
// For each request, the object calls `prepare` to update the limit, `run` to execute the SQL, and `report` to describe
// how full the database is.
//
// Cloudflare does not report its size limit, so the limit is measured with trial writes (see size-limit.ts).
//
// At the real limit, the last few hundred kilobytes are kept for a backup. As they run out, sending stops, because the
// outcomes might not fit; then recent mails lose the first steps of their history; then an upgrade's migrations do not
// run, and everything but a backup and a move gets `database_full`; and last, the oldest finished mails lose their
// content, so that a backup can begin.
import type { Storage } from 'cloudflare:workers';
import { CleanUp } from './clean-up.ts';
import type { Engine } from './engine.ts';
import { daysLeft, HOUR_MS, MINUTE_MS, withSize } from './growth.ts';
import type { SpaceReport } from './protocol.ts';
import { countWaiting, newestSeq, recordedAfter, reserveBytes, sum, type Waiting } from './reserve.ts';
import { SAVE_BYTES_MIN, type State, StateStore, UNSAVED_MAILS_MAX } from './saved-state.ts';
import { HEADROOM_BYTES, SizeLimit } from './size-limit.ts';

/** New mails are accepted up to these shares of the limit. The rest is for late events, operations and backups. */
const SHARES = { bulk: 0.8, ordinary: 0.9, urgent: 0.95 };
/** Above this share, finished mails are pruned early. It is below `SHARES`, so pruning starts before refusals do. */
const PRUNE_SHARE = 0.75;

/** Counting the waiting mails is slow, so a count is reused for this long per mail, up to a minute. */
const COUNT_MS_PER_MAIL = 1;
/** How long after a refused request the database is still reported as full, at most. */
const REFUSAL_MS = HOUR_MS;

export const FULL_RESPONSE = JSON.stringify({ results: [{ type: 'error', error: { code: 'SQLITE_FULL' } }] });
const NO_SPACE = new Error('no space');

export class Capacity {
  readonly #storage: Storage;
  readonly #engine: Engine;
  readonly #store: StateStore;
  readonly #state: State;
  readonly #limit: SizeLimit;
  readonly #cleanUp: CleanUp;
  #nextCountAt = 0;

  constructor(storage: Storage, engine: Engine) {
    this.#storage = storage;
    this.#engine = engine;
    this.#store = new StateStore(storage);
    this.#state = this.#store.state;
    this.#limit = new SizeLimit(storage, this.#state);
    this.#cleanUp = new CleanUp(storage, engine, this.#limit);
  }

  /** Sets the configured limit, `DATABASE_LIMIT_MB`. */
  set settingBytes(bytes: number) {
    this.#limit.settingBytes = bytes;
  }

  /** Whether a small value can be stored. A failed write would reset the object. */
  get canSave(): boolean {
    return this.#limit.freeBytes >= SAVE_BYTES_MIN;
  }

  /** Notes that Cloudflare has refused a commit because of the database's size. Only the Worker sees that error. */
  hitPlanLimit(): void {
    this.#limit.hitPlanLimit();
  }

  /** Updates the known limit, and frees space if needed. Runs before every request, including migrations. */
  prepare(requestBytes: number): void {
    this.#limit.refresh();
    this.#cleanUp.run(requestBytes);
  }

  /**
   * Runs a transaction, and returns its response. It is rolled back with `SQLITE_FULL` if its new mails do not fit, or
   * if it leaves less than `freeBytesMin` free. The second rule stops sending when outcomes could not be stored.
   */
  run(request: string, freeBytesMin: number | undefined): string {
    const state = this.#state;
    const bytesBefore = this.#limit.usedBytes;
    state.sizes = withSize(state.sizes, { at: Date.now(), bytes: bytesBefore });
    this.#countNewMails();
    this.#confirmHeadroom(bytesBefore, request.length);
    return this.runLeaving(request, freeBytesMin, () => this.#admitNewMails(bytesBefore));
  }

  /** Runs a request, and rolls it back if it leaves less than `freeBytesMin` or if `check` throws `NO_SPACE`. */
  runLeaving(request: string, freeBytesMin: number | undefined, check?: () => void): string {
    try {
      const { response, error } = this.#storage.transactionSync(() => {
        const result = this.#engine.run(request);
        if (freeBytesMin && this.#limit.freeBytes < freeBytesMin) throw NO_SPACE;
        check?.();
        return result;
      });
      if (error?.code === 'SQLITE_FULL') {
        this.#limit.measure();
        // SQLite does not say how much the request needs, only that it is more than is free.
        this.#state.refusal = { at: Date.now(), bytes: this.#state.reach.bytes - this.#limit.usedBytes + 1 };
      }
      return response;
    } catch (error) {
      if (error !== NO_SPACE) throw error;
      return FULL_RESPONSE;
    }
  }

  /** Saves the state if it has changed, and reports how full the database is. Runs after every request. */
  report(): SpaceReport {
    const state = this.#state;
    const now = { at: Date.now(), bytes: this.#limit.usedBytes };
    const limitBytes = this.#limit.bytes;
    // After a refused request, the database counts as full until that request would fit, or for an hour at most.
    if (state.refusal) {
      const { at, bytes } = state.refusal;
      const wouldFit = (waiting: Waiting) => now.bytes + reserveBytes(waiting) + bytes <= limitBytes;
      if (now.at - at > REFUSAL_MS || this.#fits(wouldFit)) state.refusal = undefined;
    }
    this.#store.save(this.#limit.freeBytes);
    const isFull = state.refusal !== undefined || now.bytes > limitBytes * SHARES.bulk;
    return {
      bytes: now.bytes,
      limitBytes,
      isFull,
      isShort: now.bytes > limitBytes * PRUNE_SHARE,
      daysLeft: isFull ? 0 : daysLeft(state.sizes, now, limitBytes * SHARES.bulk),
    };
  }

  /** While the real limit is unknown, measures again unless the waiting mails and this request are known to fit. */
  #confirmHeadroom(usedBytes: number, requestBytes: number): void {
    const { bytes: confirmedBytes, isLimit } = this.#state.reach;
    if (isLimit) return;
    // Content counts double, because it is stored as it arrives, and again in the request for the provider.
    const headroomFor = (waiting: Waiting) =>
      Math.min(HEADROOM_BYTES.min + 2 * (reserveBytes(waiting) + requestBytes), HEADROOM_BYTES.max);
    if (!this.#fits((waiting) => usedBytes + headroomFor(waiting) <= confirmedBytes))
      this.#limit.measure(2 * headroomFor(this.#state.waiting));
  }

  /** Throws if the transaction has recorded mails that do not fit. `bytesBefore` is the database's size at its start. */
  #admitNewMails(bytesBefore: number): void {
    const state = this.#state;
    // The least urgent of the new mails decides. A repeated request records none, so it still gets its response.
    const recorded = recordedAfter(this.#storage.sql, state.waiting.seq);
    if (!recorded) return;
    // The present size, plus the share of the limit that this kind of mail must leave free.
    const neededBytes = this.#limit.usedBytes + this.#limit.bytes * (1 - SHARES[recorded.kind]);
    const fits = this.#fits((waiting) => neededBytes + reserveBytes(sum(waiting, recorded)) <= this.#limit.bytes);
    // Only a restore writes to a closed database. It is exempt, because its mails were accepted long ago.
    if (!fits && !this.#engine.isClosed()) {
      // Store only the additional space that the request needs. `report` adds it to whatever the size is by then.
      state.refusal = { at: Date.now(), bytes: neededBytes - bytesBefore + reserveBytes(recorded) };
      throw NO_SPACE;
    }
    state.waiting = sum(state.waiting, recorded);
  }

  /**
   * Tests a condition against the running total of waiting mails. That total still includes mails sent since the last
   * count, so a failure triggers a recount.
   */
  #fits(isEnough: (waiting: Waiting) => boolean): boolean {
    const state = this.#state;
    if (!isEnough(state.waiting) && Date.now() >= this.#nextCountAt) this.#recountWaiting(state.waiting.seq);
    return isEnough(state.waiting);
  }

  #recountWaiting(seq: number): void {
    const state = this.#state;
    state.waiting = countWaiting(this.#storage.sql, seq);
    this.#nextCountAt = Date.now() + Math.min(state.waiting.mails * COUNT_MS_PER_MAIL, MINUTE_MS);
  }

  /**
   * Adds the mails recorded since the state was saved. If they are many, as after an upgrade or restore, it recounts.
   */
  #countNewMails(): void {
    const state = this.#state;
    const { sql } = this.#storage;
    const seq = newestSeq(sql);
    const uncountedMails = seq - state.waiting.seq;
    if (uncountedMails === 0) return;
    const recorded = uncountedMails <= UNSAVED_MAILS_MAX && recordedAfter(sql, state.waiting.seq);
    if (recorded) state.waiting = sum(state.waiting, recorded);
    else this.#recountWaiting(seq);
  }
}
