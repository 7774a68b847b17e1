// The dashboard in a real browser: signed in by a token, every page, and an order given without a script.
import assert from 'node:assert/strict';
import { before, test } from 'node:test';
import { assertSentOnce, notices, record, settled } from '../e2e/checks.mjs';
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
  const later = (intent) => ({ ...intent, notBefore: '2099-01-01T00:00:00Z' });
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
async function signedIn(script = true) {
  const page = await pages.visit('/dashboard', { baseURL: stack.settings.workerUrl, script });
  await page.getByLabel('Operator token').fill(stack.secrets.operatorToken);
  await page.getByRole('button', { name: 'Sign in' }).click();
  await page.getByRole('heading', { name: 'Overview' }).waitFor();
  return page;
}

const PAGES = () => [
  ['overview', '/dashboard'],
  ['mails', '/dashboard/mails'],
  ['unreached', '/dashboard/mails?which=unreached'],
  ['unknown', '/dashboard/unknown'],
  ['dead-letters', '/dashboard/dead_letters'],
  ['parking', '/dashboard/parking'],
  ['undelivered', '/dashboard/undelivered'],
  ['pauses', '/dashboard/pauses'],
  ['suppressions', '/dashboard/suppressions'],
  ['days', '/dashboard/reconciliation'],
  ['audit', '/dashboard/audit'],
  ['mail', `/dashboard/mail/${mails.sent[0]}`],
  ['mail-unknown', `/dashboard/mail/${mails.unknown}`],
  ['order', `/dashboard/resolve?id=${mails.unknown}`],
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
    const [find, out] = [await box('Find'), await box('Sign out')];
    assert.equal(out.y, find.y, `${width}: one line`);
    assert.ok(out.x - find.x - find.width < 32, `${width}: side by side`);
  }
  const links = await page.getByRole('navigation').getByRole('link').evaluateAll((all) => all.map((link) => link.offsetTop));
  assert.equal(new Set(links).size, 1, 'the menu is one line');
  await page.getByRole('button', { name: 'Sign out' }).click();
  const token = await page.getByLabel('Operator token').boundingBox();
  assert.ok((await box('Sign in')).y - token.y - token.height >= 8);
  await look(page, 'dashboard-sign-in');
});

test('an order is tried, shown and then done, without a script', async () => {
  const page = await signedIn(false);
  const [id] = mails.waiting;
  await page.getByLabel('Find a mail by its id').fill('who@example.com');
  await page.getByRole('button', { name: 'Find' }).click();
  assert.doesNotMatch(page.url(), /who/, 'no address gets into a URL');
  await page.getByLabel('Find a mail by its id').fill(id);
  await page.getByRole('button', { name: 'Find' }).click();
  await page.getByRole('link', { name: 'Cancel' }).click();
  await page.getByRole('button', { name: 'Try it' }).click();
  await page.getByText('Nothing has been changed yet').waitFor();
  assert.equal((await stack.intent(id)).status, 'pending');
  await page.getByRole('button', { name: 'Do it' }).click();
  await page.getByText('Done.').waitFor();
  assert.equal((await stack.intent(id)).cause, 'canceled_by_operator');
});

test('what stands beside a list is about that list, and what stands beside an entry about that entry', async () => {
  const page = await signedIn(false);
  const address = 'twice@example.com';
  const { recipientHash } = (await order('/v1/suppressions', { address, reason: 'complained' })).body;
  await order('/v1/suppressions', { address, family: 'announcement', reason: 'unsubscribed' });
  await page.goto('/dashboard/suppressions');
  await page.getByRole('row').filter({ hasText: recipientHash }).filter({ hasText: 'announcement' }).getByRole('link', { name: 'Lift' }).click();
  await page.getByRole('button', { name: 'Try it' }).click();
  await page.getByRole('button', { name: 'Do it' }).click();
  await page.getByText('Done.').waitFor();
  const left = await stack.sql('SELECT family FROM suppressions WHERE recipient_hash = ?1 AND lifted_at IS NULL', [recipientHash]);
  assert.deepEqual(left.map(({ family }) => family), ['*'], 'the complaint stands');

  await page.goto('/dashboard/dead_letters?class=recipient');
  await page.getByRole('link', { name: 'Cancel all that match' }).click();
  await page.getByLabel('Note').fill('nobody needs them');
  await page.getByRole('button', { name: 'Try it' }).click();
  const purged = page.locator('dl div').filter({ hasText: 'Purged' });
  assert.match(await purged.innerText(), /0/, 'neither what waits nor dead letters of the other class');
});

