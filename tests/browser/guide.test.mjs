// docs/first-app.md, followed line by line: its commands are run with the package as `npm pack` makes it, its files are written as
// they stand there, and in the end the mail is in the inbox. What comes from a registry is linked from packages that are there.
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join, resolve } from 'node:path';
import { after, before, test } from 'node:test';
import { Part } from '../../npm/lib/part.mjs';
import { exampleApp, nodeModule, pinnedNode } from '../../npm/lib/paths.mjs';
import { mustRun } from '../../npm/lib/run.mjs';
import { wranglerEnv } from '../../npm/lib/wrangler.mjs';
import { freePort } from '../e2e/ports.mjs';
import { pack, unpack } from '../package/tarball.ts';
import { pages, ready } from './browser.mjs';

/** How long a program may take to say that it is ready. */
const PRINTED_MS_MAX = 90_000;

/** What `npm create` would have written, as far as the guide counts on it. */
const NEW_APP = {
  'package.json': JSON.stringify({ name: 'my-app', private: true, type: 'module', scripts: { dev: 'react-router dev', typecheck: 'react-router typegen && tsc' }, dependencies: { isbot: '5' } }),
  'wrangler.jsonc': '{ "name": "my-app", "main": "./workers/app.ts", "compatibility_date": "2026-11-01" }',
  'vite.config.ts': `import { cloudflare } from '@cloudflare/vite-plugin';
import { reactRouter } from '@react-router/dev/vite';
export default {
  plugins: [cloudflare({ viteEnvironment: { name: 'ssr' } }), reactRouter()],
  // The packages are links into the example app here.
  server: { fs: { allow: ['.', ${JSON.stringify(exampleApp)}] } },
};`,
  'tsconfig.json': JSON.stringify({
    include: ['.react-router/types/**/*', 'app/**/*', 'worker-configuration.d.ts'],
    compilerOptions: {
      strict: true,
      lib: ['DOM', 'DOM.Iterable', 'ES2022'],
      types: ['vite/client'],
      target: 'ES2022',
      module: 'ES2022',
      moduleResolution: 'bundler',
      jsx: 'react-jsx',
      rootDirs: ['.', './.react-router/types'],
      verbatimModuleSyntax: true,
      skipLibCheck: true,
      noEmit: true,
    },
  }),
  'worker-configuration.d.ts': "declare module 'cloudflare:workers' { export const env: { VALUE_FROM_CLOUDFLARE: string } }",
  'workers/app.ts': `import { createRequestHandler } from 'react-router';
const answer = createRequestHandler(() => import('virtual:react-router/server-build'), import.meta.env.MODE);
export default { fetch: (request) => answer(request) };`,
  'app/root.tsx': `import { Outlet, Scripts } from 'react-router';
export default () => <html lang="en"><head><title>My app</title></head><body><Outlet /><Scripts /></body></html>;`,
  'app/routes/home.tsx': 'export default () => <h1>My app</h1>;',
};

const folder = mkdtempSync(join(tmpdir(), 'sealpost-guide-'));
const myApp = join(folder, 'my-app');
const env = { ...wranglerEnv(folder), PATH: dirname(pinnedNode) + delimiter + process.env.PATH, WRANGLER_LOG: 'log' };
/** Where the commands are run. */
let current = folder;
let sealpost, app;

before(async () => {
  for (const name of ['PORT', 'DB_PORT', 'PROVIDER_PORT']) env[`SEALPOST_${name}`] = String(await freePort());
  await pack(folder);
});
after(async () => {
  await app?.stop();
  // Ctrl-C ends the rest of it, too.
  sealpost?.signal('SIGINT');
  await sealpost?.ended;
  await sealpost?.stop();
  rmSync(folder, { recursive: true, force: true });
});

/** The blocks of the guide in their order: `{ commands }`, or `{ file, text }` with the file that the text before it names. */
function blocks() {
  const guide = readFileSync(new URL('../../docs/first-app.md', import.meta.url), 'utf8');
  return [...guide.matchAll(/([^\n]*)\n\n```(\w+)\n(.*?)```/gs)].map(([, before, kind, text]) => {
    if (kind === 'sh') return { commands: text.trim().split('\n') };
    const file = before.match(/`((?:app|mail)\/[^`]+)`[^`]*$/)?.[1];
    assert.ok(file, `the guide says where this belongs:\n${text}`);
    return { file, text };
  });
}

function write(file, text) {
  mkdirSync(dirname(join(myApp, file)), { recursive: true });
  writeFileSync(join(myApp, file), text);
}

