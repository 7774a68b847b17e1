// Runs the recipes of docs/sqlite.md with libSQL, node:sqlite and a Durable Object in workerd.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { after, before, beforeEach, suite, test } from 'node:test';
import { parseEnv } from 'node:util';
import { createClient } from '@libsql/client';
import { startDatabase } from '../../npm/local/database.ts';
import {
  blocksOf,
  checkTypes,
  createSqlOutbox,
  handOver,
  importApp,
  newSealpost,
  notice,
  OUTBOX_SCHEMA,
  outboxRow,
  startMonitor,
  startWorker,
  subjects,
  sweepHeader,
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
const TEST_WORKER = `import { createSqlOutbox, handOver, outboxRow } from 'sealpost';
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
    this.outbox = { handOver: () => this.crash() };
    await this.order(id, mail);
  }
  useFunction(isAsync) {
    const run = (sql, values) => this.ctx.storage.sql.exec(sql, ...values).toArray();
    const all = async (sql, values) => await run(sql, values);
    const sqlite = isAsync ? async (sql, values) => all(sql, values) : run;
    this.outbox = createSqlOutbox({ fetcher: this.env.SEALPOST, watchSweep: false, sqlite });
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

/** Stands in for what Vite builds from the page's routes. Without a component, a route responds with its action's result. */
const SERVER_BUILD = `import { action as demo } from './app/routes/demo';
import { action as invite } from './app/routes/invite';
const route = (id, action) => ({ id, path: id, module: { action } });
export const routes = { demo: route('demo', demo), invite: route('invite', invite) };
export const [entry, assets, future, ssr, prerender] = [{ module: {} }, { routes: {} }, {}, true, []];
export const routeDiscovery = { mode: 'initial' };`;

/** Posts a form to the page's Worker, or runs its scheduled handler. */
const ROUTER_WORKER = `import worker from './workers/app';
export default {
  async fetch(request, env) {
    const form = await request.json();
    if (!form) return worker.scheduled({}, env).then(() => Response.json(null), (error) => new Response(error, { status: 500 }));
    const response = await worker.fetch(new Request(request.url, { method: 'POST', body: new URLSearchParams(form) }));
    return Response.json(await response.text());
  },
};`;

const [, APP_TABLES, DEV_VARS] = page['1. Set up the app'];
/** The blocks that name their file in their first line. The routes' list needs React Router's build tools. */
const ROUTER_FILES = Object.values(page)
  .flat()
  .map((code) => [/^\/\/ (\S+)\n/.exec(code)?.[1], code])
  .filter(([name]) => name && name !== 'app/routes.ts');
const VARS = Object.keys(parseEnv(DEV_VARS)).map((name) => `${name}: string;`);

const app = writeApp({
  ...Object.fromEntries(ROUTER_FILES),
  'workers/mail-events.ts': 'export class MailEvents {}',
  'generated.d.ts': `interface Env { ${VARS.join(' ')} }
    type AppEnv = Env;
    declare namespace Cloudflare { interface Env extends AppEnv {} }
    interface ImportMeta { env: { MODE: string } }
    declare module 'virtual:react-router/server-build' { const build: import('react-router').ServerBuild; export = build }`,
  'server-build.js': SERVER_BUILD,
  'router.js': ROUTER_WORKER,
  'one-connection.ts': page['A driver with one connection'][0],
  'object.ts': page['Your own Durable Object'][0],
  'worker.js': TEST_WORKER,
});

const monitor = await startMonitor();
let sealpost, isLockedOut, sweepHeaders, marks;
function toSealpost(url, init) {
  sweepHeaders.push(sweepHeader(init));
  marks.push(new Headers(init.headers).get('sealpost-mark'));
  // Without a token, `sealpost.fetch` fails each request, and the client does not pause to retry.
  return (isLockedOut ? sealpost : sealpost.binding).fetch(url, init);
}

beforeEach(async (context) => {
  context.mock.method(console, 'error', () => {});
  context.mock.method(console, 'warn', () => {});
  sealpost = await newSealpost();
  isLockedOut = false;
  sweepHeaders = [];
  marks = [];
  monitor.calls = 0;
});

test("docs/sqlite.md has the package's table, and no type errors", async () => {
  assert.equal(page['The table'][0], `${OUTBOX_SCHEMA.join(';\n')};\n`);
  await checkTypes({ module: 'preserve', jsx: 'react-jsx' });
});

for (const [place, url] of Object.entries({ 'a file': `file:${join(app, 'shop.db')}`, memory: ':memory:' })) {
  test(`libSQL in ${place} hides the row of an open transaction from the outbox`, async (context) => {
    const db = createClient({ url });
    context.after(() => db.close());
    await db.executeMultiple(TABLES);
    const outbox = createSqlOutbox({ fetcher: sealpost.binding, sqlite: db });
    const row = outboxRow(notice('uncommitted'));
    const transaction = await db.transaction('write');
    assert.throws(() => createSqlOutbox({ fetcher: sealpost.binding, sqlite: transaction }), /no transaction/);
    await transaction.execute({ sql: INSERT, args: [row.id, row.intent] });
    await Promise.all([handOver(outbox, row), outbox.sweep()]);
    await transaction.rollback();
    await db.execute({ sql: INSERT, args: Object.values(outboxRow(notice('committed'))) });
    await outbox.sweep();
    assert.deepEqual(subjects(sealpost), ['committed']);
  });
}

suite('the React Router app with a libSQL server', () => {
  let server, db, worker;
  const count = async (from) => (await db.execute(`SELECT count(*) AS n FROM ${from}`)).rows[0].n;
  /** Returns the action's result, once the hand-over after the response has closed every row. */
  async function submit(path, form) {
    const result = await worker.call(path, form);
    while (await count('sealpost_outbox WHERE refused_by IS NULL'));
    return result;
  }

  before(async () => {
    server = await startDatabase({ listen: '127.0.0.1:0', file: join(app, 'local.db'), latencyMs: 0 });
    db = createClient({ url: server.url });
    await db.executeMultiple(page['The table'][0] + APP_TABLES);
    const bindings = { ...parseEnv(DEV_VARS), TURSO_DATABASE_URL: server.url };
    worker = await startWorker(join(app, 'router.js'), toSealpost, { bindings });
  });
  after(async () => {
    await worker.close();
    db.close();
    await server.close();
  });

  test('a demo request is stored once with its emails, and the team can reply to the visitor', async () => {
    const form = { name: 'Kim', email: 'kim@example.com' };
    for (const email of ['kim@example', 'kim.@example.com', 'kim@example.com, bo@example.com'])
      assert.match(await submit('demo', { ...form, email }), /Please enter/);
    for (const email of ['Kim <kim@example.com>', form.email])
      assert.equal(await submit('demo', { ...form, email }), 'Thank you.');
    const sent = sealpost.mails.map(({ to, replyTo }) => `${to} ${replyTo ?? ''}`.trim()).sort();
    assert.deepEqual([sent, await count('demo_requests')], [[form.email, `team@example.com ${form.email}`], 1]);
  });

  test('a person is invited once, with the stored token', async () => {
    assert.equal(await submit('invite', { email: 'ada@example.com' }), 'Invited.');
    assert.match(await submit('invite', { email: 'Ada@example.com' }), /already/);
    const [{ token }] = (await db.execute('SELECT token FROM invitations')).rows;
    assert.deepEqual(
      sealpost.mails.map(({ text }) => text),
      [`Join us: http://app/join/${token}`],
    );
  });

  test('the scheduled handler takes a row that was left, and reports only a good sweep', async () => {
    await db.execute({ sql: INSERT, args: Object.values(outboxRow(notice('left behind'))) });
    isLockedOut = true;
    await assert.rejects(worker.call('', null), /401/);
    isLockedOut = false;
    await worker.call('', null);
    assert.deepEqual([subjects(sealpost), sweepHeaders], [['left behind'], ['expected', 'expected', 'done']]);
    assert.deepEqual(marks, Array(3).fill('none'));
  });
});

