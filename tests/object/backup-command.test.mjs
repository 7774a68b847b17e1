// Tests `sealpost backup` and `sealpost restore` as an operator runs them from a fresh clone: the files that they
// leave, their messages, and whether the commands that they recommend work. The tests share one stack, and run in
// order: the last ones restore mail.db and present.db, which the test of the dry run saves.
//
// `backup --close` also closes the database to new mail, which a restore requires.
// `record(stack, notices(name, n))` submits n mails, to name-0@example.org and so on.
import assert from 'node:assert/strict';
import { execFile, execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import Database from 'libsql';
import { ignore } from '../../npm/backup/git.ts';
import { Worker } from '../../npm/backup/worker.ts';
import { exchange } from '../../npm/lib/http.mjs';
import { pinnedNode, root, sealpostCommand } from '../../npm/lib/paths.mjs';
import { bodyOf, serve } from '../../npm/local/serve.ts';
import { apart } from '../e2e/apart.ts';
import { notices, record, STEADY } from '../e2e/checks.mjs';
import { startStack, until } from '../e2e/harness.mjs';

// The command's exit codes.
const OK = 0;
const FAILED = 1;
const REFUSED = 3;
const NOT_CONFIRMED = 4;
const INTERRUPTED = 130;

const stack = await startStack({ vars: STEADY, isObject: true, isGated: false });
after(() => stack.stop());

const repository = mkdtempSync(join(tmpdir(), 'sealpost-clone-'));
after(() => rmSync(repository, { recursive: true }));
// The brackets would be a pattern in .gitignore unless they are escaped.
const clone = join(repository, 'mail [1]');
const git = (...args) => execFileSync('git', args, { cwd: repository, encoding: 'utf8' });
const { operatorToken, keySecret, recipientSecret } = stack.secrets;
const keySecrets = `k1:${keySecret}`;
mkdirSync(join(clone, '.sealpost'), { recursive: true });
writeFileSync(
  join(clone, 'wrangler.toml'),
  `[vars]\nPUBLIC_URL = "${stack.settings.workerUrl}/"\n[env.staging.vars]\nPUBLIC_URL = "${stack.settings.workerUrl}"\n`,
);
git('init', '--quiet');
git('add', '.');

const asOperator = (path, body) => stack.fetch(path, { method: 'POST', token: operatorToken, body });
/** Finds the command in a message that is recommended as `npx sealpost …` and contains `word`. */
const suggestedCommand = (text, word) =>
  [...text.matchAll(/`npx sealpost ([^`]+)`/g)]
    .map(([, line]) => line.replaceAll("'", ''))
    .find((line) => line.includes(word));
/** Splits a command line into words, and selects production unless the line names an environment or a URL. */
const argsOf = (line) => (/--(env|url) /.test(line) ? line : `${line} --env production`).split(' ');
// Runs commands in one reused child process, which is faster than starting one for each.
const callInChild = apart(import.meta.resolve('./command.ts'));

/** Runs a command line, asserts its exit code, and returns its output. */
async function assertCommand(expectedExit, line) {
  const { code, output } = await callInChild('run', clone, argsOf(line), { SEALPOST_OPERATOR_TOKEN: operatorToken });
  assert.equal(code, expectedExit, output);
  return output;
}

/** The latest process of `assertInNewProcess`, kept so that a proxy can kill it in the middle of a request. */
let commandProcess;

/** Like `assertCommand`, but in a new process. `expectedExit` may also be the name of a signal. */
async function assertInNewProcess(expectedExit, line, variables = {}) {
  const env = { PATH: process.env.PATH, SEALPOST_OPERATOR_TOKEN: operatorToken, ...variables };
  const [error, ...output] = await new Promise((resolve) => {
    commandProcess = execFile(pinnedNode, [sealpostCommand, ...argsOf(line)], { cwd: clone, env }, (...results) =>
      resolve(results),
    );
  });
  assert.equal(error?.signal ?? error?.code ?? 0, expectedExit, output.join(''));
  return output.join('');
}

/** Returns the URL of a proxy to the Worker, which sends `signal` to the command when it requests `step`. */
async function startKillingProxy(context, step, signal) {
  const proxy = await serve('127.0.0.1:0', async (call, response) => {
    if (call.url.endsWith(step)) return commandProcess.kill(signal);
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
  return proxy.url;
}

test('a killed backup or restore leaves no file, and warns of a closed database except on SIGKILL', async (context) => {
  const folder = join(clone, 'killed');
  mkdirSync(folder);
  // The partial file of an earlier, killed backup must be removed too.
  writeFileSync(join(folder, `mail.db.bkp_${'0'.repeat(24)}.part`), 'of an earlier run');
  for (const signal of ['SIGINT', 'SIGHUP', 'SIGKILL']) {
    const output = await assertInNewProcess(
      signal === 'SIGKILL' ? signal : INTERRUPTED,
      `backup --close --file killed/mail.db --url ${await startKillingProxy(context, 'close', signal)}`,
    );
    if (signal !== 'SIGKILL')
      assert.match(output, /The database is closed, and takes no email.*restore --reopen --url http/);
    assert.deepEqual(readdirSync(folder), []);
  }
  // A file with an old schema is migrated in a temporary copy, which must not be left in TMPDIR.
  const oldBackup = join(stack.home, 'old.db');
  new Database(oldBackup).exec(readFileSync(join(root, 'tests', 'stored', 'schema-11.sql'), 'utf8'));
  await assertInNewProcess(
    'SIGKILL',
    `restore --file ${oldBackup} --url ${await startKillingProxy(context, 'begin-restore', 'SIGKILL')}`,
    {
      TMPDIR: folder,
    },
  );
  assert.deepEqual(readdirSync(folder), []);
});

test('Git ignores a backup of any name, and nothing else', async () => {
  const untracked = () => git('ls-files', '--others', '--exclude-standard').trim().split('\n');
  const writeIgnored = (path) => {
    ignore(path);
    writeFileSync(path, '');
  };
  await assertInNewProcess(OK, 'backup --file nightly');
  for (const name of ['../above.sqlite', '#1', '!x', '-a', ':(a)', '*', 'a\\b', 'ends ', 'a\nb', 'ü[1]'])
    writeIgnored(join(clone, name));
  writeFileSync(join(repository, '.gitignore'), '!*.keep');
  writeIgnored(join(clone, 'mail.keep'));
  assert.deepEqual(untracked(), ['.gitignore', 'mail [1]/.gitignore']);
  assert.throws(() => ignore(join(clone, 'wrangler.toml')), /Git would commit/);

  rmSync(join(repository, '.git'), { recursive: true });
  writeIgnored(join(clone, 'before-git'));
  git('init', '--quiet');
  assert.equal(untracked().includes('mail [1]/before-git'), false);
});

test('an outdated deployed.json overrides neither URL nor token, and a missing secret is still reported', async (context) => {
  // `deploy` saves the Worker's URL, tokens and secrets in this file.
  const savedFile = join(clone, '.sealpost', 'deployed.json');
  const formerWorker = await serve('127.0.0.1:0', async (_call, response) => response.writeHead(404).end());
  context.after(formerWorker.close);
  assert.match(await assertInNewProcess(FAILED, 'stats --env staging'), /no address of staging/);
  writeFileSync(
    savedFile,
    JSON.stringify({
      workerUrl: formerWorker.url,
      operatorToken: 'removed',
      keySecrets: `k1:${recipientSecret}`,
      recipientSecret,
    }),
  );
  assert.match(await assertInNewProcess(OK, 'backup --file lacking.db'), /lacks the Worker's KEY_SECRETS, /);
  assert.match(
    await assertInNewProcess(OK, 'backup --file having.db', { KEY_SECRETS: keySecrets }),
    /restore needs, in the environment and \.sealpost\/deployed\.json/,
  );
  writeFileSync(savedFile, JSON.stringify({ operatorToken, keySecrets, recipientSecret }));
  await assertInNewProcess(OK, 'stats', { SEALPOST_OPERATOR_TOKEN: 'of-staging' });
});

test('a dry run predicts the restore, and the mails that become unknown can be resolved in bulk', async () => {
  const { dueIds, scheduledId } = await backUpWaitingMails();
  await changeAfterBackup(dueIds[0]);
  await assertDryRunAndClose();
  const output = await assertCommand(OK, 'restore --file mail.db');
  await resolveUnknownMails(output);
  await assertChangesStay({ canceledId: dueIds[0], scheduledId });
  await assertCommand(OK, `${suggestedCommand(output, 'lift-pause')} --yes`);
  // Of the three due notices, one was canceled.
  await until(async () => (await stack.accepted()).length === dueIds.length - 1);
});

/** Pauses sending, and saves mail.db with 103 due mails (3 notices and 100 reports) and a scheduled one. */
async function backUpWaitingMails() {
  await asOperator('/v1/pauses', {
    scope: '*',
    until: new Date(Date.now() + 86_400_000).toISOString(),
    reason: 'manual',
  });
  const dueIds = await record(stack, notices('waiting', 3));
  await record(stack, notices('report', 100, { family: 'report' }));
  const [scheduledId] = await record(
    stack,
    notices('scheduled', 1, { notBefore: new Date(Date.now() + 86_400_000).toISOString() }),
  );
  // `forget` erases a person's data. This erasure precedes the backup, so the restore does not repeat it.
  await assertCommand(OK, 'forget --address earlier@example.org --yes');
  await assertCommand(OK, 'backup --file mail.db');
  return { dueIds, scheduledId };
}

/** Cancels two mails (one by an erasure), cancels the reports in bulk, blocks an address and adds two mails. */
async function changeAfterBackup(canceledId) {
  await assertCommand(OK, `cancel ${canceledId} --yes`);
  await assertCommand(OK, 'forget --address scheduled-0@example.org --cancel-waiting --yes');
  await assertCommand(OK, 'purge --family report --note wrong --yes');
  await assertCommand(OK, 'suppress --address left@example.org --yes');
  await record(stack, notices('later', 2));
}

async function assertDryRunAndClose() {
  const dryRunOutput = await assertCommand(OK, 'restore --file mail.db --dry-run');
  assert.match(
    dryRunOutput,
    /\n2 accepted emails would be dropped: 2 of them still waiting.*\n103 emails of the backup would become unknown/,
  );
  assert.match(dryRunOutput, /cancellations, suppressions, pauses and erasures stay.*retry-dead --scope purged/s);
  await record(stack, notices('still-open', 1));

  // The recommended command closes the database, and saves its current state as present.db.
  await assertCommand(OK, suggestedCommand(dryRunOutput, '--close'));
  assert.match(
    await assertCommand(OK, 'restore --file present.db --dry-run'),
    /0 accepted emails would be dropped, and 0 would/,
  );
}

/** A restore marks the due mails as `unknown`, because they may have been sent since the backup. */
async function resolveUnknownMails(output) {
  assert.match(await assertCommand(OK, suggestedCommand(output, 'resolve')), /mails\s+2\b/i);
  await assertCommand(NOT_CONFIRMED, 'unknown resolve --restored --verdict send_again --note asked');
  /** Decides all unknown mails with this verdict, and returns their number. `send_again` creates a replacement mail. */
  const resolveAndCount = async (args) => {
    const json = await assertCommand(OK, `unknown resolve --restored --note decided --yes --json --verdict ${args}`);
    return /"resolved": ?(\d+)/.exec(json)[1];
  };
  assert.equal(await resolveAndCount('not_sent --family report'), '0');
  assert.equal(await resolveAndCount('send_again'), '2');
  assert.equal(await resolveAndCount('send_again'), '0');
}

async function assertChangesStay({ canceledId, scheduledId }) {
  assert.equal((await stack.intent(canceledId)).status, 'canceled');
  assert.equal((await stack.sql("SELECT 1 FROM outbox WHERE cause = 'purged'")).length, 100);
  // The erased person's mail is still canceled and without content (`letters`), and the blocked address has survived.
  assert.equal((await stack.intent(scheduledId)).status, 'canceled');
  assert.deepEqual(await stack.sql('SELECT 1 FROM letters WHERE outbox_id = ?', [scheduledId]), []);
  assert.equal((await stack.sql('SELECT 1 FROM suppressions')).length, 1);
}

test('a refused restore never advises other secrets for a database with mails, and says how to open it again', async () => {
  await stack.configure({ RECIPIENT_SECRET: randomBytes(32).toString('base64') });
  assert.doesNotMatch(await assertInNewProcess(REFUSED, 'restore --file mail.db'), /secret put|--close/);
  await assertCommand(OK, 'backup --close --file early.db');
  await assertCommand(OK, suggestedCommand(await assertCommand(REFUSED, 'restore --file mail.db'), 'restore'));
  await record(stack, notices('reopened', 1));
});

test('after a rollback past a move, backup and restore recommend deploying again', async () => {
  await stack.configure({});
  // Mark the database as replaced by a later deployment. The running Worker then looks like a rolled-back one.
  await asOperator('/v1/backup/retire', { move: { epoch: 1, to: 'the newer one' }, force: true });
  for (const line of [
    'restore --reopen',
    'restore --file mail.db',
    'backup --close --file moved.db',
    'backup --file moved.db',
  ]) {
    const output = await assertCommand(REFUSED, line);
    assert.deepEqual(
      [suggestedCommand(output, 'deploy'), suggestedCommand(output, 'restore')],
      ['deploy production', undefined],
    );
  }
});

test('after a database is lost, any backup with matching secrets can be restored, and sending is then paused', async () => {
  // Another jurisdiction selects a new, empty Durable Object. With `any_…`, the Worker waits for any backup.
  const settings = { DATABASE_JURISDICTION: 'eu', AWAITED_BACKUP: 'any_0a' };
  await stack.configure({ ...settings, RECIPIENT_SECRET: randomBytes(32).toString('base64') });
  assert.match(
    await assertCommand(REFUSED, 'restore --file present.db'),
    /secret put RECIPIENT_SECRET --config wrangler\.toml --env="" .*in \.sealpost/,
  );
  await stack.configure(settings);
  assert.equal((await stack.intents(notices('later', 1))).status, 503);
  const restore = suggestedCommand(await assertCommand(REFUSED, 'restore --reopen'), 'restore');
  assert.match(await assertCommand(OK, restore.replace('FILE', 'present.db')), /so sending is paused/);
  assert.equal((await stack.intents(notices('later', 1))).body.intents[0].duplicate, true);
});

test('pages shrink while a step keeps failing, and grow again', async (context) => {
  const limits = [];
  const failing = await serve('127.0.0.1:0', async (call, response) => {
    limits.push(JSON.parse(await bodyOf(call)).limit);
    response.writeHead(limits.length <= 3 ? 503 : 200).end('{}');
  });
  context.after(failing.close);
  const worker = new Worker({ url: failing.url });
  while (limits.length < 8) await worker.step('page');
  // The first three requests fail. The second and third failure halve the page, and two successes double it.
  assert.deepEqual(limits, [1000, 1000, 500, 250, 250, 500, 500, 1000]);
});
