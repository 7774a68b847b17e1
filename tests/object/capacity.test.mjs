// Tests a Durable Object ("the object"), the Worker's database, as it fills up. Sending a mail writes more rows, so the
// object must refuse new mails while it still has space to send the accepted ones, and must allow a backup even when
// full.
//
// - `TEST_PAGES` makes SQLite fail at 3 MB. `DATABASE_LIMIT_MB` tells the object its limit; otherwise it measures it.
// - `fillFreeSpace` pads the database with a table named `weight`. The table `letters` holds the mails' content.
// - `notices` builds mails, `record` submits them, and `settled` waits for their final states.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { after, describe, test } from 'node:test';
import { mailHtml } from '../../benches/html.ts';
import { DAY_MS } from '../../crates/worker/src/object/growth.ts';
import { BackupFile } from '../../npm/backup/file.ts';
import { assertSentOnce, notices, record, settled, states } from '../e2e/checks.mjs';
import { until } from '../e2e/harness.mjs';
import { addOldMails } from './aged.ts';
import { fillFreeSpace, runCommand, startObjectStack, TEST_PAGES } from './small-object.mjs';

const FULL = [503, 'database_full'];
const URGENT_TRIGGER =
  'CREATE TRIGGER urgent AFTER INSERT ON outbox BEGIN UPDATE outbox SET priority = 0 WHERE seq = NEW.seq; END';
const statusAndCode = ({ status, body }) => [status, body.code];
/** Makes a mail a bulk mail, which waits until the scheduled job (`stack.tick`) queues it. */
const BULK = { family: 'announcement' };

/** Makes all waiting mails due now. */
const skipWaits = (stack) =>
  stack.sql(`UPDATE outbox SET relay_at = 1, next_attempt_at = min(next_attempt_at, 1)
    WHERE status IN ('pending', 'enqueued', 'retry')`);

/** Records mails until even a single one is refused, and returns their ids. */
async function submitUntilFull(stack, name, overrides) {
  const ids = [];
  for (const count of [20, 1]) {
    const submitNext = () => stack.intents(notices(`${name}-${ids.length}`, count, overrides));
    let response = await submitNext();
    while (response.status === 202) {
      ids.push(...response.body.intents.map(({ id }) => id));
      response = await submitNext();
    }
    assert.deepEqual(statusAndCode(response), FULL);
  }
  return ids;
}

