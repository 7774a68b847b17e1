// Runs the recipes of docs/sqlite.md with libSQL, node:sqlite and a Durable Object in workerd.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { after, before, beforeEach, suite, test } from 'node:test';
import { createClient } from '@libsql/client';
import {
  blocksOf,
  checkTypes,
  handOver,
  importApp,
  newSealpost,
  notice,
  OUTBOX_SCHEMA,
  outboxRow,
  startWorker,
  subjects,
  writeApp,
} from './recipe-app.mjs';

const page = blocksOf('sqlite.md');
const INSERT = 'INSERT INTO sealpost_outbox (id, intent) VALUES (?, ?)';
/** The order "fails" fails its transaction only at the commit, after both inserts. */
const TABLES = `${page['The table'][0]}
CREATE TABLE stock (id TEXT PRIMARY KEY);
INSERT INTO stock VALUES ('7'), ('8');
CREATE TABLE orders (id TEXT REFERENCES stock DEFERRABLE INITIALLY DEFERRED);`;

/** The page's object, with methods for the tests. Its clock stands in the future, so no alarm runs by itself. */
const TEST_WORKER = `import { handOver, outboxRow } from 'sealpost';
import { Shop } from './object.js';
let now = ${Date.now() + 86_400_000};
Date.now = () => now;
export class TestShop extends Shop {
  async order(id, mail) {
    const tasks = [];
    this.ctx.waitUntil = (task) => tasks.push(task);
    await this.placeOrder(id, mail);
    await Promise.all(tasks);
  }
  async orderAndCrash(id, mail) {
    this.outbox = { sweep: () => this.crash() };
    await this.order(id, mail);
  }
  async crashInAlarm() {
    await this.ctx.storage.deleteAlarm();
    this.outbox.sweep = () => this.crash();
    await this.alarm();
  }
  async crash() {
    await this.ctx.storage.sync();
    this.ctx.abort('crashed');
  }
  async sweepInTransaction(mail) {
    const row = outboxRow(mail);
    let sweeps;
    try {
      this.ctx.storage.transactionSync(() => {
        this.ctx.storage.sql.exec('${INSERT}', row.id, row.intent);
        sweeps = [handOver(this.outbox, row), this.outbox.sweep()];
        throw new Error('rolled back');
      });
    } catch {}
    return Promise.all(sweeps);
  }
  async ring() {
    this.rung = Promise.withResolvers();
    await this.ctx.storage.setAlarm(1);
    await this.rung.promise;
  }
  async alarm() {
    await super.alarm();
    this.rung.resolve();
  }
  async secondsToAlarm() {
    const at = await this.ctx.storage.getAlarm();
    return at && (at - now) / 1000;
  }
  advance(ms) { now += ms; }
  refused() { return this.outbox.refused(); }
}
export default {
  async fetch(request, env) {
    const [name, method, ...values] = await request.json();
    try {
      return Response.json((await env.SHOP.getByName(name)[method](...values)) ?? null);
    } catch (error) {
      return new Response(String(error), { status: 500 });
    }
  },
};`;

const app = writeApp({
  'libsql.ts': page.libSQL[0],
  'one-connection.ts': page['A driver with one connection'][0],
  'object.ts': page['Your own Durable Object'][0],
  'worker.js': TEST_WORKER,
});

let sealpost;
beforeEach(async (context) => {
  context.mock.method(console, 'error', () => {});
  sealpost = await newSealpost();
});

const openShop = async (file, db) => (await importApp(join(app, file))).openShop(db, { fetcher: sealpost.binding });

async function assertOrders({ outbox, placeOrder }) {
  await assert.rejects(placeOrder('fails', notice('rolled back')), /FOREIGN KEY/);
  await placeOrder('7', notice('committed'));
  await placeOrder('8', notice('typo', { to: 'ada' }));
  assert.deepEqual([await outbox.sweep(), subjects(sealpost)], [{ handedOver: 0, refused: 0 }, ['committed']]);
  assert.match((await outbox.refused())[0].refusal, /to \(address_at_missing\)/);
}

