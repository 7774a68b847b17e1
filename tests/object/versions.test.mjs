// During a deployment or a rollback, the Worker and the Durable Object can run different releases for some minutes.
// These tests pair today's Worker with the recorded object of 0.5.0, and call today's object as 0.5.0's Worker does.
//
// A claim is the transaction that reserves mails for sending. `TEST_PAGES` limits the object to 3 MB, and
// `fillFreeSpace(stack, n)` fills it with a table named `weight` until n bytes are free.
import assert from 'node:assert/strict';
import { createHash, randomBytes } from 'node:crypto';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { gunzipSync } from 'node:zlib';
import { mailHtml } from '../../benches/html.ts';
import { HOUR_MS } from '../../crates/worker/src/object/growth.ts';
import { BackupFile } from '../../npm/backup/file.ts';
import { faultOf } from '../../npm/deploy/worker.ts';
import { buildDir, root } from '../../npm/lib/paths.mjs';
import { assertSentOnce, notices, record, settled } from '../e2e/checks.mjs';
import { until } from '../e2e/harness.mjs';
import { fillFreeSpace, runCommand, startObjectStack, TEST_PAGES } from './small-object.mjs';

/** The object of 0.5.0. It gets no settings, so it declines to send mails itself, as it does after any deployment. */
const RELEASED_OBJECT = `import { DurableObject } from 'cloudflare:workers';
import { SealpostDatabase as Released } from './released.js';
export class SealpostDatabase extends DurableObject {
  #released = new Released(this.ctx, {});
  run(...all) { return this.#released.run(...all); }
  async transact(...all) { return (await this.#released.transact(...all))?.[0]; }
}`;

/** Today's object, with only the five arguments that the Worker of 0.5.0 sends. */
const RELEASED_CALLS = `import { SealpostDatabase as Current } from './worker.js';
export class SealpostDatabase extends Current {
  run(...all) { return super.run(...all.slice(0, 5)); }
}`;

const CURRENT_OBJECT = "export { SealpostDatabase } from './worker.js';";

/** Restarts the stack on the same data, with the object that `source` exports. */
async function deploy(stack, source) {
  const build = join(stack.home, 'build');
  cpSync(buildDir, build, { recursive: true });
  writeFileSync(join(build, 'released.js'), gunzipSync(readFileSync(join(root, 'tests', 'stored', 'object-21.js.gz'))));
  const worker = "import './project.js'; export { default, SealpostBinding } from './worker.js';";
  writeFileSync(join(build, 'index.js'), worker + source);
  await stack.stopWorker();
  await stack.startWorker(undefined, { build });
}

for (const [name, source] of [
  ["today's Worker and the object of 0.5.0", RELEASED_OBJECT],
  ["the calls of 0.5.0 and today's object", RELEASED_CALLS],
]) {
  test(`${name} send, compress and restore short and long contents`, async (context) => {
    const { stack } = await startObjectStack();
    context.after(() => stack.stop());
    await deploy(stack, source);
    // The second HTML has over 2 MB. It is passed as a separate SQL parameter, and its stored request must be split.
    for (const html of [mailHtml(1), 'long '.repeat(410_000)]) {
      const ids = await record(stack, notices(`size-${html.length}`, 1, { content: { subject: 'News', html } }));
      await settled(stack, ids);
      await assertSentOnce(stack, ids);
      assert.ok((await stack.content((await stack.accepted()).at(-1))).html === html);
    }
    // `letters` holds the contents. Uncompressed, both are longer than 20,000 characters.
    const countCompressed = async () => (await stack.sql('SELECT 1 FROM letters WHERE length(body) < 20000')).length;
    assert.equal(await countCompressed(), 2);
    await runCommand(stack, 'backup --close --file mixed.db');
    await runCommand(stack, 'restore --file mixed.db');
    assert.equal(await countCompressed(), 2);
  });
}