test('a shared connection sends only committed mail, and lists a refused row', async (context) => {
  const db = new DatabaseSync(':memory:');
  context.after(() => db.close());
  db.exec(TABLES);
  const { openShop } = await importApp(join(app, 'one-connection.ts'));
  const { outbox, placeOrder } = openShop(db, { fetcher: sealpost.binding });
  const row = outboxRow(notice('uncommitted'));
  db.exec('BEGIN');
  db.prepare(INSERT).run(row.id, row.intent);
  for (const { error } of [await handOver(outbox, row), await outbox.sweep()])
    assert.match(error.message, /transaction is open/);
  db.exec('ROLLBACK');
  await assert.rejects(placeOrder('fails', notice('rolled back')), /FOREIGN KEY/);
  await placeOrder('7', notice('committed'));
  await placeOrder('8', notice('typo', { to: 'ada' }));
  assert.deepEqual([await outbox.sweep(), subjects(sealpost)], [{ handedOver: 0, refused: 0 }, ['committed']]);
  assert.match((await outbox.refused())[0].refusal, /to \(address_at_missing\)/);
});

suite('a Durable Object', () => {
  let worker, shop;
  before(async () => {
    worker = await startWorker(join(app, 'worker.js'), toSealpost, {
      bindings: { FAILURE_URL: monitor.url },
      durableObjects: { SHOP: { className: 'TestShop', useSQLite: true } },
    });
  });
  beforeEach(({ name }) => {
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

  test('asks for no mark, which would keep it awake, also if it passes a function', async () => {
    await shop('order', '7', notice('driver'));
    for (const isAsync of [false, true]) {
      await shop('useFunction', isAsync);
      await shop('order', `${isAsync}`, notice('function'));
      await shop('ring');
    }
    assert.deepEqual([marks, await shop('secondsToAlarm')], [[null, null, null], null]);
  });

  test('keeps an alarm through crashes and a failed sweep, which it reports, until the mail is handed over', async () => {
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
    assert.deepEqual([monitor.calls, sweepHeaders], [1, [null, null]]);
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
