// The "tuned peer": a minimal outbox Worker that is the benchmarks' baseline. It is as fast as an outbox gets with the
// official libSQL client: one statement records a request, two deliver a batch, and it makes as many concurrent calls
// as the platform allows. Unlike Sealpost, it has no cron job, stored provider requests, rate limit or events.
import { WorkerEntrypoint } from 'cloudflare:workers';
import { createClient, type Row } from '@libsql/client/web';

interface Env {
  DATABASE_URL: string;
  DATABASE_TOKEN: string;
  PROVIDER_URL: string;
  RESEND_API_KEY: string;
  PRODUCER_TOKEN: string;
  MAIL_FROM: string;
  OUTBOX_QUEUE: { sendBatch(messages: { body: unknown }[]): Promise<void> };
}

interface Intent {
  idempotencyKey: string;
  to: string;
  content: { subject: string; text: string };
}

interface Message {
  body: string;
  ack(): void;
  retry(options: { delaySeconds: number }): void;
}

const CALLS_AT_ONCE = 6;
const RETRY_SECONDS = 30;

/**
 * Inserts mails from a JSON array. The update changes nothing; it makes a duplicate return its id. SQLite needs the
 * `WHERE true` to parse an upsert after a SELECT.
 */
const RECORD = `INSERT INTO mails (id, key, recipient, subject, text, created_at)
  SELECT value ->> 0, value ->> 1, value ->> 2, value ->> 3, value ->> 4, ? FROM json_each(?) WHERE true
  ON CONFLICT (key) DO UPDATE SET key = key RETURNING id`;
const START_ATTEMPT =
  "UPDATE mails SET tries = tries + 1 WHERE id IN (SELECT value FROM json_each(?)) AND status = 'pending' RETURNING *";
const MARK_SENT =
  "UPDATE mails SET status = 'sent', message_id = value ->> 1 FROM json_each(?) WHERE mails.id = value ->> 0";

export default class extends WorkerEntrypoint<Env> {
  readonly #database = createClient({ url: this.env.DATABASE_URL, authToken: this.env.DATABASE_TOKEN });

  async fetch(request: Request): Promise<Response> {
    if (request.headers.get('authorization') !== `Bearer ${this.env.PRODUCER_TOKEN}`)
      return new Response(null, { status: 401 });
    if (request.method !== 'POST') return new Response(null, { status: 404 });
    const { intents } = (await request.json()) as { intents: Intent[] };
    const mails = intents.map(({ idempotencyKey, to, content }) => [
      crypto.randomUUID().replaceAll('-', ''),
      idempotencyKey,
      to,
      content.subject,
      content.text,
    ]);
    const { rows } = await this.#database.execute(RECORD, [Date.now(), JSON.stringify(mails)]);
    this.ctx.waitUntil(this.env.OUTBOX_QUEUE.sendBatch(rows.map(({ id }) => ({ body: id }))));
    return Response.json({ intents: rows.map(({ id }) => ({ id })) }, { status: 202 });
  }

  async queue({ messages }: { messages: Message[] }): Promise<void> {
    const { rows } = await this.#database.execute(START_ATTEMPT, [JSON.stringify(messages.map(({ body }) => body))]);
    const sent: [unknown, string][] = [];
    const refused = new Set<unknown>();
    // The lanes share one iterator, so each mail is taken once.
    const waiting = rows.values();
    const sendWaitingMails = async (): Promise<void> => {
      for (const mail of waiting) {
        const response = await this.#call(mail);
        if (response.ok) sent.push([mail.id, ((await response.json()) as { id: string }).id]);
        else refused.add(mail.id);
      }
    };
    await Promise.all(Array.from({ length: CALLS_AT_ONCE }, sendWaitingMails));
    await this.#database.execute(MARK_SENT, [JSON.stringify(sent)]);
    for (const message of messages) {
      if (refused.has(message.body)) message.retry({ delaySeconds: RETRY_SECONDS });
      else message.ack();
    }
  }

  #call({ id, recipient, subject, text }: Row): Promise<Response> {
    return fetch(`${this.env.PROVIDER_URL}/emails`, {
      method: 'POST',
      headers: {
        authorization: `Bearer ${this.env.RESEND_API_KEY}`,
        'content-type': 'application/json',
        'idempotency-key': String(id),
        'user-agent': 'peer',
      },
      body: JSON.stringify({ from: this.env.MAIL_FROM, to: [recipient], subject, text }),
    });
  }
}
