// Keeps the Durable Object, which holds the database, from filling up before the mails in it have been sent. This code
// runs inside the object. A "request" is a SQL transaction that the Worker sends to it.
//
// Sending a mail writes more rows, so space is reserved for every waiting mail (`reserveBytes`). For example, with a
// limit of 1,000 MB, 850 MB used and 60 MB reserved, an ordinary mail is refused (above 90 %), while an urgent one is
// accepted (below 95 %).
//
// The limit is `DATABASE_LIMIT_MB`, or the platform's real limit if that turns out to be lower. The runtime does not
// report the real limit, so it is measured with trial writes. A transaction is rolled back in two cases:
// - It records new mails that do not fit. A repeated request records nothing, and so passes.
// - It leaves less free space than the Worker demands for it. That stops sending when outcomes could not be stored.
import type { Storage } from 'cloudflare:workers';
import type { Engine } from './engine.ts';
import { deleteFinishedContents, deleteRoutineEvents, freeBytes, isFull as isFullError } from './free-space.ts';
import { DAY_MS, daysLeft, HOUR_MS, type Size, withSize } from './growth.ts';
import type { SpaceReport } from './protocol.ts';
import { countClaimed, countWaiting, newestSeq, recordedAfter, reserveBytes, sum, type Waiting } from './reserve.ts';

/** New mails are accepted up to these shares of the limit. The rest is for late events, operations and backups. */
const SHARES = { bulk: 0.8, ordinary: 0.9, urgent: 0.95 };
/** Above this share, mail contents that release 0.4.0 stored uncompressed are compressed. */
const COMPRESS_SHARE = 0.5;
/** Above this share, finished mails are pruned early. It is below `SHARES`, so pruning starts before refusals do. */
const PRUNE_SHARE = 0.75;

/**
 * How much free space a measurement must have confirmed. Measuring blocks all requests, so the amount grows only with
 * the mails that wait.
 */
const HEADROOM_BYTES = { min: 500_000, max: 8_000_000 };
const MEASURE_BYTES_MAX = 2 * HEADROOM_BYTES.max;

/** The pause between two batches of background compression, in which requests are served. */
const COMPRESS_PAUSE_MS = 50;
/** Counting the waiting mails is slow, so a count is reused for this long per mail, up to `RECHECK_MS`. */
const COUNT_MS_PER_MAIL = 1;
const RECHECK_MS = 60_000;
/** How long after a refused request the database is still reported as full, at most. */
const REFUSAL_MS = HOUR_MS;
/** The state is saved after this many new mails, which bounds what a restarted object has to recount. */
const UNSAVED_MAILS_MAX = 100;
/** With less free space the state is not saved, because a failed write would reset the object. */
const SAVE_BYTES_MIN = 16_000;
/** The free space to recover in a completely full database, so that it can be migrated and backed up. */
const FREE_BYTES_MIN = 200_000;
/** With less free space a backup cannot begin, so finished mails lose their content. */
const BACKUP_BYTES_MIN = 60_000;
/** How many batches of compression or deletion one request runs to recover that space. */
const BATCHES_MAX = 32;

/** The key of `State` in the object's key-value storage. Released objects use it, so it cannot change. */
const KEY = 'room';
const FULL_RESPONSE = JSON.stringify({ results: [{ type: 'error', error: { code: 'SQLITE_FULL' } }] });
const NO_SPACE = new Error('no space');

/**
 * Saved between instances, which end after seconds without a request. Anything that a crash loses is measured again. A
 * `Size` is a number of `bytes` with the time `at` which it was determined.
 */
interface State {
  /** The largest size that a measurement has confirmed. `isLimit` means that the database cannot grow beyond it. */
  reach: Size & { isLimit: boolean };
  /**
   * The size at which Cloudflare last refused a commit. It replaces measurements for a day, or until
   * `DATABASE_LIMIT_MB` is changed to a value above it.
   */
  planLimit?: (Size & { settingBytes: number }) | undefined;
  /** The number and size of the unsent mails, counted up to the mail with the sequence number `seq`. */
  waiting: Waiting;
  /** The space that the last refused request needs, including the share that it must leave free. */
  refusal: Size | undefined;
  /** One size for each of the last days, for the forecast. */
  sizes: Size[];
  /** Whether the background compression of old contents has finished. */
  isCompressed: boolean;
}

