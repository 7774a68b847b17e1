// Tests how `init` reads and edits the forms in which people write cloudflare.config.ts, with the real `cf/config`.
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { openApp } from '../../npm/init/app.ts';
import { deployCommands } from '../../npm/init/cf/commands.ts';
import { Changes } from '../../npm/init/changes.ts';
import { bindingIn, environmentsOf, readWrangler } from '../../npm/init/config.ts';
import { connect } from '../../npm/init/connect.ts';
import { remoteBinding } from '../../npm/link/index.ts';

const FILE = 'cloudflare.config.ts';
const IMPORT = "import { bindings, defineConfig, defineWorker } from 'cf/config';\n";
const DATE = "compatibilityDate: '2026-11-01'";
const NO_PREVIEW_BINDING = /^The app's Previews have no binding.*\n.*init --env staging$/;
const VITE = {
  'vite.config.ts':
    "import { cloudflare } from '@cloudflare/vite-plugin';\nexport default { plugins: [cloudflare()] };",
};
const named = (name, rest = '') =>
  `${IMPORT}export default defineConfig(({ mode }) => ({ worker: { name: ${name}, ${DATE}, ${rest} } }));`;

function newFolder(context, files) {
  const folder = mkdtempSync(join(tmpdir(), 'sealpost-cf-'));
  context.after(() => rmSync(folder, { recursive: true }));
  symlinkSync(join(import.meta.dirname, 'cf', 'node_modules'), join(folder, 'node_modules'));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

/** Connects the app to a project `mail` with these environments. Returns what is left to the user. */
function connectTo(folder, environments = []) {
  const vars = { BINDING_APPS: 'shop' };
  const config = { name: 'mail', vars, env: Object.fromEntries(environments.map((name) => [name, { vars }])) };
  const changes = new Changes();
  connect(openApp(folder, environments), { folder: join(folder, 'mail'), config }, changes);
  for (const [path, { text }] of changes.files) writeFileSync(path, text);
  return changes.manualSteps.join('\n');
}

/** Each environment as `name:app>Sealpost`. */
const summary = (config) =>
  environmentsOf(config)
    .map(([env, table]) => `${env}:${table.name}>${bindingIn(table, 'SEALPOST')?.service ?? ''}`)
    .join(' ');

test('an entrypoint that is a string counts from the folder of the app', (context) => {
  const files = { [FILE]: named("'shop'", "entrypoint: 'src/index.ts'"), 'src/index.ts': 'export default {};' };
  const folder = newFolder(context, files);
  assert.equal(openApp(folder).main, join(folder, 'src', 'index.ts'));
});

test('a mode with another main module is told to export the handler', (context) => {
  const text = named("'shop'", "entrypoint: mode === 'dev' ? 'dev.ts' : 'index.ts'");
  const folder = newFolder(context, { [FILE]: text, 'index.ts': 'export default {};', 'dev.ts': 'export default {};' });
  const config = { name: 'mail', services: [{ binding: 'APP_EVENTS', service: 'shop', entrypoint: 'MailEvents' }] };
  const changes = new Changes();
  connect(openApp(folder), { folder: join(folder, 'mail'), config }, changes);
  assert.match(changes.manualSteps.join('\n'), /dev\.ts.*\n.*export \{ MailEvents \} from '.\/mail-events'/);
});

test('production is found although the file does not name it', (context) => {
  const folder = newFolder(context, { [FILE]: named("mode ? 'shop' : 'local'") });
  assert.equal(summary(openApp(folder).config), ':local> production:shop>');
});

test('production is unclear if it differs from the default without being named', (context) => {
  for (const [text, isUnclear] of [
    [named("'shop'"), false],
    [named("mode === 'production' ? 'shop' : 'local'"), false],
    [named("mode ? 'acme-shop' : 'shop'"), true],
    [named("'shop'", "env: { URL: bindings.text(mode ? 'real' : 'localhost') }"), true],
    [named("'shop'", 'env: { URL: bindings.text(String(mode) + Math.random()) }'), true],
    [named("mode ? process.env.NO_SUCH_NAME.trim() : 'local'"), true],
  ]) {
    assert.equal(openApp(newFolder(context, { [FILE]: text })).cfFile.isProductionUnclear, isUnclear, text);
  }
});

test('a file with only an account leaves the app to wrangler', (context) => {
  const text = "import { defineConfig } from 'cf/config';\nexport default defineConfig({ accountId: 'a' });";
  const app = openApp(newFolder(context, { [FILE]: text, 'wrangler.json': '{ "name": "shop" }' }));
  assert.deepEqual([app.config.name, app.cfFault], ['shop', undefined]);
});

const FORMS = {
  'no import and no env, saved on Windows': [
    `\ufeffexport default {\r\n\tworker: {\r\n\t\t"name": "shop",\r\n\t\t${DATE}\r\n\t}\r\n}`,
    ':shop>mail',
  ],
  'a Worker as the default export, with its env in a variable': [
    `${IMPORT}const env = { A: bindings.text(String(Math.random())) }; console.log(env);
     export default defineWorker({ name: 'shop', ${DATE}, env });`,
    ':shop>mail',
  ],
  'a branch for each mode, on a common base': [
    `${IMPORT}const base = { ${DATE}, env: { A: bindings.secret() } };
     export default defineConfig(async (ctx) => { switch (ctx.mode) {
       case 'qa': return { worker: { ...base, name: 'qa' } };
       case 'production': return { worker: { ...base, name: 'shop', env: { ...base.env } } };
       default: return { worker: { ...base, name: 'local', env: { ...base.env } } };
     } });`,
    ':local>mail production:shop>mail-production qa:qa>',
  ],
  'a helper that does not see the mode': [
    `${IMPORT}const make = (name: string, isPreview: boolean) => defineWorker({ name, ${DATE}, placement: { mode: 'smart' }, env: {} });
     export default defineConfig((ctx) => ({ worker: make(ctx.mode === 'production' ? 'shop' : 'local', ctx.isPreview) }));`,
    ':local>mail production:shop>mail-production',
  ],
  'a table of modes in another file': [
    `import { names } from './names.mts';${named("names[mode ?? 'development']")}`,
    ':local>mail production:shop>mail-production eu:shop-eu>',
    { 'names.mts': "export const names = { development: 'local', production: 'shop', eu: 'shop-eu' };" },
  ],
  "one Worker for both of Vite's modes": [named("'shop'", 'env: { MODE: bindings.text(mode) }'), ':shop>mail', VITE],
};

for (const [name, [text, expected, files]] of Object.entries(FORMS)) {
  test(`each mode gets its own Sealpost or none: ${name}`, (context) => {
    const folder = newFolder(context, { [FILE]: text, ...files });
    connectTo(folder, expected.includes('production') ? ['production'] : []);
    const { config } = openApp(folder);
    assert.equal(summary(config), expected);
    for (const [, { previews }] of environmentsOf(config)) assert.deepEqual(previews.services, []);
  });
}

test('Previews get staging once there is one', (context) => {
  const worker = `{ name: 'shop', ${DATE} }`;
  for (const config of [
    `{ worker: ${worker} }`,
    `() => ({ worker: ${worker} })`,
    `({ isPreview: is }) => ({ worker: is ? ${worker} : ${worker} })`,
  ]) {
    const folder = newFolder(context, { [FILE]: `export default ${config};` });
    assert.match(connectTo(folder), NO_PREVIEW_BINDING);
    assert.equal(connectTo(folder, ['staging']), '');
    const app = openApp(folder).config;
    assert.deepEqual([app, app.previews].map(summary), [':shop>mail', ':shop>mail-staging'], config);
  }
});

test('a binding that Previews would share is not written, and an existing one is reported', (context) => {
  const helper = `const make = (name) => ({ name, env: {} }); export default { worker: make('shop') };`;
  assert.match(connectTo(newFolder(context, { [FILE]: helper })), /cannot be edited safely.*isPreview \? \{\} :/s);
  const bound = named(
    "'shop'",
    "env: { SEALPOST: bindings.worker({ worker: 'mail', exportName: 'SealpostBinding' }) }",
  );
  assert.match(connectTo(newFolder(context, { [FILE]: bound })), /^Previews of .* send through mail,/);
});

test("a mode that only a script names is bound once it has a Sealpost, and a later one leaves production's", (context) => {
  const folder = newFolder(context, {
    [FILE]: named("mode ? 'shop-' + mode : 'shop'"),
    'package.json': JSON.stringify({ scripts: { stage: 'cf deploy --mode staging' } }),
  });
  assert.match(connectTo(folder), /mode staging has no binding.*init --env staging/s);
  assert.equal(connectTo(folder, ['staging', 'qa']), '');
  const { config } = openApp(folder, ['qa']);
  assert.equal(summary(config), ':shop>mail staging:shop-staging>mail-staging qa:shop-qa>mail-qa');
});

const liveBinding = (worker = "'mail'") =>
  `env: { ...(isPreview ? {} : { SEALPOST: bindings.worker({ worker: ${worker}, exportName: 'SealpostBinding', props: { app: 'shop' } }) }) }`;
const STAGED_NAME = "name: mode === 'staging' ? 'trial' : 'shop'";

test("a mode that has inherited production's binding gets its own, and no other mode changes", (context) => {
  for (const worker of [
    `({ ${STAGED_NAME}, ${liveBinding()} })`,
    `mode !== 'staging' ? { name: 'shop', ${liveBinding()} } : { name: 'trial', ${liveBinding()} }`,
  ]) {
    const text = `${IMPORT}export default defineConfig({ worker: ({ isPreview, mode }) => ${worker} });`;
    const folder = newFolder(context, { [FILE]: text, ...VITE });
    assert.equal(connectTo(folder, ['staging']), '', worker);
    assert.equal(summary(openApp(folder).config), ':shop>mail staging:trial>mail-staging', worker);
  }
});

test('the binding that is printed for a mode leaves production alone', (context) => {
  const withEnv = (env) =>
    `${IMPORT}const live = 'mail'; export default defineConfig(({ isPreview, mode }) => ({ worker: { ${STAGED_NAME}, ${env} } }));`;
  const env = liveBinding('live');
  const [, printed] = /cannot be edited safely.*\n.*\n(.*)/.exec(
    connectTo(newFolder(context, { [FILE]: withEnv(env) }), ['staging']),
  );
  const pasted = newFolder(context, { [FILE]: withEnv(env.replace(/\}$/, `, ${printed} }`)) });
  assert.equal(summary(openApp(pasted).config), ':shop>mail staging:trial>mail-staging');
});

