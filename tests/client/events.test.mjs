// Tests the two ways in which an app receives events about its mails: `verifyEvent` validates a webhook request, and
// `events()` pages through the feed at `GET /v1/events`. The requests are signed by the library of Svix, whose
// signature format Sealpost uses.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { test } from 'node:test';
import { Webhook } from 'svix';
import { client, against as clientWithResponses, problem, answer as response } from './hand.mjs';

const NOW_MS = Date.parse('2026-12-17T09:00:00Z');
const EVENT = { id: 'evt_1', type: 'email.sent', data: { email_id: 'ntc_1', subject: 'Grüße 💌' } };
const [SECRET, OTHER_SECRET] = [32, 25].map((bytes) => `whsec_${randomBytes(bytes).toString('base64')}`);

/** Builds a webhook request whose `body` was signed `ageS` seconds ago. `sent` replaces the body after signing. */
function signedRequest({ secrets = [SECRET], ageS = 0, body = JSON.stringify(EVENT), sent = body, headers } = {}) {
  const signedAt = new Date(NOW_MS - ageS * 1_000);
  const signature = secrets.map((secret) => new Webhook(secret).sign('evt_1', signedAt, body)).join(' ');
  const signedHeaders = { 'svix-id': 'evt_1', 'svix-timestamp': String(signedAt / 1_000), 'svix-signature': signature };
  return new Request('http://127.0.0.1/', { method: 'POST', headers: { ...signedHeaders, ...headers }, body: sent });
}

test('an event is accepted if any signature matches any secret and its timestamp is within five minutes', async (context) => {
  context.mock.timers.enable({ apis: ['Date'], now: NOW_MS });
  for (const { options, appSecret } of [
    { options: {}, appSecret: SECRET },
    { options: { secrets: [OTHER_SECRET, SECRET] }, appSecret: SECRET },
    { options: {}, appSecret: [OTHER_SECRET, SECRET] },
    { options: { secrets: [OTHER_SECRET] }, appSecret: `${SECRET}, ${OTHER_SECRET}\n` },
    { options: { ageS: 300 }, appSecret: SECRET },
    { options: { ageS: -300 }, appSecret: SECRET },
  ]) {
    assert.deepEqual(await client.verifyEvent(signedRequest(options), appSecret), EVENT);
  }
});

test('a missing event id is read from the header, and forwarded Resend events need an option', async (context) => {
  context.mock.timers.enable({ apis: ['Date'], now: NOW_MS });
  const { id: _, ...eventWithoutId } = EVENT;
  const id = signedRequest().headers.get('svix-id');
  const contact = { type: 'contact.created', data: { email: 'ada@example.org' } };
  assert.deepEqual(await client.verifyEvent(signedRequest({ body: JSON.stringify(eventWithoutId) }), SECRET), {
    id,
    ...eventWithoutId,
  });
  assert.deepEqual(
    await client.verifyEvent(signedRequest({ body: JSON.stringify(contact) }), SECRET, { forwarded: true }),
    {
      id,
      ...contact,
      forwarded: true,
    },
  );
});

test('an invalid request is rejected with a code that names the reason', async (context) => {
  context.mock.timers.enable({ apis: ['Date'], now: NOW_MS });
  const validSignature = signedRequest().headers.get('svix-signature');
  const withSignature = (signature) => ({ headers: { 'svix-signature': signature } });
  const casesByErrorCode = {
    headers_missing: ['id', 'timestamp', 'signature'].map((name) => ({ headers: { [`svix-${name}`]: '' } })),
    signature_invalid: [
      { secrets: [OTHER_SECRET] },
      { sent: `${JSON.stringify(EVENT)} ` },
      { headers: { 'svix-id': 'evt_2' } },
      { ageS: 600, headers: { 'svix-timestamp': String(NOW_MS / 1_000) } },
      ...['v1,', validSignature.slice(0, -1), `${validSignature}A`, validSignature.replace('v1', 'v2')].map(
        withSignature,
      ),
    ],
    timestamp_invalid: [{ ageS: 301 }, { ageS: -301 }],
    body_invalid: ['', 'null', '{"type":"contact.created","data":{}}'].map((body) => ({ body })),
  };
  for (const [code, cases] of Object.entries(casesByErrorCode)) {
    for (const options of cases)
      await assert.rejects(
        client.verifyEvent(signedRequest(options), SECRET),
        { name: 'EventError', code },
        JSON.stringify(options),
      );
  }
});

test('a malformed secret or an already read body throws a TypeError that does not reveal the secret', async () => {
  for (const secret of [undefined, '', [], 'whsec_', `shop:${SECRET}`, `${SECRET}!`]) {
    await assert.rejects(client.verifyEvent(signedRequest(), secret), {
      name: 'TypeError',
      // The base64 secret ends in "=", so a message without "=" does not quote it.
      message: /^verifyEvent needs the secret [^=]*$/,
    });
  }
  const consumedRequest = signedRequest();
  await consumedRequest.text();
  await assert.rejects(client.verifyEvent(consumedRequest, SECRET), { name: 'TypeError', message: /body is unread/ });
});

const page = ({ ids, next, hasMore }) => response(200, { items: ids.map((id) => ({ id })), next, hasMore });

test('the feed continues past an empty page, never skips an unhandled event, and reports an expired cursor', async () => {
  const firstPage = page({ ids: ['a', 'b'], next: '2', hasMore: true });
  const { sealpost, seen: requests } = clientWithResponses([
    firstPage,
    firstPage,
    page({ ids: [], next: '7', hasMore: true }),
    page({ ids: ['c'], next: '9', hasMore: false }),
    problem(410, 'cursor_expired'),
  ]);
  const feed = sealpost.events({ after: '0', limit: 2 });
  // Stopping within a page must not advance the cursor, so the next loop fetches the first page again.
  for await (const { id } of feed) if (id === 'b') break;
  assert.equal(feed.cursor, '0');

  const handled = [];
  for await (const { id } of feed) handled.push(`${id} after ${feed.cursor}`);
  assert.deepEqual([handled, feed.cursor], [['a after 0', 'b after 0', 'c after 7'], '9']);

  await assert.rejects(Array.fromAsync(feed), { name: 'SealpostError', status: 410, code: 'cursor_expired' });
  assert.deepEqual(
    requests.map(({ url }) => url),
    ['0', '0', '2', '7', '9'].map((after) => `https://mail.example.com/v1/events?after=${after}&limit=2`),
  );
});
