// The client of 0.8.0 and today's share one table of D1, as during an app's gradual deployment or after its rollback.
// Both hand their rows to the real Worker, which refuses the second row of a key if it has another subject.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { after, beforeEach, mock, test } from 'node:test';
import { client } from '../client/hand.mjs';
import { buildStarter } from '../contract/builds.mjs';
import * as releasedClient from '../contract/released/outbox-c878fb4.mjs';
import { openD1 } from '../e2e/d1.ts';
import { startStack, until } from '../e2e/harness.mjs';
import { watchedD1 } from '../e2e/shop/watched-d1.ts';

const token = 'token-of-the-shop';
const vars = { PACE_PER_SECOND: 0, PRODUCER_TOKENS: `shop:${createHash('sha256').update(token).digest('hex')}` };
const stack = await startStack({ vars, build: buildStarter() });
after(() => stack.stop());
const { db, close } = await openD1(releasedClient.OUTBOX_SCHEMA);
after(close);
mock.method(console, 'error', () => {});

const settings = { db, url: stack.settings.workerUrl, token };
const clients = { '0.8.0': releasedClient, today: client };
const outbox = (version, more) => clients[version].createOutbox({ ...settings, ...more });
const rowCount = () => db.prepare('SELECT count(*) AS count FROM sealpost_outbox').first('count');

let round = 0;
beforeEach(async () => {
  round += 1;
  await db.exec('DELETE FROM sealpost_outbox');
  await stack.calm();
  await stack.configure({});
});

const row = (version, subject, reference, more) =>
  outbox(version).statement({
    family: 'notice',
    ...(reference && { key: { reference: `${reference}-${round}` } }),
    to: `${reference ?? 'keyless'}-${round}@example.com`,
    content: { subject, text: 'Thank you.' },
    ...more,
  });

async function assertSent(subjects) {
  await until(async () => (await stack.sql("SELECT 1 FROM outbox WHERE status <> 'sent'")).length === 0);
  assert.deepEqual((await stack.accepted()).map(({ subject }) => subject).sort(), subjects.toSorted());
}

for (const [one, other] of [
  ['0.8.0', 'today'],
  ['today', '0.8.0'],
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

test('`handOver` does not overtake a row of 0.8.0 with its key', async () => {
  const own = row('today', 'second', 'shared');
  await db.batch([row('0.8.0', 'first', 'shared'), own]);
  assert.deepEqual(await client.handOver(outbox('today'), own), { handedOver: 1, refused: 1 });
  await assertSent(['first']);
});