const INITIAL_STATE: State = {
  reach: { at: 0, bytes: 0, isLimit: false },
  waiting: { seq: 0, mails: 0, bodyBytes: 0 },
  refusal: undefined,
  sizes: [],
  isCompressed: false,
};

export class Capacity {
  /** `DATABASE_LIMIT_MB`, as the last caller has read it. */
  settingBytes = Number.POSITIVE_INFINITY;
  readonly #storage: Storage;
  readonly #engine: Engine;
  #state: State;
  #saved: State;
  #nextCountAt = 0;
  #isCompressing = false;
  /** The database's size before the last search for space to recover. */
  #searchedAtBytes: number | undefined;

  constructor(storage: Storage, engine: Engine) {
    this.#storage = storage;
    this.#engine = engine;
    this.#saved = { ...INITIAL_STATE, ...storage.kv.get<State>(KEY) };
    this.#state = { ...this.#saved };
  }

  /**
   * Takes the current size as the limit of the Cloudflare plan, unless a higher one is known. The Worker triggers this,
   * because only it sees Cloudflare refuse a commit.
   */
  hitPlanLimit(): void {
    this.#state.planLimit = {
      at: Date.now(),
      bytes: Math.max(this.#usedBytes, this.#planBytes),
      settingBytes: this.settingBytes,
    };
    this.#measure(MEASURE_BYTES_MAX);
  }

