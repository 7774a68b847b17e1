// Keeps room for the mails that were accepted. A transaction that records a mail, by whichever way, is rolled back unless the
// database and the reserve of its waiting mails stay within a share of the limit. A repeated request records none, and passes.
import type { Storage } from 'cloudflare:workers';
import type { Engine } from './engine.ts';
import { deleteRoutineEvents, freeBytes } from './free-space.ts';
import { DAY_MS, daysLeft, HOUR_MS, type Size, withSize } from './growth.ts';
import type { SpaceReport } from './protocol.ts';
import { countClaimed, countWaiting, newestSeq, recordedAfter, reserveBytes, sum, type Waiting } from './reserve.ts';

/** Up to which share of the limit new mails are taken. The rest is for late events, operations and backups. */
const SHARES = { bulk: 0.8, ordinary: 0.9, urgent: 0.95 };
/** From which share the letters of earlier versions are compressed. */
const COMPRESS_SHARE = 0.5;
/** From which share finished mails are pruned early. It is below all others, so that no new mail waits for the retention. */
const PRUNE_SHARE = 0.75;

/** How much free space must be proven, in bytes. A probe stops all requests, so it is large only while much is owed. */
const AHEAD_BYTES = { min: 500_000, max: 8_000_000 };
const MEASURE_BYTES_MAX = 2 * AHEAD_BYTES.max;

/** The pause between two portions of old letters, in which requests are served. */
const COMPRESS_PAUSE_MS = 50;
/** A count is reused for this long for each mail that it has read, up to `RECHECK_MS`. */
const COUNT_MS_PER_MAIL = 1;
const RECHECK_MS = 60_000;
/** A refusal that nobody repeats is forgotten after this time. */
const REFUSAL_MS = HOUR_MS;
/** The most mails that a new instance has to add to the saved count. */
const UNSAVED_MAILS_MAX = 100;
/** With less free space the notes are not saved: that write would reset a full object. */
const SAVE_BYTES_MIN = 16_000;
/** The free space that a claim of small mails needs, in bytes, and how often one request tries each way to win it. */
const FREE_BYTES_MIN = 200_000;
const PORTIONS_MAX = 8;

const KEY = 'room';
const FULL_RESPONSE = JSON.stringify({ results: [{ type: 'error', error: { code: 'SQLITE_FULL' } }] });
const NO_SPACE = new Error('no space');

/** What outlasts an instance, which ends after seconds without a request. Whatever a death loses of it is found again. */
interface State {
  /** A size that the object can reach, and whether it can reach no more. */
  reach: Size & { isLimit: boolean };
  /** Its size when Cloudflare last refused a commit. It takes the place of a probe for a day, or until the setting changes to a higher size. */
  planLimit?: (Size & { settingBytes: number }) | undefined;
  waiting: Waiting;
  /** The room that the last refused request needs, with the share that it has to leave free. */
  refusal: Size | undefined;
  sizes: Size[];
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

  constructor(storage: Storage, engine: Engine) {
    this.#storage = storage;
    this.#engine = engine;
    this.#saved = { ...INITIAL_STATE, ...storage.kv.get<State>(KEY) };
    this.#state = { ...this.#saved };
  }

  /** Takes its present size for the limit. Only the caller hears that Cloudflare has refused a commit. */
  hitPlanLimit(): void {
    this.#state.planLimit = {
      at: Date.now(),
      bytes: Math.max(this.#used, this.#planBytes),
      settingBytes: this.settingBytes,
    };
    this.#measure(MEASURE_BYTES_MAX);
  }

