// The npm package as somebody without Rust meets it: installed from its tarball into an empty folder outside the checkout.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { appendFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { after, before, test } from 'node:test';
import { groupLives } from '../../scripts/lib/part.mjs';
import { nodeModule, pinnedNode } from '../../scripts/lib/paths.mjs';
import { mustRun, run } from '../../scripts/lib/run.mjs';
import { startDatabase } from '../../scripts/lib/stack.mjs';
import { withCloudflare } from '../../scripts/lib/with-cloudflare.mjs';
import { wranglerEnv } from '../../scripts/lib/wrangler.mjs';
import { request } from '../e2e/control.mjs';
import { until } from '../e2e/harness.mjs';
import { freePort } from '../e2e/ports.mjs';

const folder = mkdtempSync(join(tmpdir(), 'sealpost-package-'));
const at = (...names) => join(folder, ...names);
const command = at('node_modules', '.bin', 'sealpost');
// What runs Workers inside tests has turned wrangler's own words off.
const env = { PATH: `${dirname(pinnedNode)}${delimiter}${process.env.PATH}`, WRANGLER_LOG: 'log' };
let running;

before(async () => {
  await mustRun('npm pack', 'npm', ['pack', '--pack-destination', folder]);
  const [tarball] = readdirSync(folder).filter((name) => name.endsWith('.tgz'));
  writeFileSync(at('package.json'), '{ "private": true, "type": "module" }\n');
  await mustRun('npm install', 'npm', ['install', at(tarball), '--no-audit', '--no-fund'], { cwd: folder, env });
  const early = await run(command, ['build'], { cwd: folder, env });
  assert.match(early.stderr, /sealpost init/);
  writeFileSync(at('wrangler.jsonc'), '{}');
  const inAnApp = await run(command, ['init'], { cwd: folder, env });
  assert.deepEqual([inAnApp.code, /mkdir mail/.test(inAnApp.stderr), existsSync(at('families.toml'))], [1, true, false]);
  rmSync(at('wrangler.jsonc'));
  const flows = await mustRun('sealpost build', command, ['build'], { cwd: at('node_modules', 'sealpost', 'dist', 'flows'), env });
  assert.match(flows.stdout, /\d+ families/);
  for (const verb of ['init', 'build']) await mustRun(`sealpost ${verb}`, command, [verb], { cwd: folder, env });
});

after(async () => {
  if (running) await stop();
  rmSync(folder, { recursive: true, force: true });
});

/** Starts `sealpost dev`, and resolves with its `dev.json` when everything is up. */
async function dev() {
  const ports = Object.fromEntries(await Promise.all(['PORT', 'DB_PORT', 'PROVIDER_PORT'].map(async (name) => [`SEALPOST_${name}`, String(await freePort())])));
  running = spawn(command, ['dev'], { cwd: folder, env: { ...process.env, ...env, ...ports }, stdio: ['ignore', 'pipe', 'inherit'] });
  let said = '';
  running.stdout.on('data', (text) => (said += text));
  await until(() => said.includes('sealpost ready') || running.exitCode !== null, { what: 'sealpost dev is up' });
  assert.equal(running.exitCode, null, said);
  return JSON.parse(readFileSync(at('.sealpost', 'dev.json'), 'utf8'));
}

/** Ends it as Ctrl-C does. */
async function stop() {
  const ended = new Promise((resolve) => running.once('exit', resolve));
  running.kill('SIGINT');
  running = undefined;
  return ended;
}

/** Sends a mail as an app does, and resolves with its id and its subject in the inbox. */
async function mail({ workerUrl, providerUrl, producerToken }, intent) {
  const to = `ada-${Math.random().toString(36).slice(2)}@example.com`;
  const { status, body } = await request(`${workerUrl}/v1/intents`, { method: 'POST', headers: { authorization: `Bearer ${producerToken}` }, body: { intents: [{ ...intent, to }] } });
  assert.equal(status, 202, JSON.stringify(body));
  let found;
  await until(async () => (found = (await request(`${providerUrl}/_/accepted`)).body.find((each) => each.to.includes(to))), { what: 'the mail is in the inbox' });
  return { id: body.intents[0].id, subject: found.subject };
}

/** Saves a change, and waits until the Worker has started with it. */
async function save(change) {
  const starts = () => readFileSync(at('.sealpost', 'logs', 'worker.log'), 'utf8').split('Local server updated').length;
  const before = starts();
  change();
  await until(() => starts() > before, { what: 'the Worker starts with the change' });
}

const welcome = (userId) => ({ family: 'welcome', key: { userId }, data: { name: 'Ada', company: 'Acme', startUrl: 'https://example.com/start' } });

