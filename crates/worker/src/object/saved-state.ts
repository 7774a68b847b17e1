// Saves what the Durable Object knows about its size and its limit, because an instance ends after seconds without a
// request. Anything that a crash loses is measured again.
import type { Storage } from 'cloudflare:workers';
import { MINUTE_MS, type Size } from './growth.ts';
import type { Waiting } from './reserve.ts';

/** The key in the object's key-value storage. Objects have stored it and the names in `State`, so none can change. */
const KEY = 'room';
/** The state is saved after this many new mails, because each waking of the object reads the unsaved ones again. */
export const UNSAVED_MAILS_MAX = 20;
/** With less free space the state is not saved, because a failed write would reset the object. */
export const SAVE_BYTES_MIN = 16_000;

/** A `Size` is a number of `bytes` with the time `at` which it was determined. */
export interface State {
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
}

const INITIAL_STATE: State = {
  reach: { at: 0, bytes: 0, isLimit: false },
  waiting: { seq: 0, mails: 0, bodyBytes: 0 },
  refusal: undefined,
  sizes: [],
};

export class StateStore {
  /** Replace a member instead of changing it in place, because `save` compares by identity. */
  readonly state: State;
  readonly #storage: Storage;
  #saved: State;

  constructor(storage: Storage) {
    this.#storage = storage;
    this.#saved = { ...INITIAL_STATE, ...storage.kv.get<State>(KEY) };
    this.state = { ...this.#saved };
  }

  /** Saves the state, unless it has changed only slightly or the database has too few `freeBytes`. */
  save(freeBytes: number): void {
    const { state } = this;
    const saved = this.#saved;
    const hasChanged =
      (['reach', 'sizes'] as const).some((name) => state[name] !== saved[name]) ||
      Math.abs((state.refusal?.at ?? 0) - (saved.refusal?.at ?? 0)) > MINUTE_MS ||
      Math.abs(state.waiting.seq - saved.waiting.seq) > UNSAVED_MAILS_MAX;
    if (!hasChanged || freeBytes < SAVE_BYTES_MIN) return;
    this.#storage.kv.put(KEY, state);
    this.#saved = { ...state };
  }
}
