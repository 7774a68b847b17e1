// Follows the guides docs/guide/ and docs/better-auth.md with the packed package, as a new user would: it runs
// their commands, writes their files and opens the app in Chromium. Each test continues where the previous one stopped,
// so the tests cannot run alone. The order is:
//
// 1. The pages of docs/guide/ that build its app with `cf`, up to the deployment.
// 2. better-auth.md, which adds sign-in to the same app.
// 3. The deployment of docs/guide/deploying.md, and the staging of docs/init.md.
// 4. The same pages and their deployment, in an app with a wrangler file.
//
// With SEALPOST_GUIDE_NEWEST set, the app of `cf` gets React Router's real template and the newest of every package,
// instead of the versions that the guide names. That needs GitHub, and may fail on any day.
import assert from 'node:assert/strict';
import { hash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { after, before, test } from 'node:test';
import { chromium } from 'playwright-core';
import { pinnedNode, root } from '../../npm/lib/paths.mjs';
import { listens } from '../../npm/lib/stack.mjs';
import { wranglerEnv } from '../../npm/lib/wrangler.mjs';
import { findChromium } from '../../scripts/lib/chromium.mjs';
import { request } from '../e2e/control.mjs';
import { until } from '../e2e/harness.mjs';
import { freePort } from '../e2e/ports.mjs';
import { deployBoth } from '../package/in-app.ts';
import { pack } from '../package/tarball.ts';
import { APP_PAGES, guidePage } from './guide/pages.ts';
import { Reader, stepsOf, templateOf } from './guide/reader.ts';

/** The most shell commands that the guide's app may take. Two of them put the unpublished package into the app. */
const COMMANDS_MAX = 10;
/** How long the app may take to show a page or to load an edit. */
const PAGE_TIMEOUT_MS = 120_000;
/** The limit on sign-in codes for one recipient (`max_per_recipient`) in a new project. */
const CODES_MAX = 10;
const TRIES_NEWEST = Boolean(process.env.SEALPOST_GUIDE_NEWEST);
const CRONS = ['* * * * *'];
const ADA = 'ada@example.com';
const BOUNCING = 'bounced@resend.dev';

/** The folder has the same name in every run of this clone, because Node's compile cache is keyed by file path. */
const folder = join(tmpdir(), `sealpost-guide-${hash('sha256', root).slice(0, 8)}`);
rmSync(folder, { recursive: true, force: true });
mkdirSync(folder, { mode: 0o700 });
const env = {
  ...wranglerEnv(folder),
  PATH: dirname(pinnedNode) + delimiter + process.env.PATH,
  WRANGLER_LOG: 'log',
  CREATE_CLOUDFLARE_TELEMETRY_DISABLED: '1',
  BETTER_AUTH_TELEMETRY: '0',
  DO_NOT_TRACK: '1',
  CF_SEND_TELEMETRY: 'false',
  XDG_CONFIG_HOME: join(folder, 'config'),
  ...(TRIES_NEWEST ? { npm_config_yes: 'true' } : { npm_config_prefer_offline: 'true' }),
};
// A `Reader` plays the user in one app's folder: it runs commands, and writes and edits files.
const readers = { cf: new Reader(join(folder, 'my-app'), env), wrangler: new Reader(join(folder, 'their-app'), env) };
// A step is a shell command (`text`), or a code block to write to `file`.
const guideSteps = APP_PAGES.flatMap((name) => stepsOf(guidePage(name)));
const stepsFor = (way) => guideSteps.filter(({ only = way }) => only === way);
const authSteps = stepsOf(new URL('../../docs/better-auth.md', import.meta.url));
/** The guide's versions of the home page. Each overwrites the one before, so the type check gets a copy of each. */
const homePages = guideSteps.filter(({ file }) => file === 'app/routes/home.tsx');
/** The reader of the current app, and the steps that remain for it. The tests remove each step that they perform. */
let reader, steps;
let appUrl, browser, page;
/** Waits until the running dev server prints a pattern, and returns the match. */
let waitForOutput;
/** The URLs and tokens of the local Sealpost and its mock provider, which start with the dev server. */
let stack;
let visitors = 0;

before(async () => {
  for (const name of ['PORT', 'DB_PORT', 'PROVIDER_PORT']) env[`SEALPOST_${name}`] = String(await freePort());
  await pack(folder);
  browser = await chromium.launch({ executablePath: findChromium() });
});
after(async () => {
  await browser?.close();
  for (const user of Object.values(readers)) console.log(await user.stop());
  rmSync(folder, { recursive: true, force: true });
});

/** Performs a guide's steps before the command or file `next`, and leaves that step as the first. */
async function followUpTo(next, remainingSteps = steps) {
  while (![remainingSteps[0].text, remainingSteps[0].file].includes(next)) {
    const step = remainingSteps.shift();
    if (step.file) reader.write(step);
    else assert.doesNotMatch(await reader.run(step.text), /(other|every) clone/);
  }
}

/** Performs a guide's steps before `command`. Returns `command`, for the caller to run in the way that it needs. */
async function reach(command, remainingSteps = steps) {
  await followUpTo(command, remainingSteps);
  return remainingSteps.shift().text;
}

/** Each function makes the app that the guide adds Sealpost to, and removes the steps that it has performed. */
const CREATE = {
  async cf() {
    if (TRIES_NEWEST)
      steps = steps.map((step) => (step.file ? step : { ...step, text: step.text.replace(/@\d\S*/g, '@latest') }));
    const [generate, cd, setUp] = steps.splice(0, 3).map(({ text }) => text);
    assert.equal(cd, 'cd my-app');
    if (TRIES_NEWEST) return reader.run(`${generate} && ${cd} && ${setUp}`, folder);
    await reader.generate(generate);
    await reader.setUpWithCf(setUp);
  },
  async wrangler() {
    await reader.createWithWranglerFile();
    // The guide tells an existing app to leave out the last two packages.
    steps = steps.map((step) =>
      step.text.startsWith('npm install') ? { ...step, text: step.text.split(' ').slice(0, -2).join(' ') } : step,
    );
  },
};

/** Starts an app's dev server on a free port and without a debugger's port, since other tests run at the same time. */
async function startDevServer(user, command) {
  if (!user.read('vite.config.ts').includes('inspectorPort'))
    user.edit('vite.config.ts', 'cloudflare({', 'cloudflare({ inspectorPort: false,');
  return user.start(`${command} -- --port ${await freePort()}`);
}

async function openPage(url) {
  const newPage = await browser.newPage();
  newPage.setDefaultTimeout(PAGE_TIMEOUT_MS);
  // Vite discovers a page's dependencies on the first visit, and may then reload the page.
  await newPage.goto(url, { waitUntil: 'networkidle' });
  return newPage;
}

/** Follows a guide until its dev server is ready, and returns the app's URL. */
async function followUntilServing(remainingSteps) {
  waitForOutput = await startDevServer(reader, await reach('npm run dev', remainingSteps));
  await waitForOutput(/sealpost ready/);
  stack = JSON.parse(reader.read('mail/.sealpost/dev.json'));
  return (await waitForOutput(/Local: +(http\S+)/))[1];
}

async function pressCtrlC() {
  await page?.close();
  console.log(await reader.stop());
  await until(async () => !(await listens(Number(env.SEALPOST_PORT))));
}

/** Submits the home page's form, and returns what the page then shows beside its button. */
async function submitHomeForm() {
  const html = await (await fetch(`${appUrl}?index`, { method: 'POST', body: new URLSearchParams() })).text();
  return /<\/button>(.*?)<\/form>/.exec(html)?.[1].replaceAll('<!-- -->', '').trim();
}

/** Presses Order until the server has loaded the latest edits, and places the order `id`. */
const orderOnceLoaded = (id) =>
  until(async () => (await submitHomeForm()) === `Order ${id} is placed.`, {
    what: `the order ${id}`,
    timeoutMs: PAGE_TIMEOUT_MS,
  });

async function fireCronTrigger() {
  const response = await fetch(`${appUrl}cdn-cgi/local/scheduled`);
  assert.equal(response.status, 200, await response.text());
}

/** Waits until React has attached its handlers to the form. */
const waitForHydration = () =>
  page.waitForFunction(() =>
    Object.keys(document.querySelector('form') ?? {}).some((key) => key.startsWith('__reactProps')),
  );

async function postAsOperator(path, body) {
  const headers = { authorization: `Bearer ${stack.operatorToken}` };
  const response = await request(stack.workerUrl + path, { method: 'POST', body, headers });
  return response.body;
}

/** Lists the mails of one family to one address. */
const recordedMails = async (family, to = ADA) => (await postAsOperator('/v1/mails/search', { family, q: to })).items;

/** Waits until the inbox shows `count` mails with this subject, and returns the text part of the newest. */
async function waitInInbox(subject, count = 1) {
  const inbox = await browser.newPage();
  await inbox.goto(stack.inboxUrl);
  const rows = inbox.getByRole('listitem').filter({ hasText: ADA }).filter({ hasText: subject });
  await until(async () => (await rows.count()) === count, { what: `${count} of "${subject}" in the inbox` });
  await inbox.close();
  return (await request(`${stack.providerUrl}/_/mails?${new URLSearchParams({ to: ADA, subject })}`)).body[0].text;
}

async function requestCode(email, expectedText) {
  // Use a new IP address each time, so that Better Auth's own rate limit does not apply.
  await page.setExtraHTTPHeaders({ 'cf-connecting-ip': `192.0.2.${++visitors}` });
  await waitForHydration();
  await page.getByLabel('Email').fill(email);
  await Promise.all([
    page.waitForResponse(/send-verification-otp/),
    page.getByRole('button', { name: 'Send a code' }).click(),
  ]);
  await page.getByText(expectedText).waitFor();
}

test('the first guide has at most ten commands, and neither guide chains commands or bypasses types', () => {
  for (const way of Object.keys(readers)) assert.ok(stepsFor(way).filter(({ file }) => !file).length <= COMMANDS_MAX);
  for (const { file, text } of [...guideSteps, ...authSteps])
    assert.doesNotMatch(text, file ? /\bany\b|@ts-/ : /[;&|>]|@latest/);
});

/** The pages of docs/guide/ before the deployment. */
function testPages(way) {
  test(`${way}: the app sends its first mail, and submitting again sends no second one`, async () => {
    [reader, steps] = [readers[way], stepsFor(way)];
    await CREATE[way]();
    appUrl = await followUntilServing(steps);
    assert.equal(await submitHomeForm(), 'on_its_way');
    assert.match(await waitInInbox('Welcome'), /example\.com\/start/);
    await until(async () => (await submitHomeForm()) === 'sent');
    assert.equal((await recordedMails('welcome')).length, 1);
  });

  test(`${way}: an order gets its receipt without a sweep, and cannot be placed twice`, async () => {
    // The change to the app's configuration restarts Vite.
    await followUpTo('app/outbox.server.ts');
    await waitForOutput(/server restarted/);
    await followUpTo('workers/app.ts');
    await until(async () => (await (await fetch(appUrl)).text()).includes('<button>Order<'), {
      timeoutMs: PAGE_TIMEOUT_MS,
    });
    await orderOnceLoaded('A-1');
    assert.equal(await waitInInbox('Your receipt for A-1'), 'Thank you. You paid $19.00 for order A-1.');
    assert.equal(await submitHomeForm(), 'Order A-1 exists already.');
  });

  test(`${way}: the scheduled sweep sends a receipt that was not handed over, and none for the repeated order`, async () => {
    await followUpTo('workers/mail-events.ts');
    reader.edit('app/orders.server.tsx', 'waitUntil(', '// waitUntil(');
    reader.edit('app/routes/home.tsx', 'A-1', 'A-2');
    await orderOnceLoaded('A-2');
    assert.equal((await recordedMails('notice')).length, 1);
    await fireCronTrigger();
    await waitInInbox('Your receipt for A-2');
    assert.equal((await recordedMails('notice')).length, 2);
    reader.edit('app/orders.server.tsx', '// waitUntil(', 'waitUntil(');
  });

  test(`${way}: a bounce reaches the event handler, and the receipt of the next order is suppressed`, async () => {
    await followUpTo('vitest.config.ts');
    reader.edit('app/routes/home.tsx', `'A-2', email: '${ADA}'`, `'A-3', email: '${BOUNCING}'`);
    await orderOnceLoaded('A-3');
    await waitForOutput(/Bounced: \w+/);
    reader.edit('app/routes/home.tsx', 'A-3', 'A-4');
    await orderOnceLoaded('A-4');
    await until(async () => (await recordedMails('notice', BOUNCING)).some(({ state }) => state === 'suppressed'));
  });

  test(`${way}: after Ctrl-C, the guide's Vitest test passes`, async () => {
    await pressCtrlC();
    assert.match(await reader.run(await reach('npx vitest run')), /Tests +1 passed/);
  });
}

function testLockfile(way) {
  const skip = way === 'cf' && TRIES_NEWEST;
  test(`${way}: the template's lockfile has every package that the guides install, except Sealpost`, { skip }, () => {
    const [locked, installed] = [templateOf(way), reader.app].map(
      (project) => JSON.parse(readFileSync(join(project, 'package-lock.json'), 'utf8')).packages,
    );
    const added = Object.keys(installed).filter((path) => installed[path].version !== locked[path]?.version);
    assert.deepEqual(added, ['node_modules/sealpost']);
  });
}

testPages('cf');

test('the app starts with Better Auth and needs no secrets file', async () => {
  // When a user installs Better Auth, the lockfile changes and Vite drops this cache. Our lockfile already contains
  // Better Auth, so the test drops the cache itself.
  rmSync(join(reader.app, 'node_modules/.vite'), { recursive: true });
  appUrl = await followUntilServing(authSteps);
  assert.deepEqual(authSteps, []);
  // Three concurrent first requests must all succeed, although Better Auth has no tables yet.
  for (const { status } of await Promise.all([appUrl, appUrl, appUrl].map((url) => fetch(url))))
    assert.equal(status, 200);
  page = await openPage(appUrl);
  for (const file of ['.dev.vars', '.env']) assert.ok(!existsSync(join(reader.app, file)), file);
});

testLockfile('cf');

test('a code is resent, is hidden from operators, and still signs in once the recipient is at the limit', async () => {
  for (let count = 0; count < CODES_MAX; count++) await requestCode(ADA, 'Your code is on its way.');
  const [code] = /\b\d{6}\b/.exec(await waitInInbox('Your sign-in code', CODES_MAX));
  const [codeMail] = await recordedMails('sign_in_code');
  const operatorView = JSON.stringify(await postAsOperator(`/v1/intents/${codeMail.id}/message`, {}));
  assert.match(operatorView, /Enter this code/);
  assert.doesNotMatch(operatorView, new RegExp(`\\b${code}\\b`));

  await requestCode(ADA, 'Too many codes.');
  await page.getByLabel('Code').fill(code);
  await page.getByRole('button', { name: 'Sign in' }).click();
  await page.getByRole('button', { name: `Order as ${ADA}` }).waitFor();
});

test('the sign-in page shows an error for a suppressed or invalid address', async () => {
  await requestCode(BOUNCING, 'That did not work.');
  await page.reload();
  // The part before the @ may have at most 64 characters.
  await requestCode(`${'a'.repeat(65)}@guide.example`, 'That did not work.');
  await waitForOutput(/SealpostError/);
});

test('a repeated order sends no second receipt even after rewording, but another order does', async () => {
  const button = page.getByRole('button', { name: 'Order as' });
  const orderId = await button.getAttribute('value');
  await button.click();
  assert.equal(await waitInInbox(`Your receipt for ${orderId}`), `Thank you. You paid $19.00 for order ${orderId}.`);
  const receipts = (await recordedMails('notice')).length;

  const order = async (id) => {
    const response = await page.request.post(`${appUrl}?index`, { form: { orderId: id }, failOnStatusCode: true });
    return response.text();
  };
  reader.edit('app/orders.server.tsx', 'Thank you.', 'Many thanks.');
  // This second edit is visible in the response, which shows when the server has loaded both edits.
  reader.edit('app/orders.server.tsx', 'exists already.', 'is known.');
  await until(async () => (await order(orderId)).includes('is known.'));
  await fireCronTrigger();
  assert.equal((await recordedMails('notice')).length, receipts);

  await order('B-1');
  assert.equal(await waitInInbox('Your receipt for B-1'), 'Many thanks. You paid $19.00 for order B-1.');
});

test('the typecheck passes, also for the code of events.md and the README', async () => {
  await pressCtrlC();
  const blocks = ['docs/events.md', 'README.md'].flatMap((name) => [
    ...readFileSync(join(root, name), 'utf8').matchAll(/```ts\n(.*?)```/gs),
  ]);
  assert.equal(blocks.length, 3);
  for (const [index, [, text]] of blocks.entries()) reader.write({ kind: 'ts', text, file: `app/block-${index}.ts` });
  for (const [index, step] of homePages.entries()) reader.write({ ...step, file: `app/routes/home-${index}.tsx` });
  await reader.run('npm run typecheck');
});

async function signInAndOrder(url, sentBatches) {
  const headers = { origin: url, 'content-type': 'application/json', 'cf-connecting-ip': '192.0.2.1' };
  const postAuth = (path, body) =>
    fetch(`${url}/api/auth/${path}`, { method: 'POST', headers, body: JSON.stringify({ email: ADA, ...body }) });
  const placeOrder = (cookie) =>
    fetch(`${url}/?index`, {
      method: 'POST',
      headers: { origin: url, cookie },
      body: new URLSearchParams({ orderId: 'A-1' }),
      redirect: 'manual',
    });
  const waitForMailText = (pattern) =>
    until(() => {
      const mail = sentBatches.flat().find(({ to, text }) => String(to) === ADA && pattern.test(text));
      return mail?.text.match(pattern)[0];
    });

  // Better Auth's rate limit refuses the fourth request from one IP address.
  for (const status of [200, 200, 200, 429])
    assert.equal((await postAuth('email-otp/send-verification-otp', { type: 'sign-in' })).status, status);
  const signedIn = await postAuth('sign-in/email-otp', { otp: await waitForMailText(/\b\d{6}\b/) });
  // Without a session cookie, the order is redirected.
  assert.equal((await placeOrder('')).status, 302);
  assert.equal((await placeOrder(signedIn.headers.get('set-cookie').split(';')[0])).status, 200);
  await waitForMailText(/for order A-1/);
}

const signInApp = () => ({ folder: reader.app, env, send: signInAndOrder, bounceLog: /Bounced: \w+/, crons: CRONS });

test('the deployed app and Sealpost sign a user in, send a receipt and handle a bounce', async (context) => {
  const command = await reach('npx sealpost deploy');
  assert.deepEqual(steps, []);
  // Deploys to a mock of Cloudflare, calls `send`, bounces the first mail, and expects `bounceLog` in the app's log.
  await deployBoth(context, { ...signInApp(), command });
});

test('staging works with events, although the app got its mode only after `init --env staging`', async (context) => {
  await reader.run('npx sealpost init --env staging');
  reader.edit('cloudflare.config.ts', '({ isPreview })', '({ isPreview, mode })');
  reader.edit('cloudflare.config.ts', "name: 'my-app',", "name: mode === 'staging' ? 'my-app-staging' : 'my-app',");
  reader.edit(
    'cloudflare.config.ts',
    "-preview' : 'my-app'",
    "-preview' : mode === 'staging' ? 'my-app-staging' : 'my-app'",
  );
  assert.match(await reader.run('npx sealpost init --env staging'), /SEALPOST in mode staging.*APP_EVENTS/s);
  reader.edit('mail/wrangler.toml', '@nobody.invalid', `${ADA}, @resend.dev`);
  await deployBoth(context, { ...signInApp(), command: 'npx sealpost deploy staging', environment: 'staging' });
});

testPages('wrangler');
testLockfile('wrangler');

test('wrangler: the types are right without renewing them again', async () => {
  // The app's script `typecheck` would run `wrangler types` itself, which an editor does not.
  await reader.run('npx react-router typegen && npx tsc -b');
});

test('wrangler: the deployed app sends a receipt, and handles its bounce', async (context) => {
  reader.edit('app/routes/home.tsx', BOUNCING, ADA);
  const command = await reach('npx sealpost deploy');
  assert.deepEqual(steps, []);
  async function send(url) {
    const response = await fetch(`${url}/?index`, {
      method: 'POST',
      headers: { origin: url },
      body: new URLSearchParams(),
    });
    assert.match(await response.text(), /Order A-4 is placed/);
  }
  await deployBoth(context, { folder: reader.app, env, command, send, bounceLog: /Bounced: \w+/, crons: CRONS });
});
