// Restores the backups that releases wrote (see tests/stored/README.md) into today's Durable Object, and checks
// that no row is lost and that stored provider requests go out unchanged.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { gunzipSync } from 'node:zlib';
import { BackupFile } from '../../npm/backup/file.ts';
import { exchange } from '../../npm/lib/http.mjs';
import { pinnedNode, root, sealpostCommand } from '../../npm/lib/paths.mjs';
import { bodyOf, serve } from '../../npm/local/serve.ts';
import { mustRun } from '../../scripts/lib/programs.mjs';
import { client } from '../client/hand.mjs';
import { openD1 } from '../e2e/d1.ts';
import { startStack, until } from '../e2e/harness.mjs';
import { startMimeServers } from '../stored/backup.ts';

const HOUR_MS = 3_600_000;

/** What migration 41 makes of a backup's columns: `copy_of` becomes the only link to an original. */
const MIGRATED = { copy_of: 'coalesce(resend_of, copy_of)', resend_of: 'NULL' };

/** The columns that migration 42 renames. */
const RENAMED = {
  apps: 'causes',
  unheard: 'post_state',
  told_at: 'reported_at',
  told_figure: 'reported_size',
  proven_after: 'recent_until',
  is_failure: 'kind',
};
/** It also moves the sweeps out of `tallies`, and names the figures in `stops`. `tests/stored/` checks both. */
const ROWS = { tallies: "name NOT IN ('sweep', 'shut_out')", outbox_stalls: "code <> 'sweep_stopped'" };
const STOPS = { stops: 'json_array_length(stops)' };

const readStored = (name) => readFileSync(join(root, 'tests', 'stored', name));

for (const schema of [15, 21, 27, 31, 32, '32-0.9.0', '35-0.10.0', '35-0.11.0'])
  test(`the backup of schema ${schema}`, (context) => testRestore(schema, context));

async function testRestore(schema, context) {
  // `frozen` has a mail for SMTP and one for SES, each with the bytes of its failed attempt. A retry must repeat them.
  const { settings, frozen, appOutbox } = JSON.parse(readStored(`backup-${schema}.json`));

  const stack = await startStack({ isObject: true, isGated: false, hasWorker: false });
  context.after(() => stack.stop());
  // Mocks of SMTP and SES. With `true` they accept every mail, and list its bytes in `offered`.
  const servers = await startMimeServers(true);
  context.after(servers.close);

  writeFileSync(join(stack.home, 'released.db'), gunzipSync(readStored(`backup-${schema}.db.gz`)));
  const released = new BackupFile(join(stack.home, 'released.db'));
  const { id } = released.info();
  await stack.startWorker({
    ...settings,
    ...servers.vars,
    APP_WEBHOOK_URL: undefined,
    APP_WEBHOOK_SECRETS: undefined,
    AWAITED_BACKUP: id,
  });
  // Set the Worker's clock to an hour after the recording, when the providers' pauses have expired.
  await stack.clock.runAhead(released.column('SELECT max(updated_at) FROM outbox')[0] + HOUR_MS - Date.now());

  await context.test('every row and every file is restored', async () => {
    let restoredTables;
    // After the last step, sending resumes and changes rows.
    const proxy = await startRestoreProxy(stack, async () => {
      restoredTables = await readTables(released, async (sql) => (await stack.sql(sql)).map(Object.values), RENAMED);
    });
    context.after(proxy.close);
    const args = [
      sealpostCommand,
      'restore',
      '--file',
      'released.db',
      '--url',
      proxy.url,
      '--token',
      stack.secrets.operatorToken,
    ];
    assert.match((await mustRun('the restore', pinnedNode, args, { cwd: stack.home })).stdout, /waiting emails go on/);
    assert.deepEqual(restoredTables, await readTables(released, (sql) => released.all(sql), MIGRATED));
    assert.ok(restoredTables.pauses.flat().includes("'provider:resend'"));
    const [key] = released.column('SELECT key FROM backup_files');
    const bucket = await stack.worker.bucket();
    assert.equal(await (await bucket.get(key)).text(), released.readFile(key).toString());
  });

  await context.test('stored SMTP and SES requests are sent once and unchanged, and the pause ends', async () => {
    const assertSentAndUnpaused = async () => {
      await stack.tick();
      const unsent = "SELECT cause FROM outbox WHERE id IN (?, ?) AND status <> 'sent'";
      assert.deepEqual(await stack.sql(unsent, [frozen.smtp.id, frozen.ses.id]), []);
      assert.deepEqual(await stack.sql("SELECT scope FROM pauses WHERE scope LIKE 'provider:%'"), []);
      return true;
    };
    await until(assertSentAndUnpaused, { what: 'both are sent, and no provider is paused' });
    for (const [provider, mail] of Object.entries(frozen)) {
      assert.deepEqual(
        servers.offered[provider].filter((bytes) => bytes.includes(mail.id)),
        [mail.bytes],
      );
    }
  });

  if (appOutbox) await context.test("the app's outbox is handed over", (inner) => testSweep(stack, appOutbox, inner));
}

