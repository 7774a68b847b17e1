// What the local stack writes for wrangler and tells the provider: an env file that holds every value, and the
// Worker's endpoint for events.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { runInThisContext } from 'node:vm';
import { withoutWebhookBindings } from '../../npm/lib/binding.mjs';
import { writeProject } from '../../npm/lib/project.mjs';
import { loadSecrets, secretBindings } from '../../npm/lib/secrets.mjs';
import { projectVariables, readSettings } from '../../npm/lib/settings.mjs';
import { connectWebhook } from '../../npm/lib/stack.mjs';
import { writeEnvFile } from '../../npm/lib/wrangler.mjs';
import { stampOf } from '../../crates/worker/src/object/calls.ts';

const folder = mkdtempSync(join(tmpdir(), 'sealpost-files-'));
after(() => rmSync(folder, { recursive: true }));

test('the stamp by which an object declines the mails of another program changes with the Wasm', async () => {
  // workerd has it, and Node 22 does not.
  Uint8Array.prototype.toBase64 ??= function () {
    return Buffer.from(this).toString('base64');
  };
  const stampWith = (wasm) => {
    writeFileSync(join(folder, 'index_bg.wasm'), wasm);
    writeProject({ families: [], templates: [] }, folder);
    runInThisContext(readFileSync(join(folder, 'project.js'), 'utf8'));
    return stampOf({});
  };
  const stamp = await stampWith('one');
  assert.equal(await stampWith('one'), stamp);
  assert.notEqual(await stampWith('two'), stamp);
});

test('the env file is private and refuses what it cannot hold', () => {
  const path = join(folder, 'worker.env');
  writeEnvFile(path, { MAIL_FROM: 'A "B" <a@b.example>' });
  assert.equal(readFileSync(path, 'utf8'), "MAIL_FROM='A \"B\" <a@b.example>'\n");
  assert.equal(statSync(path).mode & 0o777, 0o600);
  for (const broken of ['two\nlines', "it's", '5$x']) assert.throws(() => writeEnvFile(path, { BROKEN: broken }), /BROKEN/);
});

test('secrets are made once, kept privately, and tokens reach the Worker as hashes only', () => {
  const first = loadSecrets(folder);
  assert.deepEqual(loadSecrets(folder), first);
  assert.equal(statSync(join(folder, 'secrets.json')).mode & 0o777, 0o600);
  assert.match(first.webhookSecret, /^whsec_[A-Za-z0-9+/]{43}=$/);
  const bindings = secretBindings(first);
  assert.match(bindings.PRODUCER_TOKENS, /^[0-9a-f]{64}$/);
  assert.ok(!JSON.stringify(bindings).includes(first.producerToken));
});

test('a stack that lacks a secret gets it once, and keeps its others', () => {
  const { appWebhookSecret, ...others } = loadSecrets(folder);
  writeFileSync(join(folder, 'secrets.json'), JSON.stringify(others));
  const completed = loadSecrets(folder);
  assert.deepEqual(completed, { ...others, appWebhookSecret: loadSecrets(folder).appWebhookSecret });
  assert.match(completed.appWebhookSecret, /^whsec_/);
});

test('a local Worker has no service binding for events', () => {
  const given = 'http://localhost:9/in';
  const Worker = withoutWebhookBindings(class { constructor(context, env) { this.names = Object.keys(env); } });
  const service = { fetch() {} };
  assert.deepEqual(new Worker({}, { APP_WEBHOOK: service, APP_WEBHOOK_APP: service, APP_WEBHOOK_URL: given, OTHER: service }).names, ['APP_WEBHOOK_URL', 'OTHER']);
});

test('settings: defaults, and a sentence for each that cannot be', () => {
  const settings = readSettings({});
  assert.deepEqual([settings.workerPort, settings.databasePort, settings.providerPort, settings.appPort], [8787, 8023, 8025, 5173]);
  assert.throws(() => readSettings({ SEALPOST_PORT: '8023' }), /three different ports/);
  assert.throws(() => readSettings({ SEALPOST_PORT: 'http' }), /SEALPOST_PORT must be a whole number/);
  assert.throws(() => readSettings({ SEALPOST_PORT: '70000' }), /SEALPOST_PORT/);
  assert.throws(() => readSettings({ SEALPOST_PORT: '8080', SEALPOST_DB_PORT: '8080' }), /three different ports/);
  assert.throws(() => readSettings({ SEALPOST_PORT: '5173' }), /SEALPOST_APP_PORT must be a port of its own/);
});

test("a project's own stack keeps its sender and its pages, and reaches no real service", () => {
  const laidOver = (vars, env = {}) => ({ ...vars, ...projectVariables(readSettings(env), loadSecrets(folder), vars, env) });
  for (const MAIL_FROM of [undefined, 'Sealpost <mail@change-me.invalid>']) assert.equal(laidOver({ MAIL_FROM }).MAIL_FROM, 'Sealpost <mail@sealpost.example>');
  const own = { MAIL_FROM: "O'Neill & Co <post@oneill.example>", COMPANY_NAME: 'Acme', FORM_ORIGINS: 'http://localhost:3000, http://localhost:5173' };
  const real = Object.fromEntries(['DATABASE_URL', 'PROVIDER_URL', 'PUBLIC_URL', 'ALARM_URL', 'TURNSTILE_SECRET'].map((name) => [name, 'https://real.example']));
  const local = laidOver({ ...own, ...real });
  assert.deepEqual([local.MAIL_FROM, local.COMPANY_NAME], [own.MAIL_FROM, 'Acme']);
  assert.equal(local.FORM_ORIGINS, 'http://127.0.0.1:5173,http://localhost:5173,http://localhost:3000');
  assert.doesNotMatch(JSON.stringify(local), /real\.example/);
  assert.equal(laidOver(own, { SEALPOST_FORM_ORIGINS: 'http://localhost:1' }).FORM_ORIGINS, 'http://localhost:1');
  assert.equal(laidOver({ ALARM_URL: 'http://127.0.0.1:9/hook' }).ALARM_URL, 'http://127.0.0.1:9/hook');
  const access = (ACCESS_TEAM_DOMAIN) => Object.entries(laidOver({ ACCESS_TEAM_DOMAIN, ACCESS_AUDIENCE: 'a' })).flatMap(([name, value]) => (name.startsWith('ACCESS_') ? value : []));
  assert.deepEqual([access('acme.cloudflareaccess.com'), access('http://127.0.0.1:9')], [['', ''], ['http://127.0.0.1:9', 'a']]);
});

test('the provider is told the endpoint of the Worker that has the secret; a refusal ends the start', async () => {
  const orders = [];
  let status = 200;
  const provider = createServer(async (request, response) => {
    let body = '';
    for await (const part of request) body += part;
    orders.push([request.method, request.url, JSON.parse(body)]);
    response.writeHead(status).end('{"error":"webhook_secret_invalid"}');
  });
  provider.listen(0, '127.0.0.1');
  await once(provider, 'listening');
  try {
    const url = readSettings({ SEALPOST_PORT: '9001' }).receiptsUrl;
    assert.equal(url, 'http://127.0.0.1:9001/v1/receipts/resend');
    const { webhookSecret: secret } = loadSecrets(folder);
    const providerUrl = `http://127.0.0.1:${provider.address().port}`;
    await connectWebhook(providerUrl, { url, secret, auto: true });
    assert.deepEqual(orders, [['POST', '/_/webhook', { url, secret, auto: true }]]);
    status = 400;
    await assert.rejects(connectWebhook(providerUrl, { url, secret }), /HTTP 400.*webhook_secret_invalid/);
  } finally {
    provider.close();
  }
});