test("today's object refuses the claims of 0.5.0 when it is full", async (context) => {
  const { stack } = await startObjectStack({ TEST_PAGES });
  context.after(() => stack.stop());
  // Announcements are bulk mails, which wait until the scheduled job (`stack.tick`) runs.
  await record(stack, notices('waiting', 5, { family: 'announcement' }));
  await fillFreeSpace(stack, 100_000);
  await deploy(stack, RELEASED_CALLS);
  await stack.tick();
  await until(() => /claim_failed.*database_full/.test(stack.workerLog()));
  assert.deepEqual(await stack.requests(), []);
});

test("the object of 0.5.0 still recognises today's claims, and shrinks them when it is full", async (context) => {
  const { stack } = await startObjectStack({ TEST_PAGES });
  context.after(() => stack.stop());
  const ids = await record(stack, notices('waiting', 40, { family: 'announcement' }));
  await fillFreeSpace(stack, 300_000);
  await deploy(stack, RELEASED_OBJECT);
  await settled(stack, ids, { ticks: true });
  await assertSentOnce(stack, ids);
  // That release claims one mail for each 8 kB beyond the last 100 kB, which is about 25 with 300 kB free.
  assert.deepEqual(await stack.sql('SELECT count(*) FROM attempts GROUP BY claim_token HAVING count(*) > 26'), []);
});

for (const [name, source] of [
  ['0.5.0', RELEASED_OBJECT],
  ['this version', CURRENT_OBJECT],
]) {
  test(`attachments that ${name} deflated in a full object are backed up, sent whole and erased`, async (context) => {
    const { stack, asOperator } = await startObjectStack({ TEST_PAGES });
    context.after(() => stack.stop());
    const pause = { scope: 'report', until: new Date(Date.now() + HOUR_MS).toISOString(), reason: 'manual' };
    await asOperator('/v1/pauses', { ...pause, note: 'Until it is full.' });
    const file = randomBytes(30_000);
    const attachments = [{ filename: 'a.pdf', content: file.toString('base64') }];
    const ids = await record(stack, notices('file', 24, { family: 'report', to: 'ada@example.org', attachments }));
    await until(async () => (await stack.sql('SELECT 1 FROM paused_mails')).length === ids.length);
    await deploy(stack, source);
    await fillFreeSpace(stack);
    // A full object compresses attachments to gain space, and stores them as blobs.
    assert.notDeepEqual(await stack.sql("SELECT id FROM object_pieces WHERE typeof(text) = 'blob'"), []);

    await deploy(stack, CURRENT_OBJECT);
    await runCommand(stack, 'backup --file deflated.db');
    await stack.sql('DROP TABLE weight');
    await asOperator('/v1/pauses/report/lift', {});
    await settled(stack, ids, { ticks: true, timeoutMs: 60_000 });
    await assertSentOnce(stack, ids);
    const hashes = new Set((await stack.accepted()).map((mail) => mail.attachments[0].sha256));
    assert.deepEqual([...hashes], [createHash('sha256').update(file).digest('hex')]);
    await asOperator('/v1/recipients/forget', { address: 'ada@example.org' });
    assert.deepEqual(await stack.sql('SELECT id FROM object_pieces'), []);
  });
}

/** Migration 23 indexes these 3,000 suppressions, which needs more than 220 kB. */
const ADD_SUPPRESSIONS = `WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 3000)
  INSERT INTO suppressions (recipient_hash, family, reason, created_at)
  SELECT lower(hex(randomblob(32))), '*', 'bounced', i FROM n`;

/** Adds 50 waiting and 150 finished mails, whose contents are too short to be compressed. */
const ADD_MAILS = `WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 200)
  INSERT INTO outbox (id, idempotency_key, status, relay_at, settled_at, family, cause, fingerprint, fingerprint_version,
    fingerprint_secret_id, recipient_hash, letter_bytes, created_at, updated_at)
  SELECT 'ntc_mail_' || i, i, iif(i <= 50, 'pending', 'canceled'), iif(i <= 50, i, NULL), iif(i <= 50, NULL, i),
    'notice', 'recorded', i, 1, 'k1', i, 1800, i, i FROM n;
  INSERT INTO letters (outbox_id, body) SELECT id, json_object('text', hex(randomblob(900))) FROM outbox`;

