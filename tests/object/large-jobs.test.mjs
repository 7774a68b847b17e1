// Tests backups and restores on a stack that enforces the free plan's daily rows. The tests share it, and run in order.
import assert from 'node:assert/strict';
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, beforeEach, test } from 'node:test';
import { commandsFor } from '../../npm/backup/advice.ts';
import { judgeRestore } from '../../npm/backup/budget.ts';
import { BackupFile } from '../../npm/backup/file.ts';
import { countContents, estimateStoredMails } from '../../npm/deploy/stored-mails.ts';
import { buildWithCodes } from '../contract/builds.mjs';
import { apart } from '../e2e/apart.ts';
import { notices, record, settled } from '../e2e/checks.mjs';
import { addOldMails } from './aged.ts';
import { startFreeStack } from './free-plan.mjs';

// The command's exit codes.
const OK = 0;
const FAILED = 1;
const REFUSED = 3;
/** Dropping a backup's triggers reads the schema once for each, whatever the database holds. */
const SCHEMA_READS = 33_000;

const { stack, asOperator, rows, spendRows, nextDay, inThePast } = await startFreeStack(
  {},
  { build: buildWithCodes() },
);
after(() => stack.stop());
beforeEach(() => nextDay());
const { operatorToken } = stack.secrets;
const callInChild = apart(import.meta.resolve('./command.ts'));
const state = async () => (await asOperator('/v1/backup/state', {})).body;
const countMails = async () => (await stack.sql('SELECT count(*) AS count FROM outbox'))[0].count;
const addMails = (mails, days) =>
  inThePast(async () => addOldMails((sql) => stack.sql(sql), { mails, days, now: await stack.clock.now() }));

/** Returns a command's output, the first number of rows in it, and the rows that it really took. */
async function run(exit, line) {
  const before = await rows();
  const args = [...line.split(' '), '--url', stack.settings.workerUrl, '--token', operatorToken];
  const { code, output } = await callInChild('run', stack.home, args);
  assert.equal(code, exit, output);
  const { written, read } = await rows();
  const foreseen = Number(/([\d,]+) (written )?rows/.exec(output)?.[1].replaceAll(',', ''));
  return { output, foreseen, written: written - before.written, read: read - before.read };
}

let codes = 0;
async function assertCodeIsSent() {
  const ids = await record(stack, notices(`code${codes++}`, 1, { family: 'code' }));
  await settled(stack, ids);
  assert.equal((await stack.intent(ids[0])).status, 'sent');
  assert.equal((await rows()).refusals, 0);
}

async function assertReadsEachRowAtMostTwice(name) {
  const backup = await run(OK, `backup --file ${name}`);
  const file = new BackupFile(join(stack.home, name));
  const stored = (await state()).tables.reduce((sum, [table]) => sum + file.count(table), 0);
  assert.ok(
    backup.read <= Math.min(SCHEMA_READS + 2 * stored, backup.foreseen),
    `${backup.read} reads for ${stored} rows`,
  );
  assert.ok(backup.written < 300, `${backup.written} written rows`);
  return backup;
}

test('the overview of a deployed object says that it has no backup, until it has one', async () => {
  await addMails(600, 30);
  const url = `${stack.settings.workerUrl}/dashboard`;
  const body = new URLSearchParams({ token: operatorToken });
  const signedIn = await fetch(`${url}/sign-in`, { method: 'POST', body, redirect: 'manual' });
  const headers = { cookie: signedIn.headers.get('set-cookie').split(';')[0] };
  const lacksBackup = async () => /No backup is recorded/.test(await (await fetch(url, { headers })).text());
  assert.equal(await lacksBackup(), false);
  await stack.configure({ PUBLIC_URL: 'https://mail.example.com' });
  assert.equal(await lacksBackup(), true);
  await run(OK, 'backup --file small.db');
  assert.equal(await lacksBackup(), false);
  await stack.configure({});
});

test("a restore is refused while the day's mail needs the rows, and then writes what it has foreseen", async () => {
  await spendRows(65_000);
  assert.match((await run(REFUSED, 'restore --file small.db --dry-run')).output, /not fit.*00:00 UTC.*\$5/s);
  await assertCodeIsSent();
  await spendRows(30_000);
  // Saving the mails needs hardly any written rows.
  await run(OK, 'backup --close --file present.db');
  assert.match((await run(REFUSED, 'restore --file small.db')).output, /not fit.*--reopen/s);
  await nextDay();
  assert.equal((await state()).phase, 'closed');
  const { foreseen, written } = await run(OK, 'restore --file small.db');
  assert.ok(written <= foreseen && foreseen < 1.15 * written, `${foreseen} foreseen, ${written} written`);
  await assertCodeIsSent();
});