test('who has signed out is out, whoever kept the cookie', async () => {
  const page = await signedIn(false);
  const [{ name, value }] = await page.context().cookies();
  const look = () => fetch(`${stack.settings.workerUrl}/dashboard/audit`, { headers: { cookie: `${name}=${value}` } });
  assert.equal((await look()).status, 200);
  await page.getByRole('button', { name: 'Sign out' }).click();
  await page.getByLabel('Operator token').waitFor();
  assert.equal((await look()).status, 401);
});

test('who a mail is for is shown on demand, and written down', async () => {
  const page = await signedIn();
  await page.goto(`/dashboard/mail/${mails.waiting[1]}`);
  await page.getByRole('link', { name: 'Reveal' }).click();
  await page.getByLabel('Note').fill('the recipient called');
  await page.getByRole('button', { name: 'Show it' }).click();
  await page.getByText('@example').waitFor();
  await page.goto('/dashboard/audit');
  await page.getByText('the recipient called').waitFor();
});

test('whoever misses a mail is found by their address, which no page repeats', async () => {
  const page = await signedIn();
  await page.goto('/dashboard/mails');
  await page.getByRole('link', { name: "Look for a person's mails" }).click();
  const { to } = notices('seen', 9)[0];
  await page.getByLabel('Address').fill(to.email ?? to);
  await page.getByRole('button', { name: 'Show it' }).click();
  await page.getByRole('link', { name: mails.sent[0] }).waitFor();
  await look(page, 'dashboard-recipient');
  assert.doesNotMatch((await page.content()) + page.url(), /@example|%40/);
});

test('the overview follows by itself', async () => {
  const page = await signedIn();
  const parked = page.getByRole('listitem').filter({ hasText: 'Unreadable' }).locator('b');
  assert.equal(await parked.innerText(), '0', 'the dead letter has a figure of its own');
  await stack.sql("INSERT INTO parking (hash, source, reason, body, body_bytes, first_seen_at, last_seen_at) VALUES (?1, 'queue', 'envelope_unreadable', '', 0, 1, 1)", ['a'.repeat(64)]);
  await until(async () => (await parked.innerText()) === '1', { what: 'the figure to follow' });
});

test('an outage is on the overview at once, and leads to its mails and to their next try', async () => {
  const page = await signedIn();
  await stack.faults.provider([{ kind: 'service_unavailable', match: { to: 'outage' }, count: -1 }]);
  const ids = await record(stack, notices('outage', 3));
  const outage = page.locator('section').filter({ has: page.getByRole('heading', { name: 'The provider fails' }) });
  await outage.getByRole('link', { name: '3 mails' }).waitFor();
  await look(page, 'dashboard-outage');
  await outage.getByRole('link', { name: '3 mails' }).click();
  for (const id of ids) await page.getByRole('link', { name: id }).waitFor();
  await stack.provider.clearFaults();
  await page.goBack();
  await outage.getByRole('link', { name: 'Try now' }).click();
  await page.getByRole('button', { name: 'Try it' }).click();
  await page.getByRole('button', { name: 'Do it' }).click();
  await page.getByText('Done.').waitFor();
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
  assert.match(set, /HttpOnly; SameSite=Strict/);
  const cookie = set.split(';')[0];
  const id = mails.waiting[2];
  const forged = await fetch(`${workerUrl}/dashboard/cancel`, { method: 'POST', headers: { cookie }, body: new URLSearchParams({ id }) });
  assert.equal(forged.status, 403);
  assert.equal((await stack.intent(id)).status, 'pending');
  const changed = cookie.replace(/.$/, (last) => (last === 'A' ? 'B' : 'A'));
  assert.equal((await fetch(`${workerUrl}/dashboard`, { headers: { cookie: changed } })).status, 401);
});