for (const { name, vars, overrides, minMails } of [
  { name: 'tiny mails', vars: { DATABASE_LIMIT_MB: 3 }, overrides: {}, minMails: 250 },
  {
    name: 'mails of 30 kB, under a limit that the object must measure,',
    vars: {},
    overrides: { content: { subject: 'News', html: mailHtml(1) } },
    minMails: 35,
  },
]) {
  test(`a mailing of ${name} fills the object and goes out, and then new mails are accepted`, async (context) => {
    const { stack, asOperator, isFull } = await startObjectStack({ TEST_PAGES, ...vars });
    context.after(() => stack.stop());
    await stack.webhooks({ auto: true });
    const ids = await submitUntilFull(stack, 'mailing', { ...BULK, ...overrides });
    assert.ok(ids.length >= minMails, `${ids.length} mails`);

    // The object must still count as full after a restart.
    await stack.stopWorker();
    await stack.startWorker();
    assert.equal(await isFull(), true);
    assert.deepEqual(statusAndCode(await stack.intents(notices('next', 2, { ...BULK, ...overrides }))), FULL);

    // Hundreds of mails and events take a busy machine more than the usual limit for a hang.
    const timeoutMs = 180_000;
    await settled(stack, ids, { ticks: true, timeoutMs });
    await assertSentOnce(stack, ids);
    // Every delivery event must be stored without deleting (pruning) any mail's content.
    await until(
      async () =>
        (await stack.sql("SELECT 1 FROM outbox WHERE delivery = 'delivered' AND pruned_at IS NULL")).length ===
        ids.length,
      { timeoutMs },
    );
    await until(async () => !(await isFull()));
    await record(stack, notices('next', 2, { ...BULK, ...overrides }));
    const { database } = (await asOperator('/health')).body;
    // The reported limit is 3.0 MB, whether it was configured or measured.
    assert.deepEqual([Math.round(database.limitBytes / 1e5), database.daysLeft], [30, 0]);
    assert.doesNotMatch(stack.workerLog(), /_failed"/);
  });
}

for (const plan of ['free', 'paid']) {
  test(`on the ${plan} plan, an object that is nearly full deletes the finished mails of over a year ago`, async (context) => {
    const { stack, asOperator, isFull } = await startObjectStack({ DATABASE_LIMIT_MB: 3, CLOUDFLARE_PLAN: plan });
    context.after(() => stack.stop());
    const now = await stack.clock.now();
    await addOldMails((text) => stack.sql(text), { mails: 950, days: 950, now: now - DAY_MS / 2 });
    await stack.sql(`UPDATE outbox SET status = 'unknown', provider_message_id = NULL, settled_at = NULL, pruned_at = NULL,
      delivery = NULL, delivery_at = NULL, delivery_rank = NULL WHERE seq = 1`);
    const count = async (from) => (await stack.sql(`SELECT count(*) AS count FROM ${from}`))[0].count;
    await stack.tick();
    assert.equal(await count('outbox'), 950, 'there is still space');

    const { bytes, limitBytes } = (await asOperator('/health')).body.database;
    await stack.sql(`CREATE TABLE weight AS SELECT zeroblob(${Math.floor(limitBytes * 0.96) - bytes})`);
    // The test project has no urgent family, so a trigger makes today's mail as urgent as a sign-in code.
    await stack.sql(URGENT_TRIGGER);
    assert.deepEqual(statusAndCode(await stack.intents(notices('today', 1))), FULL);
    // The setting promises keys for longer.
    await stack.configure({ DELETE_AFTER_DAYS: 1000 });
    await stack.tick();
    assert.equal(await count('outbox'), 950);
    await stack.sql('DELETE FROM outbox_deletion');
    for (const { name } of await stack.sql("SELECT name FROM sqlite_schema WHERE name GLOB 'outbox_deletion_*'"))
      await stack.sql(`DROP INDEX ${name}`);
    await stack.configure({});
    await stack.tick();
    assert.deepEqual(await stack.sql(`SELECT status FROM outbox WHERE created_at < ${now - 365 * DAY_MS}`), [
      { status: 'unknown' },
    ]);
    assert.deepEqual([await count('outbox'), await count('intent_keys')], [365, 365]);
    assert.equal(await count("sqlite_schema WHERE name GLOB 'outbox_deletion_*'"), 0, 'no index takes space');
    await record(stack, notices('today', 1));
    assert.equal(await isFull(), false);
    assert.doesNotMatch(stack.workerLog(), /prune_failed/);
  });
}

// These tests share one object and must run in order: the first fills it with mails that are not due until tomorrow.
describe('a full object', async () => {
  const { stack, asOperator, asApp } = await startObjectStack({ TEST_PAGES, DATABASE_LIMIT_MB: 3 });
  after(() => stack.stop());
  const [sent] = await record(stack, notices('sent', 1, { content: { subject: 'News', html: mailHtml(2) } }));
  await settled(stack, [sent]);
  const tomorrow = { notBefore: new Date(Date.now() + DAY_MS).toISOString() };
  let bulkIds;

  test('refuses bulk mails first and urgent ones last', async () => {
    // Bulk mails may fill 80% of the limit, ordinary ones 90% and urgent ones 95%, so each later kind still finds
    // space.
    bulkIds = await submitUntilFull(stack, 'bulk', { ...BULK, ...tomorrow });
    assert.deepEqual(statusAndCode(await stack.intents([...notices('mixed', 1), ...notices('mixed', 1, BULK)])), FULL);
    assert.ok((await submitUntilFull(stack, 'ordinary', tomorrow)).length > 30);
    // The test project has no urgent family, so a trigger gives new mails the urgent priority.
    await stack.sql(URGENT_TRIGGER);
    assert.ok((await submitUntilFull(stack, 'urgent', tomorrow)).length > 15);
    await stack.sql('DROP TRIGGER urgent');
  });

  test('refuses new mails at every endpoint, and raises an alarm', async () => {
    const responses = [
      await asApp('/emails', { to: 'ada@example.org', subject: 'Code', text: '1234' }),
      await asApp('/v1/replays', { batch: 'full', intents: notices('replayed', 1) }),
      await asApp('/v1/flows/demo-requests', { id: crypto.randomUUID(), name: 'Ada', email: 'ada@example.org' }),
      await asOperator(`/v1/intents/${sent}/send-again`, {}),
    ];
    assert.deepEqual(responses.map(statusAndCode), [FULL, FULL, FULL, FULL]);
    await stack.tick();
    assert.deepEqual(
      (await asOperator('/v1/alarms')).body.items
        .map(({ alarm }) => alarm)
        .filter((alarm) => alarm !== 'database_large'),
      ['database_full'],
    );
  });

  test('accepts repeated requests, even while it refuses concurrent new ones', async () => {
    // `submitUntilFull` named its first 20 bulk mails "bulk-0". Each is repeated here, beside a request for a new mail.
    const requests = notices('bulk-0', 20, { ...BULK, ...tomorrow }).flatMap((known, index) => [
      [known],
      notices(`beside-${index}`, 1),
    ]);
    const responses = await Promise.all(requests.map((intents) => stack.intents(intents)));
    assert.deepEqual(
      responses.map(({ body }) => body.code ?? body.intents[0].id),
      bulkIds.slice(0, 20).flatMap((id) => [id, 'database_full']),
    );
  });

  test('cancels, and prunes finished mails early only when its size alone is near the limit', async () => {
    assert.equal((await asOperator(`/v1/intents/${bulkIds[0]}/cancel`, {})).status, 200);
    const tickAndListPruned = async () => {
      await stack.tick();
      const rows = await stack.sql('SELECT id FROM outbox WHERE pruned_at > 0 ORDER BY seq');
      return rows.map(({ id }) => id);
    };
    assert.deepEqual(await tickAndListPruned(), []);
    const { bytes, limitBytes } = (await asOperator('/health')).body.database;
    // Pad the database to 95% of its limit.
    await stack.sql(`CREATE TABLE weight AS SELECT zeroblob(${limitBytes * 0.95 - bytes})`);
    await until(async () => (await tickAndListPruned()).length > 0);
    assert.deepEqual(await tickAndListPruned(), [sent, bulkIds[0]]);
  });

  test('is backed up, and moves even to an object that has no space for new mails', async () => {
    await runCommand(stack, 'backup --close --file full.db');
    const { id } = new BackupFile(join(stack.home, 'full.db')).info();
    // Another jurisdiction selects a new, empty object. `AWAITED_BACKUP` names the backup that the Worker waits for.
    const newObjectVars = { DATABASE_JURISDICTION: 'eu', DATABASE_LIMIT_MB: 2 };
    await stack.configure({ ...newObjectVars, AWAITED_BACKUP: id });
    assert.match((await runCommand(stack, 'restore --file full.db')).stdout, /waiting emails go on/);
    await stack.configure(newObjectVars);
    assert.equal((await stack.intent(bulkIds.at(-1))).status, 'pending');
    assert.deepEqual(statusAndCode(await stack.intents(notices('moved', 1))), FULL);
  });
});

test('an object that is full to the last page, with nothing to compress, is backed up and sends again once it has space', async (context) => {
  const { stack } = await startObjectStack({ TEST_PAGES });
  context.after(() => stack.stop());
  const ids = [];
  // With the space reserved for the waiting mails, all must stay well below the 80% at which bulk mails are refused.
  for (const name of ['one', 'two']) {
    ids.push(
      ...(await record(stack, notices(name, 70, { content: { subject: 'News', text: 'Good news. '.repeat(150) } }))),
    );
    await settled(stack, ids);
  }
  ids.push(
    ...(await record(
      stack,
      notices('waiting', 100, { ...BULK, content: { subject: 'News', text: 'Good news. '.repeat(150) } }),
    )),
  );
  await fillFreeSpace(stack);
  await runCommand(stack, 'backup --file last.db');
  const waitingContents = 'SELECT count(*) FROM letters JOIN outbox ON id = outbox_id WHERE settled_at IS NULL';
  assert.deepEqual(new BackupFile(join(stack.home, 'last.db')).column(waitingContents), [100]);
  await stack.sql('DROP TABLE weight');
  await until(async () => !(await states(stack, ids)).processing);
  await skipWaits(stack);
  await settled(stack, ids, { ticks: true });
  await assertSentOnce(stack, ids);
  assert.doesNotMatch(stack.workerLog(), /settle_failed/);
  await until(() => stack.tick().then(() => record(stack, notices('next', 1))));
});

test('an object that is full of tiny mails and their routine events is backed up with all their contents', async (context) => {
  const { stack } = await startObjectStack({ TEST_PAGES });
  context.after(() => stack.stop());
  const ids = await submitUntilFull(stack, 'waiting', BULK);
  // Stored mails may have a row for each of their first steps.
  await stack.sql(`INSERT INTO events (outbox_id, at, to_status, cause)
    SELECT o.id, created_at, key, value FROM outbox o, json_each('{"pending":"recorded","enqueued":"published"}')`);
  await fillFreeSpace(stack);
  await runCommand(stack, 'backup --close --file tiny.db');
  assert.deepEqual(new BackupFile(join(stack.home, 'tiny.db')).column('SELECT count(*) FROM letters'), [ids.length]);
});

// Before it calls the provider, the Worker claims the mails, and then stores the requests. With little space the first
// step fails (`claim_failed`), so there is no claim to release. With more, the second fails (`open_failed`).
for (const { bytesLeft, failure, releasesClaim } of [
  { bytesLeft: 200_000, failure: 'claim_failed', releasesClaim: false },
  { bytesLeft: 550_000, failure: 'open_failed', releasesClaim: true },
]) {
  test(`with ${bytesLeft} bytes free, the object sends nothing, and its mails go out after a move`, async (context) => {
    const { stack, asOperator } = await startObjectStack({ TEST_PAGES });
    context.after(() => stack.stop());
    // Each stored provider request needs 200 kB, although the compressed content is small.
    const content = { subject: 'News', text: 'Good news.'.repeat(20_000) };
    const ids = await record(stack, notices('waiting', 3, { ...BULK, content }));
    await fillFreeSpace(stack, bytesLeft);
    await stack.tick();
    await until(() => new RegExp(`${failure}.*database_full`).test(stack.workerLog()));
    // No mail may stay claimed. A claim that is left to expire counts as a crash, and several crashes stop a mail.
    await until(async () => !(await states(stack, ids)).processing);
    assert.deepEqual(await stack.requests(), []);
    const released = await stack.sql("SELECT id FROM outbox WHERE cause = 'database_full'");
    assert.equal(released.length > 0, releasesClaim);
    assert.ok((await asOperator('/v1/alarms')).body.items.some(({ alarm }) => alarm === 'database_full'));

    await skipWaits(stack);
    await runCommand(stack, 'backup --close --file stopped.db');
    const newObjectVars = { DATABASE_JURISDICTION: 'eu' };
    await stack.configure({
      ...newObjectVars,
      AWAITED_BACKUP: new BackupFile(join(stack.home, 'stopped.db')).info().id,
    });
    await runCommand(stack, 'restore --file stopped.db');
    await stack.configure(newObjectVars);
    await stack.tick();
    for (const id of ids) await until(async () => (await stack.intent(id)).status === 'sent');
    assert.equal((await stack.accepted()).length, ids.length);
  });
}
