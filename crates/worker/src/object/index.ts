// The database as a Durable Object. It runs transactions, and sends a mail that leaves at once right after the one that records it.
import { DurableObject } from 'cloudflare:workers';
import { wholeInstance } from '../instance.ts';
import { stampOf } from './calls.ts';
import { Capacity } from './capacity.ts';
import { Engine } from './engine.ts';
import type { Database, ObjectResponse, Offer } from './protocol.ts';

/** Mails that it sends at a time. They share its six connections, and each may need two. The caller sends any further one itself. */
const SENDING_MAX = 3;
/** How long a mail counts at most, in ms. That is longer than its claim, and work on a broken Wasm instance never ends. */
const SENDING_MS_MAX = 30_000;

export class SealpostDatabase extends DurableObject implements Database {
  readonly #engine = new Engine(this.ctx.storage);
  readonly #capacity = new Capacity(this.ctx.storage, this.#engine);
  readonly #sending = new Set<{ since: number }>();

  async run(
    body: string | Uint8Array,
    version: number,
    offer?: Offer,
    limitBytes?: number,
    wasRefused?: boolean,
    freeBytesMin?: number,
  ): Promise<ObjectResponse> {
    if (limitBytes) this.#capacity.settingBytes = limitBytes;
    if (wasRefused) this.#capacity.hitPlanLimit();
    const isSameDeployment = offer && offer.stamp === (await stampOf(this.env));
    const request = typeof body === 'string' ? body : new TextDecoder().decode(body);
    const text = await this.transact(request, version, freeBytesMin);
    const hasTaken = Boolean(isSameDeployment && text && this.#startSending(offer));
    return {
      body: text === undefined ? undefined : new TextEncoder().encode(text),
      ...this.#capacity.report(),
      hasTaken,
    };
  }

  /** The answer, and whether it was committed; nothing if the schema is older. Tests put their faults here. */
  async transact(body: string, version: number, freeBytesMin?: number): Promise<string | undefined> {
    this.#capacity.prepare(body.length);
    if (!this.#engine.hasVersion(version)) return undefined;
    // Migrations name no version, and may find no tables.
    return version > 0 ? this.#capacity.run(body, freeBytesMin) : this.#engine.run(body).response;
  }

  /** The platform lets no call to the provider out before the writes that precede it are stored. */
  #startSending({ id, isUrgent }: Offer): boolean {
    // A duplicate or a failed transaction leaves no row, and a mail that a limit has stopped is not pending. A flood
    // of such mails must not use up `SENDING_MAX`.
    const pending = this.ctx.storage.sql.exec("SELECT 1 FROM outbox WHERE id = ? AND status = 'pending'", id);
    if (pending.toArray().length === 0) return false;
    const mail = { since: Date.now() };
    for (const other of this.#sending) if (mail.since - other.since > SENDING_MS_MAX) this.#sending.delete(other);
    if (this.#sending.size >= SENDING_MAX) return false;
    this.#sending.add(mail);
    const sending = wholeInstance().then((instance) => instance.sendOffered(this, id, isUrgent, this.env, this.ctx));
    this.ctx.waitUntil(sending.finally(() => this.#sending.delete(mail)));
    return true;
  }
}
