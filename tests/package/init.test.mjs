// Tests `sealpost init --in-app`, which adds Sealpost to an existing app, and other commands run from the app's folder.
// The "handler" is `MailEvents` in mail-events.js, which init generates so that the app receives events such as
// bounces. `assertCommand(line, code, ...patterns)` runs a shell command, and asserts its exit code and output.
import assert from 'node:assert/strict';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { readWrangler } from '../../npm/init/config.ts';
import { nodeModule } from '../../npm/lib/paths.mjs';
import { readiness } from '../../npm/link/index.ts';
import { newProject } from './project.mjs';

const INIT = 'npx sealpost init --in-app';
/** A binding without an entrypoint, through which an app needs a token. */
const WITH_TOKEN = { services: [{ binding: 'SEALPOST', service: 'sealpost' }] };
const viteConfig = (options) =>
  `import { cloudflare } from '@cloudflare/vite-plugin';\nexport default { plugins: [cloudflare(${options})] };\n`;

/** Creates a minimal Vite app, with `config` merged into its wrangler.json, and returns helpers for its folder. */
async function newApp(context, config = {}) {
  const { home, assertCommand } = await newProject(context, { init: false });
  const pathOf = (file) => join(home, file);
  const read = (file) => readFileSync(pathOf(file), 'utf8');
  const write = (file, text) => {
    mkdirSync(dirname(pathOf(file)), { recursive: true });
    writeFileSync(pathOf(file), text);
  };
  write('vite.config.mts', viteConfig(''));
  write(
    'wrangler.json',
    JSON.stringify({ name: 'shop', main: 'src/index.js', compatibility_date: '2026-11-01', ...config }),
  );
  write('src/index.js', 'export default { fetch: (request, env) => env.SEALPOST.fetch(request) };\n');
  const snapshot = () =>
    readdirSync(home, { recursive: true }).map((file) => [file, statSync(pathOf(file)).isFile() && read(file)]);
  /** Like `assertCommand`, but also asserts that the command changes no file. */
  const assertChangesNothing = async (...args) => {
    const before = snapshot();
    await assertCommand(...args);
    assert.deepEqual(snapshot(), before);
  };
  return { pathOf, read, write, assertCommand, assertChangesNothing };
}

test('each environment of an app is bound to its own Sealpost, or to none', async (context) => {
  const { pathOf, assertCommand, assertChangesNothing } = await newApp(context, {
    env: { production: {}, staging: { name: 'trial' } },
  });
  /** Returns the Worker that a wrangler file binds at its top level, in production and in staging. */
  const boundServices = (file) => {
    const top = readWrangler(pathOf(file));
    return [top, top.env.production, top.env.staging].map((table) => table?.services?.[0].service);
  };
  await assertCommand(INIT, 0, /env\.staging has no binding.*init --env staging.*Next: npx vite/s);
  assert.deepEqual(boundServices('wrangler.json'), ['shop-mail', 'shop-mail-production', undefined]);
  await assertChangesNothing('npx sealpost init --env stagign', 1, /the app has no such environment/);
  await assertCommand('npx sealpost init --env staging', 0);
  assert.deepEqual(boundServices('wrangler.json'), ['shop-mail', 'shop-mail-production', 'shop-mail-staging']);
  assert.deepEqual(boundServices('mail/wrangler.toml'), ['shop', 'shop-production', 'trial']);
  await assertChangesNothing(`${INIT} --provider resend`, 0, /no effect: --provider\nNothing was changed\.\nNext/);
  const advice =
    /To send through ses, edit mail\/wrangler\.toml.*Under \[env\.production\.vars\], add:\n {2}PROVIDER = "ses"/s;
  await assertChangesNothing(`${INIT} --provider ses`, 0, advice);
  await assertChangesNothing('npx sealpost init --provider ses', 1, advice);
});

// BSD's `script` takes other options.
test('on a terminal, init asks an app for the database', { skip: process.platform !== 'linux' }, async (context) => {
  const { read, assertCommand } = await newApp(context);
  await assertCommand(
    `echo turso | NODE_OPTIONS= script -qec '${INIT} --provider resend --from mail@acme.example' /dev/null`,
    0,
    /turso: .*Workers Paid.*cloudflare or turso \[cloudflare\]/s,
    /^plan .*Turso needs Workers Paid/m,
  );
  assert.match(read('mail/wrangler.toml'), /^DATABASE_URL/m);
});

test("deploy names Sealpost's own wrangler file, and its advice keeps a dry run dry", async (context) => {
  const { read, write, assertCommand } = await newApp(context);
  await assertCommand(`${INIT} --database turso --from mail@acme.example`, 0);
  await assertCommand('npx sealpost deploy', 1, /mail\/wrangler\.toml waits for you.*Turso needs Workers Paid/s);
  write('mail/wrangler.toml', read('mail/wrangler.toml').replace('https://change-me.invalid', 'http://127.0.0.1:1'));
  await assertCommand('npx sealpost deploy --dry-run', 1, /DATABASE_TOKEN=… npx sealpost deploy --dry-run$/m);
});

