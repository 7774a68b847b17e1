// Follows the advice that `sealpost init --in-app` prints: for a teammate's clone, for events, and for production.
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { readWrangler } from '../../npm/init/config.ts';
import { newProject, suggestedCommand } from './project.mjs';

const INIT = 'npx sealpost init --in-app';
const COMMIT = 'git add -A && git -c user.name=a -c user.email=a@example.org -c commit.gpgsign=false commit -qm a';
const OFFLINE = 'export npm_config_offline=true npm_config_audit=false npm_config_cache="$PWD/cache"';

/** Creates a folder with these files. An object is written as JSON. */
async function withFiles(context, files) {
  const project = await newProject(context, { init: false });
  for (const [name, value] of Object.entries(files)) {
    mkdirSync(dirname(join(project.home, name)), { recursive: true });
    writeFileSync(join(project.home, name), typeof value === 'string' ? value : JSON.stringify(value));
  }
  return project;
}

test("after init's advice, a clone elsewhere installs, although the package was outside and Git ignores much", async (context) => {
  const { assertCommand } = await withFiles(context, {
    // A stand-in without dependencies, so that npm needs no registry.
    'package/package.json': { name: 'sealpost', version: '1.0.0' },
    'app/package.json': {},
    'app/.gitignore': 'node_modules\nvendor/\nwrangler.toml\n',
    'app/wrangler.toml': 'name = "shop"\nmain = "dist/index.js"\n',
  });
  const inApp = (line, ...patterns) => assertCommand(`${OFFLINE}; cd app && ${line}`, 0, ...patterns);
  const output = await inApp(
    `git init -q && tar czf "../sealpost (1).tgz" -C .. package && npm install ../*.tgz && ${INIT}`,
    /Git ignores wrangler\.toml, so no other clone gets the binding SEALPOST/,
  );
  await inApp([...output.match(/^ {2}(mkdir|cp|npm|git) .*/gm), COMMIT].join(' && '));
  assert.doesNotMatch(await inApp(INIT), /clone/);

  const replaced = await inApp(`touch ../package/new && tar czf vendor/*.tgz -C .. package && ${INIT}`);
  await inApp(`${suggestedCommand(replaced, 'npm install')} && ${COMMIT}`);
  await assertCommand(
    `git clone -q app far/clone && cd far && ${OFFLINE} && cd clone && npm ci && ls node_modules/sealpost/new mail/wrangler.toml`,
    0,
  );
});

test('a Pages project is told of the token, and of the webhook until it has one', async (context) => {
  const { home, assertCommand } = await withFiles(context, {
    'package.json': { type: 'module', scripts: { 'dev:db': 'true', 'dev:start': 'wrangler pages dev public' } },
    'wrangler.json': { name: 'shop' },
    'functions/api/other.js': '',
  });
  await assertCommand(
    INIT,
    0,
    /production will have no env\.SEALPOST.*\n {2}npx sealpost token add shop /,
    /Next: SEALPOST_APP_PORT=8788 npx sealpost dev, .* npm run dev:start/,
    /pages secret put SEALPOST_TOKEN --project-name shop\n.*put SEALPOST_URL /,
    /frameworks\.md +Hear of bounces/,
  );

  const path = join(home, 'mail/wrangler.toml');
  const setting = 'APP_WEBHOOK_URL = "https://shop.invalid/api/mail-events"';
  writeFileSync(path, readFileSync(path, 'utf8').replace('[vars]', `[vars]\n${setting}`));
  assert.doesNotMatch(await assertCommand(INIT, 0, /SEALPOST_APP_PORT=8788/), /Hear of bounces/);
});

