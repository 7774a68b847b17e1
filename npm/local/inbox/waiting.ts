// Lists the mails that wait in the local Worker, and sends one before its time, so that a developer sees a reminder
// without waiting for it. Production has no such order, since a mail never leaves early there. So the time is changed
// in the local database, and the Worker then sends the mail like any other that is due.
import { setTimeout as delay } from 'node:timers/promises';
import { Failure } from '../../lib/say.mjs';
import { operate, runningStack, runSql, type Stack } from './stack.ts';

/** The most that one request to the Worker lists or reveals. */
const PAGE_MAILS = 100;
/** How long the inbox's page waits for a fresh list. The Worker may be reloading. */
const PAGE_WAIT_MS = 1_000;
const SEND_WAIT_MS = 15_000;
const POLL_MS = 100;
/** How long the page says why a mail was not sent. */
const NOTE_MS = 60_000;

/**
 * Makes the scheduled mail ?1 due at ?2, as `emails/reschedule.sql` does, but leaves its deadline. If the inbox dies
 * after this, the next tick sends the mail.
 */
const MAKE_DUE = `UPDATE outbox
SET not_before = now, relay_at = now, next_attempt_at = iif(status = 'retry', now, NULL),
  publish_count = publish_count + 1, updated_at = now
FROM (SELECT CAST(?2 AS INTEGER) AS now)
WHERE id = ?1 AND status IN ('pending', 'enqueued', 'retry') AND not_before > now`;

interface Revealed {
  to: string[];
  cc: string[];
  bcc: string[];
  subject: string | null;
}

export interface WaitingMail extends Revealed {
  /** The id that `send` returned. */
  id: string;
  family: string;
  /** Null if it waits for something other than a time, such as the end of a hold. */
  dueAt: string | null;
  /** `scheduled`, or the cause for which the Worker has put it off. */
  reason: string;
}

/** What the inbox's page shows. */
export interface WaitingView {
  mails: WaitingMail[];
  hasMore: boolean;
  /** Why the last mail that somebody tried to send did not go out. */
  note?: string;
}

/** The end of an order to send a mail. `status` is the mail's, and is missing if no mail has that id. */
export interface Outcome {
  status?: string;
  text: string;
}

/** An entry of `GET /v1/mails`. */
interface Listed {
  id: string;
  family: string;
  status: string;
  cause: string;
  waitsUntil: string | null;
}

export class Waiting {
  readonly #home: string | undefined;
  /** The Worker logs each look at a recipient, so a mail is revealed once. */
  readonly #revealed = new Map<string, Revealed>();
  #view: WaitingView = { mails: [], hasMore: false };
  #refresh: Promise<unknown> | undefined;
  #note = { text: '', at: 0 };

  /** `home` is the folder with the stack's local state. Without a stack, nothing waits. */
  constructor(home?: string) {
    this.#home = home;
  }

  /** All mails that wait, the next one first. */
  async list(): Promise<WaitingMail[]> {
    return (await this.#read(Number.POSITIVE_INFINITY).catch(failToReach)).mails;
  }

  /** The next mails. While the Worker does not respond, which the stack's ticker reports, they stay as they were. */
  async view(): Promise<WaitingView> {
    this.#refresh ??= this.#read(PAGE_MAILS)
      .then((view) => (this.#view = view))
      .catch(() => {})
      .finally(() => (this.#refresh = undefined));
    await Promise.race([this.#refresh, delay(PAGE_WAIT_MS, undefined, { ref: false })]);
    return { ...this.#view, note: this.#note.at > Date.now() - NOTE_MS ? this.#note.text : undefined };
  }

  /** Makes a mail due, and returns once it has left, has ended, or waits again. A repetition sends no second mail. */
  async send(id: string): Promise<Outcome> {
    const stack = this.#stack();
    const outcome = stack && /^[\w-]+$/.test(id) ? await sendNow(stack, id).catch(failToReach) : undefined;
    const result = outcome ?? { text: 'Sealpost has no email with this id. GET /_/waiting lists those that wait.' };
    this.#note = { text: `Not sent. ${result.text}`, at: result.status === 'sent' ? 0 : Date.now() };
    return result;
  }

  #stack(): Stack | undefined {
    return this.#home === undefined ? undefined : runningStack(this.#home);
  }

  /** Reads pages until it has looked at `mailsMax` mails. */
  async #read(mailsMax: number): Promise<WaitingView> {
    const stack = this.#stack();
    const mails: WaitingMail[] = [];
    let after = '';
    for (let read = 0; stack && read < mailsMax; read += PAGE_MAILS) {
      const page = await list<Listed>(stack, `/v1/mails?which=waiting&limit=${PAGE_MAILS}${after}`);
      const waiting = page.items.filter(({ status, waitsUntil }) => waits(status, waitsUntil));
      await this.#reveal(stack, waiting);
      for (const { id, family, status, cause, waitsUntil: dueAt } of waiting) {
        const revealed = this.#revealed.get(id);
        if (revealed) mails.push({ id, family, ...revealed, dueAt, reason: status === 'retry' ? cause : 'scheduled' });
      }
      after = page.next ? `&after=${page.next}` : '';
      if (!after) break;
    }
    return { mails, hasMore: after !== '' };
  }

  async #reveal(stack: Stack, mails: Listed[]): Promise<void> {
    const ids = mails.map(({ id }) => id).filter((id) => !this.#revealed.has(id));
    if (ids.length === 0) return;
    const body = { ids, note: 'The local inbox lists the emails that wait.' };
    const { items } = await list<Revealed & { id: string }>(stack, '/v1/mails/reveal', body);
    for (const { id, to, cc = [], bcc = [], subject } of items) this.#revealed.set(id, { to, cc, bcc, subject });
  }
}

/** Whether a mail waits for later. One that is due is about to show up in the inbox by itself. */
function waits(status: string, until: string | null): boolean {
  if (until === null) return status === 'retry';
  return ['pending', 'enqueued', 'retry'].includes(status) && Date.parse(until) > Date.now();
}

async function sendNow(stack: Stack, id: string): Promise<Outcome | undefined> {
  const explain = () => operate(stack, `/v1/explain/${id}`);
  if ((await explain()).id === undefined) return undefined;
  await runSql(stack, MAKE_DUE, id, String(Date.now()));
  // This also ends the wait for a retry, and has the Worker queue whatever is due.
  await operate(stack, '/v1/queues/main/try-now', { ids: [id] });
  await operate(stack, '/v1/tick', {});
  const deadline = Date.now() + SEND_WAIT_MS;
  for (;;) {
    const { status, until, text, detail } = await explain();
    if (text === undefined) throw new Error(detail);
    const isUnderWay =
      status === 'retry' ? !waits(status, until) : ['pending', 'enqueued', 'processing'].includes(status);
    if (!isUnderWay || Date.now() > deadline) return { status, text };
    await delay(POLL_MS);
  }
}

async function list<Item>(stack: Stack, path: string, body?: object): Promise<{ items: Item[]; next?: string }> {
  const response = await operate(stack, path, body);
  if (!response.items) throw new Error(response.detail);
  return response;
}

function failToReach(error: Error): never {
  throw new Failure(`the local Worker did not respond (${error.message}); try again`);
}
