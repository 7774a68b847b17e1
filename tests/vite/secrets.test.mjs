// Sealpost's secrets and backups can lie inside an app's folder, where Vite could serve or bundle them. These tests
// check that the plugin `sealpost/vite` prevents both. They start no local stack.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { copyFileSync, existsSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { createServer, get } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { BackupFile } from '../../npm/backup/file.ts';
import { servedWarnings } from '../../npm/init/served.ts';
import { root } from '../../npm/lib/paths.mjs';
import { newApp } from './app.mjs';

const SECRET = 'a-secret-of-production';
const SECRETS_FILE = 'mail/.sealpost/deployed.json';
const app = await newApp({
  [SECRETS_FILE]: JSON.stringify({ SECRET }),
  'mail/.dev.vars': `KEY=${SECRET}`,
  'mail/old.db.gz': SECRET,
  'mail/families.toml': '',
  'public/open.txt': 'open',
  'open.json': '"open"',
  '.env': 'OWN=1',
});
const vite = await import(app.path('node_modules/vite/dist/node/index.js'));
const { sealpost } = await import(app.path('node_modules/sealpost/dist/vite.mjs'));
const configWith = (overrides) => ({
  root: app.folder,
  configFile: false,
  logLevel: 'silent',
  plugins: [sealpost()],
  ...overrides,
});

// Create a real backup named "monday". It has no extension, so the plugin must recognise it by its content.
const names = readdirSync(join(root, 'migrations')).filter((name) => /^\d/.test(name));
const scripts = [...names, 'schema.sql'].map((name) => readFileSync(join(root, 'migrations', name), 'utf8'));
const backup = new BackupFile(app.path('monday'));
// The migrations do not create `schema_migrations`, so take that table from the last script, schema.sql.
backup.begin([/CREATE TABLE schema_migrations.*?;/s.exec(scripts.pop())[0], ...scripts]);
backup.finish({ id: SECRET }, '{}');
backup.close();
app.write('monday.gz', gzipSync(readFileSync(app.path('monday'))));
app.write('monday-wal', SECRET);
// An SQLite file of the app's own, which must still be served.
new BackupFile(app.path('public/own.db')).run('CREATE TABLE cities (name)');
symlinkSync(app.path(SECRETS_FILE), app.path('link.json'));
symlinkSync(app.path('mail/.sealpost'), app.path('linked'));
/** The files that contain the secret, or link to one that does. */
const PRIVATE_FILES = [
  SECRETS_FILE,
  'mail/.dev.vars',
  'mail/old.db.gz',
  'monday',
  'monday.gz',
  'monday-wal',
  'link.json',
  'linked/deployed.json',
];

/** Starts Vite. `request` requests a raw path, without normalising it. */
async function startVite(context, { base, fs, ...overrides }) {
  const server = await vite.createServer(
    configWith({ base, server: { middlewareMode: true, ws: false, watch: null, fs }, ...overrides }),
  );
  const http = createServer(server.middlewares).listen(0, '127.0.0.1');
  await once(http, 'listening');
  context.after(() => Promise.all([server.close(), http.close()]));
  const request = async (path) => {
    const [response] = await once(get({ host: '127.0.0.1', port: http.address().port, path }), 'response');
    const body = await text(response);
    const inlined = Buffer.from(/;base64,([\w+/]+)/.exec(body)?.[1] ?? '', 'base64');
    return { status: response.statusCode, leaksSecret: `${body}${inlined}`.includes(SECRET) };
  };
  return { server, request };
}

/** Generates URLs that spell the paths of `PRIVATE_FILES` in many ways. The seed is fixed, so runs are repeatable. */
function urlVariants(count) {
  let seed = 1;
  // A Lehmer random number generator. Repeating a choice makes it more likely.
  const pick = (...choices) => {
    seed = (seed * 48_271) % 2_147_483_647;
    return choices[seed % choices.length];
  };
  // `/@fs` and `/@id` are Vite's prefixes for absolute paths and module ids.
  const prefixes = [
    '',
    '',
    '/@id',
    '/@id/',
    ...['', '/@fs', '/@fs/', '/@id/', '/@id/file://', '/@id/__x00__', '/@id//@fs'].map((prefix) => prefix + app.folder),
  ];
  return Array.from({ length: count }, () => {
    const path = `/${pick(...PRIVATE_FILES)}`.replace(/./g, (character) => {
      const encoded = `%${character.charCodeAt(0).toString(16)}`;
      if (character === '/') return pick('/', '/', '/', '/', '//', '/./', '/x/../', '/x/%2e%2e/', '\\', encoded);
      return pick(...character.repeat(60), encoded, encoded, encoded, encodeURI(encoded), character.toUpperCase());
    });
    const query = pick(
      '',
      '',
      '?raw',
      '?import',
      '?import&raw',
      '?url',
      '?import&inline',
      '?import&raw??',
      '?.svg?.wasm?init',
      '#x',
      '%3Fraw',
    );
    return `${pick(...prefixes)}${path}${pick('', '', '', '', '/', '/.', '.map', '%20')}${query}`.replace(
      /^(?!\/)/,
      '/',
    );
  });
}