test('init reminds an app of another tool for deployments only if it shows one', async (context) => {
  const { pathOf, read, write, assertCommand } = await newApp(context);
  const unbound = read('wrangler.json');
  assert.doesNotMatch(await assertCommand(INIT, 0), /in that tool/);
  for (const [file, text, tool] of [
    ['package.json', '{ "devDependencies": { "alchemy": "1" } }', 'Alchemy'],
    ['infra/main.tf', '', 'Terraform'],
    ['wrangler.json', `// Generated by our script.\n${unbound}`, 'a tool'],
  ]) {
    write('wrangler.json', unbound);
    write(file, text);
    await assertCommand(INIT, 0, new RegExp(`If ${tool} generates wrangler.json`));
    rmSync(pathOf(file));
  }
});

test("in a monorepo, init binds a framework's app and lists the packages to upgrade", async (context) => {
  const { pathOf, read, write, assertCommand, assertChangesNothing } = await newApp(context);
  for (const file of ['vite.config.mts', 'wrangler.json']) rmSync(pathOf(file));
  write('pnpm-workspace.yaml', '');
  const files = {
    'wrangler.json': { name: 'web', main: 'dist/index.js', assets: { directory: '.' }, env: { local: {} } },
    'package.json': {
      scripts: { dev: 'wrangler dev -e local', types: 'wrangler types' },
      dependencies: { adapter: '1' },
    },
    'tsconfig.json': { extends: './.generated/tsconfig.json' },
    'node_modules/wrangler/package.json': { version: '4.9.0' },
    'node_modules/adapter/package.json': { dependencies: { wrangler: '4.9.0' } },
  };
  for (const [name, value] of Object.entries(files)) write(`apps/web/${name}`, JSON.stringify(value));
  const untouched = {
    'dist/index.js': 'export default {};',
    'worker-configuration.d.ts': '// by running `wrangler types`',
  };
  for (const [name, text] of Object.entries(untouched)) write(`apps/web/${name}`, text);

  await assertChangesNothing(INIT, 1, /the one that sends email:\n {2}apps\/web/);
  await assertCommand(
    `cd apps/web; ${INIT} --env local`,
    0,
    /pnpm add -D "wrangler@\^4\.117\.0".*adapter>wrangler.*pnpm run types.*Next: SEALPOST_APP_PORT=8787 SEALPOST_PORT=8788 npx sealpost dev.*pnpm run dev/s,
  );
  for (const [name, text] of Object.entries(untouched)) assert.equal(read(`apps/web/${name}`), text);
  assert.equal(readWrangler(pathOf('apps/web/wrangler.json')).env.local.services[0].service, 'web-mail-local');
  assert.deepEqual(JSON.parse(read('apps/web/tsconfig.json')).files, ['mail/sealpost.d.ts']);
  assert.equal(read('apps/web/.assetsignore'), '/mail\n');
  assert.match(readiness(pathOf('apps/web/mail'), pathOf('apps/web')), /^Sealpost runs, but the app is not ready/);
  await assertChangesNothing(`cd apps/web; ${INIT}`, 0, /Nothing was changed/);
});

test("the app's Biome still passes, and its tests in workerd get the binding", async (context) => {
  const { pathOf, read, write, assertCommand } = await newApp(context);
  write('package.json', JSON.stringify({ scripts: { test: 'vitest' }, devDependencies: { '@biomejs/biome': '2' } }));
  write(
    'biome.json',
    JSON.stringify({
      html: { formatter: { enabled: true } },
      linter: { rules: { suspicious: { noConsole: 'error' } } },
    }),
  );
  write(
    'vitest.config.js',
    "import { cloudflareTest } from '@cloudflare/vitest-plugin'; import z from 'z';\n\nz(cloudflareTest({ wrangler: {} }));",
  );
  mkdirSync(pathOf('node_modules'), { recursive: true });
  symlinkSync(nodeModule('@biomejs'), pathOf('node_modules/@biomejs'));
  const check = 'node node_modules/@biomejs/biome/bin/biome check --error-on-warnings';
  await assertCommand(`${check} --write && ${INIT} && ${check}`, 0, /mail-events\.js/);
  assert.match(read('vitest.config.js'), /SEALPOST: testBinding\(\)/);
});

test("init warns of --remote in the app's start script, and suggests formatting the generated types", async (context) => {
  const { write, assertCommand } = await newApp(context);
  write('package.json', JSON.stringify({ scripts: { start: 'wrangler dev -r' }, devDependencies: { prettier: '3' } }));
  write('tsconfig.json', '{}');
  await assertCommand(
    INIT,
    0,
    /Remove --remote from the script "start"/,
    /npx prettier --write worker-configuration\.d\.ts/,
  );
});

test('after a checkout has moved, a command points to the secrets stored for its old location', async (context) => {
  const { pathOf, read, write, assertCommand } = await newApp(context);
  write('pnpm-workspace.yaml', '');
  await assertCommand(INIT, 0, /secrets +will be in/);
  // In a workspace, secrets are stored outside the checkout, by project id and location. Fake an earlier location.
  write(
    `state/sealpost/${read('mail/.sealpost-id').trim().split('\n').at(-1)}/former/deployed.json`,
    '{ "keySecrets": "a" }',
  );
  await assertCommand(`XDG_STATE_HOME="${pathOf('state')}" npx sealpost build`, 0, /copy \S+former\/deployed\.json/);
});

