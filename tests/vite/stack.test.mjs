// Tests how the plugin `sealpost/vite` starts and stops the local stack (Sealpost's Worker and a mock mail provider)
// together with an app's Vite server. The app `shop` sends mails, and is also bound to an unrelated Worker, `stock`.
// Each test continues from the state that the previous one left, so the tests cannot run alone.
import assert from 'node:assert/strict';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { setTimeout as delay } from 'node:timers/promises';
import { groupLives, Part } from '../../npm/lib/part.mjs';
import { pinnedNode } from '../../npm/lib/paths.mjs';
import { registryOf, wranglerEnv, wranglerProgram } from '../../npm/lib/wrangler.mjs';
import { mustRun, run } from '../../scripts/lib/programs.mjs';
import { reachAndResetLimit } from '../e2e/local-limit.ts';
import { sendWaitingMails } from '../e2e/local-waiting.ts';
import { freePort } from '../e2e/ports.mjs';
import { newApp } from './app.mjs';

/** The timeout and the polling interval of `until`. */
const WAIT_MS_MAX = 120_000;
const POLL_MS = 50;

/** Returns the wrangler.json of a Worker that has a service binding to the Worker `other`. */
const workerConfig = (name, other, overrides) =>
  JSON.stringify({
    name,
    main: 'main.js',
    compatibility_date: '2026-03-01',
    services: [{ binding: 'OTHER', service: other }],
    ...overrides,
  });
const app = await newApp({
  'vite.config.js': `import { cloudflare } from '@cloudflare/vite-plugin';
export default { plugins: [cloudflare({ inspectorPort: false })] };`,
  'wrangler.json': workerConfig('shop', 'stock', { env: { staging: {} } }),
  'main.js': `import { createClient } from 'sealpost';
export default {
  async fetch(request, env) {
    const [, verb, name] = new URL(request.url).pathname.split('/');
    if (verb === 'stock') return env.OTHER.fetch('http://stock/');
    if (verb !== 'send') return new Response('shop');
    const intent = { family: 'notice', idempotencyKey: name, to: 'bounced+' + name + '@resend.dev', content: { subject: name, text: name } };
    return Response.json(await createClient({ fetcher: env.SEALPOST }).recordIntents([intent]));
  },
};`,
  '../stock/wrangler.json': workerConfig('stock', 'shop'),
  '../stock/main.js':
    "export default { fetch: async (_, env) => new Response('stock of ' + (await (await env.OTHER.fetch('http://localhost/')).text())) };",
});
const [SEALPOST, VITE] = ['.bin/sealpost', 'vite/bin/vite.js'].map((name) => app.path(`node_modules/${name}`));
const port = await freePort();
const env = {
  ...wranglerEnv(app.parentFolder),
  MINIFLARE_REGISTRY_PATH: registryOf(app.parentFolder),
  SEALPOST_PORT: await freePort(),
  SEALPOST_PROVIDER_PORT: await freePort(),
};
const inApp = { cwd: app.folder, env };
await mustRun(
  'init',
  pinnedNode,
  [SEALPOST, 'init', '--in-app', '--env', 'staging', '--provider', 'cloudflare'],
  inApp,
);

/** Every child process (`Part`) that the tests have started. */
const parts = [];
after(() => Promise.all(parts.map((part) => part.stop())));
/** The current Vite process. Tests clear its `tail` (recent output), so that older lines cannot satisfy a wait. */
let vite;

/** Starts a Node program, through a shell that first changes to the app's folder. */
function start(name, nodeArgs, extraEnv = {}) {
  const args = ['-c', 'cd "$0" && exec "$@"', app.folder, pinnedNode, ...nodeArgs];
  parts.push(
    new Part({
      name,
      program: 'sh',
      args,
      env: { ...env, ...extraEnv },
      logPath: join(app.parentFolder, `${name}.log`),
    }),
  );
  return parts.at(-1);
}
/** The app's own variables must not reach the stack's Worker. */
const APP_VARIABLES = { CLOUDFLARE_INCLUDE_PROCESS_ENV: 'true', DATABASE_URL: 'file:app.db' };
const startVite = (verb) =>
  start('vite', [VITE, verb, '--host', '127.0.0.1', '--port', port, '--strictPort'], APP_VARIABLES);

async function until(condition, part = vite) {
  const deadline = Date.now() + WAIT_MS_MAX;
  while (!(await condition())) {
    assert.ok(Date.now() < deadline, part.tail);
    await delay(POLL_MS);
  }
}
/** Waits until a process has printed `text`. Fails if the process has ended without doing so. */
const waitForOutput = (text, part = vite) =>
  until(() => {
    if (part.tail.includes(text)) return true;
    // `how` says how the process ended, and is unset while it runs.
    const hasEnded = Boolean(part.how);
    if (hasEnded) assert.fail(part.tail);
    return false;
  }, part);
const fetchPage = async (path) => (await fetch(`http://127.0.0.1:${port}/${path}`)).text();
/** Reads the URLs, tokens and process ids of the running stack. */
const stackRecord = () => JSON.parse(app.read('mail/.sealpost/dev.json'));

/** Sends a mail that bounces and waits for the app's event handler, which exercises both service bindings. */
async function sendAndAwaitBounce(name) {
  vite.tail = '';
  assert.match(await fetchPage(`send/${name}`), /"id":/);
  await waitForOutput('An email bounced:');
}

test('a binding to the deployed Sealpost is refused', async () => {
  const config = app.read('wrangler.json');
  app.edit('wrangler.json', '"entrypoint"', '"remote": true, "entrypoint"');
  const { stderr } = await run(pinnedNode, [VITE], { ...inApp, env: { ...env, CLOUDFLARE_VITE_FORCE_LOCAL: 'true' } });
  app.write('wrangler.json', config);
  assert.match(stderr, /remove `remote` from the binding SEALPOST/);
});

