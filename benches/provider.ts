// Controls the server that imitates Resend during a benchmark. This class also generates the test mails, so it can
// check that as many arrive as were generated.
import { setTimeout as sleep } from 'node:timers/promises';
import { connectWebhook, startProvider } from '../npm/lib/stack.mjs';
import { bodyOf, serve } from '../npm/local/serve.ts';
import { providerControl, request } from '../tests/e2e/control.mjs';

/** The polling interval. It does not affect the results, because the provider records its own timestamps. */
const POLL_MS = 50;
/** How long the bench waits for the next step before it gives up (ms). */
const TIMEOUT_MS = 90_000;

/** The kinds of mail in benches/families.toml: urgent, sent in batches, sent one per call, and bulk. */
export type Family = 'sign_in' | 'ordinary' | 'single' | 'campaign';

export interface Mail {
  family: Family;
  idempotencyKey: string;
  to: string;
  content: { subject: string; text: string; html?: string };
}

/** A signed event, as the provider posts it. */
export interface Event {
  headers: Record<string, string>;
  body: string;
}

export class Provider {
  readonly url: string;
  readonly control: ReturnType<typeof providerControl>;
  readonly stop: () => Promise<void>;
  #generated = 0;

  private constructor(url: string, stop: () => Promise<void>) {
    this.url = url;
    this.control = providerControl(url);
    this.stop = stop;
  }

  /** Starts the server. A `ratePerSecond` of 0 means no limit. */
  static async start(home: string, ratePerSecond: number, latencyMs: number): Promise<Provider> {
    const server = await startProvider({ home, ratePerSecond });
    const provider = new Provider(server.url, () => server.stop());
    await provider.control.latency(latencyMs);
    return provider;
  }

  /** Generates mails, each to a different address, spread over a hundred domains. */
  mails(count: number, family: Family, textBytes = 600): Mail[] {
    return Array.from({ length: count }, () => {
      this.#generated += 1;
      const number = this.#generated;
      // The repeated sentence has 26 bytes.
      const content = { subject: `Notice ${number}`, text: 'It says what notices say. '.repeat(textBytes / 26) };
      return { family, idempotencyKey: `bench-${number}`, to: `person${number}@shop${number % 100}.example`, content };
    });
  }

  /** The direct call: an app sends its mails itself, with no outbox. */
  async post(mails: Mail[]): Promise<void> {
    for (const { idempotencyKey, to, content } of mails) {
      const headers = { authorization: 'Bearer re_bench', 'idempotency-key': idempotencyKey, 'user-agent': 'bench' };
      const { status } = await request(`${this.url}/emails`, {
        method: 'POST',
        headers,
        body: { from: 'mail@sealpost.example', to: [to], ...content },
      });
      if (status !== 200) throw new Error(`the provider responded with ${status}`);
    }
  }

  /** Returns how many generated mails have not been accepted yet. Throws if more were accepted than generated. */
  async missing(): Promise<number> {
    const { accepted } = (await request(`${this.url}/_/state`)).body.counts;
    if (accepted > this.#generated) throw new Error(`${accepted} mails went out instead of ${this.#generated}`);
    return this.#generated - accepted;
  }

  /** Waits until all generated mails are accepted. It times out only if there is no progress. */
  async untilAllAccepted(): Promise<void> {
    for (let missing = await this.missing(); missing > 0; missing = await this.missing()) {
      await until(`one of ${missing} mails goes out`, async () => (await this.missing()) < missing);
    }
  }

  /** The id of each of these mails and when it was accepted (Unix ms); `Infinity` for one that was not. */
  async accepted(mails: Mail[]): Promise<{ id: string; at: number }[]> {
    const acceptedMails = (await this.control.accepted()) as { id: string; to: string[]; acceptedAt: string }[];
    const byRecipient = new Map(
      acceptedMails.map(({ id, to, acceptedAt }) => [to[0], { id, at: Date.parse(acceptedAt) }]),
    );
    return mails.map(({ to }) => byRecipient.get(to) ?? { id: '', at: Infinity });
  }

  /**
   * Waits for all mails, and returns the signed `email.sent` events of `mails`, followed by their `email.delivered`.
   */
  async events(mails: Mail[], secret: string, aheadMs = 0): Promise<Event[]> {
    await this.untilAllAccepted();
    const accepted = await this.accepted(mails);
    const events: Event[] = [];
    // Have the provider post the events to a temporary server, which captures them with their signature headers.
    const { url, close } = await serve('127.0.0.1:0', async (webhookRequest, response) => {
      const headers = Object.fromEntries(
        Object.entries(webhookRequest.headers).filter(([name]) => /^(svix-|content-type)/.test(name)),
      ) as Event['headers'];
      events.push({ headers, body: (await bodyOf(webhookRequest)).toString() });
      response.end();
    });
    await connectWebhook(this.url, { url, secret });
    // A signature's time must be near that of the Worker, whose clock may be ahead.
    const nowS = () => Math.floor((Date.now() + aheadMs) / 1_000);
    for (const type of ['email.sent', 'email.delivered'])
      for (const { id } of accepted) await this.control.deliver({ id, type, timestampS: nowS() });
    await close();
    return events;
  }

  /** When the last of these mails was accepted (Unix ms), once all are. */
  async lastAcceptedAt(mails: Mail[]): Promise<number> {
    await this.untilAllAccepted();
    return (await this.accepted(mails)).reduce((last, { at }) => Math.max(last, at), 0);
  }
}

/** Polls until `condition` returns true. `what` describes the condition in the timeout's message. */
export async function until(what: string, condition: () => Promise<boolean>): Promise<void> {
  const deadline = performance.now() + TIMEOUT_MS;
  while (!(await condition())) {
    if (performance.now() > deadline) throw new Error(`timed out waiting until ${what}`);
    await sleep(POLL_MS);
  }
}