  /** Updates the known limit, and frees space if needed. Runs before every request, including migrations. */
  prepare(requestBytes: number): void {
    // Forget an outdated `planLimit`.
    const { planLimit } = this.#state;
    if (
      planLimit &&
      (Date.now() - planLimit.at > DAY_MS ||
        (planLimit.settingBytes !== this.settingBytes && this.settingBytes > planLimit.bytes))
    ) {
      this.#state.planLimit = undefined;
      this.#measure(MEASURE_BYTES_MAX);
    }
    const { at, bytes, isLimit } = this.#state.reach;
    const headroom = bytes - this.#usedBytes;
    // A plan upgrade raises the limit, so measure again: each minute if the limit is near enough to measure, else
    // daily.
    if (isLimit && Date.now() - at > (headroom < MEASURE_BYTES_MAX ? RECHECK_MS : DAY_MS))
      this.#measure(MEASURE_BYTES_MAX);
    // Measuring twice the minimum spares the next requests another measurement.
    if (!isLimit && headroom < HEADROOM_BYTES.min) this.#measure(2 * HEADROOM_BYTES.min);
    if (this.#usedBytes < this.#limit * COMPRESS_SHARE) return;
    // If the database is nearly full, try the lossless remedies first, and then delete minor entries of mails'
    // histories.
    this.#freeUp(FREE_BYTES_MIN + requestBytes, () => this.#engine.contents.compressOld());
    // These searches read many rows, which count towards the plan's daily limit. If they free nothing, they are not
    // repeated until the database's size has changed.
    if (this.#usedBytes !== this.#searchedAtBytes) {
      this.#searchedAtBytes = this.#freeBytes < FREE_BYTES_MIN ? this.#usedBytes : undefined;
      this.#freeUp(FREE_BYTES_MIN, () =>
        this.#storage.transactionSync(() => this.#engine.longTexts.deflateAttachment()),
      );
      this.#freeUp(FREE_BYTES_MIN, () => deleteRoutineEvents(this.#storage));
      this.#freeUp(BACKUP_BYTES_MIN, () => deleteFinishedContents(this.#storage));
    }
    if (!this.#isCompressing) this.#compress();
  }

  /**
   * Runs a transaction, and returns its response. It is rolled back with `SQLITE_FULL` if its new mails do not fit, or
   * if it leaves less than `freeBytesMin` free.
   */
  run(request: string, freeBytesMin: number | undefined): string {
    const state = this.#state;
    const bytesBefore = this.#usedBytes;
    state.sizes = withSize(state.sizes, { at: Date.now(), bytes: bytesBefore });
    this.#countNewMails();
    // Measure again unless enough space is confirmed for the waiting mails and this request. They count double, because
    // content is stored twice: as it arrives, and later in the request for the provider.
    const headroomFor = (waiting: Waiting): number =>
      Math.min(HEADROOM_BYTES.min + 2 * (reserveBytes(waiting) + request.length), HEADROOM_BYTES.max);
    if (!state.reach.isLimit && !this.#fits((waiting) => bytesBefore + headroomFor(waiting) <= state.reach.bytes))
      this.#measure(2 * headroomFor(state.waiting));
    // A Worker of 0.5.0 does not state how much space its transactions need. So near the limit it may not claim a mail
    // (lock it for sending), because the outcome might not fit.
    const mayClaim = freeBytesMin !== undefined || this.#freeBytes >= MEASURE_BYTES_MAX;
    const claimsBefore = mayClaim ? 0 : countClaimed(this.#storage.sql);
    return this.runLeaving(request, freeBytesMin, () => {
      if (!mayClaim && countClaimed(this.#storage.sql) > claimsBefore) throw NO_SPACE;
      this.#admitNewMails(bytesBefore);
    });
  }

  /** Runs a request, and rolls it back if it leaves less than `freeBytesMin` or if `check` throws `NO_SPACE`. */
  runLeaving(request: string, freeBytesMin: number | undefined, check?: () => void): string {
    try {
      const { response, error } = this.#storage.transactionSync(() => {
        const result = this.#engine.run(request);
        if (freeBytesMin && this.#freeBytes < freeBytesMin) throw NO_SPACE;
        check?.();
        return result;
      });
      if (error?.code === 'SQLITE_FULL') this.#hitLimit();
      return response;
    } catch (error) {
      if (error !== NO_SPACE) throw error;
      return FULL_RESPONSE;
    }
  }

  /** Saves the state if it has changed, and reports how full the database is. Runs after every request. */
  report(): SpaceReport {
    const state = this.#state;
    const [now, limitBytes] = [{ at: Date.now(), bytes: this.#usedBytes }, this.#limit];
    const { refusal } = state;
    // Forget the last refusal once it is old, or the refused request would fit.
    if (
      refusal &&
      (now.at - refusal.at > REFUSAL_MS ||
        this.#fits((waiting) => now.bytes + reserveBytes(waiting) + refusal.bytes <= limitBytes))
    )
      state.refusal = undefined;
    this.#save();
    const isFull = state.refusal !== undefined || now.bytes > limitBytes * SHARES.bulk;
    // `isShort` makes the Worker prune finished mails early. That loses data, so it waits for compression to finish,
    // unless there is no space to save `isCompressed`.
    const isShort = (state.isCompressed || this.#freeBytes < SAVE_BYTES_MIN) && now.bytes > limitBytes * PRUNE_SHARE;
    return {
      bytes: now.bytes,
      limitBytes,
      isFull,
      isShort,
      daysLeft: isFull ? 0 : daysLeft(state.sizes, now, limitBytes * SHARES.bulk),
    };
  }

  get #usedBytes(): number {
    return this.#storage.sql.databaseSize;
  }

  get #planBytes(): number {
    return this.#state.planLimit?.bytes ?? 0;
  }

  get #limit(): number {
    const { bytes, isLimit } = this.#state.reach;
    return isLimit ? Math.min(bytes, this.settingBytes) : this.settingBytes;
  }

  /** The bytes left below the real limit, regardless of the setting. Infinite until that limit has been found. */
  get #freeBytes(): number {
    const { bytes, isLimit } = this.#state.reach;
    return isLimit ? bytes - this.#usedBytes : Number.POSITIVE_INFINITY;
  }

  /** Throws if the transaction has recorded mails that do not fit. `bytesBefore` is the database's size at its start. */
  #admitNewMails(bytesBefore: number): void {
    const state = this.#state;
    const recorded = recordedAfter(this.#storage.sql, state.waiting.seq);
    if (!recorded) return;
    // The present size, plus the share of the limit that this kind of mail must leave free.
    const neededBytes = this.#usedBytes + this.#limit * (1 - SHARES[recorded.kind]);
    if (
      !this.#fits((waiting) => neededBytes + reserveBytes(sum(waiting, recorded)) <= this.#limit) &&
      !this.#isRestoring()
    ) {
      // Store the need without the size before the transaction, because `report` adds the size at that later time.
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
    this.#nextCountAt = Date.now() + Math.min(state.waiting.mails * COUNT_MS_PER_MAIL, RECHECK_MS);
  }

  /**
   * Adds the mails recorded since the state was saved. If they are many, as after an upgrade or restore, it recounts.
   */
  #countNewMails(): void {
    const [state, { sql }] = [this.#state, this.#storage];
    const seq = newestSeq(sql);
    const uncountedMails = seq - state.waiting.seq;
    if (uncountedMails === 0) return;
    const recorded = uncountedMails <= UNSAVED_MAILS_MAX && recordedAfter(sql, state.waiting.seq);
    if (recorded) state.waiting = sum(state.waiting, recorded);
    else this.#recountWaiting(seq);
  }

  /**
   * A restore is exempt, because its mails were accepted long ago. During a restore the database is closed to all other
   * mail, which is marked by a `serves_from` above 1 in the first migration's row.
   */
  #isRestoring(): boolean {
    return (
      Number(this.#storage.sql.exec('SELECT serves_from FROM schema_migrations WHERE version = 1').one().serves_from) >
      1
    );
  }

  /** Handles SQLite's own `SQLITE_FULL`: measures the limit, and notes that the request needs more than is free. */
  #hitLimit(): void {
    this.#measure(MEASURE_BYTES_MAX);
    this.#state.refusal = { at: Date.now(), bytes: this.#state.reach.bytes - this.#usedBytes + 1 };
  }

  /** Updates `reach` with trial writes of up to `bytesMax`, or from `planLimit` if that is set. */
  #measure(bytesMax: number): void {
    const planBytes = this.#planBytes;
    const free = planBytes ? planBytes - this.#usedBytes : freeBytes(this.#storage, bytesMax);
    this.#state.reach = { at: Date.now(), bytes: this.#usedBytes + free, isLimit: planBytes > 0 || free < bytesMax };
  }

  /** Repeats `next` until `bytes` are free, or until it returns false because it has nothing left to do. */
  #freeUp(bytes: number, next: () => boolean): void {
    try {
      for (let batch = 0; batch < BATCHES_MAX && this.#freeBytes < bytes; batch += 1) if (!next()) return;
    } catch (error) {
      if (!isFullError(error)) throw error;
    }
  }

  /** Compresses old contents in the background, one batch at a time. */
  #compress(): void {
    const state = this.#state;
    this.#isCompressing = false;
    if (state.isCompressed || this.#usedBytes < this.#limit * COMPRESS_SHARE) return;
    state.isCompressed = !this.#engine.contents.compressOld();
    this.#save();
    this.#isCompressing = true;
    setTimeout(() => this.#compress(), COMPRESS_PAUSE_MS);
  }

  /** Saves the state, unless it has changed only slightly. */
  #save(): void {
    const [state, saved] = [this.#state, this.#saved];
    const hasChanged =
      (['reach', 'sizes', 'isCompressed'] as const).some((name) => state[name] !== saved[name]) ||
      Math.abs((state.refusal?.at ?? 0) - (saved.refusal?.at ?? 0)) > RECHECK_MS ||
      Math.abs(state.waiting.seq - saved.waiting.seq) > UNSAVED_MAILS_MAX;
    if (!hasChanged || this.#freeBytes < SAVE_BYTES_MIN) return;
    this.#storage.kv.put(KEY, state);
    this.#saved = { ...state };
  }
}
