// The example app as it is deployed: it reaches the Worker by the service binding, and shows the managers' pages to nobody.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { until } from '../e2e/harness.mjs';
import { pages, startBuiltApp } from './browser.mjs';

let app;
before(async () => {
  app = await startBuiltApp(pages.stack, 'production');
});
after(() => app?.stop());

const send = (path, fields, headers) => pages.send(path, fields, { app, headers });

test('a form goes through the service binding', async () => {
  const answer = await send('/demo', { id: 'by-the-binding', name: 'Ada', email: 'ada@binding.example' });
  assert.deepEqual([answer.status, answer.headers.get('location')], [302, '/demo/thanks']);
  await until(async () => (await pages.mailsTo('ada@binding.example')).length > 0, { what: 'the mail went out' });
});

test('without a sign-in, nobody sees or does what is for managers', async () => {
  for (const path of ['/invitations', '/applications', '/mails', '/invitations.data', '/applications.data?_routes=routes%2Fapplications', '/mails.data', '/status?ids=ntc_12345678', '/news']) {
    const answer = await fetch(app.url + path);
    assert.equal(answer.status, 403, path);
    assert.ok(!(await answer.text()).includes('@'), path);
  }
  const colleagues = 'eve@binding.example';
  for (const path of ['/invitations', '/invitations.data']) assert.equal((await send(path, { inviterName: 'Eve', colleagues })).status, 403, path);
  assert.deepEqual(await pages.stack.sql('SELECT id FROM invitations WHERE email = ?1', [colleagues]), []);
});

test('a visitor who sends many forms has to wait, and another one does not', async () => {
  const from = async (visitor) => (await send('/apply', { id: 'short' }, { 'cf-connecting-ip': visitor })).status;
  // The limit is 20 in a minute; the minute may end once meanwhile. A customer has whole networks of IPv6 addresses.
  for (const visitor of [() => '192.0.2.1', (count) => `2001:db8:1:${count.toString(16)}::1`]) {
    const answers = new Set();
    for (let count = 0; count < 41 && !answers.has(429); count += 1) answers.add(await from(visitor(count)));
    assert.deepEqual(answers, new Set([422, 429]));
  }
  assert.equal(await from('192.0.2.2'), 422);
  assert.equal(await from('2001:db8:2::1'), 422);
});

test('a form that is too long is not read to its end, and its page says so', async () => {
  const answer = await send('/apply', { id: 'much-too-long', message: 'x'.repeat(70_000) });
  assert.equal(answer.status, 413);
  assert.match(await answer.text(), /more than we can take in/);
});
