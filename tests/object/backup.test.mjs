// Tests `sealpost backup` and `sealpost restore`, including a move of all data between the two kinds of database: the
// Durable Object and sqld, the libSQL server. The option `--close` also closes the database to writes, so that the file
// is known to be complete.
//
// `record(stack, notices(name, n))` submits n mails, to name-0@example.org and so on. The tests share one stack, and
// run in order. SEALPOST_MOVED_MAILS sets the number of mails.
import assert from 'node:assert/strict';
import { createHash, randomBytes } from 'node:crypto';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import Database from 'libsql';
import { PACKAGE_VERSION } from '../../npm/backup/version.ts';
import { exchange } from '../../npm/lib/http.mjs';
import { root } from '../../npm/lib/paths.mjs';
import { migrate, startDatabase } from '../../npm/lib/stack.mjs';
import { bodyOf, serve } from '../../npm/local/serve.ts';
import { startSqld, Unavailable } from '../clients/sqld-server.mjs';
import { apart } from '../e2e/apart.ts';
import { notices, record, STEADY } from '../e2e/checks.mjs';
import { startStack, until } from '../e2e/harness.mjs';

// The command's exit codes.
const OK = 0;
const WRONG_USAGE = 2;
const REFUSED = 3;

const MAIL_COUNT = Number(process.env.SEALPOST_MOVED_MAILS ?? 300);

// `STEADY` sets long timeouts and retry delays. The database is the Durable Object, without the fault-injecting gate.
const stack = await startStack({ vars: STEADY, isObject: true, isGated: false });
after(() => stack.stop());
const sqld = await startSqld().catch((error) => {
  if (!(error instanceof Unavailable)) throw error;
  test('the other database is a real sqld', { skip: error.message });
  return startDatabase({ home: stack.home });
});
after(() => sqld.stop());
await migrate(sqld.url);

const asOperator = (path, body) =>
  stack.fetch(path, { method: body ? 'POST' : 'GET', token: stack.secrets.operatorToken, body });
const statusOf = async (id) => (await stack.intent(id)).status;
const waitForStatus = (id, status) =>
  until(async () => (await statusOf(id)) === status, { what: `${id} is ${status}` });
const mailsTo = async (to) => (await stack.accepted()).filter((mail) => mail.to[0] === to);
const pause = (scope = '*') =>
  asOperator('/v1/pauses', { scope, until: new Date(Date.now() + 86_400_000).toISOString(), reason: 'manual' });
const liftPause = (scope = '*') => asOperator(`/v1/pauses/${scope}/lift`, {});

// Runs commands in one reused child process, which is faster than starting one for each.
const callInChild = apart(import.meta.resolve('./command.ts'));

/** Runs a command line, asserts its exit code, and returns its output. */
async function assertCommand(code, line, { token = stack.secrets.operatorToken, url = stack.settings.workerUrl } = {}) {
  const result = await callInChild('run', stack.home, [...line.split(' '), '--url', url, '--token', token]);
  assert.equal(result.code, code, result.output);
  return result.output;
}

/** Queries a backup file, and returns the rows as arrays. */
function queryBackup(name, sql) {
  const file = new Database(join(stack.home, name));
  const rows = file.prepare(sql).raw().all([]);
  file.close();
  return rows;
}

/** Hashes the rows of each table in a backup file, except for the tables that a move itself changes. */
function digests(name) {
  const tables = queryBackup(
    name,
    "SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT IN ('operator_log', 'backup_info', 'schema_migrations', 'sqlite_sequence')",
  );
  const printable = (cell) => (cell?.byteLength ? Buffer.from(cell).toString('base64') : cell);
  function hashTable(table) {
    const hash = createHash('sha256');
    for (const row of queryBackup(name, `SELECT * FROM ${table} ORDER BY 1`))
      hash.update(JSON.stringify(row.map(printable)));
    return hash.digest('hex');
  }
  return {
    ...Object.fromEntries(tables.map(([table]) => [table, hashTable(table)])),
    sequences: queryBackup(name, "SELECT * FROM sqlite_sequence WHERE name <> 'operator_log' ORDER BY 1"),
  };
}

/** Imitates `deploy` during a move: it sets the new database, and the backup that must be restored into it. */
const deploy = (url, file) =>
  stack.configure({
    DATABASE_URL: url,
    AWAITED_BACKUP: JSON.parse(queryBackup(file, 'SELECT info FROM backup_info')[0][0]).id,
  });