/** Sweeps the rows of tests/stored/app-outbox.ts, after a deployment without the rule that has refused one. */
async function testSweep(stack, { token, schema, rows }, context) {
  const { db, close } = await openD1(schema);
  context.after(close);
  context.mock.method(console, 'error', () => {});
  const insert = db.prepare('INSERT INTO sealpost_outbox VALUES (?, ?, ?, ?, ?)');
  await db.batch(rows.map((row) => insert.bind(...Object.values(row))));
  // A new row finds the older ones of its key by the beginning of their ids.
  for (const { id, intent } of rows)
    assert.equal(client.outboxRow(JSON.parse(intent)).id.split(':')[0], id.split(':')[0]);

  await stack.configure({ PRODUCER_RULES: '' });
  const [{ last }] = await stack.sql('SELECT max(seq) AS last FROM outbox');
  const outbox = client.createOutbox({ db, url: stack.settings.workerUrl, token });
  assert.deepEqual(await outbox.sweep(), { handedOver: 3, refused: 1 });
  const refused = (await outbox.refused()).map(({ intent }) => JSON.parse(intent).content.subject);
  assert.deepEqual(refused, ['row-follower', 'row-invalid']);
  // The row that was recorded already makes no further mail.
  assert.equal((await stack.sql('SELECT id FROM outbox WHERE seq > ?', [last])).length, 2);
}

/** Reads all rows with `read`, limited to the tables and columns that the backup has. */
async function readTables(released, read, expressions = {}) {
  // These tables describe the backup or the schema, and are not copied as they are.
  const metadataTables = "'backup_info', 'backup_files', 'schema_migrations', 'sqlite_sequence', 'outbox_backup'";
  const tables = {};
  for (const table of released.column(
    `SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT IN (${metadataTables})`,
  )) {
    // Schema 36 has no `own_tick_at`, which only repeated `last_tick_at`.
    const columns = released.column(`SELECT name FROM pragma_table_info('${table}') WHERE name <> 'own_tick_at'`);
    // `quote` turns each value into an SQL literal, so that both databases return comparable strings.
    const cells = columns.map((name) => `quote(${expressions[name] ?? STOPS[name] ?? name})`).join(',');
    tables[table] = await read(`SELECT ${cells} FROM ${table} WHERE ${ROWS[table] ?? 'true'} ORDER BY ${cells}`);
  }
  return tables;
}

/** Starts a proxy to the Worker, which awaits `beforeLastStep` before it lets a restore finish. */
function startRestoreProxy(stack, beforeLastStep) {
  return serve('127.0.0.1:0', async (call, response) => {
    if (call.url.endsWith('/finish')) await beforeLastStep();
    const { method, headers } = call;
    const { status, bytes } = await exchange(stack.settings.workerUrl + call.url, {
      method,
      headers,
      body: await bodyOf(call),
      timeoutMs: 60_000,
    });
    response.writeHead(status).end(bytes);
  });
}
