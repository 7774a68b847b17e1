// The Durable Object that holds the whole database, for deployments without Turso. It runs the Worker's transactions:
// `Engine` executes the SQL, and `Capacity` refuses writes when space runs out.
//
// With a transaction that records a mail, the Worker may pass an `Offer`. It invites the object to send that mail
// itself, which saves the Worker's round trips to the database.
import { DurableObject } from 'cloudflare:workers';
import { wholeInstance } from '../instance.ts';
import { stampOf } from './calls.ts';
import { Capacity } from './capacity.ts';
import { Engine } from './engine.ts';
import type { Database, ObjectResponse, Offer } from './protocol.ts';

/** How many mails the object sends at a time. Cloudflare allows it six open connections, and a mail may need two. */
const SENDING_MAX = 3;
/**
 * After this time a send stops counting towards `SENDING_MAX`, because work on a broken Wasm instance never ends. The
 * sender's lock on the mail (its claim) has expired by then.
 */
const SENDING_MS_MAX = 30_000;

export class SealpostDatabase extends DurableObject implements Database {
  readonly #engine = new Engine(this.ctx.storage);
  readonly #capacity = new Capacity(this.ctx.storage, this.#engine);
  readonly #activeSends = new Set<{ since: number }>();

  /**
   * Runs the SQL request in `body`, which needs the schema `version`. `hasTaken` in the result tells the Worker whether
   * the object sends the offered mail.
   *
   * - `limitBytes` is the configured size limit of the database (`DATABASE_LIMIT_MB`).
   * - `wasRefused` means that Cloudflare rejected the caller's last commit because of the database's size.
   * - `freeBytesMin` is the space that the transaction must leave free.
   */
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
    // A stamp is a hash of code and settings. After a deployment the object may briefly run the old ones, and must not
    // send with them.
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

  /** Returns the response, or undefined if the schema is too old. Tests override this method to inject faults. */
  async transact(body: string, version: number, freeBytesMin?: number): Promise<string | undefined> {
    this.#capacity.prepare(body.length);
    if (!this.#engine.hasVersion(version)) return undefined;
    // Migrations pass version 0. They skip the rules for mails, whose tables may not exist yet.
    return version > 0 ? this.#capacity.run(body, freeBytesMin) : this.#capacity.runLeaving(body, freeBytesMin);
  }

  /**
   * Starts sending the offered mail in the background, or returns false to leave it to the Worker. The platform holds
   * back the provider call until the preceding writes are durable.
   */
  #startSending({ id, isUrgent }: Offer): boolean {
    // The offer was made before the transaction ran, so there may be nothing to send: the request was a duplicate, the
    // transaction failed, or a limit stopped the mail. A flood of such offers must not use up `SENDING_MAX`.
    const pending = this.ctx.storage.sql.exec("SELECT 1 FROM outbox WHERE id = ? AND status = 'pending'", id);
    if (pending.toArray().length === 0) return false;
    const mail = { since: Date.now() };
    for (const other of this.#activeSends)
      if (mail.since - other.since > SENDING_MS_MAX) this.#activeSends.delete(other);
    if (this.#activeSends.size >= SENDING_MAX) return false;
    this.#activeSends.add(mail);
    // The sending code is Rust. `wholeInstance` returns a Wasm instance of it that has not crashed.
    const sending = wholeInstance().then((instance) => instance.sendOffered(this, id, isUrgent, this.env, this.ctx));
    this.ctx.waitUntil(sending.finally(() => this.#activeSends.delete(mail)));
    return true;
  }
}
