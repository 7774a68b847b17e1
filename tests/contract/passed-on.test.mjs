// The Worker can forward requests for other parts of Resend's API, such as contacts, to Resend. This tests the
// forwarding in workerd, with Resend's SDK as the caller and a local server in place of Resend.
// tests/paths/resend_proxy.rs tests which requests are forwarded.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { test } from 'node:test';
import { Resend } from 'resend';
import { bodyOf, serve } from '../../npm/local/serve.ts';
import { stack } from './stack.mjs';

const RESPONSES_BY_METHOD = {
  POST: { status: 201, body: '{"id":"1"}' },
  GET: { status: 404, body: '{"statusCode":404,"name":"not_found","message":"Nein, größer"}' },
  DELETE: { status: 204 },
};

test('contact requests are forwarded to Resend, and its responses are returned to the app', async (context) => {
  const forwarded = [];
  const mockResend = await serve('127.0.0.1:0', async (request, response) => {
    const { authorization, 'content-type': type, 'user-agent': agent } = request.headers;
    const { method, url } = request;
    const requestBody = String(await bodyOf(request));
    forwarded.push({ method, url, body: requestBody, type, authorization, agent: agent.split('/')[0] });
    const { status, body } = RESPONSES_BY_METHOD[method];
    response.writeHead(status, { 'content-type': 'application/json', 'ratelimit-remaining': '9' }).end(body);
  });
  context.after(() => mockResend.close());
  // The app "shop", whose token is also "shop", may use Resend's contacts.
  const tokens = `shop:${createHash('sha256').update('shop').digest('hex')}`;
  await stack.configure({
    PROVIDER_URL: mockResend.url,
    RESEND_ACCOUNT_KEY: 're_account',
    PRODUCER_TOKENS: tokens,
    PRODUCER_RULES: 'shop: resend=contacts',
  });
  context.after(() => stack.configure({}));

  const { contacts } = new Resend('shop', { baseUrl: stack.settings.workerUrl });
  const created = await contacts.create({ email: 'ada+1@example.org', firstName: 'Äda' });
  assert.deepEqual([created.data, created.headers['ratelimit-remaining']], [{ id: '1' }, '9']);
  assert.deepEqual((await contacts.get({ email: 'eve@example.org' })).error, {
    statusCode: 404,
    name: 'not_found',
    message: 'Nein, größer',
  });
  const removed = await fetch(`${stack.settings.workerUrl}/contacts/1?a=%20`, {
    method: 'DELETE',
    headers: { authorization: 'Bearer shop' },
  });
  assert.equal(removed.status, 204);
  // Resend must see the account's key and Sealpost's user agent, and not the app's token.
  const identity = { authorization: 'Bearer re_account', agent: 'sealpost' };
  assert.deepEqual(forwarded, [
    {
      method: 'POST',
      url: '/contacts',
      body: '{"email":"ada+1@example.org","first_name":"Äda"}',
      type: 'application/json',
      ...identity,
    },
    { method: 'GET', url: '/contacts/eve@example.org', body: '', type: 'application/json', ...identity },
    { method: 'DELETE', url: '/contacts/1?a=%20', body: '', type: undefined, ...identity },
  ]);
});
