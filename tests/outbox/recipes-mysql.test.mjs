// Checks the types of docs/mysql.md against mysql2, and runs its outbox. SQLite stands in for MySQL, whose statements
// it understands, so that the tests need no server.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { beforeEach, suite, test } from 'node:test';
import {
  blocksOf,
  checkTypes,
  importApp,
  newSealpost,
  notice,
  outboxRow,
  subjects,
  sweepHeader,
  writeApp,
} from './recipe-app.mjs';

const modules = Object.values(blocksOf('mysql.md'))
  .flat()
  .filter((code) => code.startsWith('// '));
const app = writeApp(Object.fromEntries(modules.map((code) => [code.match(/\w+\.ts/)[0], code])));
const { openOutbox } = await importApp(join(app, 'outbox.ts'));
const { placeOrder } = await importApp(join(app, 'shop.ts'));

const HOUR_MS = 3_600_000;
const TABLES = `CREATE TABLE orders (id, email);
CREATE TABLE sealpost_outbox (seq INTEGER PRIMARY KEY AUTOINCREMENT, id UNIQUE, committed_at, refused_by, refusal, intent)`;

const forSqlite = (sql) =>
  sql
    .replace('INSERT IGNORE', 'INSERT OR IGNORE')
    .replace(/TIMESTAMPDIFF.* DIV 1000/, "CAST(unixepoch('subsec') * 1000 AS INTEGER)");