test('with both kinds of file, a Worker gets the same Sealpost in each', (context) => {
  const folder = newFolder(context, {
    [FILE]: named("mode === 'production' ? 'shop' : 'local'"),
    'wrangler.json': '{ "name": "shop" }',
    ...VITE,
  });
  assert.match(connectTo(folder, ['production']), NO_PREVIEW_BINDING);
  assert.equal(summary(openApp(folder).config), ':local>mail production:shop>mail-production');
  assert.equal(summary(readWrangler(join(folder, 'wrangler.json'))), ':shop>mail-production');
});

test('the account and the routes are read, also from the variables that cf would load', (context) => {
  const { config } = openApp(
    newFolder(context, {
      '.env': '\ufeffCLOUDFLARE_SHOP=abc\r\n',
      [FILE]: `export default { accountId: process.env.CLOUDFLARE_SHOP,
      worker: { name: 'shop', domains: ['a.test'], triggers: [{ type: 'fetch', pattern: 'b.test/*' }] } };`,
    }),
  );
  assert.deepEqual([config.account_id, config.routes], ['abc', ['a.test', 'b.test/*']]);
});

test("another tool's file of that name is not run", (context) => {
  assert.equal(connectTo(newFolder(context, { [FILE]: 'throw 1;', 'wrangler.json': '{ "name": "shop" }' })), '');
});