test('the output for a framework with D1 fits a screen, and its example sends a mail', async (context) => {
  const { home, assertCommand } = await withFiles(context, {
    'package.json': { dependencies: { '@sveltejs/kit': '2', 'drizzle-kit': '1' } },
    'tsconfig.json': {},
    'wrangler.json': { name: 'shop', main: '.svelte-kit/cloudflare/_worker.js', d1_databases: [{ binding: 'DB' }] },
  });
  const output = await assertCommand(INIT, 0, /d1\.md .*\n +frameworks\.md +Run the scheduled job/);
  assert.ok(output.split('\n').length <= 40, output);
  writeFileSync(
    join(home, 'first.mjs'),
    `import { createTestClient } from 'sealpost/testing';
    const sealpost = await createTestClient();
    const platform = { env: { SEALPOST: sealpost.binding } };
    ${/request handler:\n(.*?)^The email/ms.exec(output)[1]}
    console.log('Subject:', sealpost.mails[0].subject);`,
  );
  await assertCommand('node first.mjs', 0, /Subject: Hello/);
});

test("the example and the port follow the app's framework and its version", async (context) => {
  for (const [dependencies, dev, pattern] of [
    [{ nuxt: '4' }, 'nuxt dev', /PORT=3000 .*event\.context\.cloudflare/s],
    [{ '@sveltejs/kit': '^2.1' }, 'vite dev', /Next: npx.*platform\?\.env\.SEALPOST/s],
    [{ '@sveltejs/kit': '^3.1' }, 'vite dev', /port is not 5173, set SEALPOST_APP_PORT.*cloudflare:workers/s],
    [{ astro: '5', '@astrojs/cloudflare': '12' }, undefined, /PORT=4321 .*npx astro dev.*locals\.runtime/s],
  ]) {
    const { assertCommand } = await withFiles(context, {
      'package.json': { dependencies, scripts: { dev } },
      'wrangler.json': { name: 'shop', main: 'dist/index.js' },
    });
    assert.doesNotMatch(await assertCommand(INIT, 0, pattern), /Pages/);
  }
});

test("the project takes the app's accounts, and the advice names its production", async (context) => {
  const { home, assertCommand } = await withFiles(context, {
    'wrangler.json': {
      name: 'shop',
      main: 'dist/a.js',
      account_id: 'a',
      env: { production: { account_id: 'b' }, prd: {}, Live: {} },
    },
  });
  await assertCommand(INIT, 0, /Run `npx sealpost deploy production`/);
  const config = readWrangler(join(home, 'mail/wrangler.toml'));
  assert.deepEqual([config.account_id, config.env.production.account_id], ['a', 'b']);
  // `Live` cannot be part of a queue's name.
  assert.deepEqual(Object.keys(config.env), ['prd', 'production']);
});

test('Vite+ formats the changed files, and a package.json that the installation has left unsorted', async (context) => {
  const { home, assertCommand } = await withFiles(context, {
    'package.json': { devDependencies: { 'vite-plus': '1' } },
    'node_modules/vite-plus/package.json': { bin: { vp: 'bin.js' } },
    'node_modules/vite-plus/bin.js': `const name = require('path').basename(process.argv.at(-1));
      if (process.argv.includes('--check')) process.exit(Number(name === 'package.json'));
      require('fs').appendFileSync(process.argv[2], name + ' ');`,
    'wrangler.json': { name: 'shop', main: 'dist/a.js' },
  });
  await assertCommand(INIT, 0, /package\.json: formatted/);
  assert.equal(readFileSync(join(home, 'fmt'), 'utf8'), 'wrangler.json package.json ');
});

test('a linter that does not finish is left to the user', async (context) => {
  const { assertCommand } = await withFiles(context, {
    'package.json': { devDependencies: { eslint: '9' } },
    'node_modules/eslint/package.json': { bin: 'bin.js' },
    'node_modules/eslint/bin.js': "process.kill(process.pid, 'SIGKILL');",
    'wrangler.json': { name: 'shop', main: 'index.js' },
    'index.js': 'export default {};\n',
  });
  await assertCommand(INIT, 0, /eslint did not finish.*\n {2}npx eslint --fix .* index\.js/);
});