test('from an empty folder to a mail, a changed text and a new family', async () => {
  const again = await run(command, ['init'], { cwd: folder, env });
  assert.deepEqual([again.code, /wrangler\.toml, families\.toml, templates: there already/.test(again.stderr)], [1, true]);

  const first = await dev();
  const { id, subject } = await mail(first, welcome(1));
  assert.equal(subject, 'Welcome to Acme, Ada');
  const isDelivered = async () => /^ why +delivered$/m.test((await run(command, ['explain', id], { cwd: folder, env })).stdout);
  await until(isDelivered, { what: 'the command says that the mail was delivered' });

  await save(() => writeFileSync(at('templates', 'welcome', 'subject.txt'), 'Good to see you, {{ name }}\n'));
  assert.equal((await mail(first, welcome(2))).subject, 'Good to see you, Ada');

  await save(() => appendFileSync(at('families.toml'), '\n[family.reminder]\nprefix = "rem"\nkey = ["taskId"]\nretry_limit = 3\npriority = 4\n'));
  const reminder = { family: 'reminder', key: { taskId: 'a' }, content: { subject: 'Due today', text: 'One task.' } };
  assert.equal((await mail(first, reminder)).subject, 'Due today');

  assert.equal(await stop(), 0);
  assert.deepEqual(Object.values(first.pids).filter(groupLives), []);
  assert.equal(existsSync(at('.sealpost', 'dev.json')), false);

  const second = await dev();
  const known = await request(`${second.workerUrl}/v1/intents/${id}`, { headers: { authorization: `Bearer ${second.producerToken}` } });
  assert.equal(known.body.status, 'sent');
  await stop();
});

test("the project's own families have types", async () => {
  writeFileSync(
    at('app.ts'),
    `import type { Intent } from 'sealpost';
export const right: Intent[] = [
  { family: 'welcome', key: { userId: 1 }, to: 'ada@example.com', data: { name: 'Ada', company: 'Acme', startUrl: 'https://example.com/' } },
  { family: 'reminder', key: { taskId: 'a' }, to: 'ada@example.com', content: { subject: 'Due', text: 'One task.' } },
];
// @ts-expect-error its template needs more
export const wrong: Intent = { family: 'welcome', key: { userId: 1 }, to: 'ada@example.com', data: { name: 'Ada' } };
// @ts-expect-error a family of somebody else
export const unknown: Intent = { family: 'pledge_receipt', idempotencyKey: 'a', to: 'ada@example.com', data: {} };
`,
  );
  const { code, stdout } = await run(pinnedNode, [nodeModule('typescript', 'bin', 'tsc'), '--noEmit', '--strict', '--module', 'nodenext', 'app.ts', 'sealpost.d.ts'], { cwd: folder });
  assert.equal(code, 0, stdout);
});

test('what is deployed is whole', async () => {
  const args = [at('node_modules', 'wrangler', 'bin', 'wrangler.js'), 'deploy', '--dry-run', '--env', '', '--outdir', 'out'];
  mkdirSync(at('bound'));
  await mustRun('sealpost init', command, ['init', '--provider', 'cloudflare'], { cwd: at('bound'), env });
  for (const [project, sends] of [[folder, false], [at('bound'), true]]) {
    const { code, stdout, stderr } = await run(pinnedNode, args, { cwd: project, env: { ...env, ...wranglerEnv(folder) } });
    assert.equal(code, 0, stderr);
    assert.match(stdout, /env\.OUTBOX_QUEUE \(sealpost-outbox\)/);
    assert.equal(/env\.EMAIL /.test(stdout), sends, stdout);
  }
});

/** Stands in for wrangler: notes each call, and remembers an account in a file. */
const STAND_IN = `
const { readFileSync, writeFileSync } = require('node:fs');
const { join } = require('node:path');
const path = process.env.ACCOUNT;
const account = JSON.parse(readFileSync(path));
const args = process.argv.slice(2);
if (!args.includes('--config=' + join(process.cwd(), 'wrangler.toml'))) throw new Error('wrangler would look for a configuration');
const file = args.indexOf('--secrets-file');
const secrets = file < 0 ? {} : JSON.parse(readFileSync(args[file + 1]));
account.calls.push({ verb: args.filter((arg) => !arg.startsWith('-')).slice(0, 3).join(' '), secrets });
const end = (code, text = '') => {
  writeFileSync(path, JSON.stringify(account));
  process.stdout.write(text);
  process.exit(code);
};
if (args[0] === 'whoami') end(account.loggedIn ? 0 : 1);
if (args[0] === 'secret') end(account.secrets ? 0 : 1, account.secrets ? JSON.stringify(account.secrets.map((name) => ({ name }))) : 'Worker "sealpost" not found.');
if (args[1] === 'info') end(account.queues.includes(args[2]) ? 0 : 1);
if (args[1] === 'create') end(account.queues.push(args[2]) && 0);
if (account.offline) end(1, 'fetch failed');
account.secrets = [...(account.secrets ?? []), ...Object.keys(secrets)];
end(0);
`;

