// Finds out how large the Durable Object's database may grow: to the setting `DATABASE_LIMIT_MB`, or to Cloudflare's
// real limit if that is lower.
//
// Cloudflare does not report its limit, so it is measured with trial writes. Suppose that 100 MB are used, and 16 MB
// more are tried. If all fit, `state.reach` records 116 MB, and the limit is still unknown. If only 5 MB fit, it
// records 105 MB with `isLimit`.
//
// Cloudflare may also refuse a commit because of the account's plan. The size at that moment (`state.planLimit`) then
// replaces the trial writes for a day, or until the setting is raised above it.
import type { Storage } from 'cloudflare:workers';
import { freeBytes as tryWriting } from './free-space.ts';
import { DAY_MS, MINUTE_MS } from './growth.ts';
import type { State } from './saved-state.ts';

/**
 * How much free space a measurement must have confirmed. Measuring blocks all requests, so the amount grows only with
 * the mails that wait.
 */
export const HEADROOM_BYTES = { min: 500_000, max: 8_000_000 };
const MEASURE_BYTES_MAX = 2 * HEADROOM_BYTES.max;

export class SizeLimit {
  /** `DATABASE_LIMIT_MB`, as the last caller has read it. */
  settingBytes = Number.POSITIVE_INFINITY;
  readonly #storage: Storage;
  readonly #state: State;

  constructor(storage: Storage, state: State) {
    this.#storage = storage;
    this.#state = state;
  }

  /** The limit in force. */
  get bytes(): number {
    const { bytes, isLimit } = this.#state.reach;
    return isLimit ? Math.min(bytes, this.settingBytes) : this.settingBytes;
  }

  get usedBytes(): number {
    return this.#storage.sql.databaseSize;
  }

  /** The space left below the real limit, regardless of the setting. Infinite until that limit has been found. */
  get freeBytes(): number {
    const { bytes, isLimit } = this.#state.reach;
    return isLimit ? bytes - this.usedBytes : Number.POSITIVE_INFINITY;
  }

  /** Takes the current size as the plan's limit, unless a higher one is known. */
  hitPlanLimit(): void {
    const bytes = Math.max(this.usedBytes, this.#state.planLimit?.bytes ?? 0);
    this.#state.planLimit = { at: Date.now(), bytes, settingBytes: this.settingBytes };
    this.measure();
  }

  /** Measures again if the last result is outdated. */
  refresh(): void {
    this.#expirePlanLimit();
    const { at, bytes, isLimit } = this.#state.reach;
    const headroom = bytes - this.usedBytes;
    if (isLimit) {
      // A plan upgrade raises the limit. Check often only if the limit is near enough to be measured.
      const intervalMs = headroom < MEASURE_BYTES_MAX ? MINUTE_MS : DAY_MS;
      if (Date.now() - at > intervalMs) this.measure();
    } else if (headroom < HEADROOM_BYTES.min) {
      // Measuring twice the minimum spares the next requests another measurement.
      this.measure(2 * HEADROOM_BYTES.min);
    }
  }

  /** Updates `reach` with trial writes of up to `bytesMax`, or from `planLimit` if that is set. */
  measure(bytesMax = MEASURE_BYTES_MAX): void {
    const planBytes = this.#state.planLimit?.bytes ?? 0;
    const free = planBytes ? planBytes - this.usedBytes : tryWriting(this.#storage, bytesMax);
    this.#state.reach = { at: Date.now(), bytes: this.usedBytes + free, isLimit: planBytes > 0 || free < bytesMax };
  }

  #expirePlanLimit(): void {
    const { planLimit } = this.#state;
    if (!planLimit) return;
    const wasSettingRaised = this.settingBytes !== planLimit.settingBytes && this.settingBytes > planLimit.bytes;
    if (Date.now() - planLimit.at > DAY_MS || wasSettingRaised) {
      this.#state.planLimit = undefined;
      this.measure();
    }
  }
}