/** Starts a stack whose object has an older `schema`, the rows of the `inserts`, and about `freeBytes` of free space. */
async function startOldObject(context, { schema, inserts, freeBytes }) {
  const { stack, asOperator } = await startObjectStack({ TEST_PAGES });
  context.after(() => stack.stop());
  // An object forbids the scripts' transaction statements.
  const migrations = (await asOperator('/v1/backup/state', {})).body.migrations
    .slice(0, schema + 1)
    .map((script) => script.replace(/^BEGIN IMMEDIATE;|\s*COMMIT;\s*$/g, ''));
  await deploy(
    stack,
    `import { SealpostDatabase as Current } from './worker.js';
    export class SealpostDatabase extends Current {
      constructor(context, env) {
        super(context, env);
        const { sql } = context.storage;
        if (sql.exec("SELECT 1 FROM sqlite_schema WHERE name = 'outbox'").toArray().length > 0) return;
        for (const script of ${JSON.stringify([...migrations, ...inserts])}) sql.exec(script).toArray();
        sql.exec('CREATE TABLE weight AS SELECT zeroblob(?)', ${TEST_PAGES * 4096 - freeBytes} - sql.databaseSize);
      }
    }`,
  );
  // Another jurisdiction has another object, which the constructor above fills.
  await stack.configure({ DATABASE_JURISDICTION: 'eu' });
  return { stack, asOperator };
}

test('an object that 0.4.0 has filled to its last pages is migrated as far as a backup needs', async (context) => {
  const inserts = [ADD_SUPPRESSIONS, ADD_MAILS];
  const { stack } = await startOldObject(context, { schema: 15, inserts, freeBytes: 10_000 });
  await runCommand(stack, 'backup --close --file old.db');
  const file = new BackupFile(join(stack.home, 'old.db'));
  assert.deepEqual(file.column('SELECT max(version) BETWEEN 21 AND 22 FROM schema_migrations'), [1]);
  // Finished mails lose their content only until the backup fits.
  assert.ok(file.column('SELECT count(*) FROM letters')[0] > 100);
  await stack.configure({ AWAITED_BACKUP: file.info().id });
  await runCommand(stack, 'restore --file old.db');
  const counts = `SELECT count(*) AS mails, count(body) FILTER (WHERE settled_at IS NULL) AS waitingContents
    FROM outbox LEFT JOIN letters ON outbox_id = id`;
  assert.deepEqual(await stack.sql(counts), [{ mails: 200, waitingContents: 50 }]);
});

test('an object of 0.5.0 that is too full for its migrations is backed up whole, and restored elsewhere', async (context) => {
  const inserts = [ADD_SUPPRESSIONS];
  const { stack, asOperator } = await startOldObject(context, { schema: 21, inserts, freeBytes: 220_000 });
  // `deploy` and `check` judge the Worker by this function.
  assert.match(faultOf('', await stack.fetch('/health')), /too full to be migrated.*only a changed value/);
  await runCommand(stack, 'backup --close --file first.db');
  await runCommand(stack, 'restore --reopen');
  await runCommand(stack, 'backup --close --file old.db');
  const file = new BackupFile(join(stack.home, 'old.db'));
  assert.deepEqual(file.column('SELECT max(version) FROM schema_migrations'), [22]);
  const { id } = file.info();
  const move = { epoch: 1, to: 'elsewhere', awaited: id };
  assert.equal((await asOperator('/v1/backup/retire', { backup: id, move })).status, 200);

  await stack.configure({ AWAITED_BACKUP: id });
  await runCommand(stack, 'restore --file old.db');
  assert.deepEqual(await stack.sql('SELECT count(*) AS n FROM suppressions'), [{ n: 3000 }]);
});
