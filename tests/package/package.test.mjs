// The npm package as somebody without Rust meets it: installed from its tarball into an empty folder outside the checkout.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { appendFileSync, existsSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { after, before, test } from 'node:test';
import { Webhook } from 'svix';
import { groupLives } from '../../npm/lib/part.mjs';
import { nodeModule, pinnedNode, root } from '../../npm/lib/paths.mjs';
import { mustRun, run } from '../../scripts/lib/programs.mjs';
import { WORKER_READY_MS } from '../../npm/lib/stack.mjs';
import { bodyOf, serve } from '../../npm/local/serve.ts';
import { request } from '../e2e/control.mjs';
import { until } from '../e2e/harness.mjs';
import { freePort } from '../e2e/ports.mjs';
import { command, env, folder } from './installed.mjs';

const at = (...names) => join(folder, ...names);
let running;
let said;

before(async () => {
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

after(() => running && stop());

/** Starts `sealpost dev`, and resolves with its `dev.json` when everything is up. */
async function dev() {
  const ports = Object.fromEntries(await Promise.all(['PORT', 'DB_PORT', 'PROVIDER_PORT'].map(async (name) => [`SEALPOST_${name}`, String(await freePort())])));
  running = spawn(command, ['dev'], { cwd: folder, env: { ...process.env, ...env, ...ports }, stdio: ['ignore', 'pipe', 'inherit'] });
  said = '';
  running.stdout.on('data', (text) => (said += text));
  await until(() => said.includes('sealpost ready') || running.exitCode !== null, { what: 'sealpost dev is up', timeoutMs: WORKER_READY_MS });
  assert.equal(running.exitCode, null, said);
  const stack = JSON.parse(readFileSync(at('.sealpost', 'dev.json'), 'utf8'));
  assert.ok(said.includes(`\nRESEND_BASE_URL=${stack.workerUrl}\nRESEND_API_KEY=${stack.producerToken}\n`), said);
  assert.ok(said.includes(`\nSEALPOST_WEBHOOK_SECRET=${stack.appWebhookSecret}\n`), said);
  return stack;
}

/** Ends it as Ctrl-C does. */
async function stop() {
  const ended = new Promise((resolve) => running.once('exit', resolve));
  running.kill('SIGINT');
  running = undefined;
  return ended;
}

/** Records a mail as an app does, and resolves with its id. */
async function record({ workerUrl, producerToken }, intent) {
  const { status, body } = await request(`${workerUrl}/v1/intents`, { method: 'POST', headers: { authorization: `Bearer ${producerToken}` }, body: { intents: [intent] } });
  assert.equal(status, 202, JSON.stringify(body));
  return body.intents[0].id;
}

const operate = (...words) => mustRun(`sealpost ${words[0]}`, command, [...words, '--yes'], { cwd: folder, env });

/** Sends a mail, and resolves with its id and its subject in the inbox. */
async function mail(stack, intent) {
  const to = `ada-${Math.random().toString(36).slice(2)}@example.com`;
  const id = await record(stack, { ...intent, to });
  let found;
  await until(async () => (found = (await request(`${stack.providerUrl}/_/accepted`)).body.find((each) => each.to.includes(to))), { what: 'the mail is in the inbox' });
  return { id, subject: found.subject };
}

/** Saves a change, and waits until the Worker has started with it. */
async function save(change) {
  said = '';
  change();
  await until(() => /^templates +the Worker has them$/m.test(said) || assert.fail(said), { what: 'the Worker starts with the change', timeoutMs: WORKER_READY_MS });
}

/** Brings a mail into the state of the example in docs/support.md, and expects `explain` to print that page's lines. */
async function assertExplainedAsInTheManual(stack) {
  const page = readFileSync(join(root, 'docs', 'support.md'), 'utf8');
  const [, shownId, shown] = page.match(/^npx sealpost explain (\S+)\n```\n\n```text\n(.*?)^```/ms);
  const comparable = (text, id) => text.replaceAll(id, 'ID').replace(/just now|\d+ (s|min) ago|in \d+ (min|h)/g, 'TIME').replace(/ +$/gm, '');
  await operate('pause', '--scope', 'notice', '--until', '2h', '--reason', 'wrong_content');
  const id = await record(stack, { family: 'notice', key: { reference: 'invoice-4711' }, to: 'ada@example.com', content: { subject: 'Invoice 4711', text: 'Thank you.' } });
  const explained = async () => {
    const { stdout } = await mustRun('sealpost explain', command, ['explain', id], { cwd: folder, env });
    return /^Waiting: Sending is paused/.test(stdout) ? stdout : assert.fail(stdout);
  };
  const printed = await until(explained, { what: 'the pause holds the mail' });
  assert.equal(comparable(printed, id), comparable(shown, shownId), `docs/support.md must show what explain prints:\n${printed}`);
  await operate('cancel', id);
  await operate('lift-pause', 'notice');
}

const welcome = (userId) => ({ family: 'welcome', key: { userId }, data: { name: 'Ada', company: 'Acme', startUrl: 'https://example.com/start' } });

test("the workflow audits exactly the copies of npm packages that we bundle", () => {
  const audited = /BUNDLED: '(.*)'/.exec(readFileSync(join(root, '.github', 'workflows', 'audit.yml'), 'utf8'))[1].split(' ');
  const dist = at('node_modules', 'sealpost', 'dist');
  const bundles = readdirSync(dist).filter((name) => name.endsWith('.mjs')).map((name) => readFileSync(join(dist, name), 'utf8'));
  // esbuild begins each module with its path.
  const bundled = [...bundles.join('\n').matchAll(/^\/\/ .*?node_modules\/((?:.*\/node_modules\/)?(?:@[^/]+\/)?[^/]+)\//gm)].map(([, name]) => name);
  // The Worker's bundle, which has fflate, is minified.
  assert.deepEqual(new Set(audited), new Set([...bundled, 'fflate']));
});

test('from an empty folder to a mail, a changed text and a new family', async (context) => {
  const again = await run(command, ['init'], { cwd: folder, env });
  assert.deepEqual([again.code, /wrangler\.toml, families\.toml, templates: there already/.test(again.stderr)], [1, true]);

  // Only the deployment has a token of the second app.
  const rules = 'PRODUCER_RULES = "app: mails=own; blog: families=notice"';
  writeFileSync(at('wrangler.toml'), readFileSync(at('wrangler.toml'), 'utf8').replace('\n[vars]', `$&\n${rules}`));
  // The service binding leads nowhere here, and the address counts.
  const calls = [];
  const app = await serve('127.0.0.1:0', async (call, answer) => {
    calls.push({ path: call.url, body: await bodyOf(call), headers: call.headers });
    answer.end();
  });
  context.after(() => app.close());
  const withWebhook = readFileSync(at('wrangler.toml'), 'utf8').replace('\n[vars]', `$&\nAPP_WEBHOOK_URL = "app:http://localhost:${new URL(app.url).port}/hook"`);
  writeFileSync(at('wrangler.toml'), `${withWebhook}\n[[services]]\nbinding = "APP_WEBHOOK_APP"\nservice = "my-app"\n`);
  const first = await dev();
  assert.match((await request(`${first.providerUrl}/preview/receipt?lang=de`)).body, /Ihr Beleg 2027-0042/);
  const { id, subject } = await mail(first, welcome(1));
  assert.equal(subject, 'Welcome to Acme, Ada');
  const isDelivered = async (id) => /^Delivered: /.test((await run(command, ['explain', id], { cwd: folder, env })).stdout);
  await until(() => isDelivered(id), { what: 'the command says that the email was delivered' });
  const call = await until(() => calls.find(({ body }) => body.includes('email.delivered')), { what: 'the app hears of it' });
  new Webhook(first.appWebhookSecret).verify(call.body, call.headers);
  assert.deepEqual([call.path, JSON.parse(call.body).data.email_id], ['/hook', id]);

  await save(() => writeFileSync(at('templates', 'welcome', 'subject.txt'), 'Good to see you, {{ name }}\n'));
  assert.equal((await mail(first, welcome(2))).subject, 'Good to see you, Ada');

  await save(() => appendFileSync(at('families.toml'), '\n[family.reminder]\nkey = ["taskId"]\nattachments = true\n'));
  const reminder = { family: 'reminder', key: { taskId: 'a' }, content: { subject: 'Due today', text: 'One task.' } };
  assert.equal((await mail(first, reminder)).subject, 'Due today');

  // A mail with a large file waits while the stack is down.
  await operate('pause', '--scope', 'reminder', '--until', '2h', '--reason', 'manual');
  const attachments = [{ filename: 'tasks.pdf', content: randomBytes(3 * 2 ** 20).toString('base64') }];
  const waiting = await record(first, { ...reminder, key: { taskId: 'b' }, to: 'ada@example.com', attachments });

  assert.equal(await stop(), 0);
  assert.deepEqual(Object.values(first.pids).filter(groupLives), []);
  assert.equal(existsSync(at('.sealpost', 'dev.json')), false);

  const second = await dev();
  assert.equal(second.appWebhookSecret, first.appWebhookSecret);
  const kept = await request(`${second.providerUrl}/_/mails?subject=Welcome`);
  assert.deepEqual(kept.body.map(({ links, lastEvent }) => [links, lastEvent]), [[['https://example.com/start'], 'delivered']]);
  const known = await request(`${second.workerUrl}/v1/intents/${id}`, { headers: { authorization: `Bearer ${second.producerToken}` } });
  assert.deepEqual([known.body.status, known.body.app], ['sent', 'app']);
  await operate('lift-pause', 'reminder');
  await until(() => isDelivered(waiting), { what: 'the email with the file is delivered' });
  await assertExplainedAsInTheManual(second);
  await stop();
});

test("the project's own families have types", async () => {
  writeFileSync(
    at('app.ts'),
    `import { type Client, type Intent, verifyEvent } from 'sealpost';
import { createTestClient } from 'sealpost/testing';
const testing = await createTestClient();
export const client: Client = testing;
const event = await verifyEvent(await testing.report({ id: 'a' }, 'email.bounced'), testing.secret);
export const kind = event.type === 'email.bounced' && event.data.sealpost.family === 'welcome' && event.data.bounce.type;
// @ts-expect-error only a bounce has it
event.data.bounce;
// @ts-expect-error a family of somebody else
testing.mails[0]?.family === 'pledge_receipt';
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

test('an app with one family can write declarations for what it derives from the outbox', async () => {
  writeFileSync(
    at('declared.ts'),
    `import { createOutbox, outboxRow } from 'sealpost';
declare module 'sealpost' {
  interface Families { notice: { key: { reference: string } } }
}
export const helpers = { outboxRow, ...createOutbox({} as never) };
`,
  );
  const options = ['--declaration', '--emitDeclarationOnly', '--outDir', 'declared', '--strict', '--module', 'nodenext'];
  const { code, stdout } = await run(pinnedNode, [nodeModule('typescript', 'bin', 'tsc'), ...options, 'declared.ts'], { cwd: folder });
  assert.equal(code, 0, stdout);
});

test('the client can be required: as the same module, or as CommonJS by a loader such as Jest', async () => {
  const script = `const required = require('sealpost');
const flows = require('sealpost/flows').createFlows({ fetcher: { fetch: async () => Response.json({ code: 'form_invalid' }, { status: 422 }) } });
import('sealpost').then(async (imported) => {
  await assert.rejects(flows.pledge({}), required.SealpostError);
  assert.deepEqual(Object.keys(imported).filter((name) => !(name in required)), []);
  console.log(String(required.SealpostError === imported.SealpostError));
});`;
  for (const [flags, isSame] of [[[], 'true'], [['--no-experimental-require-module'], 'false']]) {
    const { stdout, stderr } = await run(pinnedNode, [...flags, '--eval', script], { cwd: folder });
    assert.equal(stdout.trim(), isSame, stderr);
  }
});

test("an app's Biome and TypeScript have nothing to say about the generated files", async () => {
  const files = ['sealpost.d.ts', ...['index.d.ts', 'index.js', 'project.js', 'worker.js'].map((name) => `build/${name}`)];
  const biome = [nodeModule('@biomejs', 'biome', 'bin', 'biome'), 'ci', '--error-on-warnings', ...files, 'build/package.json'];
  const tsc = [nodeModule('typescript', 'bin', 'tsc'), '--noEmit', '--strict', '--checkJs', '--module', 'preserve', ...files.slice(2)];
  for (const words of [biome, tsc]) {
    const { code, stdout, stderr } = await run(pinnedNode, words, { cwd: folder });
    assert.equal(code, 0, stdout + stderr);
  }
});

test('the package has the documents that its README and its errors name', () => {
  const inPackage = at('node_modules', 'sealpost');
  const files = readdirSync(inPackage, { recursive: true }).filter((name) => !name.includes('node_modules'));
  const named = files.flatMap((name) => {
    const text = /\.(md|m?js|ts|wasm)$/.test(name) ? readFileSync(join(inPackage, name), 'latin1') : '';
    if (!name.endsWith('.md')) return (text.match(/(?<![\w/])docs\/[\w-]+\.md/g) ?? []).map((path) => join(inPackage, path));
    return [...text.matchAll(/\]\((?!https?:|mailto:)([^)#]+)/g)].map(([, path]) => resolve(inPackage, dirname(name), path));
  });
  assert.ok(named.includes(join(inPackage, 'docs', 'api.md')));
  assert.deepEqual(named.filter((path) => !existsSync(path)), []);
});

test('the package has the optimised build, and no path of the machine that built it', () => {
  const dist = at('node_modules', 'sealpost', 'dist');
  // Only wasm-opt removes the names of functions.
  assert.deepEqual(WebAssembly.Module.customSections(new WebAssembly.Module(readFileSync(join(dist, 'worker', 'index_bg.wasm'))), 'name'), []);
  // With a subfolder, since a short name such as /app also occurs in URLs.
  const folders = [...['crates', 'node_modules', 'src', 'target'].map((name) => join(root, name)), join(homedir(), '.cargo'), join(homedir(), '.rustup'), '/registry/src/'];
  const files = readdirSync(dist, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  for (const path of files.map(({ parentPath, name }) => join(parentPath, name))) {
    const bytes = readFileSync(path);
    assert.deepEqual(folders.filter((each) => bytes.includes(each)), [], path);
  }
});

test('one version of Node.js is named everywhere', () => {
  const inPackage = at('node_modules', 'sealpost');
  const texts = readdirSync(inPackage, { recursive: true }).filter((name) => /^(?!node_modules).*\.(md|mjs)$/.test(name));
  const named = texts.flatMap((name) => [...readFileSync(join(inPackage, name), 'utf8').matchAll(/Node(?:\.js)? ([\d.]+) or later/g)].map(([, version]) => `>=${version}`));
  const required = ['.', 'client', 'examples/react-router'].map((path) => JSON.parse(readFileSync(join(root, path, 'package.json'), 'utf8')).engines.node);
  assert.deepEqual([...new Set([...named, ...required])], [required[0]]);
});
