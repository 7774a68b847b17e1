// A released client and today's share one table, as during an app's gradual deployment or after its rollback.
// Both hand their rows to the real Worker, which refuses the second row of a key if it has another subject.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { after, beforeEach, mock, test } from 'node:test';
import pg from 'pg';
import { client } from '../client/hand.mjs';
import { buildStarter } from '../contract/builds.mjs';
import * as client090 from '../contract/released/outbox-3cf85e4.mjs';
import * as client0100 from '../contract/released/outbox-67a8a10.mjs';
import * as client080 from '../contract/released/outbox-c878fb4.mjs';
import { openD1 } from '../e2e/d1.ts';
import { startStack, until } from '../e2e/harness.mjs';
import { watchedD1 } from '../e2e/shop/watched-d1.ts';
import { startPostgres } from './server.ts';

const token = 'token-of-the-shop';
const vars = { PACE_PER_SECOND: 0, PRODUCER_TOKENS: `shop:${createHash('sha256').update(token).digest('hex')}` };
const stack = await startStack({ vars, build: buildStarter() });
after(() => stack.stop());
const { db, close } = await openD1(client080.OUTBOX_SCHEMA);
after(close);
mock.method(console, 'error', () => {});

const settings = { db, url: stack.settings.workerUrl, token };
const clients = { '0.8.0': client080, '0.9.0': client090, '0.10.0': client0100, today: client };
const outbox = (version, more) => clients[version].createOutbox({ ...settings, ...more });
const rowCount = () => db.prepare('SELECT count(*) AS count FROM sealpost_outbox').first('count');

let round = 0;
beforeEach(async () => {
  round += 1;
  await db.exec('DELETE FROM sealpost_outbox');
  await stack.calm();
  await stack.configure({});
});

const mail = (subject, reference, more) => ({
  family: 'notice',
  ...(reference && { key: { reference: `${reference}-${round}` } }),
  to: `${reference ?? 'keyless'}-${round}@example.com`,
  content: { subject, text: 'Thank you.' },
  ...more,
});
const row = (version, ...words) => outbox(version).statement(mail(...words));

async function assertSent(subjects) {
  await until(async () => (await stack.sql("SELECT 1 FROM outbox WHERE status <> 'sent'")).length === 0);
  assert.deepEqual((await stack.accepted()).map(({ subject }) => subject).sort(), subjects.toSorted());
}

for (const [one, other] of [
  ['0.8.0', 'today'],
  ['today', '0.8.0'],
  ['0.9.0', 'today'],
  ['today', '0.9.0'],
  ['0.10.0', 'today'],
  ['today', '0.10.0'],
]) {
  test(`${other} sweeps the rows that ${one} has posted and not yet closed: one mail for each`, async () => {
    // These make more than a page between the two rows of one key.
    const between = Array.from({ length: 10 }, (_, index) => `between-${index}`);
    await db.batch([
      row(one, 'first', 'shared'),
      ...between.map((name, index) => row(index % 2 ? one : other, name, name)),
      row(other, 'second', 'shared'),
      row('today', 'keyless'),
      row('today', 'keyless'),
      row('0.8.0', 'refused, since that client adds no key'),
      ...[one, other].map((version) => row(version, 'refused for its address', version, { to: 'nobody' })),
    ]);
    let overtaking;
    const slowDb = watchedD1(db, async (sql, run) => {
      if (sql.includes('DELETE')) overtaking ??= await outbox(other).sweep();
      return run();
    });
    assert.deepEqual(await outbox(one, { db: slowDb }).sweep(), { handedOver: 0, refused: 0 });
    assert.deepEqual(overtaking, { handedOver: 13, refused: 4 });
    await assertSent(['first', ...between, 'keyless', 'keyless']);
    assert.equal(await rowCount(), 4);
    assert.deepEqual(await outbox(one).refused(), await outbox(other).refused());
    assert.deepEqual(await outbox(one).sweep(), { handedOver: 0, refused: 0 });
  });

  test(`${other} sends the rows that ${one} has marked as refused, once a deployment has cured them`, async () => {
    await stack.configure({ PRODUCER_RULES: 'shop: families=welcome' });
    await db.batch([row(one, 'first', 'shared'), row(other, 'alone', 'alone'), row('today', 'keyless')]);
    assert.deepEqual(await outbox(one).sweep(), { handedOver: 0, refused: 3 });
    assert.deepEqual(await outbox(other).sweep(), { handedOver: 0, refused: 0 });
    await stack.configure({});
    await db.batch([row(other, 'second', 'shared')]);
    assert.deepEqual(await outbox(other).sweep(), { handedOver: 3, refused: 1 });
    await assertSent(['first', 'alone', 'keyless']);
  });
}

for (const [one, other] of [
  ['0.8.0', 'today'],
  ['0.9.0', 'today'],
  ['today', '0.9.0'],
  ['0.10.0', 'today'],
  ['today', '0.10.0'],
]) {
  test(`\`handOver\` of ${other} does not overtake a row of ${one} with its key`, async () => {
    const own = row(other, 'second', 'shared');
    await db.batch([row(one, 'first', 'shared'), own]);
    assert.deepEqual(await clients[other].handOver(outbox(other), own), { handedOver: 1, refused: 1 });
    await assertSent(['first']);
  });
}

for (const released of ['0.9.0', '0.10.0'])
  test(`in the Postgres table of ${released}, each client sends the rows that the other has left`, async (context) => {
    const server = await startPostgres();
    const pool = new pg.Pool({ connectionString: server.url });
    context.after(() => pool.end().finally(server.stop));
    for (const statement of clients[released].OUTBOX_SCHEMA_POSTGRES) await pool.query(statement);
    const postgres = (text, values) => pool.query(text, values);
    const sweep = (version) => clients[version].createSqlOutbox({ url: settings.url, token, postgres }).sweep();
    const insert = (version, ...words) => {
      const { id, intent } = clients[version].outboxRow(mail(...words));
      return pool.query('INSERT INTO sealpost_outbox (id, intent) VALUES ($1, $2)', [id, intent]);
    };
    for (const [one, other] of [
      [released, 'today'],
      ['today', released],
    ]) {
      await stack.configure({ PRODUCER_RULES: 'shop: families=welcome' });
      await insert(one, `refused of ${one}`, one);
      assert.deepEqual(await sweep(one), { handedOver: 0, refused: 1 });
      await insert(one, `keyless of ${one}`);
      await insert(other, 'second row of a key', one);
      await stack.configure({});
      assert.deepEqual(await sweep(other), { handedOver: 2, refused: 1 });
      await pool.query('DELETE FROM sealpost_outbox');
    }
    await assertSent([`refused of ${released}`, `keyless of ${released}`, 'refused of today', 'keyless of today']);
  });