/** What a person would do at each command. */
async function follow(command) {
  const [, entered] = command.match(/^cd (\S+)$/) ?? [];
  const [, tarball] = command.match(/^npm install (\S+\.tgz)$/) ?? [];
  if (entered) current = join(current, entered);
  else if (command.startsWith('npm create ')) makeApp();
  else if (tarball) await install(resolve(current, tarball));
  else if (command === 'npx sealpost dev') {
    sealpost = await start('sealpost', command, /^sealpost ready$/m);
    // The guide goes on in another terminal.
    current = myApp;
  } else if (command === 'npm run dev') app = await start('app', command, /Local: +http/);
  else await mustRun(command, 'sh', ['-c', command], { cwd: current, env });
}

function makeApp() {
  for (const [file, text] of Object.entries(NEW_APP)) write(file, text);
  linkAll(join(exampleApp, 'node_modules'), join(myApp, 'node_modules'), ['.bin', '.vite', '.vite-temp', 'sealpost']);
  linkAll(join(exampleApp, 'node_modules', '.bin'), join(myApp, 'node_modules', '.bin'));
}

function linkAll(from, to, except = []) {
  mkdirSync(to);
  for (const name of readdirSync(from).filter((entry) => !except.includes(entry))) symlinkSync(join(from, name), join(to, name));
}

async function install(tarball) {
  await unpack(tarball, join(myApp, 'node_modules'));
  symlinkSync(nodeModule('libsql'), join(myApp, 'node_modules', 'libsql'));
}

/** Starts what runs until somebody ends it, and waits until it says that it is ready. */
async function start(name, command, said) {
  const part = new Part({ name, program: 'sh', args: ['-c', `cd "$0" && exec ${command}`, current], env, logPath: join(folder, `${name}.log`) });
  return part.ready(() => said.test(part.tail), PRINTED_MS_MAX);
}

/** What stands at a place of the page once it is there; where it never is, what the page and the app say instead. */
async function said(page, place) {
  try {
    await place.waitFor();
  } catch (error) {
    throw new Error(`${error.message}\nThe page says: ${await page.locator('body').innerText()}\nThe app says: ${app.tail}`, { cause: error });
  }
  return place.innerText();
}

/** Fills in the form and sends it. */
async function send(page, name, email) {
  await page.getByLabel('Name').fill(name);
  await page.getByLabel('Email').fill(email);
  await page.getByRole('button').click();
}

test('whoever follows the guide has a form, its mail in the inbox, and a text of their own', async () => {
  const steps = blocks();
  assert.ok(steps.length >= 8, 'the guide has its commands and files');
  const ownText = steps.pop();
  for (const { commands, file, text } of steps) {
    if (file) write(file, text);
    for (const command of commands ?? []) await follow(command);
  }
  const [, address] = app.tail.match(/Local: +(http\S+)/);
  const form = new URL('/signup', address).href;
  const page = await pages.visit(form);
  // A development server learns at the first visit what a page needs, and may load it anew under somebody's fingers.
  await page.waitForLoadState('networkidle');
  const open = async () => {
    await page.goto(form);
    await ready(page);
  };
  await open();
  // Browsers take this for an address.
  await send(page, 'Ada Lovelace', 'ada@guide');
  assert.equal(await said(page, page.getByRole('alert')), 'Enter a complete email address.');
  const id = await page.locator('[name=id]').inputValue();
  await send(page, 'Ada Lovelace', 'ada@guide.example');
  await said(page, page.getByRole('heading', { name: 'Thank you' }));

  const { inboxUrl } = JSON.parse(readFileSync(join(myApp, 'mail', '.sealpost', 'dev.json'), 'utf8'));
  const arrived = async (email, subject) => {
    await page.goto(inboxUrl);
    await page.getByRole('listitem').filter({ hasText: email }).filter({ hasText: subject }).getByText('delivered').waitFor();
  };
  await arrived('ada@guide.example', 'Welcome to My app, Ada Lovelace');

  // The same form with other words, as after the browser's way back.
  await open();
  await page.locator('[name=id]').evaluate((field, known) => (field.value = known), id);
  await send(page, 'Grace Hopper', 'grace@guide.example');
  assert.match(await said(page, page.getByRole('alert')), /^This form was sent before\./);

  write(ownText.file, ownText.text);
  await sealpost.ready(() => /^templates +the Worker has them/m.test(sealpost.tail), PRINTED_MS_MAX);
  // Two clicks are one mail: `arrived` fails where there are two.
  await page.getByRole('button').dblclick();
  await said(page, page.getByRole('heading', { name: 'Thank you' }));
  await arrived('grace@guide.example', ownText.text.trim().replace('{{ name }}', 'Grace Hopper'));
});

test('what the guide writes has the right types', async () => {
  await mustRun('npm run typecheck', 'npm', ['run', 'typecheck'], { cwd: myApp, env });
});