// The snapshot test submits these mails and fills in their ids. Later tests check that they survive.
const initialMails = notices('old', MAIL_COUNT);
const ids = [];

test('a closing backup waits for a running provider call, and new mail is refused until reopening', async () => {
  // The mock provider withholds its response until `release`.
  await stack.provider.faults({ kind: 'hold' });
  const [inFlight] = await record(stack, notices('flight', 1));
  await until(async () => (await stack.provider.faultsNow()).held === 1);
  const closing = assertCommand(OK, 'backup --close --file unused.db');
  await until(async () => (await stack.fetch('/health')).body.troubles.includes('database_closed'));
  await stack.provider.release();
  await closing;
  assert.deepEqual(queryBackup('unused.db', 'SELECT id, status FROM outbox'), [[inFlight, 'sent']]);
  assert.equal((await stack.intents(notices('closed', 1))).status, 503);
  await assertCommand(OK, 'restore --reopen');
  await waitForStatus((await record(stack, notices('closed', 1)))[0], 'sent');
});

test('a Worker of another release is refused before any step, with the remedy', async (context) => {
  let version;
  const paths = new Set();
  const worker = await serve('127.0.0.1:0', async (call, response) => {
    paths.add(call.url);
    response.writeHead(503).end(JSON.stringify({ status: 'troubled', version }));
  });
  context.after(worker.close);
  const refusalOf = (line) => assertCommand(REFUSED, line, { url: worker.url });
  for (version of ['0.9.0', `${PACKAGE_VERSION}-rc.1`]) {
    // To deploy first would migrate the database without a backup.
    assert.ok((await refusalOf('backup --file early.db')).includes(`${PACKAGE_VERSION}. Install sealpost ${version},`));
    assert.match(await refusalOf('restore --reopen'), /deploy ENVIRONMENT` first/);
  }
  version = '100.0.0';
  for (const line of ['backup --close --file early.db', 'restore --reopen'])
    assert.match(
      await refusalOf(line),
      /Nothing was changed.* Install sealpost 100\.0\.0, and run this command again\.$/m,
    );
  assert.deepEqual([...paths], ['/health']);
});

test('a backup that is taken while mails flow is a consistent snapshot, and is logged', async (context) => {
  for (let offset = 0; offset < MAIL_COUNT; offset += 100)
    ids.push(...(await record(stack, initialMails.slice(offset, offset + 100))));
  // Wait until all are sent. Only a mail that still needs work has a `relay_at`.
  const anyUnfinished = 'SELECT 1 FROM outbox INDEXED BY outbox_due WHERE relay_at IS NOT NULL LIMIT 1';
  await until(async () => (await stack.sql(anyUnfinished)).length === 0, { timeoutMs: 30_000 + MAIL_COUNT * 10 });
  assert.match(
    await assertCommand(REFUSED, 'backup --file flowing.db', { token: stack.secrets.producerToken }),
    /refuses the operator token/,
  );
  let isBackupDone = false;
  const traffic = (async () => {
    for (let round = 0; !isBackupDone; round += 1)
      await waitForStatus((await record(stack, notices(`flow-${round}`, 3)))[0], 'sent');
  })();
  // The backup requests `/changes` after copying every table. At that moment, mark a copied row with the arbitrary
  // value 77 and send a new mail. The file must contain both changes.
  let lateId;
  const proxy = await serve('127.0.0.1:0', async (call, response) => {
    if (call.url.endsWith('/changes') && !lateId) {
      await stack.sql('UPDATE outbox SET claim_count = 77 WHERE id = ?', [ids[0]]);
      [lateId] = await record(stack, notices('late', 1));
      await waitForStatus(lateId, 'sent');
    }
    const { method, headers } = call;
    const { status, bytes } = await exchange(stack.settings.workerUrl + call.url, {
      method,
      headers,
      body: await bodyOf(call),
      timeoutMs: 60_000,
    });
    response.writeHead(status).end(bytes);
  });
  context.after(proxy.close);
  await assertCommand(OK, 'backup --file flowing.db', { url: proxy.url }).finally(() => {
    isBackupDone = true;
  });
  await traffic;
  assert.deepEqual(
    queryBackup(
      'flowing.db',
      `SELECT claim_count, (SELECT status FROM outbox WHERE id = '${lateId}') FROM outbox WHERE id = '${ids[0]}'`,
    ),
    [[77, 'sent']],
  );

  // Tables copied at different moments would disagree. So the number of mails must equal the last row number issued
  // (`recorded`), the number of mails with a deduplication key, and the number of contents (`letters`). `stale` counts
  // the mails whose status differs from the last step of their history.
  const [[mails, recorded, keys, contents, stale]] = queryBackup(
    'flowing.db',
    `SELECT count(*), (SELECT seq FROM sqlite_sequence WHERE name = 'outbox'), (SELECT count(DISTINCT outbox_id) FROM intent_keys), (SELECT count(*) FROM letters),
      sum(status IS NOT coalesce((SELECT to_status FROM events WHERE outbox_id = o.id ORDER BY seq DESC LIMIT 1),
        (SELECT to_status FROM outbox_first_events WHERE outbox_id = o.id ORDER BY seq DESC LIMIT 1))) FROM outbox o`,
  );
  assert.ok(mails > MAIL_COUNT);
  assert.deepEqual([recorded, keys, contents, stale], [mails, mails, mails, 0]);
  assert.deepEqual(
    [queryBackup('flowing.db', 'PRAGMA integrity_check'), queryBackup('flowing.db', 'PRAGMA foreign_key_check')],
    [[['ok']], []],
  );
  assert.equal(statSync(join(stack.home, 'flowing.db')).mode & 0o777, 0o600);
  assert.equal((await asOperator('/v1/audit')).body.items[0].action, 'backed_up');
  // The triggers that tracked changes during the backup must be gone.
  assert.deepEqual(await stack.sql("SELECT name FROM sqlite_schema WHERE sql LIKE '%INTO outbox_changes%'"), []);
  assert.match(await assertCommand(WRONG_USAGE, 'backup --file flowing.db'), /is there already/);
  assert.match(await assertCommand(REFUSED, 'restore --file flowing.db'), /holds emails.*backup --close/);
});

test('a deployment moves to sqld and back with its keys, suppressions, waiting mails and files', async (context) => {
  await asOperator('/v1/suppressions', { address: 'gone@example.org' });
  // Add data that is hard to copy: a text with a NUL byte, a file in R2, and HTML over the object's 2 MB per row.
  await stack.sql(
    "INSERT INTO parking (hash, source, reason, body, body_bytes, first_seen_at, last_seen_at) VALUES ('nul', 'queue', 'json', ?, 5, ?2, ?2)",
    ['ab\0cd', Date.now()],
  );
  const file = randomBytes(3 * 2 ** 20);
  const html = 'é"'.repeat(690_000);
  // The pause keeps the two large mails waiting through both moves.
  await pause('report');
  const attachments = [{ filename: 'a.pdf', content: file.toString('base64') }];
  const waiting = [
    ...(await record(stack, [
      {
        family: 'report',
        idempotencyKey: 'file',
        to: 'file@example.org',
        content: { subject: 'a', text: 'a' },
        attachments,
      },
    ])),
    ...(await record(stack, [{ ...notices('long', 1)[0], family: 'report', content: { subject: 'a', html } }])),
  ];
  for (const id of waiting) await waitForStatus(id, 'retry');

  // Move from the Durable Object to sqld. The durations are only reported, not checked.
  let startedAt = Date.now();
  await assertCommand(OK, 'backup --close --file there.db');
  context.diagnostic(`backup of the object: ${Date.now() - startedAt} ms`);

  // Empty R2, so that the file can only come from the backup.
  const bucket = await stack.worker.bucket();
  for (const { key } of await stack.files()) await bucket.delete(key);
  await deploy(sqld.url, 'there.db');
  // Only `there.db` can open the new database. `unused.db`, from the first test, is an older closing backup.
  assert.deepEqual(
    [(await stack.intents([initialMails[0]])).status, (await asOperator(`/v1/intents/${ids[0]}`)).status],
    [503, 503],
  );
  assert.match(await assertCommand(REFUSED, 'restore --reopen'), /until the move ends/);
  assert.match(
    await assertCommand(REFUSED, 'restore --file unused.db'),
    /is not the backup that closed.*restore --reopen --url http/s,
  );
  startedAt = Date.now();
  assert.match(await assertCommand(OK, 'restore --file there.db'), /waiting emails go on/);
  context.diagnostic(`restore into sqld: ${Date.now() - startedAt} ms`);
  const assertRepeatsAreDuplicates = async () => {
    for (let offset = 0; offset < MAIL_COUNT; offset += Math.max(100, MAIL_COUNT / 10)) {
      const { body } = await stack.intents(initialMails.slice(offset, offset + 100));
      assert.deepEqual(
        body.intents.map(({ id, duplicate, status }) => [id, duplicate, status]),
        ids.slice(offset, offset + 100).map((id) => [id, true, 'sent']),
      );
    }
  };
  startedAt = Date.now();
  await assertCommand(OK, 'backup --file check.db');
  context.diagnostic(`backup of sqld: ${Date.now() - startedAt} ms`);
  assert.deepEqual(digests('check.db'), digests('there.db'));
  await assertRepeatsAreDuplicates();

  await assertCommand(OK, 'backup --close --file back.db');
  // Move back. An empty URL selects the Durable Object.
  await deploy('', 'back.db');
  startedAt = Date.now();
  assert.match(await assertCommand(OK, 'restore --file back.db'), /waiting emails go on/);
  context.diagnostic(`restore into the object: ${Date.now() - startedAt} ms`);
  await assertRepeatsAreDuplicates();
  assert.deepEqual(await stack.sql("SELECT hex(body) AS body FROM parking WHERE hash = 'nul'"), [
    { body: '6162006364' },
  ]);
  await liftPause('report');
  for (const id of waiting) await waitForStatus(id, 'sent');
  assert.deepEqual(
    (await mailsTo('file@example.org')).map((mail) => mail.attachments[0].sha256),
    [createHash('sha256').update(file).digest('hex')],
  );
  assert.ok((await stack.content((await mailsTo('long-0@example.org'))[0])).html === html);
  await waitForStatus((await record(stack, notices('suppressed', 1, { to: 'gone@example.org' })))[0], 'suppressed');
});

for (const [database, url] of [
  ['sqld', sqld.url],
  ['the Durable Object', ''],
]) {
  test(`a restore over ${database} keeps later keys and erasures, and uploads no erased file`, async () => {
    const name = url ? 'turso' : 'object';
    await assertCommand(OK, `backup --close --file to-${name}.db`);
    await deploy(url, `to-${name}.db`);
    await assertCommand(OK, `restore --file to-${name}.db`);
    const attachments = [{ filename: 'a.pdf', content: randomBytes(2 ** 20).toString('base64') }];
    const address = `${name}-0@example.org`;
    await waitForStatus((await record(stack, notices(name, 1, { family: 'report', attachments })))[0], 'sent');
    // This person has no mail, and is only named in one.
    const content = { subject: 'Hi', text: `Ask\nNamed-${name}@example.org.` };
    await waitForStatus((await record(stack, notices(`naming-${name}`, 1, { content })))[0], 'sent');
    await assertCommand(OK, `backup --file before-${name}.db`);
    await assertCommand(OK, `forget --address ${address} --yes`);
    await assertCommand(OK, `forget --address named-${name}@example.org --erase-elsewhere --yes`);
    const later = notices(`later-${name}`, 1);
    await waitForStatus((await record(stack, later))[0], 'sent');
    const stored = async () => [
      await stack.sql('SELECT outbox_id FROM letters ORDER BY 1'),
      (await stack.files()).length,
    ];
    const [contents, files] = await stored();
    assert.match(await assertCommand(OK, `restore --file before-${name}.db --dry-run`), /keys of 1 later email/);
    await assertCommand(OK, `backup --close --file present-${name}.db`);
    await assertCommand(OK, `restore --file before-${name}.db`);
    const [repeated] = (await stack.intents(later)).body.intents;
    assert.deepEqual([repeated.duplicate, repeated.status], [true, 'sent']);
    assert.deepEqual(await stored(), [contents.filter(({ outbox_id }) => outbox_id !== repeated.id), files]);
    await liftPause();
  });
}

test('restoring an outdated backup pauses sending, and sends no mail twice', async () => {
  await pause();
  const [dueId] = await record(stack, notices('since', 1));
  const [scheduled] = await record(
    stack,
    notices('later', 1, { notBefore: new Date(Date.now() + 86_400_000).toISOString() }),
  );
  await waitForStatus(dueId, 'retry');
  await assertCommand(OK, 'backup --close --file once.db');
  assert.match(await assertCommand(OK, 'restore --file once.db'), /waiting emails go on/);
  await liftPause();
  await waitForStatus(dueId, 'sent');
  const [afterId] = await record(stack, notices('after', 1));
  await waitForStatus(afterId, 'sent');

  // Restore the same file again. It looks like the right one for a move, but still lists `dueId` as waiting.
  // `present.db` is taken only to close the database, since a restore refuses one that is in use.
  await deploy('', 'once.db');
  await assertCommand(OK, 'backup --close --file present.db');
  assert.match(await assertCommand(OK, 'restore --file once.db'), /so sending is paused/);
  const [fresh] = await record(stack, notices('fresh', 1));
  await until(async () => (await stack.intent(fresh)).cause === 'paused');
  await stack.tick();
  // The database has kept what went out since the backup.
  assert.deepEqual([await statusOf(dueId), await statusOf(scheduled)], ['sent', 'pending']);
  assert.partialDeepStrictEqual((await stack.intents(notices('after', 1))).body.intents, [
    { id: afterId, duplicate: true, status: 'sent' },
  ]);
  await liftPause();
  await waitForStatus(fresh, 'sent');
  assert.deepEqual(
    [(await mailsTo('since-0@example.org')).length, (await mailsTo('after-0@example.org')).length],
    [1, 1],
  );
});

test('a closed database is not simply reopened if another may have sent its mails meanwhile', async () => {
  await assertCommand(OK, 'backup --close --file former.db');
  // `deploy` sets a value with `none_` when it switches databases without moving their mails.
  await stack.configure({ AWAITED_BACKUP: 'none_first' });
  assert.match(await assertCommand(REFUSED, 'restore --reopen'), /another may have sent them/);
  assert.match(await assertCommand(OK, 'restore --file former.db'), /so sending is paused/);
  await liftPause();
  // A database that was open during such a deployment is complete, so it can be closed and reopened later.
  await stack.configure({ AWAITED_BACKUP: 'none_second' });
  await assertCommand(OK, 'backup --close --file later.db');
  await assertCommand(OK, 'restore --reopen');
});

test('an unusable file is refused before any change, and one with an older schema is migrated', async () => {
  await assertCommand(OK, 'backup --close --file last.db');
  writeFileSync(join(stack.home, 'cut.db'), readFileSync(join(stack.home, 'last.db')).subarray(0, 200_000));
  assert.match(await assertCommand(REFUSED, 'restore --file cut.db'), /is damaged/);
  assert.match(await assertCommand(REFUSED, 'restore --file none.db'), /is no file/);
  await stack.configure({ RECIPIENT_SECRET: randomBytes(32).toString('base64') });
  assert.match(await assertCommand(REFUSED, 'restore --file last.db'), /other values of RECIPIENT_SECRET/);
  await stack.configure({});
  assert.equal(await statusOf(ids[0]), 'sent');

  for (const version of [5, 7, 11]) {
    const file = new Database(join(stack.home, `${version}.db`));
    file.exec(readFileSync(join(root, 'tests', 'stored', `schema-${version}.sql`), 'utf8'));
    // Leave one file open with a change that is only in its write-ahead log. The restore must include that change.
    if (version === 7) file.exec('PRAGMA journal_mode = WAL; UPDATE outbox SET claim_count = 77');
    else file.close();
    assert.match(
      await assertCommand(OK, `restore --file ${version}.db`),
      /was not written by sealpost backup.*so sending is paused/s,
    );
    const mails = queryBackup(`${version}.db`, 'SELECT id, claim_count FROM outbox ORDER BY seq');
    assert.deepEqual(
      (await stack.sql('SELECT id, claim_count FROM outbox ORDER BY seq LIMIT ?', [mails.length])).map(Object.values),
      mails,
    );
    assert.partialDeepStrictEqual(await stack.sql('SELECT status FROM outbox WHERE id = ?', [ids[0]]), [
      { status: 'sent' },
    ]);
    await assertCommand(OK, `backup --close --file after-${version}.db`);
  }
});
