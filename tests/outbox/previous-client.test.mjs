// The previous release's client and today's share one table, as during an app's gradual deployment.
// Both hand their rows to the real Worker, which refuses the second row of a key if it has another subject.
import assert from 'node:assert/strict';
import { after, beforeEach, mock, test } from 'node:test';
import { client } from '../client/hand.mjs';
import { watchedD1 } from '../e2e/shop/watched-d1.ts';
import * as previous from './recorded/client.mjs';
import { assertSent, createTable, d1, ENGINES, insert, NO_NOTICES, settings, stack, stopShop } from './shop.mjs';

after(stopShop);
mock.method(console, 'error', () => {});

const { db } = d1;
const clients = { 'the previous client': previous, "today's client": client };
const outbox = (version, more) => clients[version].createOutbox({ ...settings, db, ...more });
const rowCount = () => db.prepare('SELECT count(*) AS count FROM sealpost_outbox').first('count');

let round = 0;
beforeEach(async () => {
  round += 1;
  for (const engine of Object.values(ENGINES)) await createTable(engine, engine.schemaOf(previous));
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

for (const [one, other] of [Object.keys(clients), Object.keys(clients).reverse()]) {
  test(`${other} sweeps the rows that ${one} has posted and not yet closed: one mail for each`, async () => {
    // These make more than a page between the two rows of one key.
    const between = Array.from({ length: 10 }, (_, index) => `between-${index}`);
    await db.batch([
      row(one, 'first', 'shared'),
      ...between.map((name, index) => row(index % 2 ? one : other, name, name)),
      row(other, 'second', 'shared'),
      ...[one, other].map((version) => row(version, 'keyless')),
      ...[one, other].map((version) => row(version, 'refused for its address', version, { to: 'nobody' })),
    ]);
    let overtaking;
    const slowDb = watchedD1(db, async (sql, run) => {
      if (sql.includes('DELETE')) overtaking ??= await outbox(other).sweep();
      return run();
    });
    assert.deepEqual(await outbox(one, { db: slowDb }).sweep(), { handedOver: 0, refused: 0 });
    assert.deepEqual(overtaking, { handedOver: 13, refused: 3 });
    await assertSent(['first', ...between, 'keyless', 'keyless']);
    assert.equal(await rowCount(), 3);
    assert.deepEqual(await outbox(one).refused(), await outbox(other).refused());
    assert.deepEqual(await outbox(one).sweep(), { handedOver: 0, refused: 0 });
  });

  test(`\`handOver\` of ${other} does not overtake a row of ${one} with its key`, async () => {
    const own = row(other, 'second', 'shared');
    await db.batch([row(one, 'first', 'shared'), own]);
    assert.deepEqual(await clients[other].handOver(outbox(other), own), { handedOver: 1, refused: 1 });
    await assertSent(['first']);
  });

  for (const [name, engine] of Object.entries(ENGINES)) {
    test(`in ${name}, ${other} sends the rows that ${one} has marked as refused, once a deployment has cured them`, async () => {
      const commit = (version, ...words) => insert(engine, clients[version].outboxRow(mail(...words)));
      const sweep = (version) => engine.outboxOf(clients[version]).sweep();
      await stack.configure(NO_NOTICES);
      await commit(one, 'first', 'shared');
      await commit(other, 'alone', 'alone');
      await commit(one, 'keyless');
      assert.deepEqual(await sweep(one), { handedOver: 0, refused: 3 });
      assert.deepEqual(await sweep(other), { handedOver: 0, refused: 0 });
      await stack.configure({});
      await commit(one, 'waiting');
      await commit(other, 'second', 'shared');
      assert.deepEqual(await sweep(other), { handedOver: 4, refused: 1 });
      await assertSent(['first', 'alone', 'keyless', 'waiting']);
    });
  }
}
