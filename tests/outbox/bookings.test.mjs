// Bookings are moved, canceled and booked again at random, with rollbacks, kills, overlapping sweeps and outages of
// Sealpost. The provider must then get exactly the reminder of each booking's last commit.
//
// SEALPOST_TEST_BOOKINGS is the number of bookings for each database. tests/e2e/shop/crashes.mjs has the other variables.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { createClient } from '@libsql/client';
import pg from 'pg';
import { client } from '../client/hand.mjs';
import { startServer } from '../e2e/harness.mjs';
import { drain, play, seed, startSealpost, startShop } from '../e2e/shop/crashes.mjs';
import { DAYS, planBookings } from './bookings/plan.ts';
import { startPostgres } from './server.ts';

const BOOKINGS = Number(process.env.SEALPOST_TEST_BOOKINGS ?? 40);
const DAY_MS = 86_400_000;
const TABLES = [
  'CREATE TABLE bookings (id integer PRIMARY KEY, day integer)',
  'CREATE TABLE orders (id integer PRIMARY KEY, amount integer CHECK (amount > 0))',
];

/** Each starts the app's database, which ends with the stack. */
const ENGINES = {
  D1: () => ({
    schema: client.OUTBOX_SCHEMA,
    query: async (sql, runtime) => (await (await runtime.d1()).prepare(sql).all()).results,
  }),
  async libSQL(stack) {
    const server = await startServer('database', join(stack.home, 'app.db'));
    stack.parts.unshift(server);
    const db = createClient({ url: server.url });
    return { url: server.url, schema: client.OUTBOX_SCHEMA, query: async (sql) => (await db.execute(sql)).rows };
  },
  async Postgres(stack) {
    // While Sealpost is away, each change keeps its connection for its retries.
    const server = await startPostgres(['--max_connections=1100']);
    const db = new pg.Client(server.url);
    stack.parts.unshift({ stop: () => db.end().finally(server.stop) });
    await db.connect();
    return { url: server.url, schema: client.OUTBOX_SCHEMA_POSTGRES, query: async (sql) => (await db.query(sql)).rows };
  },
};

for (const [engine, start] of Object.entries(ENGINES)) {
  test(`${BOOKINGS} bookings in ${engine}: each gets the reminder of its last commit (seed ${seed})`, async (context) => {
    const stack = await startSealpost(context);
    const { url, schema, query } = await start(stack);
    const entry = join(import.meta.dirname, 'bookings', 'worker.ts');
    const variables = { ENGINE: engine, DATABASE_URL: url };
    const shop = await startShop(stack, { entry, variables, schema: [...TABLES, ...schema], query });

    const today = Date.now();
    const rounds = planBookings(`${seed} ${engine}`, BOOKINGS, (day) => today + day * DAY_MS);
    const responses = [];
    let leftByOutages = 0;
    for (const round of rounds) {
      if (round.isOutage) await stack.killWorker();
      responses.push(...(await play(round, shop, stack)));
      if (!round.isOutage) continue;
      leftByOutages += (await shop.ids('sealpost_outbox')).length;
      await stack.startWorker();
    }
    assert.deepEqual(await stack.accepted(), []);
    await drain(shop, stack, { waitMs: DAYS * DAY_MS, ends: ['sent', 'canceled'] });

    const standing = await shop.query('SELECT id, day FROM bookings WHERE day IS NOT NULL');
    assert.deepEqual(
      (await stack.accepted()).map(({ subject }) => subject).sort(),
      standing.map(({ id, day }) => `Booking ${id} on day ${day}`).sort(),
    );
    const stored = new Set(await shop.ids('orders'));
    for (const { id, amount, outcome } of responses.filter(({ outcome }) => outcome !== 'cut off'))
      assert.deepEqual([outcome, stored.has(id)], amount > 0 ? ['stored', true] : ['failed', false], `change ${id}`);

    const [{ ended }] = await stack.sql("SELECT count(*) AS ended FROM outbox WHERE status = 'canceled'");
    const happened = {
      reminded: standing.length,
      canceled: (await shop.ids('bookings')).length - standing.length,
      ended,
      rolledBack: responses.filter(({ outcome }) => outcome === 'failed').length,
      cutOff: responses.filter(({ outcome }) => outcome === 'cut off').length,
      inTwoSweeps: new Set(responses.flatMap(({ overlapped }) => overlapped)).size,
      leftByOutages,
    };
    context.diagnostic(JSON.stringify({ changes: responses.length, kills: rounds.length, ...happened }));
    for (const [what, count] of Object.entries(happened)) assert.ok(count > 0, what);
  });
}
