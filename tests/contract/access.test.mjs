// Tests dashboard sign-in through Cloudflare Access (docs/team.md). Access adds a signed JWT to each request, and the
// Worker verifies it with the public keys at the team's domain. Here the library jose creates the tokens, and a local
// server publishes the keys.
import assert from 'node:assert/strict';
import { createHash, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { after, before, beforeEach, describe, test } from 'node:test';
import { base64url, decodeJwt, exportJWK, exportSPKI, generateKeyPair, SignJWT, UnsecuredJWT } from 'jose';
import { request } from '../e2e/control.mjs';
import { isObject, stack } from './stack.mjs';
import { mailed, notice, operator, received, signed, somebody } from './steps.mjs';

const JWT_HEADER = 'cf-access-jwt-assertion';
const KEYS_PATH = '/cdn-cgi/access/certs';
const AUDIENCE = '4714c1358e65fe4b408ad6d432a5f878f08194bdb4752441fd56faefa9b2b6f2';
const RULES = 'ada@acme.example: role=admin; vic@acme.example: role=viewer; @acme.example: role=support';
const FORM_HEADERS = { 'content-type': 'application/x-www-form-urlencoded' };

/** A page for each role that no lower role may open. */
const PAGES = { viewer: '/dashboard/rates', support: '/dashboard/suppressions', admin: '/dashboard/audit' };

async function keyPair(kid) {
  const pair = await generateKeyPair('RS256');
  return { ...pair, kid, jwk: { ...(await exportJWK(pair.publicKey)), kid, alg: 'RS256', use: 'sig' } };
}

const inHours = (hours) => Math.floor(Date.now() / 1_000) + hours * 3_600;
const encodeJson = (value) => base64url.encode(JSON.stringify(value));
const fieldOf = (page, name) => page.body.match(new RegExp(`name="${name}" value="([^"]*)"`))[1];

describe('Cloudflare Access', () => {
  // Key pairs: the published one, its successor, and an unpublished one that reuses the key id of `currentKey`.
  let currentKey, nextKey, foreignKey;
  let issuer;
  /** Responds to a request for the team's public keys. Tests replace it to rotate keys or to inject failures. */
  let respondWithKeys;
  const publish = (...pairs) => {
    respondWithKeys = (response) =>
      response
        .writeHead(200, { 'content-type': 'application/json' })
        .end(JSON.stringify({ keys: pairs.map(({ jwk }) => jwk) }));
  };
  /** The paths requested from the key server during the current test. */
  const requestedPaths = [];
  const keyServer = createServer(({ url }, response) => {
    requestedPaths.push(url);
    if (url === KEYS_PATH) respondWithKeys(response);
    else response.writeHead(404).end();
  });

  before(async () => {
    [currentKey, nextKey, foreignKey] = await Promise.all(['current', 'next', 'current'].map(keyPair));
    await once(keyServer.listen(0, '127.0.0.1'), 'listening');
    issuer = `http://127.0.0.1:${keyServer.address().port}`;
    await stack.configure({ ACCESS_TEAM_DOMAIN: issuer, ACCESS_AUDIENCE: AUDIENCE, OPERATOR_RULES: RULES });
  });
  beforeEach(() => {
    publish(currentKey);
    requestedPaths.length = 0;
  });
  after(async () => {
    await stack.configure({});
    keyServer.closeAllConnections();
    keyServer.close();
  });

  /** Returns the JWT claims of an admin. */
  const claims = (overrides) => ({
    aud: [AUDIENCE],
    email: 'ada@acme.example',
    exp: inHours(1),
    iat: inHours(-1),
    nbf: inHours(-1),
    iss: issuer,
    type: 'app',
    sub: randomUUID(),
    ...overrides,
  });
  const signToken = (overrides, { kid, privateKey } = currentKey, header = {}) =>
    new SignJWT(claims(overrides)).setProtectedHeader({ alg: 'RS256', kid, ...header }).sign(privateKey);

  const open = (path, jwt, headers = {}) =>
    request(stack.settings.workerUrl + path, { headers: { [JWT_HEADER]: jwt, ...headers } });
  const post = (path, jwt, fields) =>
    request(stack.settings.workerUrl + path, {
      method: 'POST',
      headers: { [JWT_HEADER]: jwt, ...FORM_HEADERS },
      body: String(new URLSearchParams(fields)),
    });
  const statusWith = async (jwt) => (await open(PAGES.viewer, jwt)).status;

  async function assertRefused(jwt, status, pattern, what) {
    const page = await open(PAGES.viewer, jwt);
    assert.deepEqual([page.status, page.headers.get('set-cookie')], [status, null], what);
    assert.match(page.body, pattern, what);
    assert.doesNotMatch(page.body, /formWord/, what);
  }

  test('a person has the role of their address, or else of their domain', async () => {
    // Each row has the expected status of each role's page.
    for (const { email, viewer, support, admin } of [
      { email: 'ada@acme.example', viewer: 200, support: 200, admin: 200 },
      { email: 'Ada@ACME.example', viewer: 200, support: 200, admin: 200 },
      { email: 'bo@acme.example', viewer: 200, support: 200, admin: 403 },
      { email: 'vic@acme.example', viewer: 200, support: 403, admin: 403 },
    ]) {
      const jwt = await signToken({ email });
      const pages = await Promise.all(Object.values(PAGES).map((path) => open(path, jwt)));
      assert.deepEqual(
        pages.map(({ status }) => status),
        [viewer, support, admin],
        email,
      );
      assert.deepEqual(
        pages.flatMap(({ headers }) => headers.getSetCookie()),
        [],
        'no session outlives the token',
      );
    }
    for (const aud of [AUDIENCE, ['another', AUDIENCE]]) assert.equal(await statusWith(await signToken({ aud })), 200);
  });

  test('a person without a rule gets a 403 page that mentions OPERATOR_RULES', async () => {
    for (const email of [
      'eve@other.example',
      'eve@sub.acme.example',
      'eve@notacme.example',
      'ada@acme.example.org',
      'acme.example',
    ]) {
      await assertRefused(await signToken({ email }), 403, /no role here.*OPERATOR_RULES/, email);
    }
  });

  test('a form is accepted only from the person who opened it, and the operator log names that person', async () => {
    const ada = await signToken({ email: 'Ada@acme.example' });
    const bo = await signToken({ email: 'bo@acme.example' });
    const address = somebody('access');
    const countSuppressions = async () =>
      (await operator('/v1/suppressions/look-up', { address })).body.entries.filter(({ inForce }) => inForce).length;
    /** Posts a form once to get its confirmation page, and returns the fields that carry out the operation. */
    const confirmationFields = async (path, jwt) => {
      const fields = { address, formWord: fieldOf(await open(PAGES.viewer, jwt), 'formWord') };
      return { ...fields, confirm: fieldOf(await post(path, jwt, fields), 'confirm') };
    };

    const suppressFields = await confirmationFields('/dashboard/suppress', ada);
    // Access also adds its header to cross-site posts, so the Worker must check the CSRF token (`formWord`).
    for (const formWord of ['', fieldOf(await open(PAGES.viewer, bo), 'formWord')])
      assert.equal((await post('/dashboard/suppress', ada, { ...suppressFields, formWord })).status, 403);
    assert.equal(await countSuppressions(), 0);
    // Access may renew the token while a page is open.
    assert.equal((await post('/dashboard/suppress', await signToken(), suppressFields)).status, 200);
    assert.equal(await countSuppressions(), 1);
    const lifted = await post(
      '/dashboard/lift_suppression',
      bo,
      await confirmationFields('/dashboard/lift_suppression', bo),
    );
    assert.equal(lifted.status, 200);
    assert.equal(await countSuppressions(), 0);

    const { items } = (await operator('/v1/audit?first=newest&limit=20')).body;
    const actionsByPeople = items
      .filter((line) => line.operator.includes('@'))
      .map((line) => `${line.operator} ${line.action}`);
    assert.deepEqual(actionsByPeople, ['bo@acme.example suppression_lifted', 'ada@acme.example recipient_suppressed']);
  });

  // The next two tests do not depend on the database, so they are not repeated on the Durable Object.
  if (!isObject)
    test('a forged, expired or foreign token signs nobody in', async () => {
      const [header, payload, signature] = (await signToken({ email: 'vic@acme.example' })).split('.');
      const withSecret = (secret) =>
        new SignJWT(claims()).setProtectedHeader({ alg: 'HS256', kid: currentKey.kid }).sign(secret);
      const tokens = {
        'another key with the same kid': signToken({}, foreignKey),
        'a key that the token brings': signToken({}, foreignKey, { jwk: foreignKey.jwk, jku: `${issuer}/other-keys` }),
        'no kid': signToken({}, { ...currentKey, kid: undefined }),
        'a changed payload': `${header}.${encodeJson({ ...decodeJwt(`${header}.${payload}.`), email: 'ada@acme.example' })}.${signature}`,
        'no signature': `${header}.${payload}.`,
        'a signature of zeros': `${header}.${payload}.${base64url.encode(new Uint8Array(256))}`,
        'a signature above the modulus': `${header}.${payload}.${base64url.encode(new Uint8Array(256).fill(255))}`,
        'alg none': new UnsecuredJWT(claims()).encode(),
        'alg none with a kid and a signature': `${encodeJson({ alg: 'none', kid: currentKey.kid })}.${payload}.${signature}`,
        'HS256 with the public key in PEM': withSecret(Buffer.from(await exportSPKI(currentKey.publicKey))),
        'HS256 with the modulus': withSecret(base64url.decode(currentKey.jwk.n)),
        expired: signToken({ exp: inHours(-1) }),
        'no end': signToken({ exp: undefined }),
        'not yet valid': signToken({ nbf: inHours(1), exp: inHours(2) }),
        'another audience': signToken({ aud: [`${AUDIENCE}0`] }),
        'no audience': signToken({ aud: [] }),
        'another issuer': signToken({ iss: `${issuer}/other` }),
        'a service token': signToken({
          email: undefined,
          sub: '',
          common_name: 'e367826f93b8d71185e03fe518aff3b4.access',
        }),
        'an empty address': signToken({ email: '' }),
        'a list of addresses': signToken({ email: ['ada@acme.example'] }),
        'too long': signToken({ custom: 'x'.repeat(16 * 1024) }),
        'a word': 'garbage',
        'dots alone': '..',
        'parts that are no objects': `${encodeJson(null)}.${encodeJson([])}.${signature}`,
        'deep JSON': `${header}.${base64url.encode('['.repeat(10_000))}.${signature}`,
        "an operator's token": stack.secrets.operatorToken,
      };
      for (const [what, jwt] of Object.entries(tokens)) await assertRefused(await jwt, 401, /not valid here/, what);
      assert.deepEqual([...new Set(requestedPaths)], [KEYS_PATH], 'no token chooses where the keys come from');
    });

  if (!isObject)
    test('no mutation of a good token signs in, or breaks the Worker', async () => {
      const validToken = await signToken();
      const CHARACTERS = 'AQgw09-_.=+/%"';
      const MUTATIONS = {
        replace: (text, at, character) => text.slice(0, at) + character + text.slice(at + 1),
        insert: (text, at, character) => text.slice(0, at) + character + text.slice(at),
        append: (text, _, character) => text + character,
        remove: (text, at) => text.slice(0, at) + text.slice(at + 1),
        cut: (text, at) => text.slice(0, at),
        repeat: (text, at) => text + text.slice(at),
        flip: (text, at) => {
          const bytes = base64url.decode(text);
          bytes[at % bytes.length] ^= 1 << (at % 8);
          return base64url.encode(bytes);
        },
      };
      for (const [name, mutate] of Object.entries(MUTATIONS)) {
        for (let seed = 0; seed < 15; seed += 1) {
          const random = createHash('sha256').update(`${name} ${seed}`).digest();
          const parts = validToken.split('.');
          // Mutate the header, the payload and the signature in turn.
          const partIndex = seed % 3;
          const position = random.readUInt16BE() % parts[partIndex].length;
          const character = CHARACTERS[random[2] % CHARACTERS.length];
          const jwt = parts.with(partIndex, mutate(parts[partIndex], position, character)).join('.');
          if (jwt !== validToken) assert.equal(await statusWith(jwt), 401, `${name}, seed ${seed}: ${jwt}`);
        }
      }
      assert.equal(await statusWith(validToken), 200);
    });

  test('the keys are fetched again only for a new key, which works at once', async () => {
    const oldToken = await signToken({}, currentKey);
    const newToken = await signToken({}, nextKey);
    // The unpublished key causes one fetch and is refused. The published key then comes from the cache.
    assert.equal(await statusWith(newToken), 401);
    assert.equal(await statusWith(oldToken), 200);
    assert.equal(await statusWith(oldToken), 200);
    assert.equal(requestedPaths.length, 1);
    publish(nextKey);
    assert.equal(await statusWith(newToken), 200);
    assert.equal(await statusWith(newToken), 200);
    assert.equal(requestedPaths.length, 2);
    assert.equal(await statusWith(oldToken), 401);
  });

  test('if the keys cannot be fetched the response is 503, and an operator token still signs in', async () => {
    const jwt = await signToken({}, { ...currentKey, kid: 'not-cached' });
    const failures = {
      'an error': (response) => response.writeHead(500).end(JSON.stringify({ keys: [currentKey.jwk] })),
      'no JSON': (response) => response.end('<html>'),
      'no keys': (response) => response.end('{}'),
      'a redirect': (response) => response.writeHead(302, { location: `${issuer}/other-keys` }).end(),
      'a broken connection': (response) => response.destroy(),
    };
    for (const [what, fail] of Object.entries(failures)) {
      respondWithKeys = fail;
      await assertRefused(jwt, 503, /did not give its keys.*name="token"/s, what);
    }
    assert.deepEqual([...new Set(requestedPaths)], [KEYS_PATH]);
    const signedIn = await post('/dashboard/sign-in', jwt, { token: stack.secrets.operatorToken });
    assert.equal(signedIn.status, 303);
    const adminPage = await open(PAGES.admin, jwt, { cookie: signedIn.headers.get('set-cookie').split(';')[0] });
    assert.equal(adminPage.status, 200);
  });

  test('an Access token grants nothing outside the dashboard', async () => {
    const jwt = await signToken();
    for (const headers of [{ [JWT_HEADER]: jwt }, { authorization: `Bearer ${jwt}` }]) {
      for (const route of [
        'GET /v1/audit',
        'GET /v1/queues',
        'GET /metrics',
        'POST /v1/mails/find',
        'POST /v1/intents',
        'POST /mcp',
      ]) {
        const [method, path] = route.split(' ');
        const body = method === 'POST' ? {} : undefined;
        const response = await request(stack.settings.workerUrl + path, { method, headers, body });
        assert.equal(response.status, 401, route);
      }
    }
    const submitted = await request(`${stack.settings.workerUrl}/emails`, {
      method: 'POST',
      headers: { [JWT_HEADER]: jwt },
      body: {},
    });
    assert.equal(submitted.status, 401);
    // `/health` shows more fields to an operator. The Access token must not reveal them.
    const healthFields = async (headers) => Object.keys((await stack.fetch('/health', { headers })).body);
    assert.deepEqual(await healthFields({ [JWT_HEADER]: jwt }), await healthFields({}));
    assert.deepEqual(requestedPaths, []);
  });

  test("apps, the provider's events and unsubscribe links need no sign-in", async () => {
    const to = somebody('access');
    // `mailed` submits a mail and waits for its final state. An announcement has an unsubscribe link.
    const [{ id, status, providerMessageId }] = await mailed(notice(to, { family: 'announcement' }));
    assert.equal(status, 'sent');
    const event = JSON.stringify({
      type: 'email.delivered',
      created_at: new Date().toISOString(),
      data: { email_id: providerMessageId },
    });
    // `stack.receipt` posts to the webhook for Resend's events.
    assert.equal((await stack.receipt(event, signed(event))).status, 200);
    assert.equal((await stack.intent(id)).delivery, 'delivered');
    const [{ headers }] = await received(to);
    const link = headers['List-Unsubscribe'].slice(1, -1);
    assert.equal((await request(link)).status, 200);
    const unsubscribed = await request(link, {
      method: 'POST',
      headers: FORM_HEADERS,
      body: 'List-Unsubscribe=One-Click',
    });
    assert.equal(unsubscribed.status, 200);
    assert.equal((await operator('/v1/suppressions/lift', { address: to, family: 'announcement' })).status, 200);
    assert.deepEqual(requestedPaths, []);
  });
});
