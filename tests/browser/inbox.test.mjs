// Browser tests of two development pages: the inbox, which shows the mails sent locally, and the template preview. Both
// are served by the provider model, our local imitation of Resend. `look` checks accessibility and overflow.
import assert from 'node:assert/strict';
import { cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { root } from '../../npm/lib/paths.mjs';
import { recordStack } from '../../npm/lib/record.mjs';
import { startProvider } from '../../npm/lib/stack.mjs';
import { serve } from '../../npm/local/serve.ts';
import { until } from '../e2e/harness.mjs';
import { look, pages } from './browser.mjs';

/** A PNG of 1 by 1 pixel, in base64. */
const PIXEL = 'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==';
/** A long unbreakable word, to check that the layout does not overflow. */
const LONG_WORD = 'W'.repeat(120);

/** Starts a provider model for one test. Its preview shows a copy of the starter project. */
async function startInbox(context) {
  const home = mkdtempSync(join(pages.stack.home, 'inbox-'));
  cpSync(join(root, 'npm', 'starter'), home, { recursive: true });
  const provider = await startProvider({ home, more: ['--project', home] });
  context.after(() => provider.stop());
  const send = async (fields) => {
    const body = JSON.stringify({ from: 'shop@acme.test', to: 'ada@example.com', ...fields });
    const headers = { authorization: 'Bearer re_test' };
    const response = await fetch(`${provider.url}/emails`, { method: 'POST', headers, body });
    return (await response.json()).id;
  };
  return { home, send, visit: (path) => pages.visit(path, { baseURL: provider.url }) };
}

/** Returns 1 if the browser has loaded the `PIXEL` image, and 0 if not. */
const widthOf = (image) => image.evaluate((element) => element.naturalWidth);

test('a mail shows its inline logo, remote pictures on request, and its files', async (context) => {
  const { send, visit } = await startInbox(context);
  const requestedPaths = [];
  const pictureServer = await serve('127.0.0.1:0', async (request, response) => {
    requestedPaths.push(request.url);
    response.end(Buffer.from(PIXEL, 'base64'));
  });
  context.after(() => pictureServer.close());
  const filename = `Übersicht-${LONG_WORD}.csv`;
  const html = `<img src="cid:logo" alt="Logo"><img src="${pictureServer.url}/far.png" alt="Far"><script src="${pictureServer.url}/script"></script>`;
  const attachments = [
    { filename: 'logo', content: PIXEL, content_id: 'logo' },
    { filename, content: btoa('a;b') },
  ];
  await send({ subject: 'Another', html });
  const invoiceId = await send({
    subject: 'Your invoice',
    cc: `${LONG_WORD} <copy@acme.test>`,
    bcc: 'books@acme.test',
    html,
    attachments,
  });
  const page = await visit(`/inbox/${invoiceId}`);
  const image = (name) => page.frameLocator('iframe').getByAltText(name);
  const clickLink = async (name) => {
    await page.getByRole('link', { name }).click();
    await page.waitForLoadState();
  };
  assert.equal(await widthOf(image('Logo')), 1);
  assert.equal(await widthOf(image('Far')), 0);
  assert.deepEqual(requestedPaths, []);
  await clickLink('Load remote pictures');
  assert.equal(await widthOf(image('Far')), 1);
  assert.deepEqual(requestedPaths, ['/far.png']);

  const [popup] = await Promise.all([
    page.waitForEvent('popup'),
    page.getByRole('link', { name: filename, exact: true }).click(),
  ]);
  await popup.getByText('a;b').waitFor();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('link', { name: `Save ${filename}` }).click(),
  ]);
  assert.equal(download.suggestedFilename(), filename);

  // The permission to load remote pictures must not carry over to another mail.
  await clickLink('Another');
  assert.equal(await widthOf(image('Far')), 0);
  assert.deepEqual(requestedPaths, ['/far.png']);
  await clickLink('Your invoice');
  await look(page, 'inbox-mail');
});