test('no URL serves a secret or a backup, even without fs.strict or under a base path', async (context) => {
  const urls = urlVariants(400);
  const leakingUrls = async ({ request }, base = '') => {
    const found = [];
    for (const url of urls) if ((await request(base + url)).leaksSecret) found.push(url);
    return found;
  };
  const fs = { strict: false };
  assert.ok(
    (await leakingUrls(await startVite(context, { fs, plugins: [] }))).length > 20,
    'without the plugin, many do',
  );
  assert.deepEqual(await leakingUrls(await startVite(context, { fs })), []);
  assert.deepEqual(await leakingUrls(await startVite(context, { fs, base: '/shop/' }), '/shop'), []);
});

test("the app's files are still served, Vite's deny list still applies, and secrets cannot be loaded as modules", async (context) => {
  const { server, request } = await startVite(context, {});
  for (const url of ['/open.json', '/open.txt', '/own.db', '/open.json?next=/.sealpost/'])
    assert.equal((await request(url)).status, 200, url);
  for (const file of [...PRIVATE_FILES, '.env', 'MAIL/.SEALPOST/deployed.json'])
    assert.equal((await request(`/${file}`)).status, 403, file);
  // Malformed paths must not be mistaken for secrets.
  for (const url of ['/%', '/%00', '/open.json/x', `/${'x'.repeat(5_000)}`])
    assert.notEqual((await request(url)).status, 403, url);
  // `fetchModule` is reachable through Vite's WebSocket, which bypasses the HTTP middleware.
  for (const environment of Object.values(server.environments)) {
    for (const file of PRIVATE_FILES)
      await assert.rejects(environment.fetchModule(`file://${app.path(file)}?raw`), /holds Sealpost's secrets/, file);
  }
  app.write('style.css', `a { background: url(./${SECRETS_FILE}?inline) }`);
  assert.equal((await request('/style.css')).leaksSecret, false);
  assert.ok(!existsSync(app.path('mail/build')), 'a server that does not listen starts no stack');
});

test('a build fails if its output would contain a secret or a backup', async (context) => {
  const build = (code, input = 'main.js') => {
    app.write(input, code);
    return vite.build(configWith({ build: { write: false, rollupOptions: { input: app.path(input) } } }));
  };
  const importOf = (source) => `import value from './${source}'; console.log(value);`;
  await build(importOf('open.json'));
  app.write('thread.js', importOf(SECRETS_FILE));
  for (const code of [
    ...[SECRETS_FILE, `${SECRETS_FILE}?raw`, 'linked/deployed', 'monday?url', 'monday?inline', 'thread.js?worker'].map(
      importOf,
    ),
    ...[SECRETS_FILE, 'monday'].map((file) => `console.log(new URL('./${file}', import.meta.url));`),
    "console.log(import.meta.glob('./mail/**/*.json', { eager: true, exhaustive: true }));",
  ]) {
    await assert.rejects(build(code), /holds Sealpost's secrets/, code);
  }
  await assert.rejects(build(`a { background: url(./${SECRETS_FILE}) }`, 'style.css'), /holds Sealpost's secrets/);

  copyFileSync(app.path('monday'), app.path('public/copy.bin'));
  context.after(() => rmSync(app.path('public/copy.bin')));
  await assert.rejects(build(''), /copy\.bin .* Move it out of the public folder/);
  assert.equal((await (await startVite(context, {})).request('/copy.bin')).status, 403);
});

test('another Vite app causes a warning only if it shares the workspace and lacks the plugin', () => {
  // Vite serves files from its whole workspace, so a neighbouring app could expose this app's secrets.
  const warnings = () => servedWarnings(app.path('mail'), app.path('mail/.sealpost'));
  for (const name of ['vite.config.ts', 'wrangler.jsonc']) app.write(`../apps/web/${name}`, '');
  assert.deepEqual(warnings(), []);
  app.write('../pnpm-workspace.yaml', '');
  assert.match(warnings().join(), /Install the package.*sealpost\(\{ dir: '..\/..\/shop\/mail' \}\)/s);
  app.write(
    '../apps/web/vite.config.ts',
    "import { sealpost } from 'sealpost/vite'; export default { plugins: [sealpost()] };",
  );
  assert.deepEqual(warnings(), []);
});

test('an app that uses Vite through its framework causes the same warning', () => {
  const warnings = () => servedWarnings(app.path('mail'), app.path('mail/.sealpost'));
  app.write('../apps/blog/wrangler.jsonc', '');
  app.write('../apps/blog/package.json', '{ "dependencies": { "frame": "1" } }');
  assert.deepEqual(warnings(), []);
  app.write('../apps/blog/node_modules/frame/package.json', '{ "dependencies": { "vite": "8" } }');
  assert.match(warnings().join(), /the option `vite` of the framework in .*blog/);
  app.write('../apps/blog/frame.config.js', app.read('../apps/web/vite.config.ts'));
  assert.deepEqual(warnings(), []);
});
