// The outbox under crashes: each stored order has exactly one mail, and no other order has any. The app (worker.ts)
// and Sealpost each have a process of workerd, which is ended with SIGKILL and started again on its files.
//
// SEALPOST_SEED draws other orders and kills, and SEALPOST_TEST_DATABASE=turso replaces the Durable Object.
import assert from 'node:assert/strict';
import { join, resolve } from 'node:path';
import { buildSync } from 'esbuild';
import { fireSchedule } from '../../../npm/lib/stack.mjs';
import { buildStarter } from '../../contract/builds.mjs';
import { TICK_POLL_MS } from '../checks.mjs';
import { request } from '../control.mjs';
import { startStack, until } from '../harness.mjs';
import { freePort } from '../ports.mjs';
import { startRuntime } from '../runtime.mjs';
import { planRounds } from './plan.ts';

// Even with the same seed, what the concurrent requests are doing at a kill differs with each run.
export const { SEALPOST_SEED: seed = '1' } = process.env;
const { SEALPOST_TEST_DATABASE: database = 'object' } = process.env;
const SHOP = import.meta.dirname;

/** The local queue loses its messages in a kill. By default, the relay replaces them after this time. */
const ENQUEUED_PATIENCE_MS = 600_000;
const PATIENT = { pollMs: TICK_POLL_MS, timeoutMs: 240_000 };

/** Starts Sealpost, which ends with the test. */
export async function startSealpost(context) {
  const stack = await startStack({
    // The mails of a killed consumer get a call each, and would wait half a minute for the default rate limit.
    // Apart from these, Sealpost has a new project's families and default settings.
    vars: { BINDING_APPS: 'shop', PACE_PER_SECOND: 0 },
    build: buildStarter(),
    isObject: database === 'object',
    isGated: false,
  });
  context.after(() => stack.stop());
  return stack;
}

export async function startShop(stack, { entry, variables, schema, query, beforeKill }) {
  const main = join(stack.home, 'shop', 'index.js');
  const forWorkerd = { format: 'esm', conditions: ['workerd'], platform: 'node', external: ['cloudflare:*'] };
  buildSync({ entryPoints: [resolve(SHOP, entry)], outfile: main, bundle: true, ...forWorkerd });
  const port = await freePort();
  const services = {
    STOPPED: () => shop.onStopped().then(() => new Response()),
    NEXT_ORDER: () => shop.placeNext().then(() => new Response()),
  };
  const options = { home: stack.home, name: 'shop', config: join(SHOP, 'wrangler.toml'), main, port, services };
  let runtime;
  const shop = {
    url: `http://127.0.0.1:${port}`,
    async start() {
      runtime = await startRuntime({ ...options, variables });
    },
    stop: () => runtime.stop(),
    beforeKill: async (victim) => beforeKill?.(victim),
    query: (sql) => query(sql, runtime),
    ids: async (table) => (await shop.query(`SELECT id FROM ${table} ORDER BY id`)).map(({ id }) => id),
  };
  await shop.start();
  stack.parts.unshift(shop);
  for (const sql of schema) await query(sql, runtime);
  return shop;
}

/** Places a round's orders, and returns what each buyer was told. It fails unless the kill has happened. */
export async function play({ victim, point, buyers, orders }, shop, stack) {
  const target = victim === 'app' ? shop : { stop: () => stack.killWorker(), start: () => stack.startWorker() };
  let restarted;
  shop.onStopped = () => {
    const killed = shop.beforeKill(victim).then(target.stop);
    restarted = killed.then(target.start);
    return killed;
  };
  const place = async (order) => {
    // Buyers go on while Sealpost is away.
    if (victim === 'app') await restarted;
    const { body } = await request(shop.url, { method: 'POST', body: order }).catch((error) => {
      if (victim !== 'app' || !restarted) throw error;
      return { body: { outcome: 'cut off', overlapped: [] } };
    });
    return { ...order, ...body };
  };
  const placed = [];
  shop.placeNext = async () => {
    if (placed.length === orders.length) return;
    placed.push(place(orders[placed.length]));
    await placed.at(-1);
  };
  const buy = async () => {
    while (placed.length < orders.length) await shop.placeNext();
  };
  await Promise.all(Array.from({ length: buyers }, buy));
  const responses = await Promise.all(placed);
  const wasKilled = async () => {
    if (!restarted) await fireSchedule(shop.url);
    return restarted !== undefined;
  };
  await until(wasKilled, { ...PATIENT, what: `${victim} is killed ${point}` });
  await restarted;
  return responses;
}