test('a broken families.toml leaves the app running, and after the fix a request waits for the stack to start', async () => {
  app.edit('mail/families.toml', /^/, '[broken\n');
  vite = startVite('dev');
  await waitForOutput('Sealpost is not running');
  assert.match(vite.tail, /families\.toml/);
  assert.equal(await fetchPage(''), 'shop');
  vite.tail = '';
  app.edit('mail/families.toml', '[broken\n', '');
  await waitForOutput('Sealpost is starting');
  await sendAndAwaitBounce('first');
  assert.match(vite.tail, /Inbox +http.*Dashboard +http.*sealpost ready/s);
  assert.doesNotMatch(vite.tail, /does not run here/);
  // The app's local explorer must not list Sealpost's database.
  assert.doesNotMatch(await fetchPage('cdn-cgi/local/explorer/api/local/workers'), /SealpostDatabase/);
});

test('the inbox lists the emails that wait in the Durable Object, and sends one at once', () =>
  sendWaitingMails(stackRecord()));

test('Vite reports a code over the recipient limit, and the inbox resets the count in the Durable Object', async () => {
  await reachAndResetLimit(stackRecord(), () => vite.tail, { ticks: true });
  // The inbox resets the count through this local endpoint, which must not accept an app's token.
  const asApp = await fetch(`${stackRecord().workerUrl}/_/object`, {
    method: 'POST',
    headers: { authorization: `Bearer ${stackRecord().producerToken}` },
  });
  assert.equal(asApp.status, 404);
});

test('the app and another local Worker still reach each other', async () => {
  const stock = start('stock', [
    wranglerProgram,
    'dev',
    '--config',
    '../stock/wrangler.json',
    '--port',
    await freePort(),
    '--inspector-port',
    '0',
  ]);
  await until(async () => (await fetchPage('stock')) === 'stock of shop', stock);
  await stock.stop();
});

test("both bindings and the stack's processes survive a changed setting and a restart of Vite", async () => {
  const { pids, appWebhookSecret } = stackRecord();
  vite.tail = '';
  app.edit('mail/wrangler.toml', '\n[vars]\n', '$&APP_WEBHOOK_URL = "https://shop.invalid/hook"\n');
  await waitForOutput('the Worker has the changed wrangler.toml');
  for (const text of [`http://localhost:${port}/hook`, `SEALPOST_WEBHOOK_SECRET=${appWebhookSecret}`])
    assert.ok(vite.tail.includes(text), vite.tail);
  assert.doesNotMatch(vite.tail, /reload|restart/);
  // Any change to its configuration makes Vite restart.
  app.edit('vite.config.js', /$/, '\n');
  await waitForOutput('server restarted');
  await sendAndAwaitBounce('second');
  assert.deepEqual(stackRecord().pids, pids);
  assert.match((await run(pinnedNode, [SEALPOST, 'dev'], inApp)).stderr, /already running/);
});

test("Ctrl-C leaves no process and no entry in wrangler's registry", async () => {
  const { supervisor, ...others } = stackRecord().pids;
  await vite.kill('SIGINT');
  // `groupLives` tests whether a process group still exists. The supervisor, which stops the others, may exit later.
  assert.deepEqual(Object.values(others).filter(groupLives), []);
  assert.ok(!readdirSync(registryOf(app.parentFolder)).some((name) => name.startsWith('shop')));
  await until(() => !groupLives(supervisor));
});

test('`sealpost dev` warns of a missing plugin, and `vite preview` reuses its stack, then starts one when it stops', async () => {
  // `vite preview` needs a build, and building must not start a stack.
  await mustRun('vite build', pinnedNode, [VITE, 'build'], { ...inApp, env: { ...env, CLOUDFLARE_ENV: 'staging' } });
  assert.ok(!existsSync(app.path('mail/.sealpost/dev.json')));

  // Without the plugin, Vite would serve the stack's secret files, so `sealpost dev` must warn.
  const config = app.read('vite.config.js');
  app.edit('vite.config.js', /sealpost\(\),/, '');
  const dev = start('dev', [SEALPOST, 'dev']);
  await waitForOutput('sealpost ready', dev);
  assert.match(dev.tail, /warning .* hands out the secrets in mail\/\.sealpost\/.*'sealpost\/vite'.*sealpost\(\)/s);
  app.write('vite.config.js', config);

  // With the plugin restored, Vite uses the stack that `sealpost dev` is running.
  vite = startVite('preview');
  await waitForOutput('Sealpost runs already');
  await sendAndAwaitBounce('third');

  // When `sealpost dev` stops, Vite starts its own stack. These edits bind that stack to a second app, `blog`, which is
  // not running and must cause only a warning.
  app.edit('mail/wrangler.toml', 'BINDING_APPS = "shop"', 'BINDING_APPS = "shop, blog"');
  app.edit('mail/wrangler.toml', /^APP_WEBHOOK_URL.*/m, '');
  app.edit('mail/wrangler.toml', '[[services]]', '$&\nbinding = "APP_EVENTS_BLOG"\nservice = "blog"\n$&');
  await dev.stop();
  await waitForOutput('Sealpost is starting');
  await sendAndAwaitBounce('fourth');
  assert.match(vite.tail, /APP_EVENTS_BLOG names the Worker blog, which does not run here/);
});

test('a killed Vite leaves no process', async () => {
  const { pids } = stackRecord();
  await vite.kill();
  await until(() => !Object.values(pids).some(groupLives));
});
