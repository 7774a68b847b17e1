// The Durable Object's own timer for the relay, which takes over when the cron trigger stops. Cloudflare calls such a
// timer an alarm.
//
// Each tick of the cron trigger moves the timer to a little after the next one, so it fires only if that tick is missing.
// It then fires once in each interval, until the cron trigger moves it again. Either way, that writes one row a minute.
//
// The timer can be missing: the object was closed or full, the day's rows were used up, or Cloudflare has lost it.
// So every transaction sets it if necessary.
import type { Storage } from 'cloudflare:workers';
import { MINUTE_MS } from './growth.ts';

/** How late a tick of the cron trigger may be. */
const CRON_DELAY_MS_MAX = 30_000;
/** A smaller move is not written. After an outage, Cloudflare may deliver all the missed ticks at once. */
const MOVE_MS_MIN = 30_000;
/** Cloudflare may fire a timer this late. One that lies further in the past may never fire. */
const OVERDUE_MS_MAX = MINUTE_MS;

// With the default `TICK_MS`, it runs the relay 90 seconds after the last tick. On this timer alone, a backlog of
// events for the app drains by about 20 a minute.
export class TickTimer {
  readonly #storage: Storage;
  readonly #intervalMs: number;
  /** The stored time: 0 if there is none, and undefined until it has been read. */
  #storedAt: number | undefined;
  /** The time that the latest tick asks for, until `save` has run. */
  #wantedAt: number | undefined;

  /** `tickMs` is the setting `TICK_MS`. No cron trigger runs more often than once a minute. */
  constructor(storage: Storage, tickMs: unknown) {
    this.#storage = storage;
    this.#intervalMs = Math.max(Number(tickMs) || 0, MINUTE_MS);
  }

  noteCronTick(now: number): void {
    this.#wantedAt = now + this.#intervalMs + CRON_DELAY_MS_MAX;
  }

  /** Cloudflare deletes a timer that has fired, unless it is set again. */
  noteFired(now: number): void {
    this.#storedAt = 0;
    this.#wantedAt = now + this.#intervalMs;
  }

  /** Moves or sets the timer if that is due, and returns whether it has written a row. */
  async save(now: number): Promise<boolean> {
    this.#storedAt ??= (await this.#storage.getAlarm()) ?? 0;
    const plannedAt = this.#wantedAt ?? this.#storedAt;
    const dueAt = now - plannedAt > OVERDUE_MS_MAX ? now + this.#intervalMs + CRON_DELAY_MS_MAX : plannedAt;
    this.#wantedAt = undefined;
    if (Math.abs(dueAt - this.#storedAt) < MOVE_MS_MIN) return false;
    await this.#storage.setAlarm(dueAt);
    this.#storedAt = dueAt;
    return true;
  }
}