test('a Worker that another file defines is left to the user', (context) => {
  const folder = newFolder(context, { [FILE]: "export { default } from './other.mts';", 'other.mts': named("'shop'") });
  assert.match(connectTo(folder), /cannot be edited safely.*SEALPOST: \{ type: 'worker'/s);
});

test('an app is refused if its production is unknown, or if its plugin would ignore the binding', (context) => {
  const failing = newFolder(context, { [FILE]: named("mode === 'production' ? missing : 'local'") });
  assert.throws(() => openApp(failing), /in the mode production: missing is not defined/);
  assert.throws(() => openApp(newFolder(context, { 'wrangler.json': '{}', ...VITE })), /which the app lacks/);
});

test('a binding that is remote only in development is noticed', (context) => {
  const binding = "{ worker: 'mail', exportName: 'SealpostBinding', dev: { remote: mode === 'development' } }";
  const folder = newFolder(context, {
    [FILE]: named("'shop'", `env: { SEALPOST: bindings.worker(${binding}) }`),
    ...VITE,
  });
  assert.match(remoteBinding(join(folder, 'mail'), folder), /cloudflare\.config\.ts: remove `remote`/);
});

test("the app's script runs only if it deploys the wanted mode, and does nothing else", () => {
  for (const [scripts, mode, expected] of [
    [{ deploy: 'npm run build && cf deploy', build: 'tsc -b && vite build' }, 'production', 'npm run deploy'],
    [{ deploy: 'cf deploy' }, 'development', 'npm run deploy -- --mode development'],
    [{ deploy: 'cf deploy --mode staging' }, 'staging', 'npm run deploy'],
    [{ deploy: 'cf deploy --mode production' }, 'staging', undefined],
    [{ deploy: 'cf deploy --prebuilt' }, 'production', undefined],
    [{ deploy: 'cf deploy', predeploy: 'node migrate.js' }, 'production', undefined],
  ])
    assert.equal(deployCommands({ scripts, usesVite: true, dependencies: [] }, mode).script, expected, scripts.deploy);
});

test('React Router builds a mode itself, since cf refuses to, but never in place of a script that does more', () => {
  const commands = (deploy, mode) =>
    deployCommands({ scripts: { deploy }, usesVite: true, dependencies: ['@react-router/dev'] }, mode);
  const byHand = 'npx react-router build --mode staging && npx cf deploy --prebuilt --mode staging';
  assert.deepEqual(commands('cf deploy', 'staging'), { script: byHand, byHand });
  assert.deepEqual(commands('node migrate.js && cf deploy', 'staging'), { script: undefined, byHand });
  assert.deepEqual(commands('cf deploy', 'production'), { script: 'npm run deploy', byHand: 'npx cf deploy' });
});

test('types that no tsconfig covers are asked for until they are imported', (context) => {
  const folder = newFolder(context, {
    'wrangler.json': '{ "name": "shop" }',
    'tsconfig.json': '{ "files": [], "references": [{ "path": "./.nuxt/tsconfig.server.json" }] }',
    'server/api/a.ts': '',
  });
  const [sentence, line] = connectTo(folder).split('\n  ');
  assert.match(sentence, /new file .*server.sealpost\.d\.ts:$/);
  assert.equal(line, "import type {} from '../mail/sealpost.d.ts';");
  writeFileSync(join(folder, 'server', 'sealpost.d.ts'), line);
  assert.equal(connectTo(folder), '');
});