test("a main module that exports its routes' type gets no handler", async (context) => {
  const { write, assertCommand } = await newApp(context);
  write('src/index.js', 'const app = {};\nexport type AppType = typeof app;\nexport default app;\n');
  await assertCommand(INIT, 0, /no handler .* a front end/);
});

test('a main module that tests may load in Node.js gets no handler', async (context) => {
  const { read, write, assertCommand } = await newApp(context);
  write('package.json', JSON.stringify({ scripts: { test: 'node --test' } }));
  await assertCommand(INIT, 0, /no handler .* its tests/);
  assert.doesNotMatch(read('src/index.js') + read('mail/wrangler.toml'), /MailEvents/);
});

test('init keeps the configuration of an app that already uses Sealpost with a token', async (context) => {
  const { read, assertCommand, assertChangesNothing } = await newApp(context, WITH_TOKEN);
  await assertChangesNothing(INIT, 1, /SEALPOST leads to sealpost/);
  // Add a project that was made on its own, and so knows no app.
  await assertCommand('mkdir mail && cd mail && npx sealpost init --database cloudflare', 0);
  const readUserFiles = () => ['wrangler.json', 'mail/wrangler.toml', 'src/index.js'].map(read);
  const before = readUserFiles();
  await assertCommand(
    INIT,
    0,
    /vite\.config\.mts: the plugin/,
    /BINDING_APPS = "app"/,
    /"service": "sealpost", .*"app": "app"/,
  );
  assert.deepEqual(readUserFiles(), before);
});

test('init leaves conflicting or unrecognised files unchanged, and prints what to do by hand', async (context) => {
  const { read, write, assertCommand, assertChangesNothing } = await newApp(context);
  write('.dev.vars', 'SEALPOST_URL=http://127.0.0.1:8787');
  await assertChangesNothing(INIT, 1, /\.dev\.vars has SEALPOST_URL/);
  write('.dev.vars', '');
  write('mail/send.js', '');
  await assertChangesNothing(INIT, 1, /mail exists, and is not a Sealpost project/);
  await assertChangesNothing(`cd src; ${INIT}`, 1, /needs the folder of an app/);
  write('vite.config.mts', viteConfig('{ configPath }'));
  write('src/mail-events.js', '// Ours.');
  const readUserFiles = () => ['wrangler.json', 'src/mail-events.js', 'src/index.js'].map(read);
  const before = readUserFiles();
  await assertCommand(
    `SEALPOST_PROJECT=outbox ${INIT}`,
    0,
    /sealpost\(\{ dir: 'outbox' \}\)/,
    /needs this binding:\n {2}"services"/,
    /does not show which wrangler file/,
    /mail-events\.js cannot be edited/,
  );
  assert.deepEqual(readUserFiles(), before);
  await assertCommand('npx sealpost build', 0, /families/);
});

test("in a new clone, wrangler's test harness and the command work from the app's folder", async (context) => {
  const { pathOf, write, assertCommand } = await newApp(context);
  await assertCommand(`${INIT} --provider cloudflare --from mail@acme.example`, 0);
  // A new clone lacks the files that Git ignores.
  for (const ignored of ['build', '.sealpost', '.dev.vars']) rmSync(pathOf(`mail/${ignored}`), { recursive: true });
  write(
    'harness.mjs',
    `import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createClient } from 'sealpost';
import { createTestHarness } from 'wrangler';
const harness = createTestHarness({ workers: [{ configPath: 'mail/wrangler.toml' }, { configPath: 'wrangler.json' }] });
const { url } = await harness.listen();
try {
  const client = createClient({ fetcher: harness.getWorker('shop') });
  await client.recordIntents([{ family: 'welcome', key: { userId: 1 }, to: 'ada@example.org', data: { name: 'Ada', startUrl: 'https://acme.example' } }]);
  writeFileSync('mail/.sealpost/dev.json', JSON.stringify({ ...JSON.parse(readFileSync('mail/.sealpost/secrets.json')), workerUrl: url.origin }));
  [process.exitCode] = await once(spawn('sealpost', ['backup', '--file', 'here.db'], { stdio: 'inherit' }), 'exit');
} finally {
  await harness.close();
}`,
  );
  // Clearing NODE_OPTIONS bypasses the tests' pool of preloaded commands.
  await assertCommand('NODE_OPTIONS= node harness.mjs', 0);
  assert.ok(existsSync(pathOf('here.db')));
});

test('`deploy staging` adds a missing staging environment, except in a dry run', async (context) => {
  const { assertCommand, config } = await newProject(context, { init: '' });
  await assertCommand('npx sealpost deploy staging --dry-run', 1, /init --env staging/);
  assert.doesNotMatch(config(), /staging/);
  await assertCommand(
    'npx sealpost deploy staging',
    1,
    /^changed +wrangler\.toml: the environment staging/m,
    /turso db create sealpost-staging/,
  );
});
