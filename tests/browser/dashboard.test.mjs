// The dashboard in a real browser: signed in by a token, every page, and an order given without a script.
import assert from 'node:assert/strict';
import { createHash, randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { before, test } from 'node:test';
import { LATER, assertSentOnce, notices, record, settled } from '../e2e/checks.mjs';
import { until } from '../e2e/harness.mjs';
import { look, pages } from './browser.mjs';

const { stack } = pages;
let mails;
before(fill);

const order = (path, body) => stack.fetch(path, { method: 'POST', token: stack.secrets.operatorToken, body });

/** Something of everything: sent, waiting, unknown, dead, parked, paused, suppressed. */
async function fill() {
  const list = notices('seen', 9);
  mails = { sent: await record(stack, list.slice(0, 4)) };
  await settled(stack, mails.sent);
  const later = (intent) => ({ ...intent, notBefore: LATER });
  mails.waiting = await record(stack, list.slice(4, 7).map(later));
  [mails.unknown, mails.dead] = await record(stack, list.slice(7).map(later));
  const stop = "relay_at = NULL, next_attempt_at = NULL, not_before = NULL";
  await stack.sql(`UPDATE outbox SET status = 'unknown', cause = 'provider_window_closed', ${stop} WHERE id = ?1`, [mails.unknown]);
  await stack.sql(`UPDATE outbox SET status = 'dead_letter', dead_class = 'pipeline', cause = 'template_failed', last_error = 'template_failed', ${stop} WHERE id = ?1`, [mails.dead]);
  await order('/v1/suppressions', { address: 'left@example.com', reason: 'manual', note: 'asked by phone' });
  const until = new Date(Date.now() + 3_600_000).toISOString();
  assert.equal((await order('/v1/pauses', { scope: 'campaign', until, reason: 'wrong_content' })).status, 200);
  await stack.tick();
}

/** A page of somebody who has signed in. */
async function signedIn(script = true, token = stack.secrets.operatorToken) {
  const page = await pages.visit('/dashboard', { baseURL: stack.settings.workerUrl, script });
  await page.getByLabel('Operator token').fill(token);
  await page.getByRole('button', { name: 'Sign in' }).click();
  await page.getByRole('heading', { name: 'Overview' }).waitFor();
  return page;
}

/** The same for somebody with this role, whose token is the only one until the test ends. */
async function signedInAs(t, role, settings = {}) {
  const token = randomBytes(32).toString('hex');
  const OPERATOR_TOKENS = `colleague:${createHash('sha256').update(token).digest('hex')}`;
  await stack.configure({ OPERATOR_TOKENS, OPERATOR_RULES: `colleague: role=${role}`, ...settings });
  t.after(() => stack.configure({}));
  return signedIn(true, token);
}

async function search(page, words) {
  await page.getByRole('searchbox').fill(words);
  await page.getByRole('button', { name: 'Search' }).click();
}

const PAGES = () => [
  ['overview', '/dashboard'],
  ['mails', '/dashboard/mails'],
  ['waiting', '/dashboard/mails?which=waiting'],
  ['attention', '/dashboard/attention'],
  ['rates', '/dashboard/rates'],
  ['families', '/dashboard/queues'],
  ['unreached', '/dashboard/mails?which=unreached'],
  ['unknown', '/dashboard/unknown'],
  ['dead-letters', '/dashboard/dead_letters'],
  ['parking', '/dashboard/parking'],
  ['undelivered', '/dashboard/undelivered'],
  ['events', '/dashboard/undelivered_events'],
  ['tokens', '/dashboard/tokens'],
  ['pauses', '/dashboard/pauses'],
  ['suppressions', '/dashboard/suppressions'],
  ['days', '/dashboard/reconciliation'],
  ['refused', '/dashboard/refused'],
  ['zone', '/dashboard/zone'],
  ['audit', '/dashboard/audit'],
  ['mail', `/dashboard/mail/${mails.sent[0]}`],
  ['mail-unknown', `/dashboard/mail/${mails.unknown}`],
  ['order', `/dashboard/resolve?id=${mails.unknown}`],
  ['elsewhere', `/dashboard/send_again?id=${mails.sent[0]}&elsewhere=true`],
  ['pause', '/dashboard/pause'],
  ['retry', `/dashboard/retry_dead?ids=${mails.dead}`],
];

test('every page keeps nobody out, in both colour schemes and widths', async () => {
  const page = await signedIn();
  for (const [name, address] of PAGES()) {
    const response = await page.goto(address);
    assert.equal(response.status(), 200, address);
    await look(page, `dashboard-${name}`);
    assert.doesNotMatch(await page.content(), /@example/, 'addresses are hidden');
  }
});

test('no button stands alone or touches its field, at any width', async () => {
  const page = await signedIn();
  const box = (name) => page.getByRole('button', { name, exact: true }).boundingBox();
  for (const width of [390, 1400, 1000]) {
    await page.setViewportSize({ width, height: 800 });
    const [field, search] = [await page.getByRole('searchbox').boundingBox(), await box('Search')];
    assert.equal(search.y, field.y, `${width}: one line`);
    const gap = search.x - field.x - field.width;
    assert.ok(gap >= 4 && gap < 32, `${width}: side by side`);
  }
  const links = await page.getByRole('navigation').getByRole('link').evaluateAll((all) => all.map((link) => link.offsetTop));
  assert.ok(links.length <= 6);
  assert.equal(new Set(links).size, 1, 'the menu is one line');
  await page.getByRole('button', { name: 'Sign out' }).click();
  const token = await page.getByLabel('Operator token').boundingBox();
  assert.ok((await box('Sign in')).y - token.y - token.height >= 8);
  await look(page, 'dashboard-sign-in');
});

test('an order is tried, shown and then done, without a script', async () => {
  const page = await signedIn(false);
  const [id] = mails.waiting;
  await page.getByRole('searchbox').fill(id);
  await page.keyboard.press('Enter');
  await page.getByRole('link', { name: 'Cancel the email' }).click();
  await page.getByText('The email will be canceled.').waitFor();
  assert.equal((await stack.intent(id)).status, 'pending');
  await page.getByRole('button', { name: 'Cancel the email' }).click();
  await page.getByText('The email was canceled.').waitFor();
  assert.equal((await stack.intent(id)).cause, 'canceled_by_operator');
});

test('what stands beside a list is about that list, and what stands beside an entry about that entry', async () => {
  const page = await signedIn(false);
  const address = 'twice@example.com';
  const { recipientHash } = (await order('/v1/suppressions', { address, reason: 'complained' })).body;
  await order('/v1/suppressions', { address, family: 'announcement', reason: 'unsubscribed' });
  await page.goto('/dashboard/suppressions');
  await page.getByRole('row').filter({ hasText: recipientHash.slice(0, 8) }).filter({ hasText: 'announcement' }).getByRole('link', { name: 'Lift' }).click();
  await page.getByRole('button', { name: 'Lift the suppression' }).click();
  await page.getByRole('status').waitFor();
  const left = await stack.sql('SELECT family FROM suppressions WHERE recipient_hash = ?1 AND lifted_at IS NULL', [recipientHash]);
  assert.deepEqual(left.map(({ family }) => family), ['*'], 'the complaint stands');

  await page.goto('/dashboard/dead_letters?class=pipeline');
  const all = await page.getByRole('link', { name: 'Cancel all these' }).getAttribute('href');
  await page.goto(all);
  await page.getByText('1 email will be canceled').waitFor();
  await page.goto(all.replace('pipeline', 'recipient'));
  assert.match(await page.locator('.outcome').innerText(), /no email/, 'neither what waits nor dead letters of the other class');
});

test('who has signed out is out, whoever kept the cookie', async () => {
  const page = await signedIn(false);
  const { name, value } = (await page.context().cookies()).find((cookie) => cookie.name === 'sealpost_operator');
  const look = () => fetch(`${stack.settings.workerUrl}/dashboard/audit`, { headers: { cookie: `${name}=${value}` } });
  assert.equal((await look()).status, 200);
  await page.getByRole('button', { name: 'Sign out' }).click();
  await page.getByLabel('Operator token').waitFor();
  assert.equal((await look()).status, 401);
});

test('support finds a mail by its address, reads it and sends it again, without a script', async () => {
  const invoice = { ...notices('invoice', 1)[0], content: { subject: 'Your invoice', html: '<p>It is <b>paid</b>.</p>' } };
  await settled(stack, await record(stack, [invoice]));
  const page = await signedIn(false);
  const urls = [];
  page.on('request', (request) => urls.push(request.url()));
  await page.getByRole('searchbox').fill(invoice.to);
  await page.getByLabel('Show recipients and subjects').check();
  await page.getByRole('button', { name: 'Search' }).click();
  await page.getByRole('link', { name: 'Your invoice' }).click();
  await page.frameLocator('iframe').getByText('It is paid.').waitFor();
  await page.goBack();
  await page.getByRole('link', { name: 'Send again' }).click();
  await page.getByRole('button', { name: 'Send the email again' }).click();
  await page.getByRole('link', { name: 'Open the new email' }).waitFor();
  await pages.settledWith(invoice.to, 2);
  assert.doesNotMatch(urls.join(), /@|%40/);
});

test('support finds a refused mail, and a long subject leaves the address beside it whole', async (t) => {
  const to = 'augusta.lovelace-king@analytical.example';
  const [long] = notices('long', 1, { to, content: { subject: 'A subject that goes on and on. '.repeat(25).trim(), text: 'Hello' } });
  await settled(stack, await record(stack, [long]));
  const body = { intents: notices('refused', 1, { to, cc: 'alan@example' }) };
  // The Worker gives the counting of a refusal only a second.
  await stack.clock.stop();
  assert.equal((await stack.fetch('/v1/intents', { method: 'POST', token: stack.secrets.producerToken, body })).status, 422);
  await stack.clock.resume();
  const page = await signedInAs(t, 'support', { PERSONAL_DATA: 'shown' });
  await look(page, 'dashboard-typo');
  await search(page, to);
  await page.getByRole('heading', { name: 'Emails to this recipient were refused' }).waitFor();
  await look(page, 'dashboard-refused');
  await page.setViewportSize({ width: 1280, height: 900 });
  assert.ok((await page.getByRole('cell').getByText(to).boundingBox()).height < 30, 'one line');
});

test('support finds a bounced mail by half a name, reads why, and sends it to the corrected address', async (t) => {
  const attachments = [{ filename: 'invoice.pdf', content: btoa('%PDF-1.4') }];
  const more = { family: 'report', to: 'Ada Byron <byron@exmaple.example>', tags: { invoice: '1042' }, attachments };
  const [id] = await record(stack, notices('mistyped', 1, more));
  await settled(stack, [id]);
  const bounce = { type: 'Permanent', message: 'Refused.', diagnosticCode: ['smtp; 550 5.7.26 DMARC failed'] };
  await stack.deliver((await stack.intent(id)).providerMessageId, 'email.bounced', { bounce });
  const page = await signedInAs(t, 'support', { PERSONAL_DATA: 'shown' });
  const urls = [];
  page.on('request', (request) => urls.push(request.url()));
  await search(page, 'byronic');
  await page.getByText('No email has all these words').waitFor();
  await look(page, 'dashboard-found-nothing');
  await search(page, 'ada byr');
  await page.getByRole('heading', { name: 'Emails with “ada byr”' }).waitFor();
  await look(page, 'dashboard-found');
  await page.getByRole('link', { name: 'Number 0 of mistyped' }).click();
  for (const text of ['550 5.7.26 DMARC failed', 'invoice: 1042', 'invoice.pdf']) await page.getByText(text).waitFor();
  await look(page, 'dashboard-mail-bounced');
  await page.getByRole('link', { name: 'Send to another address' }).click();
  await page.getByLabel('Corrected email address').fill('byron@corrected.example');
  await page.getByLabel('Whose address is it?').selectOption('1');
  await page.getByRole('button', { name: 'Preview' }).click();
  await page.getByRole('button', { name: 'Send the email to another address' }).click();
  await page.getByRole('link', { name: 'Open the new email' }).waitFor();
  await pages.settledWith('byron@corrected.example', 1);
  assert.doesNotMatch(urls.join(), /byron|ada(\+|%20)byr/i);
});

test('an attached page is saved as a file, and nothing of it runs', async (t) => {
  const html = "<script>localStorage.setItem('ran', 'yes')</script>";
  const attachments = [{ filename: 'page.html', contentType: 'text/html', content: btoa(html) }];
  const [id] = await record(stack, notices('attached', 1, { family: 'report', attachments }));
  await settled(stack, [id]);
  const page = await signedInAs(t, 'support', { PERSONAL_DATA: 'shown' });
  await page.goto(`/dashboard/mail/${id}`);
  const link = page.getByRole('link', { name: 'page.html' });
  assert.equal(await link.getAttribute('download'), null, 'the answer alone makes it a download');
  const [download] = await Promise.all([page.waitForEvent('download'), link.click()]);
  assert.deepEqual([download.suggestedFilename(), readFileSync(await download.path(), 'utf8')], ['page.html', html]);
  assert.equal(new URL(page.url()).pathname, `/dashboard/mail/${id}`);
  assert.deepEqual([await page.evaluate(() => localStorage.length), page.context().pages().length], [0, 1]);
});

test("a viewer's pages and refusals keep nobody out, and show nobody's address", async (t) => {
  const page = await signedInAs(t, 'viewer', { PERSONAL_DATA: 'shown' });
  for (const [name, address, status] of [['mails', '/dashboard/mails', 200], ['mail', `/dashboard/mail/${mails.sent[0]}`, 200], ['refused', '/dashboard/tokens', 403]]) {
    assert.equal((await page.goto(address)).status(), status, address);
    await look(page, `dashboard-viewer-${name}`);
    assert.doesNotMatch(await page.content(), /@example/, 'addresses are hidden');
  }
});

test('the preview of an erasure offers to keep pledges', async () => {
  const body = { id: crypto.randomUUID(), name: 'Grace', email: 'donor@pledge.example', amount: '5', currency: 'EUR', beneficiary: 'The library' };
  assert.equal((await stack.fetch('/v1/flows/pledges', { method: 'POST', token: stack.secrets.producerToken, body })).status, 202);
  await pages.settledWith(body.email, 1);
  const page = await signedIn();
  await search(page, body.email);
  await page.getByRole('link', { name: "Erase this person's data" }).click();
  assert.match(await page.locator('.outcome').innerText(), /1 pledge/);
  await look(page, 'dashboard-erase');
  await page.getByText('Keep the pledges').click();
  await page.getByText('Erase them too').waitFor();
  assert.doesNotMatch(await page.locator('.outcome').innerText(), /1 pledge/);
});

test('a mail in its frame runs nothing, loads nothing and leads nowhere', async (t) => {
  const asked = [];
  const server = createServer((request, response) => response.end(`${asked.push(request.url)}`));
  await new Promise((listening) => server.listen(0, '127.0.0.1', listening));
  t.after(() => server.close());
  const elsewhere = `http://127.0.0.1:${server.address().port}`;
  const html = `<meta http-equiv="refresh" content="0;url=${elsewhere}/refresh"><link rel="stylesheet" href="${elsewhere}/style">
    <img alt="" src="${elsewhere}/pixel"><p style="color: rgb(0, 90, 0); background: url(${elsewhere}/ground)">As it was</p>
    <script>document.querySelector('p').textContent = 'Changed'</script><a href="${elsewhere}/link">Unsubscribe</a>`;
  const mail = { ...notices('framed', 1)[0], content: { subject: 'Framed', html } };
  const [id] = await record(stack, [mail]);
  await settled(stack, [id]);
  const page = await signedIn();
  await page.goto(`/dashboard/mail/${id}`);
  await page.getByRole('button', { name: 'Show the email' }).click();
  const frame = page.frameLocator('iframe');
  await frame.getByRole('link', { name: 'Unsubscribe' }).click();
  assert.equal(await frame.getByText('As it was').evaluate((text) => getComputedStyle(text).color), 'rgb(0, 90, 0)');
  await look(page, 'dashboard-mail-shown');
  await page.getByRole('link', { name: 'All emails to this recipient' }).click();
  await page.getByRole('heading', { name: mail.to }).waitFor();
  await look(page, 'dashboard-recipient');
  assert.deepEqual([asked, page.context().pages().length], [[], 1]);
});

test('the overview follows by itself', async () => {
  const [id] = await record(stack, notices('unsigned', 1));
  // The provider model reports every mail as delivered. After the bounce, that report would refute it.
  await until(async () => (await stack.intent(id)).delivery === 'delivered', { what: 'the delivery' });
  const bounce = { type: 'Permanent', message: 'Refused.', diagnosticCode: ['smtp; 550 5.7.26 DMARC failed'] };
  await stack.deliver((await stack.intent(id)).providerMessageId, 'email.bounced', { bounce });
  const page = await signedIn();
  const parked = page.getByRole('listitem').filter({ hasText: 'Check the set-up' }).locator('b');
  assert.equal(await parked.innerText(), '1', 'this bounce counts, unlike the one that was sent again and the dead letter');
  await stack.sql("INSERT INTO parking (hash, source, reason, body, body_bytes, first_seen_at, last_seen_at) VALUES (?1, 'queue', 'envelope_unreadable', '', 0, 1, 1)", ['a'.repeat(64)]);
  await until(async () => (await parked.innerText()) === '2', { what: 'the figure to follow' });
});

test('a refresh keeps the recipients of the newest emails, and says when that list is old', async (t) => {
  const page = await signedInAs(t, 'support', { PERSONAL_DATA: 'shown' });
  await settled(stack, await record(stack, notices('newest', 1)));
  await page.reload();
  await record(stack, notices('newer', 1).map((intent) => ({ ...intent, notBefore: LATER })));
  await page.evaluate('refresh()');
  await page.getByText('The newest emails have changed.').waitFor();
  assert.ok(await page.getByText('newest-0@example.org').isVisible());
  await page.locator('#newest').getByRole('link', { name: 'Load the page again' }).click();
  await page.getByText('newer-0@example.org').waitFor();
});

test("a phone's first screen shows emails, and a wide one the filters too", async (t) => {
  const page = await signedInAs(t, 'support', { PERSONAL_DATA: 'shown' });
  await page.goto('/dashboard/mails');
  assert.ok(await page.getByLabel('State').isVisible());
  await page.setViewportSize({ width: 390, height: 664 });
  const { y, height } = await page.getByRole('row').nth(3).boundingBox();
  assert.ok(y + height <= 664, `three emails end at ${y + height} px`);
  await page.getByText('Filters', { exact: true }).click();
  assert.ok(await page.getByLabel('State').isVisible());
});

test('an overview that is left open refreshes only as often as its cost allows', async () => {
  const page = await signedIn();
  await page.clock.install();
  await page.reload();
  await page.evaluate(() => {
    document.querySelector('[data-cost-ms]').dataset.costMs = 50 * 60_000;
    globalThis.refreshes = 0;
    globalThis.fetch = async () => ({ ok: false, number: ++globalThis.refreshes });
  });
  await page.clock.runFor(10 * 60_000);
  assert.equal(await page.evaluate('refreshes'), 4);
  assert.ok(await page.getByText('this page refreshes seldom').isVisible());
  await page.clock.runFor(20 * 60_000);
  assert.equal(await page.evaluate('refreshes'), 5);
});

test('the figures are marked as old while a refresh hangs, and no longer once it has come', async () => {
  const page = await signedIn();
  await page.clock.install();
  await page.reload();
  const held = Promise.withResolvers();
  await page.route('**/dashboard?refresh=true', async (route) => {
    await held.promise;
    await route.continue();
  });
  const notice = page.getByText('These figures are old');
  await page.clock.runFor(11_000);
  assert.ok(await notice.isVisible());
  held.resolve();
  await notice.waitFor({ state: 'hidden' });
});

test('an outage is on the overview at once, and leads to its mails and to their next try', async () => {
  const page = await signedIn();
  await stack.faults.provider([{ kind: 'service_unavailable', match: { to: 'outage' }, count: -1 }]);
  const ids = await record(stack, notices('outage', 3));
  const outage = page.locator('section').filter({ has: page.getByRole('heading', { name: 'The provider fails' }) });
  await outage.getByRole('link', { name: '3 emails' }).waitFor();
  await look(page, 'dashboard-outage');
  await outage.getByRole('link', { name: '3 emails' }).click();
  for (const id of ids) await page.getByRole('link', { name: id }).waitFor();
  await stack.provider.clearFaults();
  await page.goBack();
  await outage.getByRole('link', { name: 'Try the emails now' }).click();
  await page.getByRole('button', { name: 'Try failed emails now' }).click();
  await page.getByRole('status').waitFor();
  await stack.tick();
  await settled(stack, ids);
  await assertSentOnce(stack, ids);
});

test('nobody gets in without a token, and no other site sends an order', async () => {
  const { workerUrl } = stack.settings;
  const get = await fetch(`${workerUrl}/dashboard/unknown`);
  assert.equal(get.status, 401);
  assert.match(get.headers.get('content-security-policy'), /script-src 'self'/);
  const enter = (token) => fetch(`${workerUrl}/dashboard/sign-in`, { method: 'POST', body: new URLSearchParams({ token }), redirect: 'manual' });
  assert.equal((await enter(stack.secrets.producerToken)).status, 401);
  const entered = await enter(stack.secrets.operatorToken);
  const set = entered.headers.get('set-cookie');
  assert.match(set, /HttpOnly; SameSite=Lax/);
  const cookie = set.split(';')[0];
  const id = mails.waiting[2];
  const forged = await fetch(`${workerUrl}/dashboard/cancel`, { method: 'POST', headers: { cookie }, body: new URLSearchParams({ id }) });
  assert.equal(forged.status, 403);
  assert.equal((await stack.intent(id)).status, 'pending');
  const changed = cookie.replace(/.$/, (last) => (last === 'A' ? 'B' : 'A'));
  assert.equal((await fetch(`${workerUrl}/dashboard`, { headers: { cookie: changed } })).status, 401);
});