/** Fires both schedules until nothing is left to do. `waitMs` pass before Sealpost's, and each mail must reach one of the `ends`. */
export async function drain(shop, stack, { waitMs = ENQUEUED_PATIENCE_MS, ends = ['sent'] } = {}) {
  const isSwept = async () => (await fireSchedule(shop.url)).ok && (await shop.ids('sealpost_outbox')).length === 0;
  await until(isSwept, { ...PATIENT, what: "the app's table is empty" });
  await stack.clock.advance(waitMs);
  const isSent = async () => {
    await stack.tick();
    const all = await stack.sql('SELECT status, cause, count(*) FROM outbox GROUP BY 1, 2');
    const open = all.filter(({ status }) => !ends.includes(status));
    if (open.length > 0) throw new Error(JSON.stringify(open));
    return true;
  };
  await until(isSent, { ...PATIENT, what: 'Sealpost has sent all its mails' });
}

export const PROMISE = `1,000 orders under kills: one mail for each stored order, and none for any other (seed ${seed})`;

/**
 * `app` has the Worker's `entry` and `variables`, the `schema` of its database, and `query(sql, runtime)`, which returns
 * rows. It may have `beforeKill(victim)`, and `happened()`, which counts further events that the run must include.
 */
export async function ordersUnderKills(context, app) {
  const stack = await startSealpost(context);
  const shop = await startShop(stack, app);
  const rounds = planRounds(seed);
  const responses = [];
  for (const round of rounds) {
    responses.push(...(await play(round, shop, stack)));
  }
  await drain(shop, stack);

  const stored = await shop.ids('orders');
  const mailed = (await stack.accepted()).flatMap(({ to }) => to).map((to) => Number(/buyer-(\d+)/.exec(to)[1]));
  assert.deepEqual(
    {
      lost: stored.filter((id) => !mailed.includes(id)),
      doubled: mailed.filter((id, index) => mailed.indexOf(id) !== index),
      withoutOrder: mailed.filter((id) => !stored.includes(id)),
    },
    { lost: [], doubled: [], withoutOrder: [] },
  );
  for (const { id, amount, outcome } of responses.filter(({ outcome }) => outcome !== 'cut off')) {
    assert.deepEqual([outcome, stored.includes(id)], amount > 0 ? ['stored', true] : ['failed', false], `order ${id}`);
  }

  const cutOff = responses.filter(({ outcome }) => outcome === 'cut off');
  const inTwoSweeps = new Set(responses.flatMap(({ overlapped }) => overlapped));
  const postedTwice = responses.filter(({ id }) => inTwoSweeps.has(`buyer-${id}`));
  const happened = {
    rolledBack: responses.filter(({ outcome }) => outcome === 'failed').length,
    killedBeforeCommit: cutOff.filter(({ id }) => !stored.includes(id)).length,
    killedAfterCommit: cutOff.filter(({ id }) => stored.includes(id)).length,
    inTwoSweepsWithKey: postedTwice.filter(({ hasKey }) => hasKey).length,
    inTwoSweepsWithoutKey: postedTwice.filter(({ hasKey }) => !hasKey).length,
    ...(await app.happened?.()),
  };
  context.diagnostic(JSON.stringify({ stored: stored.length, kills: rounds.length, ...happened }));
  assert.equal(responses.length, 1_000);
  for (const [what, count] of Object.entries(happened)) assert.ok(count > 0, what);
}