test('a deployment says what is missing, and goes on where it was stopped', async (t) => {
  const database = await startDatabase({ home: at('remote') });
  const worker = createServer((_, response) => response.end('{"status":"ok"}')).listen(0, '127.0.0.1');
  t.after(async () => {
    worker.close();
    await database.stop();
  });
  writeFileSync(at('node_modules', 'wrangler', 'bin', 'wrangler.js'), STAND_IN);
  const change = (changes) => writeFileSync(at('account.json'), JSON.stringify({ ...account(), ...changes, calls: [] }));
  const account = () => (existsSync(at('account.json')) ? JSON.parse(readFileSync(at('account.json'), 'utf8')) : { queues: [] });
  const deploy = async (changes, more = {}) => {
    change(changes);
    const { code, stdout, stderr } = await run(command, ['deploy'], { cwd: folder, env: { ...env, ACCOUNT: at('account.json'), ...more } });
    const { calls } = account();
    return { code, said: stdout + stderr, verbs: calls.map(({ verb }) => verb), secrets: calls.at(-1)?.secrets };
  };

  const undecided = await deploy();
  assert.deepEqual([undecided.code, undecided.verbs], [1, []]);
  for (const name of ['DATABASE_URL', 'PUBLIC_URL', 'MAIL_FROM']) assert.match(undecided.said, new RegExp(`  ${name}: `));

  const production = readFileSync(at('wrangler.toml'), 'utf8')
    .replace('DATABASE_URL = "https://change-me.invalid"', `DATABASE_URL = "${database.url}"`)
    .replace('PUBLIC_URL = "https://change-me.invalid"', `PUBLIC_URL = "http://127.0.0.1:${worker.address().port}"`)
    .replace('mail@change-me.invalid', 'mail@example.com');
  writeFileSync(at('wrangler.toml'), production);
  assert.match((await deploy()).said, /npx wrangler login/);
  assert.match((await deploy({ loggedIn: true })).said, /DATABASE_TOKEN is missing: `turso db tokens create/);

  const brought = { DATABASE_TOKEN: 'database-token', RESEND_API_KEY: 're_key' };
  const stopped = await deploy({ offline: true }, brought);
  assert.match(stopped.said, /goes on from here[^]*fetch failed/);
  const names = ['PRODUCER_TOKENS', 'OPERATOR_TOKENS', 'KEY_SECRETS', 'RECIPIENT_SECRET', 'DATABASE_TOKEN', 'RESEND_API_KEY'];
  assert.deepEqual(Object.keys(stopped.secrets), names);

  const done = await deploy({ offline: false });
  assert.deepEqual([done.code, done.secrets], [0, stopped.secrets], done.said);
  assert.deepEqual(done.verbs.filter((verb) => verb.startsWith('queues create')), []);
  assert.match(done.said, /"status":"ok"[^]*v1\/receipts\/resend/);
  const { producerToken } = JSON.parse(readFileSync(at('.sealpost', 'deployed.json'), 'utf8'));
  assert.equal(done.secrets.PRODUCER_TOKENS, createHash('sha256').update(producerToken).digest('hex'));

  assert.deepEqual((await deploy({}, { WEBHOOK_SECRETS: 'whsec_a' })).secrets, { WEBHOOK_SECRETS: 'whsec_a' });
  assert.deepEqual((await deploy()).secrets, {}, 'what is there stays');

  // Somebody else deployed it, and this machine knows no secrets.
  rmSync(at('.sealpost', 'deployed.json'));
  const elsewhere = await deploy({}, { DATABASE_TOKEN: 'database-token' });
  assert.deepEqual(elsewhere.secrets, { DATABASE_TOKEN: 'database-token' });
  assert.match(elsewhere.said, /whoever deployed it first/);

  // The Worker was deleted, its mails are still in the database: new secrets would make repeated requests second mails.
  const sql = "PRAGMA foreign_keys = OFF; INSERT INTO intent_keys (key, secret_id, outbox_id) VALUES ('a', 'k1', 'b')";
  await request(`${database.url}/v2/pipeline`, { method: 'POST', body: { requests: [{ type: 'sequence', sql }, { type: 'close' }] } });
  rmSync(at('.sealpost', 'deployed.json'));
  const lost = await deploy({ secrets: undefined }, brought);
  assert.match(lost.said, /has mails already[^]*keySecrets, recipientSecret/);
  assert.equal(lost.verbs.some((verb) => verb.startsWith('deploy')), false);
  writeFileSync(at('.sealpost', 'deployed.json'), JSON.stringify({ keySecrets: 'k1:old', recipientSecret: 'old' }));
  const found = await deploy({}, brought);
  assert.deepEqual([found.code, found.secrets.KEY_SECRETS, found.secrets.RECIPIENT_SECRET], [0, 'k1:old', 'old'], found.said);

  // Whoever sends through Cloudflare needs no key of anybody else.
  writeFileSync(at('wrangler.toml'), withCloudflare(production));
  const bound = await deploy({ secrets: undefined }, { DATABASE_TOKEN: 'database-token' });
  assert.deepEqual([bound.code, account().secrets.includes('RESEND_API_KEY')], [0, false], bound.said);
  assert.ok(bound.verbs.includes('queues create sealpost-email-events'));
  assert.match(bound.said, /email sending enable example\.com[^]*queues subscription create sealpost-email-events/);
});
