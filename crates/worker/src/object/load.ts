// Decides whether the Durable Object is too busy for more work. It has one thread, and may have only six connections
// for all its requests: three are for urgent mail, two for other work, and one for the apps' events.
import type { Need } from './protocol.ts';

export const CONNECTIONS_MAX = { urgent: 3, ordinary: 2, events: 1 };
/** Work on a broken Wasm instance never ends, so it stops counting after this time. */
export const WORK_MS_MAX = 60_000;
/** Beyond this, only urgent mail is accepted. The rest is better served by the Worker's shared transactions. */
const CALLS_PER_SECOND_MAX = 100;
/** How long work may wait for a connection: a few calls of a provider that works. */
const WAIT_MS_MAX = 1_000;

export class Load {
  readonly #running = new Set<Need & { since: number }>();
  /** The times of the latest calls, oldest first. */
  readonly #calls: number[] = [];
  /** Each tries to take its connections, oldest first. */
  readonly #waiting = new Set<() => void>();

  noteCall(now: number): void {
    if (this.#calls.push(now) > CALLS_PER_SECOND_MAX) this.#calls.shift();
  }

  /** Takes the connections, and returns what gives them back. Returns undefined if the object is busy. */
  take(need: Need, now: number): (() => void) | undefined {
    if (this.#isFlooded(now) && !need.isUrgent) return undefined;
    let free = need.isUrgent ? CONNECTIONS_MAX.urgent : CONNECTIONS_MAX.ordinary;
    for (const other of this.#running) {
      if (now - other.since > WORK_MS_MAX) this.#running.delete(other);
      else if (other.isUrgent === need.isUrgent) free -= other.connections;
    }
    if (need.connections > free) return undefined;
    const work = { ...need, since: now };
    this.#running.add(work);
    return () => {
      this.#running.delete(work);
      for (const tryAgain of this.#waiting) tryAgain();
    };
  }

  /** Like `take`, but waits briefly for the connections. A code never waits, since the Worker can send it at once. */
  async takeSoon(need: Need): Promise<(() => void) | undefined> {
    const atOnce = this.take(need, Date.now());
    if (atOnce || need.isUrgent || need.mayBeCode || this.#isFlooded(Date.now())) return atOnce;
    return new Promise((resolve) => {
      const end = (release?: () => void) => {
        clearTimeout(timer);
        this.#waiting.delete(tryAgain);
        resolve(release);
      };
      const tryAgain = () => {
        const release = this.take(need, Date.now());
        if (release) end(release);
      };
      const timer = setTimeout(() => end(), WAIT_MS_MAX);
      this.#waiting.add(tryAgain);
    });
  }

  #isFlooded(now: number): boolean {
    return now - (this.#calls.at(-CALLS_PER_SECOND_MAX) ?? Number.NEGATIVE_INFINITY) < 1_000;
  }
}
