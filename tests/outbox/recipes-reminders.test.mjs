// Runs docs/reminders.md: its migration and its own tests, and its Worker in workerd with a libSQL server.
import assert from 'node:assert/strict';
import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { createClient } from '@libsql/client';
import { startDatabase } from '../../npm/local/database.ts';
import { until } from '../e2e/harness.mjs';
import { folder } from '../package/installed.mjs';
import {
  blocksOf,
  checkTypes,
  extraModule,
  newSealpost,
  runNode,
  startWorker,
  subjects,
  writeApp,
} from './recipe-app.mjs';

const DAY_MS = 86_400_000;

/** Stands in for what Vite builds from the page's route. Without a component, it responds with its function's result. */
const SERVER_BUILD = `import { action, loader } from './app/routes/home';
export const routes = { home: { id: 'home', path: 'home', module: { action, loader } } };
export const [entry, assets, future, ssr, prerender] = [{ module: {} }, { routes: {} }, {}, true, []];
export const routeDiscovery = { mode: 'initial' };`;

/** Runs the page's scheduled handler, loads its route, or posts a form to it. */
const TEST_WORKER = `import worker from './workers/app';
export default {
  async fetch(request) {
    const form = await request.json();
    if (request.url.endsWith('/sweep')) return Response.json((await worker.scheduled()) ?? null);
    const response = await worker.fetch(new Request(request.url, form ? { method: 'POST', body: new URLSearchParams(form) } : {}));
    return form ? Response.json(await response.text()) : response;
  },
};`;

/** The blocks name their files in their first lines. */
const files = Object.values(blocksOf('reminders.md'))
  .flat()
  .map((code) => [/^\/\/ (\S+)\n/.exec(code)?.[1], code])
  .filter(([name]) => name);

const app = writeApp({
  ...Object.fromEntries(files),
  'workers/mail-events.ts': 'export class MailEvents {}',
  'generated.d.ts': `interface Env { TURSO_DATABASE_URL: string; TURSO_AUTH_TOKEN: string }
    type AppEnv = Env;
    declare namespace Cloudflare { interface Env extends AppEnv {} }
    interface ImportMeta { env: { MODE: string } }
    declare module 'virtual:react-router/server-build' { const build: import('react-router').ServerBuild; export = build }`,
  'package.json': '{ "type": "module" }',
  'server-build.js': SERVER_BUILD,
  'worker.js': TEST_WORKER,
});
mkdirSync(join(app, 'node_modules'));
symlinkSync(extraModule('drizzle-kit'), join(app, 'node_modules', 'drizzle-kit'));

const drizzleKit = (command, env) => runNode([extraModule('drizzle-kit', 'bin.cjs'), command], { cwd: app, env });
await drizzleKit('generate');

test('docs/reminders.md has no type errors, and the same table as docs/d1.md', async () => {
  const table = blocksOf('d1.md')['1. Add the table'][1].replace(/^.*(?=export)/s, '');
  assert.ok(readFileSync(join(app, 'app', 'schema.ts'), 'utf8').endsWith(table));
  await checkTypes({ module: 'preserve', jsx: 'react-jsx' });
});

test('its own tests pass', async () => {
  // What `init --in-app` writes.
  cpSync(join(folder, 'mail'), join(app, 'mail'), { recursive: true });
  const config = join(app, 'mail', 'wrangler.toml');
  writeFileSync(config, readFileSync(config, 'utf8').replace(/^\[vars\]$/m, '$&\nBINDING_APPS = "shop"'));
  const args = [extraModule('tsx', 'dist', 'cli.mjs'), '--test', 'tests/bookings.test.ts'];
  await runNode(args, { cwd: app, env: { NODE_TEST_CONTEXT: undefined } });
});

test('its page invites once, and withdraws an invitation while Sealpost is out of reach', async (context) => {
  const sealpost = await newSealpost();
  const server = await startDatabase({ listen: '127.0.0.1:0', file: join(app, 'local.db'), latencyMs: 0 });
  const bindings = { TURSO_DATABASE_URL: server.url, TURSO_AUTH_TOKEN: '' };
  const db = createClient({ url: server.url });
  let [isLockedOut, lockedOutCalls] = [false, 0];
  function toSealpost(url, init) {
    if (isLockedOut) lockedOutCalls += 1;
    // Without a token, `sealpost.fetch` fails each request, and the client does not pause to retry.
    return (isLockedOut ? sealpost : sealpost.binding).fetch(url, init);
  }
  const worker = await startWorker(join(app, 'worker.js'), toSealpost, { bindings });
  context.after(() => worker.close().finally(server.close));
  await drizzleKit('migrate', { TURSO_DATABASE_URL: server.url });
  const submit = (form) => worker.call('home', form);
  const fates = () => worker.call('home', null);

  assert.deepEqual(await fates(), []);
  assert.match(await submit({ email: 'ada@example' }), /Please enter/);
  for (const email of ['Ada <Ada@example.com>', 'bo@example.com']) assert.equal(await submit({ email }), 'Invited.');
  assert.match(await submit({ email: 'ada@example.com' }), /already/);
  await until(async () => (await db.execute('SELECT 1 FROM sealpost_outbox')).rows.length === 0);
  const invited = await fates();
  assert.deepEqual(
    invited.map(({ email, fate }) => `${email} ${fate}`),
    ['ada@example.com sent', 'bo@example.com sent'],
  );

  isLockedOut = true;
  assert.equal(await submit({ withdraw: invited[0].id }), 'Withdrawn.');
  await until(() => lockedOutCalls > 0);
  assert.deepEqual(
    (await fates()).map(({ fate }) => fate),
    ['not known'],
  );
  isLockedOut = false;
  await worker.call('sweep', null);
  await sealpost.advance(4 * DAY_MS);
  assert.deepEqual(subjects(sealpost), ['You are invited', 'You are invited', 'Your invitation is waiting']);
  assert.deepEqual(sealpost.mails[2].to, ['bo@example.com']);
});
