// Tests housekeeping and operators' work on a database that is a year old, under the free plan's enforced daily limits.
// The tests build on each other.
import assert from 'node:assert/strict';
import { after, afterEach, describe, test } from 'node:test';
import { buildWithCodes } from '../contract/builds.mjs';
import { INLINE, notices, record, settled } from '../e2e/checks.mjs';
import { addOldMails } from './aged.ts';
import { DAY_MS, HOUR_MS, startFreeStack } from './free-plan.mjs';

const MAILS_A_DAY = 10;
const MAILS = 365 * MAILS_A_DAY;

describe('a year-old database on the free plan', async () => {
  const { stack, asOperator, rows, spendRows, nextDay, inThePast } = await startFreeStack(INLINE, {
    build: buildWithCodes(),
  });
  after(() => stack.stop());
  // Without the hour, one mail's retention would end within moments of the first ticks, before or after them.
  await inThePast(async () =>
    addOldMails((text) => stack.sql(text), { mails: MAILS, days: 365, now: (await stack.clock.now()) - HOUR_MS }),
  );
  await stack.tick();
  const count = async (from) => (await stack.sql(`SELECT count(*) AS count FROM ${from}`))[0].count;
  const find = (q) => asOperator('/v1/mails/find', { q });
  const rowsOf = async (work) => {
    const before = await rows();
    await work();
    const { read, written } = await rows();
    return { read: read - before.read, written: written - before.written };
  };
  const tick = () => rowsOf(() => stack.tick());

  let codes = 0;
  afterEach(async () => {
    codes += 1;
    const ids = await record(stack, notices(`code${codes}`, 1, { family: 'code' }));
    await settled(stack, ids);
    assert.equal((await stack.intent(ids[0])).status, 'sent');
    assert.equal((await rows()).refusals, 0);
    assert.doesNotMatch(stack.workerLog(), /prune_failed|day_not_reconciled/);
  });

  test('a tick reads no old rows, whether it is idle or prunes', async () => {
    // The set-up runs when the file is loaded, so its tick may be long past.
    await stack.tick();
    const idle = await tick();
    assert.ok(idle.read < 375, `${idle.read}`);
    const contents = await count('letters');
    await stack.clock.advance(DAY_MS / MAILS_A_DAY);
    const pruning = await tick();
    assert.ok(pruning.read < 600, `${pruning.read}`);
    assert.equal(await count('letters'), contents - 1);
    assert.equal(await count('events WHERE news IS NOT NULL'), contents - 1);
  });

  test('a word search reads only mails with content, however old they are', async () => {
    // Operators cannot search the subjects of the family `emails`.
    await stack.sql("UPDATE outbox SET family = 'notice' WHERE pruned_at IS NULL OR seq = 5");
    const [{ id }] = await stack.sql(`UPDATE outbox
      SET pruned_at = NULL, settled_at = ${await stack.clock.now()}, search_text = char(31) || 'scheduled'
      WHERE seq = 5 RETURNING id`);
    await stack.sql('INSERT INTO letters SELECT ?, body FROM letters LIMIT 1', [id]);
    const { read } = await rowsOf(async () =>
      assert.partialDeepStrictEqual((await find('scheduled')).body, { items: [{ id }], next: null }),
    );
    assert.ok(read < 700, `${read}`);
  });

  test('without rows to read, housekeeping and searches wait, and a mail is still found by its id', async () => {
    await nextDay();
    const chores = async () => [await count('letters'), await count('reconciliations')];
    const [contents, checks] = await chores();
    await count('(SELECT 1 FROM outbox CROSS JOIN intent_keys LIMIT 4200000)');
    await stack.tick();
    assert.deepEqual(await chores(), [contents, checks]);
    assert.equal(await count("alarms WHERE code = 'day_rows_low'"), 1);
    for (const { status, body } of [
      await find('invoice'),
      await asOperator('/v1/mails/search', { state: 'bounced' }),
      await asOperator('/v1/mails?which=sent&family=notice'),
    ]) {
      assert.equal(status, 503);
      assert.match(body.detail, /00:00 UTC.*\$5/);
    }
    const [{ id }] = await stack.sql('SELECT id FROM outbox WHERE seq = 1');
    assert.partialDeepStrictEqual((await find(id)).body.items, [{ id }]);
    assert.equal((await asOperator('/v1/mails/search', {})).status, 200);
    await nextDay();
    await stack.tick();
    assert.ok((await count('letters')) < contents);
    assert.equal(await count('reconciliations'), checks + 1);
  });

  test('deletion builds no index, and takes only spare rows', async () => {
    await nextDay();
    const due = `outbox WHERE settled_at <= ${(await stack.clock.now()) - 90 * DAY_MS}`;
    const dueAtFirst = await count(due);
    await spendRows(15_900);
    await stack.configure({ DELETE_AFTER_DAYS: 90 });
    const first = await tick();
    assert.ok(first.written < MAILS && first.read < 100_000, JSON.stringify(first));
    const left = await count(due);
    assert.ok(left > 0 && left < dueAtFirst);

    await spendRows(4_000);
    await stack.tick();
    assert.equal(await count(due), left);
    // At 23:00, the rows that were kept for the day's mail are spare.
    await stack.clock.advance(14 * HOUR_MS);
    await stack.tick();
    await stack.tick();
    assert.equal(await count(due), 0);
    assert.equal(await count(`outbox WHERE seq > ${MAILS - 85 * MAILS_A_DAY} AND seq <= ${MAILS}`), 85 * MAILS_A_DAY);
    assert.equal(await count('outbox WHERE id NOT IN (SELECT outbox_id FROM intent_keys)'), 0);
    assert.deepEqual(await stack.sql('PRAGMA foreign_key_check'), []);
    await assert.rejects(stack.sql("INSERT INTO intent_keys VALUES ('key', 'k1', 'no mail', NULL)"), /FOREIGN KEY/);
  });

  test("an import's dry run writes nothing, and one that does not fit is refused", async () => {
    await nextDay();
    const addresses = Array.from({ length: 500 }, (_, index) => `gone${index}@example.org`);
    const post = (more) => asOperator('/v1/suppressions/import', { addresses, reason: 'bounced', ...more });
    const { written } = await rowsOf(async () => assert.equal((await post({ dryRun: true })).body.suppressed, 500));
    assert.ok(written < 100, `${written}`);
    await spendRows(74_400);
    assert.equal((await post()).status, 503);
    assert.equal(await count('suppressions'), 0);
  });
});