test("docs/sqlite.md has the package's table, and no type errors", async () => {
  assert.equal(page['The table'][0], `${OUTBOX_SCHEMA.join(';\n')};\n`);
  await checkTypes();
});

for (const [place, url] of Object.entries({ 'a file': `file:${join(app, 'shop.db')}`, memory: ':memory:' })) {
  test(`libSQL in ${place} sends only committed mail, and lists a refused row`, async (context) => {
    const db = createClient({ url });
    context.after(() => db.close());
    await db.executeMultiple(TABLES);
    const shop = await openShop('libsql.ts', db);
    const row = outboxRow(notice('uncommitted'));
    const transaction = await db.transaction('write');
    await transaction.execute({ sql: INSERT, args: [row.id, row.intent] });
    await Promise.all([handOver(shop.outbox, row), shop.outbox.sweep()]);
    await transaction.rollback();
    await assertOrders(shop);
  });
}

test('a shared connection sends only committed mail, and lists a refused row', async (context) => {
  const db = new DatabaseSync(':memory:');
  context.after(() => db.close());
  db.exec(TABLES);
  const shop = await openShop('one-connection.ts', db);
  const row = outboxRow(notice('uncommitted'));
  db.exec('BEGIN');
  db.prepare(INSERT).run(row.id, row.intent);
  for (const { error } of [await handOver(shop.outbox, row), await shop.outbox.sweep()])
    assert.match(error.message, /transaction is open/);
  db.exec('ROLLBACK');
  await assertOrders(shop);
});

suite('a Durable Object', () => {
  let worker, shop, isLockedOut;
  before(async () => {
    // Without a token, `sealpost.fetch` fails each request, and the client does not pause to retry.
    const fetch = (url, init) => (isLockedOut ? sealpost : sealpost.binding).fetch(url, init);
    worker = await startWorker(join(app, 'worker.js'), fetch, {
      durableObjects: { SHOP: { className: 'TestShop', useSQLite: true } },
    });
  });
  beforeEach(({ name }) => {
    isLockedOut = false;
    shop = (...call) => worker.call('', [name, ...call]);
  });
  after(() => worker.close());

  test('sends only committed mail, lists a refused row, and then sleeps', async () => {
    await shop('order', '7', notice('committed'));
    assert.deepEqual(subjects(sealpost), ['committed']);
    await assert.rejects(shop('order', '7', notice('rolled back')), /UNIQUE/);
    const nothing = { handedOver: 0, refused: 0 };
    assert.deepEqual(await shop('sweepInTransaction', notice('uncommitted')), [nothing, nothing]);
    await shop('order', '8', notice('typo', { to: 'ada' }));
    await shop('ring');
    assert.match((await shop('refused'))[0].refusal, /to \(address_at_missing\)/);
    assert.deepEqual([subjects(sealpost), await shop('secondsToAlarm')], [['committed'], null]);
  });

  test('keeps an alarm through crashes and a failed sweep, until the mail is handed over', async () => {
    await assert.rejects(shop('orderAndCrash', '7', notice('left behind')), /crashed/);
    assert.equal(await shop('secondsToAlarm'), 60);
    await assert.rejects(shop('crashInAlarm'), /crashed/);
    assert.equal(await shop('secondsToAlarm'), 60);
    isLockedOut = true;
    await shop('ring');
    assert.deepEqual([subjects(sealpost), await shop('secondsToAlarm')], [[], 60]);
    isLockedOut = false;
    await shop('ring');
    assert.deepEqual([subjects(sealpost), await shop('secondsToAlarm')], [['left behind'], null]);
  });

  test('wakes hourly for a row that a deployment may cure, and an order never puts the alarm off', async () => {
    await shop('order', '7', notice('early', { family: 'unheard' }));
    await shop('ring');
    assert.equal(await shop('secondsToAlarm'), 3_600);
    await shop('order', '8', notice('first'));
    await shop('advance', 20_000);
    await shop('order', '9', notice('second'));
    assert.equal(await shop('secondsToAlarm'), 40);
  });
});
