// Runs the manual's examples with the test client. manual.test.mjs copies this file into a new project, where it has
// written each page's modules as PAGE-0.js, PAGE-1.js and so on, and all code blocks as blocks.json.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { beforeEach, test } from 'node:test';
import { createTestClient } from 'sealpost/testing';

const HOUR = 3_600_000;
const START = Date.parse('2027-03-01T09:00:00Z');
const CHANGED = { status: 409, code: 'key_known_with_other_meaning' };
const email = 'ada@example.com';

const exampleOf = (page, index = 0) => import(`./${page}-${index}.js`);
const atHour = (hours) => new Date(START + hours * HOUR);

let sealpost;
beforeEach(async () => {
  sealpost = await createTestClient({ now: new Date(START) });
});

test('each attempt gets its sign-in code once, up to the limit, and a suppressed address gets none', async () => {
  const { sendSignInCode } = await exampleOf('guide/sign-in');
  const send = (id, to = email) => sendSignInCode(sealpost, { id, email: to, code: '482913' });
  assert.deepEqual([await send('a'), await send('a')], ['Check your inbox.', 'Check your inbox.']);
  assert.equal(sealpost.mails.length, 1);
  assert.match(sealpost.mails[0].text, /482913/);
  for (const id of 'bcdefghij') await send(id);
  assert.match(await send('k'), /Too many codes/);

  await send('l', 'bo@example.com');
  await sealpost.report(sealpost.mails.at(-1), 'email.bounced');
  assert.match(await send('m', 'bo@example.com'), /cannot/);
  assert.equal(sealpost.mails.length, 11);
});

test('a sign-in link goes out once, and not after its expiry or as the eleventh of an hour', async () => {
  const { sendSignInLink } = await exampleOf('guide/sign-in', 1);
  const url = 'https://app.example/sign-in?token=abc';
  const send = (id, expiresAt = atHour(0.25)) => sendSignInLink(sealpost, { id, email, url, expiresAt });
  assert.deepEqual([await send('a'), await send('a')], ['Check your inbox.', 'Check your inbox.']);
  assert.match(await send('expired', atHour(-1)), /cannot/);
  assert.deepEqual(
    sealpost.mails.map(({ family, to, links }) => [family, to, links]),
    [['account', [email], [url]]],
  );
  for (const id of 'bcdefghij') await send(id);
  assert.match(await send('k'), /cannot/);
  assert.equal(sealpost.mails.length, 10);
});

test('a newsletter that is started again reaches everybody once, and its link unsubscribes', async () => {
  const { sendNewsletter } = await exampleOf('guide/newsletters');
  const readers = Array.from({ length: 101 }, (_, id) => ({ id, email: `reader-${id}@example.com` }));
  const send = (number, list) => sendNewsletter(sealpost, { number, subject: 'News', html: '<p>Hello</p>' }, list);
  await send(1, readers.slice(0, 1));
  await send(1, readers);
  assert.deepEqual(sealpost.mails.flatMap(({ to }) => to).sort(), readers.map((reader) => reader.email).sort());

  const [{ family, links, headers }] = sealpost.mails;
  assert.deepEqual([family, headers['List-Unsubscribe']], ['mailing', `<${links[0]}>`]);
  await sealpost.fetch(links[0], { method: 'POST', body: new URLSearchParams('List-Unsubscribe=One-Click') });
  await send(2, readers.slice(0, 2));
  await assert.rejects(
    send(3, [readers[1], { id: 2, email: 'nobody' }]),
    ({ errors }) => errors[0].path === '/intents/1/to',
  );
  assert.deepEqual(
    sealpost.mails.slice(readers.length).map(({ to }) => to),
    [[readers[1].email]],
  );
});

test('a replaced notice goes out once, and again only if it changes after that', async () => {
  const { announceDelivery } = await exampleOf('idempotency', 1);
  const announce = (day) => announceDelivery(sealpost, { id: 7, email }, `2027-03-0${day}`);
  for (const day of [2, 3, 3]) await announce(day);
  await sealpost.advance(48 * HOUR);
  for (const day of [3, 4]) await announce(day);
  await sealpost.advance(24 * HOUR);
  assert.deepEqual(
    sealpost.mails.map(({ subject }) => subject),
    ['Order 7 arrives on 2027-03-03', 'Order 7 arrives on 2027-03-04'],
  );
});

test('a repeated shipping notice is a duplicate, and a changed one is refused', async () => {
  const { sendShippingNotice } = await exampleOf('idempotency');
  const first = await sendShippingNotice(sealpost, { id: 7, email });
  const { id, duplicate, duplicateOf } = await sendShippingNotice(sealpost, { id: 7, email });
  assert.deepEqual([id, duplicate, duplicateOf], [first.id, true, 'key']);
  await assert.rejects(sendShippingNotice(sealpost, { id: 7, email: 'bo@example.com' }), CHANGED);
  assert.equal(sealpost.mails.length, 1);
});

test('a React component arrives once, as HTML and text', async () => {
  const { sendShipped } = await exampleOf('react-email');
  const order = { id: 7, name: 'Ada & Bo', email, trackingUrl: 'https://post.example/?a=1&b=2' };
  await sendShipped(sealpost, order);
  await sendShipped(sealpost, order);
  await assert.rejects(sendShipped(sealpost, { ...order, name: 'Ada' }), CHANGED);
  const [{ html, text, links }, ...others] = sealpost.mails;
  assert.match(html, /Ada &amp; Bo/);
  assert.match(text, /^Hello Ada & Bo, your order is on its way\./);
  assert.deepEqual([links, others], [[order.trackingUrl], []]);
});

test('React leaves the placeholder of the unsubscribe link intact', async () => {
  const { sendShipped } = await exampleOf('react-email');
  const asMailing = { send: (mail) => sealpost.send({ ...mail, family: 'mailing' }) };
  await sendShipped(asMailing, { id: 7, name: 'Ada', email, trackingUrl: '{{{UNSUBSCRIBE_URL}}}' });
  const [{ html, text, headers }] = sealpost.mails;
  for (const part of [html, text]) assert.ok(part.includes(headers['List-Unsubscribe'].slice(1, -1)), part);
});

test('an attachment arrives with its bytes, and other bytes under its key are refused', async () => {
  const { sendInvoice } = await exampleOf('attachments');
  const pdf = Uint8Array.of(37, 80, 68, 70, 0, 255);
  await sendInvoice(sealpost, { number: 42, email }, pdf);
  await assert.rejects(sendInvoice(sealpost, { number: 42, email }, pdf.slice(1)), CHANGED);
  const files = sealpost.mails.flatMap(({ attachments }) => attachments);
  assert.deepEqual(
    files.map(({ filename, content }) => [filename, ...content]),
    [['invoice-42.pdf', ...pdf]],
  );
});

for (const page of ['api', 'attachments', 'idempotency', 'messages', 'scheduling', 'sign-in'])
  test(`the JSON request of ${page}.md sends its mail`, async () => {
    const blocks = JSON.parse(readFileSync('blocks.json', 'utf8')).filter((block) => block.page === page);
    const [body] = blocks.flatMap(({ text }) => text.match(/\{"intents": \[\{\s+"family".*\}\]\}/s) ?? []);
    const headers = { authorization: `Bearer ${sealpost.token}`, 'content-type': 'application/json' };
    const response = await sealpost.fetch('https://sealpost/v1/intents', { method: 'POST', headers, body });
    assert.equal(response.status, 202, await response.text());
    await sealpost.advance(HOUR);
    assert.deepEqual(
      sealpost.mails.map(({ to }) => to),
      [[email]],
    );
  });
