// Tests that a Durable Object ("the object") which was filled under an old schema can still be backed up, although it
// has no space for all of today's migrations. `TEST_PAGES` limits the object to 3 MB.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { BackupFile } from '../../npm/backup/file.ts';
import { faultOf } from '../../npm/deploy/worker.ts';
import { deployObject, runCommand, startObjectStack, TEST_PAGES } from './small-object.mjs';

// Each jurisdiction has its own object. The old one is in the EU, and the empty one has no jurisdiction.
const switchToOldObject = (stack) => stack.configure({ DATABASE_JURISDICTION: 'eu' });
const switchToEmptyObject = (stack, backupId) => stack.configure({ AWAITED_BACKUP: backupId });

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

/** Returns the source of an object that, when new, runs the SQL `scripts` and pads itself until `freeBytes` remain. */
function prefilledObjectSource(scripts, freeBytes) {
  return `import { SealpostDatabase as Current } from './worker.js';
    export class SealpostDatabase extends Current {
      constructor(context, env) {
        super(context, env);
        const { sql } = context.storage;
        if (sql.exec("SELECT 1 FROM sqlite_schema WHERE name = 'outbox'").toArray().length > 0) return;
        for (const script of ${JSON.stringify(scripts)}) sql.exec(script).toArray();
        sql.exec('CREATE TABLE weight AS SELECT zeroblob(?)', ${TEST_PAGES * 4096 - freeBytes} - sql.databaseSize);
      }
    }`;
}

/** Starts a stack whose object has an older `schema`, the rows of the `inserts`, and about `freeBytes` free. */
async function startOldObject(context, { schema, inserts, freeBytes }) {
  const { stack, asOperator } = await startObjectStack({ TEST_PAGES });
  context.after(() => stack.stop());
  // An object forbids the scripts' transaction statements.
  const migrations = (await asOperator('/v1/backup/state', {})).body.migrations
    .slice(0, schema + 1)
    .map((script) => script.replace(/^BEGIN IMMEDIATE;|\s*COMMIT;\s*$/g, ''));
  await deployObject(stack, prefilledObjectSource([...migrations, ...inserts], freeBytes));
  await switchToOldObject(stack);
  return { stack, asOperator };
}

test('an object of schema 15 that is full to its last pages is migrated as far as a backup needs', async (context) => {
  const inserts = [ADD_SUPPRESSIONS, ADD_MAILS];
  const { stack } = await startOldObject(context, { schema: 15, inserts, freeBytes: 10_000 });
  await runCommand(stack, 'backup --close --file old.db');
  const file = new BackupFile(join(stack.home, 'old.db'));
  assert.deepEqual(file.column('SELECT max(version) BETWEEN 21 AND 22 FROM schema_migrations'), [1]);
  // Finished mails lose their content only until the backup fits.
  assert.ok(file.column('SELECT count(*) FROM letters')[0] > 100);
  await switchToEmptyObject(stack, file.info().id);
  await runCommand(stack, 'restore --file old.db');
  const counts = `SELECT count(*) AS mails, count(body) FILTER (WHERE settled_at IS NULL) AS waitingContents
    FROM outbox LEFT JOIN letters ON outbox_id = id`;
  assert.deepEqual(await stack.sql(counts), [{ mails: 200, waitingContents: 50 }]);
});

test('an object of schema 21 that is too full for its migrations is backed up whole, and restored elsewhere', async (context) => {
  const inserts = [ADD_SUPPRESSIONS];
  const { stack, asOperator } = await startOldObject(context, { schema: 21, inserts, freeBytes: 220_000 });
  // `deploy` and `check` judge the Worker by this function.
  assert.match(faultOf({}, '', await stack.fetch('/health')), /too full to be migrated.*only a changed value/);
  await runCommand(stack, 'backup --close --file first.db');
  await runCommand(stack, 'restore --reopen');
  await runCommand(stack, 'backup --close --file old.db');
  const file = new BackupFile(join(stack.home, 'old.db'));
  assert.deepEqual(file.column('SELECT max(version) FROM schema_migrations'), [22]);
  const { id } = file.info();
  const move = { epoch: 1, to: 'elsewhere', awaited: id };
  assert.equal((await asOperator('/v1/backup/retire', { backup: id, move })).status, 200);

  await switchToEmptyObject(stack, id);
  await runCommand(stack, 'restore --file old.db');
  assert.deepEqual(await stack.sql('SELECT count(*) AS n FROM suppressions'), [{ n: 3000 }]);
});
