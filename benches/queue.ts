// A queue between Workers of the bench. The local runtime's own delivers one batch at a time; Cloudflare delivers as many side by
// side as `max_concurrency` allows, and so does this one.
import { bodyOf, serve, type Running } from '../npm/local/serve.ts';

/** The keys of `[[queues.consumers]]` in wrangler.toml. */
export interface Consumer {
  max_batch_size: number;
  /** Seconds. */
  max_batch_timeout: number;
  max_concurrency: number;
}

interface Message {
  id: string;
  body: unknown;
  attempts: number;
  /** When it came (ms). */
  at: number;
}

/** Delivers a batch and returns the messages that are to come again. */
export type Deliver = (messages: Message[]) => Promise<{ id: string; delaySeconds: number }[]>;

export class Queue {
  /** Batches that were delivered. */
  batches = 0;
  readonly #consumer: Consumer;
  readonly #deliver: Deliver;
  #isHeld = false;
  #waiting: Message[] = [];
  readonly #running = new Set<Promise<void>>();
  #last = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(consumer: Consumer, deliver: Deliver) {
    this.#consumer = consumer;
    this.#deliver = deliver;
  }

  /** Takes what Workers send to its address. */
  listen(): Promise<Running> {
    return serve('127.0.0.1:0', async (request, response) => {
      const messages = JSON.parse((await bodyOf(request)).toString()) as { body: unknown; delaySeconds?: number }[];
      for (const { body, delaySeconds = 0 } of messages) this.#add({ id: String((this.#last += 1)), body, attempts: 1, at: 0 }, delaySeconds);
      response.end();
    });
  }

  /** Keeps all messages back until it is called with `false`; resolves when no delivery is under way. */
  async hold(isHeld: boolean): Promise<void> {
    this.#isHeld = isHeld;
    this.#next();
    if (isHeld) await Promise.all(this.#running);
  }

  #add(message: Message, delaySeconds: number): void {
    if (delaySeconds > 0) {
      setTimeout(() => this.#add(message, 0), delaySeconds * 1_000).unref();
      return;
    }
    this.#waiting.push({ ...message, at: performance.now() });
    this.#next();
  }

  /** Delivers full batches at once, and others when their first message has waited long enough. */
  #next(): void {
    const { max_batch_size: size, max_batch_timeout: timeout, max_concurrency: consumers } = this.#consumer;
    clearTimeout(this.#timer);
    while (!this.#isHeld && this.#running.size < consumers) {
      const [first] = this.#waiting;
      if (!first) return;
      const wait = this.#waiting.length >= size ? 0 : first.at + timeout * 1_000 - performance.now();
      if (wait > 0) {
        this.#timer = setTimeout(() => this.#next(), wait);
        return;
      }
      const delivery = this.#run(this.#waiting.splice(0, size)).finally(() => {
        this.#running.delete(delivery);
        this.#next();
      });
      this.#running.add(delivery);
    }
  }

  async #run(batch: Message[]): Promise<void> {
    this.batches += 1;
    const again = await this.#deliver(batch);
    for (const { id, delaySeconds } of again) {
      const message = batch.find((other) => other.id === id);
      if (message) this.#add({ ...message, attempts: message.attempts + 1 }, delaySeconds);
    }
  }
}