suite('the recipe of docs/mysql.md', () => {
  let db, pool, sealpost, outbox, posted;

  function store(mail) {
    const { id, intent } = outboxRow(mail);
    db.prepare('INSERT INTO sealpost_outbox (id, committed_at, intent) VALUES (?, ?, ?)').run(id, Date.now(), intent);
  }
  const left = () => db.prepare('SELECT count(*) AS count FROM sealpost_outbox').get().count;

  beforeEach(async () => {
    db = new DatabaseSync(':memory:');
    db.exec(TABLES);
    pool = {
      query: async (sql, values) => [db.prepare(forSqlite(sql)).all(...values)],
      getConnection: () => pool,
      beginTransaction: () => db.exec('BEGIN'),
      commit: () => db.exec('COMMIT'),
      rollback: () => db.exec('ROLLBACK'),
      release() {},
    };
    sealpost = await newSealpost();
    posted = 0;
    outbox = openOutbox(pool, (request) => {
      posted += JSON.parse(request.body).rows.length;
      return sealpost.binding.fetch('https://sealpost.invalid/v1/outbox', request);
    });
  });

  test('it has no type errors', () => checkTypes());

  test('only a committed order gets its mail', async () => {
    await outbox.handOver([await placeOrder(pool, { id: '7', email: 'ada@example.com' })]);
    pool.commit = () => assert.fail('no commit');
    await assert.rejects(placeOrder(pool, { id: '8', email: 'ada@example.com' }), /no commit/);
    await outbox.sweep();
    assert.deepEqual([subjects(sealpost), left()], [['Order 7'], 0]);
  });

  test('of two rows of one millisecond the later wins, also if it is handed over first', async () => {
    for (const day of ['Monday', 'Tuesday']) store(notice(day, { idempotencyKey: 'a', replace: true, delay: HOUR_MS }));
    db.prepare('UPDATE sealpost_outbox SET committed_at = ?').run(Date.now());
    await outbox.handOver(db.prepare('SELECT *, committed_at AS committedAt FROM sealpost_outbox WHERE seq = 2').all());
    await outbox.sweep();
    await sealpost.advance(2 * HOUR_MS);
    assert.deepEqual([subjects(sealpost), left()], [['Tuesday'], 0]);
  });

  test('a crash before the deletion, and two sweeps at once, double no mail', async () => {
    for (let count = 0; count < 12; count++) store(notice(`mail ${count}`));
    db.exec("CREATE TRIGGER crash BEFORE DELETE ON sealpost_outbox BEGIN SELECT RAISE(FAIL, 'crashed'); END");
    await assert.rejects(outbox.sweep(), /crashed/);
    db.exec('DROP TRIGGER crash');
    await Promise.all([outbox.sweep(), outbox.sweep()]);
    assert.deepEqual([sealpost.mails.length, left()], [12, 0]);
  });

  test('refused rows hold none back, and only other settings get one again', async (context) => {
    context.mock.method(console, 'error', () => {});
    for (let count = 0; count < 10; count++) store(notice('typo', { to: 'ada' }));
    store(notice('early', { family: 'not_deployed' }));
    store(notice('good'));
    await outbox.sweep();
    await outbox.sweep();
    assert.deepEqual([subjects(sealpost), left(), posted], [['good'], 11, 12]);
    db.exec("UPDATE sealpost_outbox SET refused_by = 'former settings' WHERE refused_by <> ''");
    await outbox.sweep();
    assert.equal(posted, 13);
  });

  test('the largest rows fit their requests', async () => {
    for (const subject of ['one', 'two']) store(notice('', { content: { subject, text: '"'.repeat(970_000) } }));
    await outbox.sweep();
    assert.deepEqual([subjects(sealpost), left()], [['one', 'two'], 0]);
  });

  test('only a full sweep reports, and a failed report does not fail it', async (context) => {
    const logged = context.mock.method(console, 'error', () => {}).mock;
    const requests = [];
    outbox = openOutbox(pool, async (request) => {
      requests.push(`${sweepHeader(request)} ${JSON.parse(request.body).rows.length}`);
      if (sweepHeader(request) === 'done') return new Response(null, { status: 503 });
      return sealpost.binding.fetch('https://sealpost.invalid/v1/outbox', request);
    });
    await outbox.handOver([await placeOrder(pool, { id: '7', email: 'ada@example.com' })]);
    assert.deepEqual(requests.splice(0), ['expected 1']);
    await outbox.sweep();
    assert.deepEqual([requests.splice(0), logged.callCount()], [['done 0'], 1]);

    store(notice('left behind'));
    db.exec("CREATE TRIGGER crash BEFORE DELETE ON sealpost_outbox BEGIN SELECT RAISE(FAIL, 'crashed'); END");
    await assert.rejects(outbox.sweep(), /crashed/);
    assert.deepEqual(requests.splice(0), ['expected 0', 'expected 1']);
    db.exec('DROP TRIGGER crash');
    await outbox.sweep();
    assert.deepEqual([requests, left()], [['expected 0', 'expected 1', 'done 0'], 0]);
  });

  test('the mark that production names is stored, and shown to whoever comes later', async () => {
    const marks = [];
    const production = openOutbox(pool, (request) => {
      const found = request.headers['sealpost-mark'];
      marks.push(found);
      if (found === 'none') return Response.json({ code: 'table_unmarked', mark: 'ours' }, { status: 409 });
      const headers = { ...request.headers, 'sealpost-mark': 'none' };
      return sealpost.binding.fetch('https://sealpost.invalid/v1/outbox', { ...request, headers });
    });
    await production.sweep();
    assert.deepEqual(marks, ['none', 'ours']);
    const row = await placeOrder(pool, { id: '7', email: 'ada@example.com' });
    await assert.rejects(outbox.handOver([row]), /table_taken/);
    await assert.rejects(outbox.sweep(), /table_taken/);
    assert.deepEqual([subjects(sealpost), left()], [[], 2]);
    await production.sweep();
    assert.deepEqual([subjects(sealpost), left()], [['Order 7'], 1]);
  });

  test('a sweep without a token logs that while the table is empty, and fails once a row waits', async (context) => {
    const logged = context.mock.method(console, 'error', () => {}).mock;
    const post = (request) => sealpost.fetch('https://sealpost.invalid/v1/outbox', request);
    await openOutbox(pool, post).sweep();
    assert.match(logged.calls[0].arguments[0].message, /401/);
    store(notice('waits'));
    await assert.rejects(openOutbox(pool, post).sweep(), /401/);
  });
});
