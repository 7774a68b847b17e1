// Every setting: its name, its default and its bounds, what it takes and refuses, and what a user sees of it.
import assert from 'node:assert/strict';
import { createHash, randomBytes, randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { after, before, beforeEach, describe, test } from 'node:test';
import { buildDir, root } from '../../npm/lib/paths.mjs';
import { workerVariables } from '../../npm/lib/settings.mjs';
import { LATER, notesOf, record } from '../e2e/checks.mjs';
import { clockControl } from '../e2e/clock-control.ts';
import { request } from '../e2e/control.mjs';
import { until } from '../e2e/harness.mjs';
import { freePort } from '../e2e/ports.mjs';
import { startRuntime } from '../e2e/runtime.mjs';
import { assertSnapshot } from './snapshots.mjs';
import { isObject, stack } from './stack.mjs';
import { app, ended, mailed, notice, operator, received, restart, signed, somebody, standing } from './steps.mjs';

const base64 = (bytes) => randomBytes(bytes).toString('base64');
const sha256 = (text) => createHash('sha256').update(text).digest('hex');
const times = (count, text) => Array(count).fill(text).join(',');

/** The settings as docs/configuration.md has them: numbers with bounds, and for the others whether they are required. */
const DESCRIBED = Object.fromEntries(
  [...readFileSync(join(root, 'docs', 'configuration.md'), 'utf8').matchAll(/^\| `([A-Z_]+)` \| (.*?) \| (.*?) \|/gm)].map(([, name, usual, bounds]) => {
    const [, alone, most, least = alone] = bounds.match(/^(\d+) to (\d+)(?:$|; from (\d+))/) ?? [];
    return [name, least ? { default: usual === 'none' ? null : Number(usual), least: Number(least), most: Number(most) } : { required: usual.startsWith('required') }];
  }),
);
const NUMBERS = Object.entries(DESCRIBED).filter(([, { most }]) => most);

const { databaseUrl, providerUrl } = stack.settings;
/** An address with another scheme. No address here leads away from this machine, not even where a rule should fail. */
const [NO_SCHEME, FTP] = ['127.0.0.1:1', 'ftp://127.0.0.1:1'];

/** The settings of SMTP and SES: a value that is taken, and those that are refused. */
const OF_PROVIDERS = {
  SMTP_URL: ['smtp://127.0.0.1:1', [undefined, NO_SCHEME, 'smtp://user@127.0.0.1:1']],
  SES_REGION: ['eu-west-1', [undefined, 'Ireland', 'EU-WEST-1']],
  AWS_ACCESS_KEY_ID: ['AKIA1', [undefined, 'a/b']],
  AWS_SECRET_ACCESS_KEY: ['a/b', [undefined]],
  AWS_SESSION_TOKEN: ['a/b=', ['a b']],
  SES_CONFIGURATION_SET: ['mail', ['a b']],
  SES_TOPIC_ARN: ['arn:aws:sns:eu-west-1:1:mail', ['mail', 'arn:aws:sns:us-east-1:1:mail']],
  SES_URL: ['http://127.0.0.1:1', [FTP]],
};

/** For each setting that is no number, values that it takes and values that it refuses; undefined is one that is not set. */
const TEXTS = {
  ENVIRONMENT: [['x'.repeat(64), 'a-B_1'], [undefined, 'a b', 'x'.repeat(65)]],
  DATABASE_URL: [[databaseUrl, `${databaseUrl}/`, databaseUrl.replace('http', 'libsql')], [undefined, NO_SCHEME, FTP, `${databaseUrl}/?a=b`]],
  DATABASE_TOKEN: [['a token', undefined, 'a token'], []],
  AWAITED_BACKUP: [[undefined], []],
  DEPLOY_TARGET: [[undefined, '--env staging'], []],
  CLOUDFLARE_PLAN: [[undefined, 'free', 'paid'], []],
  DEPLOYMENT_ID: [[undefined, 'an-upload'], []],
  DATABASE_JURISDICTION: [[undefined, 'eu', 'fedramp'], ['EU', 'europe']],
  PROVIDER: [[undefined, 'resend', 'resend, notice:resend'], ['cloudflare, notice', 'post', 'resend, nothing:resend']],
  FALLBACK_PROVIDER: [[undefined], ['resend', 'post', 'smtp, ses']],
  // These are checked only where their provider is used: see OF_PROVIDERS.
  ...Object.fromEntries(Object.keys(OF_PROVIDERS).map((name) => [name, [[undefined, 'not used'], []]])),
  EMAIL: [[undefined], []],
  EVENTS_QUEUE_NAME: [[undefined, 'events'], []],
  PROVIDER_URL: [[providerUrl, `${providerUrl}/`], [undefined, NO_SCHEME, FTP]],
  PUBLIC_URL: [[`https://127.0.0.1/${'x'.repeat(494)}`, 'http://localhost:1'], [undefined, FTP, `https://127.0.0.1/${'x'.repeat(495)}`, 'https://change-me.invalid']],
  PROVIDER_SCOPE: [[undefined, 'second'], []],
  RESEND_API_KEY: [['re_key'], [undefined]],
  RESEND_READ_KEY: [[undefined, 're_key'], []],
  RESEND_ACCOUNT_KEY: [[undefined, 're_key'], []],
  RESEND_IDS: [[undefined, 'uuid', 'prefixed'], ['on']],
  APP_WEBHOOK_EVENTS: [[undefined, 'email.*'], []],
  APP_WEBHOOK_FORWARD: [[undefined, 'on', 'off'], ['yes']],
  MAIL_FROM: [['mail@example.com', 'Name <mail@example.com>', '"Name, Ltd" <mail@example.com>'], [undefined, 'nobody', 'a@example.com, b@example.com']],
  MAIL_REPLY_TO: [[undefined, 'Name <mail@example.com>'], ['nobody']],
  ALLOWED_RECIPIENTS: [[undefined, '@example.com, ada@example.org'], ['example.com']],
  REDIRECT_TO: [[undefined, 'Name <mail@example.com>'], ['nobody']],
  PRODUCER_RULES: [[undefined, 'nobody: mails=own'], ['nobody mails=own']],
  MESSAGE_ID_HEADER: [[undefined, 'on', 'off'], ['yes']],
  QUEUE_NAME: [['outbox'], [undefined]],
  DEAD_LETTER_QUEUE_NAME: [['dead'], [undefined]],
  KEY_SECRETS: [[`a:${base64(16)}`, Array.from({ length: 8 }, (_, index) => `k${index}:${base64(256)}`).join(',')], [undefined, base64(16), `a:${base64(15)}`, `a:${base64(257)}`, Array.from({ length: 9 }, (_, index) => `k${index}:${base64(16)}`).join(',')]],
  RECIPIENT_SECRET: [[base64(16), base64(256)], [undefined, base64(15), base64(257), 'no base64!']],
  PRODUCER_TOKENS: [[undefined, times(16, sha256('a'))], ['a token', times(17, sha256('a'))]],
  OPERATOR_TOKENS: [[undefined, times(16, sha256('a'))], ['a token', times(17, sha256('a'))]],
  OPERATOR_RULES: [[undefined, 'ada@example.org: role=admin; @example.org: role=viewer'], ['nobody role=viewer', '@example.org: role=owner']],
  // These two are set together or not at all.
  ACCESS_TEAM_DOMAIN: [[undefined, 'http://127.0.0.1:1', '127.0.0.1:1'], ['localhost', FTP, 'http://127.0.0.1:1/path']],
  ACCESS_AUDIENCE: [[undefined, sha256('a'), 'a tag'], ['without-a-team-domain']],
  PERSONAL_DATA: [[undefined, 'shown', 'on_request'], ['on']],
  APP_WEBHOOK_URL: [[undefined, 'http://127.0.0.1:1/hook?a=b', 'nobody:http://127.0.0.1:1'], [NO_SCHEME, FTP, 'no body:http://127.0.0.1:1']],
  APP_WEBHOOK: [[undefined], []],
  APP_EVENTS: [[undefined], []],
  BINDING_APPS: [[undefined, 'shop, blog'], ['*', 'shop, shop']],
  APP_WEBHOOK_SECRETS: [[undefined, `whsec_${base64(16)}`], []],
  // A wrong one closes its own route alone.
  WEBHOOK_SECRETS: [[undefined, times(8, `whsec_${base64(16)}`), 'whsec_!'], []],
  FORM_ORIGINS: [[undefined, 'https://www.example.com:443/, http://localhost:1,', times(16, 'https://a.example')], ['https://www.example.com/x', '*', times(17, 'https://a.example')]],
  TEAM_MAIL: [[undefined, 'Team <team@example.com>'], ['nobody']],
  COMPANY_NAME: [[undefined, 'x'.repeat(120)], ['x'.repeat(121), 'two\nlines']],
  TURNSTILE_SECRET: [[undefined, 'a secret'], []],
  TURNSTILE_URL: [[undefined, 'http://127.0.0.1:1/check'], [NO_SCHEME, FTP]],
  ALARM_URL: [[undefined, 'none', 'http://127.0.0.1:1/alarms', 'http://127.0.0.1:1/?key=a-b&token=c%3D'], [NO_SCHEME, FTP]],
};

/**
 * Settings that contradict each other, and the nearest that do not. They show defaults, too: the margin holds one call, the
 * pace's wait and the skew.
 */
const RULES = [
  [{ PROVIDER_WINDOW_MARGIN_MS: 42_000 }, { PROVIDER_WINDOW_MARGIN_MS: 41_999 }],
  [{ PROVIDER_WINDOW_MARGIN_MS: 32_100, PROVIDER_TIMEOUT_MS: 100 }, { PROVIDER_WINDOW_MARGIN_MS: 32_099, PROVIDER_TIMEOUT_MS: 100 }],
  [{ PROVIDER_WINDOW_MARGIN_MS: 12_000, PACE_WAIT_MS: 0 }, { PROVIDER_WINDOW_MARGIN_MS: 11_999, PACE_WAIT_MS: 0 }],
  [{ PROVIDER_WINDOW_MARGIN_MS: 40_000, CLOCK_SKEW_MS: 0 }, { PROVIDER_WINDOW_MARGIN_MS: 39_999, CLOCK_SKEW_MS: 0 }],
  [{ PROVIDER_WINDOW_MARGIN_MS: 0, PROVIDER_WINDOW_MS: 0 }, { PROVIDER_WINDOW_MARGIN_MS: 0, PROVIDER_WINDOW_MS: 1 }],
  // One claim.
  [{ LEASE_MS: 53_000 }, { LEASE_MS: 52_999 }],
];

/** What a member of `GET /v1/queues` says without a setting, and with one. */
const SHOWN = {
  QUEUE_NAME: ['name', 'sealpost-outbox', 'other'],
  DEAD_LETTER_QUEUE_NAME: ['deadLetterQueue', 'sealpost-outbox-dead', 'other-dead'],
  CALLS_AT_ONCE: ['callsAtOnce', 5, 7],
  PACE_PER_SECOND: ['pacePerSecond', 8, 11],
  LEASE_MS: ['leaseMs', 300_000, 500_000],
  BACKOFF_BASE_MS: ['backoffBaseMs', 10_000, 12_345],
  SUBREQUEST_BUDGET: ['rowsPerInvocation', 42, 12, 20],
};

/** Settings whose effect no test of this file shows, and why. */
const NOT_SEEN = {
  ...Object.fromEntries(Object.keys(OF_PROVIDERS).map((name) => [name, 'tests/providers/'])),
  ...Object.fromEntries(['RESEND', 'CLOUDFLARE', 'SES', 'SMTP'].map((name) => [`${name}_PACE_PER_SECOND`, 'tests/paths/fallback.rs, for one of them'])),
  FALLBACK_PROVIDER: 'tests/paths/fallback.rs',
  AWAITED_BACKUP: 'tests/object/backup.test.mjs',
  DATABASE_EPOCH: 'tests/object/',
  DATABASE_JURISDICTION: 'tests/object/',
  CLOUDFLARE_PLAN: 'tests/object/day-rows.test.mjs',
  DEPLOY_TARGET: 'tests/paths/troubles.rs',
  DEPLOYMENT_ID: 'every deployment of tests/package/ waits for it',
  DATABASE_ALARM_MB: 'tests/object/object.test.mjs',
  DATABASE_LIMIT_MB: 'tests/object/capacity.test.mjs',
  PROVIDER: 'cloudflare.test.mjs',
  EMAIL: 'cloudflare.test.mjs',
  EVENTS_QUEUE_NAME: 'cloudflare.test.mjs',
  ALLOWED_RECIPIENTS: 'tests/package/deploy-more.test.mjs',
  APP_WEBHOOK_URL: 'tests/e2e/events.test.mjs',
  APP_WEBHOOK: 'tests/e2e/events.test.mjs',
  APP_EVENTS: 'tests/e2e/bound-app.test.mjs',
  BINDING_APPS: 'tests/e2e/bound-app.test.mjs',
  APP_WEBHOOK_SECRETS: 'tests/e2e/events.test.mjs',
  APP_WEBHOOK_EVENTS: 'tests/paths/resend_handlers.rs',
  APP_WEBHOOK_FORWARD: 'tests/paths/resend_handlers.rs',
  RESEND_IDS: 'tests/paths/resend_handlers.rs',
  RESEND_ACCOUNT_KEY: 'passed-on.test.mjs',
  OPERATOR_RULES: 'access.test.mjs',
  ACCESS_TEAM_DOMAIN: 'access.test.mjs',
  ACCESS_AUDIENCE: 'access.test.mjs',
  PERSONAL_DATA: 'tests/paths/support.rs',
  REDIRECT_TO: 'tests/paths/staging.rs',
  PROVIDER_SCOPE: 'tests/paths/deduplication.rs',
  PROVIDER_URL: 'every mail of these tests goes there',
  TURNSTILE_SECRET: 'forms.test.mjs',
  TURNSTILE_URL: 'forms.test.mjs',
  CLOCK_SKEW_MS: 'no two clocks differ here; the rules between the settings show that it counts',
  RETENTION_MS: 'it is an hour at least',
  DELETE_AFTER_DAYS: 'it is eight days at least',
  LONE_DEATHS_MAX: 'no mail that can be written from outside ends its Worker',
};
const seen = new Set(Object.keys(NOT_SEEN));
const see = (settings) => Object.keys(settings).forEach((name) => seen.add(name));

const SECRETS = stack.secrets;
const bearer = (token) => ({ authorization: `Bearer ${token}` });
const asOperator = { headers: bearer(SECRETS.operatorToken) };

// These tests give a Worker of their own the address of the database.
if (!isObject) describe('settings', () => {
  /** A server that takes questions and never answers, for what waits; it keeps the tokens. */
  const tokens = [];
  const silent = createServer(({ headers }) => tokens.push(headers.authorization));
  let worker;
  let url;
  before(async () => {
    await new Promise((listening) => silent.listen(0, '127.0.0.1', listening));
    const port = await freePort();
    url = `http://127.0.0.1:${port}`;
    worker = await startRuntime({
      ...{ home: join(stack.home, 'settings'), name: 'settings', port },
      ...{ config: join(root, 'wrangler.toml'), main: join(buildDir, 'index.js'), front: join(import.meta.dirname, 'settings-front.mjs') },
      // Without the line of wrangler.toml, so that the default shows.
      variables: { ...workerVariables(stack.settings, SECRETS), CALLS_AT_ONCE: undefined },
    });
    await stack.tick();
  });
  after(async () => {
    await worker?.stop();
    silent.closeAllConnections();
    silent.close();
  });

  /** Asks a Worker with these settings, /health unless the question says otherwise, and looks at its answer. */
  async function ask(settings, { path = '/health', headers, ...question }, check) {
    const laid = JSON.stringify(settings, (_, value) => (value === undefined ? null : value));
    const answer = await request(url + path, { ...question, headers: { ...headers, 'x-settings': laid } });
    try {
      check(answer);
    } catch (error) {
      error.message = `with ${laid.slice(0, 300)}: ${error.message}`;
      throw error;
    }
  }

  test('their names, defaults and bounds match their snapshot', () => {
    assertSnapshot('settings', DESCRIBED);
    const tried = new Set([...Object.keys(TEXTS), ...NUMBERS.map(([name]) => name)]);
    assert.deepEqual(Object.keys(DESCRIBED).filter((name) => !tried.has(name)), [], 'each is tried here');
  });

  test('take what lies within their bounds; with anything else, every route is closed and /health names the setting', async () => {
    const taken = ({ body }) => assert.match(body.status, /^(ok|troubled)$/, JSON.stringify(body));
    const refused = (name, code) => ({ status, body }) => {
      assert.match(`${status} ${body.code}`, code);
      assert.match(body.detail, new RegExp(`^${name}\\b`));
    };
    // Numbers stand in wrangler.toml with quotation marks or without.
    for (const end of ['least', 'most']) {
      const numbers = Object.fromEntries(NUMBERS.map(([name, bounds]) => [name, bounds[end]]));
      await ask(numbers, {}, taken);
      await ask(Object.fromEntries(Object.entries(numbers).map(([name, value]) => [name, String(value)])), {}, taken);
    }
    for (const [name, { least, most }] of NUMBERS) for (const value of [least - 1, most + 1]) await ask({ [name]: value }, {}, refused(name, /^503 setting_out_of_bounds$/));
    await ask({ CALLS_AT_ONCE: 1.5 }, {}, refused('CALLS_AT_ONCE', /^503 setting_out_of_bounds$/));
    await ask({ CALLS_AT_ONCE: 0 }, { path: '/v1/queues', ...asOperator }, ({ status, body }) => assert.deepEqual([status, body.code], [503, 'setting_out_of_bounds']));

    const rounds = Math.max(...Object.values(TEXTS).map(([takes]) => takes.length));
    for (let round = 0; round < rounds; round += 1) await ask(Object.fromEntries(Object.entries(TEXTS).map(([name, [takes]]) => [name, takes[round % takes.length]])), {}, taken);
    for (const [name, [, refuses]] of Object.entries(TEXTS)) for (const value of refuses) await ask({ [name]: value }, {}, refused(name, value === undefined ? /^503 setting_missing$/ : /^503 setting_invalid$/));
    const both = { PROVIDER: 'ses', FALLBACK_PROVIDER: 'smtp', ...Object.fromEntries(Object.entries(OF_PROVIDERS).map(([name, [takes]]) => [name, takes])) };
    await ask(both, {}, taken);
    for (const [name, [, refuses]] of Object.entries(OF_PROVIDERS)) for (const value of refuses) await ask({ ...both, [name]: value }, {}, refused(name, value === undefined ? /^503 setting_missing$/ : /^503 setting_invalid$/));
    // A database that is not on this machine needs a token.
    await ask({ DATABASE_URL: 'https://127.0.0.1:1', DATABASE_TOKEN: undefined }, {}, refused('DATABASE_TOKEN', /^503 setting_missing$/));
    for (const [right, wrong] of RULES) {
      await ask(right, {}, taken);
      await ask(wrong, {}, refused(Object.keys(wrong)[0], /^503 settings_contradict$/));
    }
  });

  test('show in what the routes answer', async () => {
    const show = (settings, ...rest) => {
      see(settings);
      return ask(settings, ...rest);
    };
    const [fact, other] = [1, 2].map(() => notice(somebody('secret'), { notBefore: LATER }));
    await record(stack, [fact, other]);
    const { keySecret, producerToken } = SECRETS;
    const shows = (at) => ({ body }) => {
      for (const [name, row] of Object.entries(SHOWN)) assert.equal(body.items[0][row[0]], row[at], name);
    };
    const changed = Object.fromEntries(Object.entries(SHOWN).map(([name, row]) => [name, row.at(-1)]));
    await show({}, { path: '/v1/queues', ...asOperator }, shows(1));
    await show(changed, { path: '/v1/queues', ...asOperator }, shows(2));

    const body = JSON.stringify({ type: 'email.teleported', data: { tags: { sealpost_env: 'local' }, id: randomUUID() } });
    const trouble = (name, there) => ({ body: { troubles } }) => assert.equal(troubles.includes(name), there, `${name}: ${troubles}`);
    assert.equal((await stack.receipt(body, signed(body))).body.result, 'parked');
    for (const [settings, name, there] of [
      [{ PARKED_ALARM_AT: 0 }, 'input_parked', false],
      [{ PARKED_ALARM_AT: 1000 }, 'input_parked', false],
      [{}, 'input_parked', true],
      [{}, 'relay_stopped', false],
      [{ TICK_MS: 10 }, 'relay_stopped', true],
      [{ PRODUCER_TOKENS: undefined }, 'producer_door_closed', true],
      [{ WEBHOOK_SECRETS: undefined }, 'receipt_door_closed', true],
      [{ WEBHOOK_SECRETS: 'whsec_!' }, 'receipt_secret_invalid', true],
    ]) {
      await show(settings, {}, trouble(name, there));
    }

    const answers = (status, code) => (answer) => assert.deepEqual([answer.status, answer.body.code], [status, code]);
    const json = { 'content-type': 'application/json' };
    const event = { path: '/v1/receipts/resend', method: 'POST', body };
    await show({ WEBHOOK_SECRETS: undefined }, { ...event, headers: signed(body) }, answers(403, 'receipt_door_closed'));
    await show({ WEBHOOK_SECRETS: 'whsec_!' }, { ...event, headers: signed(body) }, answers(403, 'receipt_secret_invalid'));
    await show({ FORM_ORIGINS: undefined }, { path: '/v1/flows/pledges', method: 'POST', headers: json, body: '{}' }, answers(403, 'door_closed'));
    for (const [name, path] of [['PRODUCER_TOKENS', '/v1/intents?ids=nobody-knows-it'], ['OPERATOR_TOKENS', '/v1/queues']]) {
      await show({ [name]: `${sha256('old')},${sha256('new')}` }, { path, headers: bearer('new') }, answers(200, undefined));
      await show({ [name]: sha256('old') }, { path, headers: bearer('new') }, answers(401, 'token_required'));
      await show({ [name]: undefined }, { path, headers: bearer('new') }, answers(403, 'door_closed'));
    }

    // A fact that was recorded under a secret is known while that secret is in the list.
    const again = (intent) => ({ path: '/v1/intents', method: 'POST', headers: { ...json, ...bearer(producerToken) }, body: JSON.stringify({ intents: [intent] }) });
    const known = (duplicate) => (answer) => assert.equal(answer.body.intents[0].duplicate, duplicate);
    await show({ KEY_SECRETS: `new:${base64(32)},k1:${keySecret}` }, again(fact), known(true));
    await show({ KEY_SECRETS: `new:${base64(32)}` }, again(other), known(false));
    for (const [rule, code] of [['families=report', 'family_not_allowed'], ['senders=shop.example', 'sender_not_allowed']]) {
      await show({ PRODUCER_TOKENS: `shop:${sha256(producerToken)}`, PRODUCER_RULES: `shop: ${rule}` }, again({ ...fact, revision: 7 }), ({ status, body }) => assert.deepEqual([status, body.code, body.errors[0].code], [403, 'not_allowed', code]));
    }
    const hashOf = { path: '/v1/suppressions/look-up', method: 'POST', headers: { ...json, ...asOperator.headers }, body: JSON.stringify({ address: 'ada@example.org' }) };
    const { recipientHash } = (await operator('/v1/suppressions/look-up', { address: 'ada@example.org' })).body;
    await show({}, hashOf, (answer) => assert.equal(answer.body.recipientHash, recipientHash));
    await show({ RECIPIENT_SECRET: base64(32) }, hashOf, (answer) => assert.match(answer.body.recipientHash, /^[0-9a-f]{64}$/) ?? assert.notEqual(answer.body.recipientHash, recipientHash));

    const DATABASE_URL = `http://127.0.0.1:${silent.address().port}`;
    // One second passes for each call that arrives, so a longer timeout would never end it.
    const clock = clockControl(url);
    await clock.stop(999);
    silent.on('request', () => clock.advance(1_000));
    await show({ DATABASE_URL, DATABASE_TOKEN: 'a token', DATABASE_TIMEOUT_MS: 1_000 }, {}, (answer) => {
      assert.deepEqual([answer.status, answer.body.troubles], [503, ['database_ambiguous']]);
      assert.deepEqual(new Set(tokens), new Set(['Bearer a token']));
    });
  });
});

describe('settings of a running Worker', () => {
  /** What was posted to `ALARM_URL`. */
  const alarms = [];
  const listener = createServer(async (posted, answer) => {
    const body = JSON.parse(Buffer.concat(await posted.toArray()));
    // It refuses what Slack or Discord would.
    const isShown = body.text?.length > 0 && body.content?.length > 0 && body.content.length <= 2_000;
    if (isShown) alarms.push(body);
    answer.writeHead(isShown ? 204 : 400).end();
  });
  const usual = stack.profile.vars;
  const run = (settings) => {
    see(settings);
    return stack.configure({ BACKOFF_BASE_MS: 10, PENDING_GRACE_MS: 10, ENQUEUED_PATIENCE_MS: 10, ...settings });
  };
  /** A mail with an `id` is not sent inline. */
  const queued = (to) => notice(to, { id: randomUUID() });
  const tell = ({ status, cause }) => `${status} ${cause}`;

  before(() => new Promise((listening) => listener.listen(0, '127.0.0.1', listening)));
  after(async () => {
    await stack.calm();
    await stack.configure({});
    listener.closeAllConnections();
    listener.close();
  });

  test('say who writes, and how fast', async () => {
    const settings = {
      ENVIRONMENT: 'contract',
      MAIL_FROM: '"Test" <mail@test.example>',
      MAIL_REPLY_TO: '"Answers" <answers@test.example>',
      COMPANY_NAME: 'Some Company',
      TEAM_MAIL: 'team@test.example',
      PUBLIC_URL: 'https://mail.test.example/box',
    };
    // A signing secret that cannot be read stops no mail.
    await run({ ...settings, WEBHOOK_SECRETS: 'whsec_!', MESSAGE_ID_HEADER: 'off', PARKED_ALARM_AT: 0, PACE_PER_DOMAIN_PER_MINUTE: 1, PACE_WAIT_MS: 0, PENDING_GRACE_MS: 10 });
    const { body } = await app('/v1/flows/demo-requests', { id: randomUUID(), name: 'Ada', email: somebody('settings') });
    const [news] = await mailed({ ...notice(`ada@${randomUUID()}.example`), family: 'announcement' });
    const [, team] = await ended(body.mails.map(({ id }) => id));
    const taken = async (id) => {
      const { providerMessageId } = await stack.intent(id);
      const { headers } = (await stack.accepted()).find((mail) => mail.id === providerMessageId);
      const asked = await request(`${providerUrl}/emails/${providerMessageId}`, { headers: { ...bearer('re_reads'), 'user-agent': 'tests' } });
      return { ...asked.body, headers };
    };
    const [toTeam, toAda] = await Promise.all([team, news].map(({ id }) => taken(id)));
    assert.deepEqual(
      {
        ENVIRONMENT: toAda.tags.find(({ name }) => name === 'sealpost_env').value,
        MAIL_FROM: toAda.from,
        MAIL_REPLY_TO: toAda.reply_to[0],
        COMPANY_NAME: toTeam.text.match(/Some Company/)?.[0],
        TEAM_MAIL: toTeam.to[0],
        PUBLIC_URL: toAda.headers['List-Unsubscribe'].match(/^<(.*)\/v1\/unsubscribe\//)[1],
      },
      settings,
    );
    assert.equal(toAda.headers['Message-ID'], undefined);

    const domain = `${randomUUID()}.example`;
    const two = await record(stack, [notice(`a@${domain}`), notice(`b@${domain}`)]);
    await until(async () => String((await standing(two)).map(tell).sort()) === 'retry paced,sent accepted', { what: 'one of two mails to a domain waits' });
    for (const id of two) await app(`/v1/intents/${id}/cancel`, {});

    // The queue took nothing, and the relay does not wait for the intake's own publication for long.
    await stack.knock('queue', { refuse: true });
    const [late] = await record(stack, [queued(`late@${randomUUID()}.example`)]);
    await until(() => notesOf(stack.workerLog()).some(({ code }) => code === 'publish_refused'), { what: 'the queue has refused it' });
    await stack.knock('queue', { refuse: false });
    await stack.tick();
    assert.notEqual((await stack.intent(late)).status, 'pending');
  });

  test('say when nobody can know an outcome, and whom to tell', async (context) => {
    const settings = {
      ...{ PROVIDER_WINDOW_MS: 60_000, PROVIDER_WINDOW_MARGIN_MS: 60_000, PROVIDER_TIMEOUT_MS: 500 },
      ...{ RESEND_API_KEY: 're_sending_only', RESEND_READ_KEY: 're_reads', ALARM_URL: `http://127.0.0.1:${listener.address().port}/` },
    };
    await run(settings);
    await stack.knock('send', [{ type: 'json', body: { something: 'to raise an alarm about' } }]);
    await until(async () => (await stack.sql('SELECT 1 FROM parking WHERE closed_at IS NULL')).length > 0, { what: 'input is parked' });
    const people = [somebody('unknown'), somebody('unknown')];
    await stack.faults.provider(people.map((to) => ({ kind: 'accept_then_stall', match: { to } })));
    await stack.clock.stop();
    context.after(() => stack.clock.runAhead(0));
    const ids = await record(stack, people.map((to) => notice(to)));
    await until(async () => (await Promise.all(people.map(received))).flat().length === 2, { what: 'the provider has both' });
    await stack.clock.advance(500);
    await until(async () => (await standing(ids)).every(({ status }) => status === 'unknown'), { what: 'both outcomes are unknown' });
    const { attempts } = await stack.intent(ids[0]);
    const ms = Date.parse(attempts[0].closedAt) - Date.parse(attempts[0].openedAt);
    assert.equal(ms, 500);
    // The calls that follow must not time out.
    await run({ ...settings, PROVIDER_TIMEOUT_MS: 20_000 });
    await stack.clock.resume();
    const judge = async () => (await operator(`/v1/unknown/${ids[1]}/resolve`, { verdict: 'send_again', note: 'it must go out' })).body;
    const { id, duplicate, mayDuplicate } = await judge();
    assert.deepEqual([duplicate, mayDuplicate, (await judge()).id], [false, true, id]);
    // The relay looks the other one up, with the key that may read.
    await until(async () => {
      await stack.tick();
      return tell((await standing(ids))[0]) === 'sent look_up_found';
    }, { what: 'the relay has found the email at the provider' });
    await ended([id]);
    assert.deepEqual((await Promise.all(people.map(received))).map((mails) => mails.length), [1, 2]);
    assert.ok(alarms.some((posted) => posted.source === 'sealpost' && posted.alarms.some(({ alarm }) => alarm === 'input_parked')), JSON.stringify(alarms));
  });

  test('say which queue is read, when a lost message is published again, and how soon a mail is tried again', async () => {
    await run({ QUEUE_NAME: 'other', ENQUEUED_PATIENCE_MS: 10 });
    const [id] = await record(stack, [queued(somebody('queue'))]);
    await until(() => notesOf(stack.workerLog()).some(({ code }) => code === 'queue_unknown'), { what: 'the message is left alone' });
    await until(async () => (await stack.intent(id)).status === 'enqueued', { what: 'the mail waits in the queue' });
    // That queue ends with its runtime: the message is lost.
    await restart(usual);
    await run({});
    assert.equal((await ended([id]))[0].status, 'sent');

    const dead = somebody('dead');
    // As many as its family tries.
    await stack.faults.provider([{ kind: 'security_error', match: { to: dead }, count: 5 }]);
    const [letter] = await mailed({ ...notice(dead), family: 'report_test' });
    assert.deepEqual([letter.status, letter.deadLetterClass], ['dead_letter', 'recipient']);
    assert.equal((await operator('/v1/queues/main/retry-dead', { ids: [letter.id] })).body.items[0].result, 'retried');
    assert.equal((await ended([letter.id]))[0].status, 'sent');
  });

  test('say how long a wrong key stops sending', async () => {
    await run({ PAUSE_MS: 600_000 });
    await stack.faults.provider([{ kind: 'invalid_key' }]);
    const began = Date.now();
    const [id] = await record(stack, [notice(somebody('paused'))]);
    const pause = await until(async () => (await operator('/v1/pauses')).body.items.find(({ scope }) => scope === '*'), { what: 'sending is paused' });
    const pausedAt = Date.parse(pause.until) - 600_000;
    assert.ok(began <= pausedAt && pausedAt <= Date.now(), pause.until);
    await operator(`/v1/pauses/${encodeURIComponent(pause.scope)}/lift`, {});
    await ended([id]);
  });

  if (!isObject) test('each setting has an effect here, or the reason why not', () => {
    assert.deepEqual(Object.keys(DESCRIBED).filter((name) => !seen.has(name)), []);
  });
});