test('an unfinished restore stops short of the limit, and goes on from there with the same file', async () => {
  await run(OK, 'lift-pause * --yes');
  await run(OK, 'backup --close --file whole.db');
  // A restore that has begun, and has stored no position.
  await asOperator('/v1/backup/begin-restore', { backup: 'bkp_earlier' });
  await spendRows(80_000);
  assert.match((await run(FAILED, 'restore --file whole.db')).output, /as far as it can.*After 00:00 UTC/s);
  assert.ok((await run(FAILED, 'restore --file whole.db')).written < 5);
  assert.ok((await rows()).written < 93_000);
  await nextDay();
  copyFileSync(join(stack.home, 'whole.db'), join(stack.home, 'edited.db'));
  new BackupFile(join(stack.home, 'edited.db')).run('UPDATE outbox SET claim_count = 2');
  const anew = await run(OK, 'restore --file edited.db --dry-run');
  const { output, written, foreseen } = await run(OK, 'restore --file whole.db');
  assert.match(output, /going on after.*waiting emails go on/s);
  assert.ok(written <= foreseen && foreseen < anew.foreseen / 2, `${written}, ${foreseen}, ${anew.foreseen}`);
  assert.equal(await countMails(), 602);
  await assertCodeIsSent();
});

test('two months of mails are backed up cheaply, and their restore is refused before anything is closed', async () => {
  await addMails(11_400, 57);
  // The pages of contents end at their bytes.
  await stack.sql('UPDATE outbox SET letter_bytes = 60000 WHERE pruned_at IS NULL');
  assert.match((await assertReadsEachRowAtMostTwice('large.db')).output, /restore or move needs Workers Paid/);
  for (const flag of [' --dry-run', '']) {
    const { output, written } = await run(REFUSED, `restore --file large.db${flag}`);
    assert.match(output, /not fit.*No day on that plan.*\$5/s);
    assert.doesNotMatch(output, /--close/);
    assert.ok(written < 5);
  }
  assert.equal(await countMails(), 12_003);
  await assertCodeIsSent();
});

test('a backup neither begins nor goes on when mail needs the reads', async () => {
  const backup = { backup: 'bkp_running', table: 'outbox' };
  assert.equal((await asOperator('/v1/backup/begin', backup)).status, 200);
  await stack.sql('SELECT count(*) FROM (SELECT 1 FROM outbox one, outbox other LIMIT 4400000)');
  assert.equal((await asOperator('/v1/backup/page', backup)).body.code, 'job_over_budget');
  await asOperator('/v1/backup/end', backup);
  assert.match((await run(REFUSED, 'backup --close --file no.db')).output, /read about \d+ rows.*\$5/);
  await assertCodeIsSent();
});

test('deploy estimates the stored mails, also after a gap in their numbers', async () => {
  const facts = { running: { url: stack.settings.workerUrl }, saved: { operatorToken } };
  assert.equal(await estimateStoredMails(facts), await countMails());
  assert.equal(await countContents(facts), (await stack.sql('SELECT count(*) AS count FROM letters'))[0].count);
  await stack.sql('UPDATE outbox SET seq = seq + 20000 WHERE seq > 11000');
  const estimate = await estimateStoredMails(facts);
  assert.ok(estimate > 11_000 && estimate < 13_100, String(estimate));
  for (const read of [estimateStoredMails, countContents])
    assert.equal(await read({ ...facts, saved: { operatorToken: 'wrong' } }), undefined);
});

test("a database that only a restore can open gets the rows of the day's mail too", async () => {
  const { dayRows } = await state();
  const judge = (written, phase) => judgeRestore(written, dayRows, phase, commandsFor({ env: 'production' }));
  assert.throws(() => judge(85_000, 'closed'), /another day/);
  assert.match(judge(85_000, 'needs_backup'), /^the restore takes/);
  assert.throws(() => judge(95_000, 'awaits_move'), /give up the move/);
});