test('the inbox shows the newest mail, searches while the user types, and deletes the search results', async (context) => {
  const { send, visit } = await startInbox(context);
  const page = await visit('/');
  for (const subject of ['Apples', 'Pears']) await send({ subject, text: 'Fresh' });
  await page.getByRole('heading', { name: 'Pears' }).waitFor();
  await page.getByRole('searchbox').fill('apple');
  await page.getByRole('heading', { name: 'Apples' }).waitFor();
  page.once('dialog', (dialog) => dialog.accept());
  await page.getByRole('button', { name: 'Delete these' }).click();
  await page.getByRole('heading', { name: 'Pears' }).waitFor();
  assert.equal(await page.getByRole('listitem').count(), 1);
  await look(page, 'inbox-list');
});

test('the preview has languages, widths and dark mode, and is redrawn on save and after a mistake', async (context) => {
  const { home, visit } = await startInbox(context);
  const page = await visit('/preview');
  await page.getByRole('link', { name: 'de', exact: true }).click();
  await page.getByRole('link', { name: 'Dark' }).click();
  await page.getByRole('link', { name: 'sign_in_code' }).click();
  const [desktop, phone] = ['Desktop', 'Phone'].map((title) => page.frameLocator(`[title=${title}]`));
  await desktop.getByRole('heading', { name: 'Ihr Anmeldecode' }).waitFor();
  const widthAndBackground = () =>
    phone.locator('body').evaluate((body) => [innerWidth, getComputedStyle(body).backgroundColor]);
  // The phone frame is 375 px wide, and has the starter template's dark background.
  assert.deepEqual(await widthAndBackground(), [375, 'rgb(17, 19, 24)']);
  await until(() => phone.locator('html').evaluate((html) => html.scrollHeight === innerHeight), {
    what: 'the frame is as high as its mail',
  });

  const path = join(home, 'templates', 'sign_in_code', 'body.de.html');
  const original = readFileSync(path, 'utf8');
  writeFileSync(path, original.replace('Ihr Anmeldecode', '{% <b>wrong %}'));
  await page
    .getByRole('alert')
    .filter({ hasText: 'templates/sign_in_code/body.de.html: line 3' })
    .filter({ hasText: '<b>wrong' })
    .waitFor();
  writeFileSync(path, original.replace('Ihr Anmeldecode', 'Guten Tag'));
  await phone.getByRole('heading', { name: 'Guten Tag' }).waitFor();
  await page.locator('pre').getByText('Guten Tag').waitFor();
  assert.equal(await page.getByRole('alert').count(), 0);
  await look(page, 'preview');
});

test('the inbox lists the mails that wait, and its button sends one', async (context) => {
  const { stack } = pages;
  const home = mkdtempSync(join(stack.home, 'inbox-'));
  const provider = await startProvider({ home, more: ['--file', join(home, 'inbox.db')] });
  context.after(() => provider.stop());
  // This is how `sealpost dev` tells its inbox about the Worker.
  cpSync(join(stack.home, 'secrets.json'), join(home, 'secrets.json'));
  recordStack(home, stack.settings, stack.secrets, [provider]);
  const page = await pages.visit('/', { baseURL: provider.url });
  await stack.intents(
    ['Your booking is tomorrow', LONG_WORD, 'Your trial ends', 'The last reminder'].map((subject, index) => ({
      family: 'notice',
      idempotencyKey: `inbox-waiting-${index}`,
      to: 'Ada <ada@waiting.example.com>',
      content: { subject, text: 'Hello.' },
      delay: (index + 1) * 86_400_000,
    })),
  );
  await page.getByRole('link', { name: 'Show more' }).click();
  const item = page.getByRole('listitem').filter({ hasText: 'The last reminder' });
  assert.match(await item.innerText(), /ada@waiting\.example\.com.*Due \d/s);
  await look(page, 'inbox-waiting');
  await item.getByRole('button', { name: 'Send now' }).click();
  await pages.mailed('waiting.example.com', 'The last reminder');
  await item.waitFor({ state: 'detached' });
});
