// The app that the live test deploys to a real Cloudflare account. For example, `/plain/40` submits the mail `plain` 40
// times. The app is public, so it needs a token, and a request can only choose among fixed mails to one fixed address.
// Each mail that can go out has a fixed idempotency key, and so is sent at most once.
import { createClient, createOutbox, OUTBOX_SCHEMA, type OutboxDatabase, outboxRow } from 'sealpost';

/** Large enough to be stored in R2, and small enough for the database if the account has no R2. */
const FILE_BYTES = 70_000;
const SOON_MS = 1_000;
const YEAR_MS = 365 * 86_400_000;
/** Longer than Sealpost waits for a webhook. */
const HANG_MS = 12_000;

const APP_SCHEMA = ['calls', 'orders'].map((table) => `CREATE TABLE IF NOT EXISTS ${table} (id INTEGER PRIMARY KEY)`);

const MAILS: Record<string, object> = {
  plain: {},
  // It goes through the outbox in D1. Submitting it afterwards returns its id.
  receipt: {},
  urgent: { family: 'urgent' },
  code: { family: 'urgent' },
  // These never go out. Each is a new mail that has already expired, and the webhook hangs at its event.
  get hanging() {
    return { family: 'hanging', key: { name: crypto.randomUUID() }, notAfter: '2020-01-01T00:00:00Z' };
  },
  file: { attachments: [{ filename: 'test.txt', content: new Uint8Array(FILE_BYTES).fill('x'.charCodeAt(0)) }] },
  scheduled: { delay: SOON_MS },
  // This mail never goes out. The restore trial records it after a backup, and expects it to be gone.
  marker: { delay: YEAR_MS },
};

interface Env extends Record<'TOKEN' | 'FROM' | 'TO' | 'PROVIDER', string> {
  SEALPOST: { fetch: typeof fetch };
  DB: OutboxDatabase & { batch(statements: unknown[]): Promise<unknown> };
  EMAIL: { send(mail: object): Promise<unknown> };
}

export default {
  async fetch(request: Request, env: Env): Promise<Response> {
    const [, name = '', calls = '1'] = new URL(request.url).pathname.split('/');
    // Sealpost posts its events here, without the token.
    if (name === 'webhook') return receiveEvent(request);
    const hasToken = env.TOKEN && request.headers.get('authorization') === `Bearer ${env.TOKEN}`;
    if (!hasToken) return new Response(null, { status: 401 });
    if (name === 'health-check') return Response.json(await healthCheck(env));
    if (name === 'order') return Response.json(await countRowsAfter(env, placeOrder));
    if (name === 'sweep') return Response.json(await countRowsAfter(env, sweep));
    if (!Object.hasOwn(MAILS, name)) return new Response(null, { status: 404 });
    return Response.json(await send(env, name, Number(calls)));
  },
};

async function receiveEvent(request: Request): Promise<Response> {
  if ((await request.text()).includes('"hanging"')) await new Promise((resolve) => setTimeout(resolve, HANG_MS));
  return new Response('accepted');
}

function mailNamed(env: Env, name: string) {
  const content = { subject: `Sealpost live test: ${name}, by ${env.PROVIDER}`, text: 'This should arrive once.' };
  return { family: 'ordinary', key: { name }, to: env.TO, content, ...MAILS[name] };
}

/** Runs a step, and returns the number of rows that the outbox has afterwards. */
async function countRowsAfter(env: Env, step: (env: Env) => Promise<void>): Promise<object> {
  try {
    await step(env);
    const emails = env.DB.prepare("SELECT id FROM sealpost_outbox WHERE id <> 'sealpost-mark'");
    return { outboxRows: (await emails.bind().all()).results.length };
  } catch (error) {
    return { failure: `${error} ${(error as Error).cause ?? ''}` };
  }
}

/** Stores the same order each time, with the recipe of docs/d1.md for a webhook that comes twice. */
async function placeOrder(env: Env): Promise<void> {
  const { DB } = env;
  await DB.batch([...OUTBOX_SCHEMA, ...APP_SCHEMA].map((sql) => DB.prepare(sql)));
  const { id, intent } = outboxRow(mailNamed(env, 'receipt'));
  await DB.batch([
    // This always changes a row, which `changes()` must have forgotten after the next statement.
    DB.prepare('INSERT INTO calls DEFAULT VALUES'),
    DB.prepare('INSERT INTO orders (id) VALUES (1) ON CONFLICT DO NOTHING'),
    DB.prepare('INSERT INTO sealpost_outbox (id, intent) SELECT ?, ? WHERE changes() > 0').bind(id, intent),
  ]);
}

async function sweep(env: Env): Promise<void> {
  const { error } = await createOutbox({ db: env.DB, fetcher: env.SEALPOST }).sweep();
  if (error) throw error;
}

async function send(env: Env, name: string, calls: number): Promise<object> {
  const sealpost = createClient({ fetcher: env.SEALPOST });
  const receipts: object[] = [];
  const started = Date.now();
  try {
    while (receipts.length < calls) receipts.push(await sealpost.send(mailNamed(env, name)));
    return { receipts, ms: Date.now() - started };
  } catch (error) {
    return { failure: `call ${receipts.length + 1} failed: ${error} ${(error as Error).cause ?? ''}` };
  }
}

/**
 * Sends a mail without recipients, as Sealpost does to test a provider (`health_check` in src/provider/mod.rs), and
 * returns the binding's error code.
 */
async function healthCheck(env: Env): Promise<object> {
  try {
    await env.EMAIL.send({ from: env.FROM, to: [], subject: 'Health check', text: 'Health check' });
    return { refusal: 'none' };
  } catch (error) {
    return { refusal: (error as { code?: string }).code ?? String(error) };
  }
}