  /** Looks for a lower limit, and makes room. It comes before each request, also before a migration. */
  prepare(requestBytes: number): void {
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
    const ahead = bytes - this.#used;
    // A limit can rise with the plan. One that a probe cannot reach any more is believed for a day.
    if (isLimit && Date.now() - at > (ahead < MEASURE_BYTES_MAX ? RECHECK_MS : DAY_MS))
      this.#measure(MEASURE_BYTES_MAX);
    if (!isLimit && ahead < AHEAD_BYTES.min) this.#measure(2 * AHEAD_BYTES.min);
    if (this.#used < this.#limit * COMPRESS_SHARE) return;
    this.#freeUp(FREE_BYTES_MIN + requestBytes, () => this.#engine.contents.compressOld());
    this.#freeUp(FREE_BYTES_MIN, () => deleteRoutineEvents(this.#storage));
    if (!this.#isCompressing) this.#compress();
  }

  /** Runs a request on the migrated database. */
  run(request: string, freeBytesMin: number | undefined): string {
    const state = this.#state;
    const before = this.#used;
    state.sizes = withSize(state.sizes, { at: Date.now(), bytes: before });
    this.#catchUp();
    // What a request records is frozen, too.
    const wanted = (waiting: Waiting): number =>
      Math.min(AHEAD_BYTES.min + 2 * (reserveBytes(waiting) + request.length), AHEAD_BYTES.max);
    if (!state.reach.isLimit && !this.#fits((waiting) => before + wanted(waiting) <= state.reach.bytes))
      this.#measure(2 * wanted(state.waiting));
    // A Worker of 0.5.0 does not state how much space its transactions need, so near the limit it may claim no mail.
    const mayClaim = freeBytesMin !== undefined || this.#free >= MEASURE_BYTES_MAX;
    const claimed = mayClaim ? 0 : countClaimed(this.#storage.sql);
    try {
      const { response, error } = this.#storage.transactionSync(() => {
        const result = this.#engine.run(request);
        if (freeBytesMin && this.#free < freeBytesMin) throw NO_SPACE;
        if (!mayClaim && countClaimed(this.#storage.sql) > claimed) throw NO_SPACE;
        this.#admit(before);
        return result;
      });
      if (error?.code === 'SQLITE_FULL') this.#hitLimit();
      return response;
    } catch (error) {
      if (error !== NO_SPACE) throw error;
      return FULL_RESPONSE;
    }
  }

  /** Ends a request: saves what has changed, and says how full the object is. */
  report(): SpaceReport {
    const state = this.#state;
    const [now, limitBytes] = [{ at: Date.now(), bytes: this.#used }, this.#limit];
    const { refusal } = state;
    if (
      refusal &&
      (now.at - refusal.at > REFUSAL_MS ||
        this.#fits((waiting) => now.bytes + reserveBytes(waiting) + refusal.bytes <= limitBytes))
    )
      state.refusal = undefined;
    this.#save();
    const isFull = state.refusal !== undefined || now.bytes > limitBytes * SHARES.bulk;
    // Compressing comes first, unless the next instance could not know that it is done.
    const isShort = (state.isCompressed || this.#free < SAVE_BYTES_MIN) && now.bytes > limitBytes * PRUNE_SHARE;
    return {
      bytes: now.bytes,
      limitBytes,
      isFull,
      isShort,
      daysLeft: isFull ? 0 : daysLeft(state.sizes, now, limitBytes * SHARES.bulk),
    };
  }

  get #used(): number {
    return this.#storage.sql.databaseSize;
  }

  get #planBytes(): number {
    return this.#state.planLimit?.bytes ?? 0;
  }

  get #limit(): number {
    const { bytes, isLimit } = this.#state.reach;
    return isLimit ? Math.min(bytes, this.settingBytes) : this.settingBytes;
  }

  /** What SQLite still takes, whatever the setting says. */
  get #free(): number {
    const { bytes, isLimit } = this.#state.reach;
    return isLimit ? bytes - this.#used : Number.POSITIVE_INFINITY;
  }

  /** Throws if the transaction has recorded mails for which there is no room. `before` is the size at its start. */
  #admit(before: number): void {
    const state = this.#state;
    const recorded = recordedAfter(this.#storage.sql, state.waiting.seq);
    if (!recorded) return;
    const needed = this.#used + this.#limit * (1 - SHARES[recorded.kind]);
    if (
      !this.#fits((waiting) => needed + reserveBytes(sum(waiting, recorded)) <= this.#limit) &&
      !this.#isRestoring()
    ) {
      state.refusal = { at: Date.now(), bytes: needed - before + reserveBytes(recorded) };
      throw NO_SPACE;
    }
    state.waiting = sum(state.waiting, recorded);
  }

  /** Asks with the upper bound, and counts only if that is too much. */
  #fits(isEnough: (waiting: Waiting) => boolean): boolean {
    const state = this.#state;
    if (!isEnough(state.waiting) && Date.now() >= this.#nextCountAt) this.#count(state.waiting.seq);
    return isEnough(state.waiting);
  }

  #count(seq: number): void {
    const state = this.#state;
    state.waiting = countWaiting(this.#storage.sql, seq);
    this.#nextCountAt = Date.now() + Math.min(state.waiting.mails * COUNT_MS_PER_MAIL, RECHECK_MS);
  }

  /** Adds the mails that were recorded since the notes were saved. After an upgrade or a restore it counts anew. */
  #catchUp(): void {
    const [state, { sql }] = [this.#state, this.#storage];
    const seq = newestSeq(sql);
    const unseen = seq - state.waiting.seq;
    if (unseen === 0) return;
    const recorded = unseen <= UNSAVED_MAILS_MAX && recordedAfter(sql, state.waiting.seq);
    if (recorded) state.waiting = sum(state.waiting, recorded);
    else this.#count(seq);
  }

  /** Only a restore writes mails into a closed database, and those were accepted long ago. */
  #isRestoring(): boolean {
    return (
      Number(this.#storage.sql.exec('SELECT serves_from FROM schema_migrations WHERE version = 1').one().serves_from) >
      1
    );
  }

  /** SQLite has refused a transaction, which therefore needs more than is free. */
  #hitLimit(): void {
    this.#measure(MEASURE_BYTES_MAX);
    this.#state.refusal = { at: Date.now(), bytes: this.#state.reach.bytes - this.#used + 1 };
  }

  #measure(bytesMax: number): void {
    const planBytes = this.#planBytes;
    const free = planBytes ? planBytes - this.#used : freeBytes(this.#storage, bytesMax);
    this.#state.reach = { at: Date.now(), bytes: this.#used + free, isLimit: planBytes > 0 || free < bytesMax };
  }

  /** `next` says whether it has found anything. */
  #freeUp(bytes: number, next: () => boolean): void {
    for (let portion = 0; portion < PORTIONS_MAX && this.#free < bytes; portion += 1) if (!next()) return;
  }

  #compress(): void {
    const state = this.#state;
    this.#isCompressing = false;
    if (state.isCompressed || this.#used < this.#limit * COMPRESS_SHARE) return;
    state.isCompressed = !this.#engine.contents.compressOld();
    this.#save();
    this.#isCompressing = true;
    setTimeout(() => this.#compress(), COMPRESS_PAUSE_MS);
  }

  #save(): void {
    const [state, saved] = [this.#state, this.#saved];
    const hasChanged =
      (['reach', 'sizes', 'isCompressed'] as const).some((name) => state[name] !== saved[name]) ||
      Math.abs((state.refusal?.at ?? 0) - (saved.refusal?.at ?? 0)) > RECHECK_MS ||
      Math.abs(state.waiting.seq - saved.waiting.seq) > UNSAVED_MAILS_MAX;
    if (!hasChanged || this.#free < SAVE_BYTES_MIN) return;
    this.#storage.kv.put(KEY, state);
    this.#saved = { ...state };
  }
}
