// The provider that all outboxes of the bench share, and the mails that it is to get.
import { startProvider } from '../npm/lib/stack.mjs';
import { providerControl } from '../tests/e2e/control.mjs';
import type { Mail } from './outbox.ts';

/** How often it is asked how far it is (ms). */
const POLL_MS = 50;
/** How long nothing may come before the bench gives up (ms). */
const SILENCE_MAX_MS = 90_000;
/** Where it is noon now: some families keep quiet at night. The signs of these names are reversed. */
const HOURS_TO_NOON = 12 - new Date().getUTCHours();
const ZONE_AT_NOON = `Etc/GMT${HOURS_TO_NOON > 0 ? '-' : '+'}${Math.abs(HOURS_TO_NOON)}`;

export class Provider {
  readonly url: string;
  readonly #control: ReturnType<typeof providerControl>;
  readonly #stop: () => Promise<void>;
  #asked = 0;

  private constructor(url: string, stop: () => Promise<void>) {
    this.url = url;
    this.#control = providerControl(url);
    this.#stop = stop;
  }

  /** Starts it; with 0 it takes any number of requests a second. */
  static async start(home: string, ratePerSecond: number, latencyMs: number): Promise<Provider> {
    const server = await startProvider({ home, ratePerSecond });
    const provider = new Provider(server.url, () => server.stop());
    await provider.#control.latency(latencyMs);
    return provider;
  }

  /** So many new mails, each to a person of its own. */
  mails(count: number, family = 'notice', textBytes = 600): Mail[] {
    return Array.from({ length: count }, () => {
      const number = (this.#asked += 1);
      const content = { subject: `Notice ${number}`, text: 'It says what notices say. '.repeat(textBytes / 26) };
      return { family, idempotencyKey: `bench-${number}`, to: `person${number}@shop${number % 100}.example`, timeZone: ZONE_AT_NOON, content };
    });
  }

  /** Waits until it has accepted all of them; fails where one comes twice, or none comes any more. */
  async untilAll(): Promise<void> {
    let seen = -1;
    let since = performance.now();
    for (;;) {
      const { accepted } = await this.counts();
      if (accepted > this.#asked) throw new Error(`${accepted} mails went out instead of ${this.#asked}`);
      if (accepted === this.#asked) return;
      if (accepted !== seen) [seen, since] = [accepted, performance.now()];
      if (performance.now() - since > SILENCE_MAX_MS) throw new Error(`${this.#asked - accepted} of ${this.#asked} mails did not go out`);
      await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    }
  }

  /** Requests seen and mails accepted so far. */
  async counts(): Promise<{ requests: number; accepted: number }> {
    const { counts } = (await (await fetch(`${this.url}/_/state`)).json()) as { counts: { requests: number; accepted: number } };
    return counts;
  }

  /** When each of these mails was accepted (Unix ms), earliest first. */
  async acceptedAt(mails: Mail[]): Promise<number[]> {
    const wanted = new Map(mails.map(({ to }, place) => [to, place]));
    const times: number[] = [];
    for (const { to, acceptedAt } of (await this.#control.accepted()) as { to: string[]; acceptedAt: string }[]) {
      const place = wanted.get(to[0] ?? '');
      if (place !== undefined) times[place] = Date.parse(acceptedAt);
    }
    return times;
  }

  async stop(): Promise<void> {
    await this.#stop();
  }
}
