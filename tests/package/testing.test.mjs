// Tests `sealpost/testing`, the in-memory Sealpost that apps use in their own tests, loaded from the packed package.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { appendFileSync, cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire, stripTypeScriptTypes } from 'node:module';
import { join } from 'node:path';
import { after, before, beforeEach, suite, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { sql } from 'drizzle-orm';
import { drizzle } from 'drizzle-orm/d1';
import { index, integer, sqliteTable, text } from 'drizzle-orm/sqlite-core';
import { Resend } from 'resend';
import { wranglerToml } from '../../npm/init/template.ts';
import { pinnedNode } from '../../npm/lib/paths.mjs';
import { run } from '../../npm/lib/run.mjs';
import { ODD_VALUES } from '../client/odd-values.mjs';
import { openD1 } from '../e2e/d1.ts';
import { convertV4MiniflareOptions, Miniflare } from '../e2e/miniflare.ts';
import { folder } from './installed.mjs';

const inPackage = (...names) => join(folder, 'node_modules', 'sealpost', ...names);
const load = (name) => import(pathToFileURL(createRequire(join(folder, 'package.json')).resolve(name)));
const [
  { createTestClient, testBinding },
  {
    SealpostError,
    createClient,
    verifyEvent,
    createOutbox,
    handOver,
    outboxRow,
    statusByKey,
    cancelByKey,
    OUTBOX_SCHEMA,
  },
] = await Promise.all(['sealpost/testing', 'sealpost'].map(load));

/** A project as `init` writes it, with these folders of the package copied over it. */
function newProject(...extraFolders) {
  const home = mkdtempSync(join(folder, 'tested-'));
  for (const name of ['starter', ...extraFolders]) cpSync(inPackage('dist', name), home, { recursive: true });
  writeFileSync(join(home, 'wrangler.toml'), wranglerToml({}));
  return home;
}

/** The app under test in the example of the client's README. Its link contains characters that HTML escapes. */
const APP = `import { verifyEvent } from 'sealpost';
export function createApp(sealpost, secret) {
  const states = new Map();
  return {
    stateOf: (email) => states.get(email),
    signUp(to) {
      const startUrl = 'https://app.example/confirm?' + new URLSearchParams({ step: 1, email: to });
      return sealpost.send({ family: 'welcome', key: { userId: to }, to, data: { name: 'Ada', startUrl } });
    },
    async fetch(request) {
      if (request.method === 'GET') return states.set(new URL(request.url).searchParams.get('email'), 'confirmed');
      const { type, data } = await verifyEvent(request, secret);
      if (type === 'email.bounced') states.set(data.to[0], 'unreachable');
    },
  };
}`;

/**
 * A Worker that uses the test inbox inside workerd, as a test under Cloudflare's Vitest integration does. It is
 * appended to the source of `sealpost/testing/inbox`, which defines `testInbox`.
 */
const IN_WORKERD = `export default {
  async fetch(request, env) {
    const inbox = testInbox(env.SEALPOST);
    await env.SEALPOST.fetch('https://sealpost/v1/intents', request);
    const early = await inbox.mails();
    await inbox.advance(3_600_000);
    const [mail] = await inbox.mails();
    const { type } = await inbox.report(mail, 'email.bounced');
    await inbox.reset();
    const gone = await inbox.report(mail, 'email.bounced').catch(({ message }) => message.slice(0, 8));
    return Response.json([early, new TextDecoder().decode(mail.attachments[0].content), type, gone]);
  },
};`;

const HOUR_MS = 3_600_000;
const project = newProject('flows');
// Add three families: one is held back, one is recorded but never sent, and one has a recipient limit.
for (const mode of ['hold', 'shadow'])
  appendFileSync(join(project, 'families.toml'), `\n[family.in_${mode}]\nkey = ["id"]\nmode = "${mode}"\n`);
appendFileSync(join(project, 'families.toml'), '\n[family.limited]\nkey = ["id"]\nmax_per_recipient = "1/hour"\n');
// The flows' families have replaced the starter's, whose receipt has a loop.
appendFileSync(join(project, 'families.toml'), '\n[family.receipt]\nkey = ["id"]\ntemplate = "receipt"\n');
const notice = (key, overrides) => ({
  family: 'notice',
  idempotencyKey: key,
  to: 'ada@example.com',
  content: { subject: key, text: 'Hello.' },
  ...overrides,
});
const subjects = ({ mails }) => mails.map(({ subject }) => subject);
/** Awaits a call that must fail, and returns its error code followed by the path and code of each field error. */
const errorCodesOf = (call) =>
  call.then(assert.fail, (error) =>
    error instanceof SealpostError ? [error.code, ...error.errors.map(({ path, code }) => `${path} ${code}`)] : error,
  );

suite('sealpost/testing', () => {
  test("the example test in the client's README passes", async () => {
    const home = newProject();
    const [, example] = /```js\n(.*?)```/s.exec(readFileSync(inPackage('client', 'README.md'), 'utf8'));
    writeFileSync(join(home, 'app.js'), APP);
    writeFileSync(join(home, 'app.test.js'), example);
    const { code, stdout } = await run(pinnedNode, ['--test-reporter=tap', 'app.test.js'], {
      cwd: home,
      env: { NODE_TEST_CONTEXT: undefined },
    });
    assert.deepEqual([code, /^# pass 1$/m.test(stdout)], [0, true], stdout);
  });

  test("the test client validates mails as the Worker does, using the project's settings", async () => {
    const sealpost = await createTestClient({ project });
    await sealpost.recordIntents([notice('once')]);
    const submitInvalid = (intent, client = sealpost) => errorCodesOf(client.recordIntents([intent]));
    assert.deepEqual(await submitInvalid(notice('a', { to: 'nobody' })), [
      'intents_invalid',
      '/intents/0/to address_at_missing',
    ]);
    assert.match(
      (await submitInvalid({ family: 'invitation', idempotencyKey: 'b', to: 'ada@example.com', data: {} }))[1],
      /template_data_incomplete$/,
    );
    assert.equal((await submitInvalid(notice('once', { to: 'alan@example.com' })))[0], 'key_known_with_other_meaning');
    assert.deepEqual(subjects(sealpost), ['once']);

    const cloudflare = await createTestClient({ project, vars: { PROVIDER: 'cloudflare' } });
    assert.match((await submitInvalid(notice('c', { headers: { Unusual: 'a' } }), cloudflare))[1], /header_not_taken$/);
    await cloudflare.recordIntents([notice('once', { to: 'alan@example.com' })]);
    assert.deepEqual(subjects(cloudflare), ['once']);
  });

  test('send says whether a mail is on its way, waits or will not go out', async () => {
    const sealpost = await createTestClient({ project, vars: { ALLOWED_RECIPIENTS: '@example.com' } });
    /** Sends a mail and asserts "OUTCOME REASON". Repeating a `key` returns the earlier mail's current outcome. */
    async function assertOutcome(expected, key, overrides, client = sealpost) {
      const result = await client.send(notice(key, overrides));
      assert.equal([result.outcome, result.reason].join(' ').trim(), expected, key);
      return result;
    }
    const first = await assertOutcome('on_its_way', 'first');
    await assertOutcome('sent', 'first');
    // A second mail with the same `id` is merged into the one that is still waiting.
    const later = { delay: HOUR_MS, id: 'digest' };
    const { id } = await assertOutcome('waiting scheduled', 'later', later);
    await assertOutcome('merged', 'merged', later);
    await sealpost.cancel(id);
    await assertOutcome('will_not_send canceled_by_producer', 'later', later);
    await assertOutcome('will_not_send canceled_by_producer', 'merged', later);
    await assertOutcome('waiting held', 'held', { family: 'in_hold' });
    await assertOutcome('waiting paced', 'bulk', { family: 'announcement' });
    await assertOutcome('will_not_send shadow_mode', 'shadowed', { family: 'in_shadow' });
    await assertOutcome('will_not_send window_missed', 'late', { notAfter: new Date(Date.now() - HOUR_MS) });
    await assertOutcome('will_not_send recipient_not_allowed', 'outside', { to: 'ada@example.org' });
    await assertOutcome('on_its_way', 'within', { family: 'limited' });
    await assertOutcome('will_not_send recipient_limit', 'beyond', { family: 'limited' });
    await sealpost.report(first, 'email.bounced');
    await assertOutcome('will_not_send recipient_suppressed', 'bounced');
    await assertOutcome('on_its_way', 'to the other', { to: ['ada@example.com', 'alan@example.com'] });
    assert.deepEqual(subjects(sealpost), ['first', 'bulk', 'within', 'to the other']);

    const limited = await createTestClient({ project, vars: { PRODUCER_RULES: 'app: per_day=1' } });
    await assertOutcome('on_its_way', 'today', {}, limited);
    await assertOutcome('waiting app_limit', 'tomorrow', {}, limited);
  });

  test('a test inside workerd reads its own mails, and not those of another runtime', async (context) => {
    const SEALPOST = testBinding({ project, vars: { BINDING_APPS: 'shop' } });
    // Miniflare passes itself as a binding's second argument, by which the binding keeps runtimes apart.
    const otherRuntime = {};
    await createClient({ fetcher: { fetch: (url, init) => SEALPOST(new Request(url, init), otherRuntime) } }).send(
      notice('other'),
    );
    const inbox = readFileSync(createRequire(join(folder, 'package.json')).resolve('sealpost/testing/inbox'), 'utf8');
    const worker = {
      modules: true,
      script: inbox.replace(/^export \{.*/ms, IN_WORKERD),
      serviceBindings: { SEALPOST },
    };
    const runtime = new Miniflare(
      convertV4MiniflareOptions({ host: '127.0.0.1', cf: false, compatibilityDate: '2026-01-01', ...worker }),
    );
    context.after(() => runtime.dispose());
    const intents = [
      notice('own', { family: 'report', delay: HOUR_MS, attachments: [{ filename: 'a.txt', content: btoa('file') }] }),
    ];
    const init = { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify({ intents }) };
    // The results of `IN_WORKERD`: no mail before the delay, the attachment, the event, and the error after the reset.
    assert.deepEqual(await (await fetch(await runtime.ready, init)).json(), [[], 'file', 'email.bounced', 'No email']);
  });

  test('concurrent calls each find their own mail, with its recipients, links and files', async () => {
    const sealpost = await createTestClient({ project, vars: { MAIL_FROM: 'Acme <mail@acme.example>' } });
    const pdf = new Uint8Array(randomBytes(3 * 2 ** 20));
    const html = `<!-- <a href="https://hidden.example/"> --><a class=b href='https://a.example/?x=1&amp;y=&#x32;.'>A</a><a href="mailto:a@b.example">B</a>`;
    const content = { subject: 'Report', html, text: 'See https://a.example/?x=1&y=2. or (https://b.example/c).' };
    const file = { filename: 'a.pdf', contentType: 'application/pdf', content: pdf };
    const intents = [
      {
        family: 'report',
        idempotencyKey: 'r',
        to: 'ada@example.com',
        cc: 'alan@example.com',
        content,
        attachments: [file],
      },
      notice('n'),
    ];
    const mailOf = async (intent) => {
      const [receipt] = await sealpost.recordIntents([intent]);
      return sealpost.mails.find(({ id }) => id === receipt.id);
    };
    const [report, other] = await Promise.all(intents.map(mailOf));
    assert.deepEqual(
      [report.from, report.cc, report.html, other.family],
      ['"Acme" <mail@acme.example>', ['alan@example.com'], html, 'notice'],
    );
    assert.deepEqual(report.links, ['https://a.example/?x=1&y=2.', 'https://b.example/c']);
    assert.deepEqual(report.attachments, [file]);
  });

  test('every mail of a bulk backlog is sent', async () => {
    const sealpost = await createTestClient({ project });
    await sealpost.replay({
      batch: 'backlog',
      intents: Array.from({ length: 250 }, (_, index) => notice(`${index}`, { family: 'announcement' })),
    });
    assert.equal(new Set(subjects(sealpost)).size, 250);
  });

  test('scheduled mails wait until the test advances the clock, and an unsubscribe link works', async () => {
    const sealpost = await createTestClient({ project, now: new Date('2027-01-04T12:00:00Z') });
    // Campaigns wait from 21:00 to 07:00 local time. It is 13:00 in Berlin and 21:00 in Tokyo.
    const campaign = (key, overrides) => notice(key, { family: 'campaign', timeZone: 'Europe/Berlin', ...overrides });
    const night = campaign('night', { to: 'alan@example.com', timeZone: 'Asia/Tokyo' });
    await sealpost.recordIntents([campaign('day'), campaign('day too'), night, notice('later', { delay: HOUR_MS })]);
    assert.deepEqual(subjects(sealpost).sort(), ['day', 'day too']);
    await sealpost.advance(HOUR_MS);
    assert.deepEqual(subjects(sealpost).slice(2), ['later']);

    const link = sealpost.mails[0].headers['List-Unsubscribe'].slice(1, -1);
    assert.equal(
      (await sealpost.fetch(link, { method: 'POST', body: new URLSearchParams({ 'List-Unsubscribe': 'One-Click' }) }))
        .status,
      200,
    );
    const [{ id }] = await sealpost.recordIntents([campaign('unwanted')]);
    await sealpost.advance(12 * HOUR_MS);
    assert.deepEqual([subjects(sealpost).slice(3), (await sealpost.intent(id)).status], [['night'], 'suppressed']);
  });

  test("simulated events update the mail, and Resend's SDK verifies their signatures", async () => {
    // The signatures must be valid in real time, although the test clock is years behind.
    const sealpost = await createTestClient({ project, now: new Date('2020-01-01T00:00:00Z') });
    const [mail, waiting] = await sealpost.recordIntents([
      notice('first', { tags: { plan: 'a b' } }),
      notice('waits', { delay: HOUR_MS }),
    ]);
    const bounce = { type: 'Transient', subType: 'MailboxFull', message: 'Full.' };
    const { data } = await verifyEvent(await sealpost.report(mail, 'email.bounced', { bounce }), sealpost.secret);
    assert.deepEqual(
      [data.email_id, data.to, data.tags, data.bounce],
      [mail.id, ['ada@example.com'], { plan: 'a b' }, bounce],
    );

    for (const type of ['delivery_delayed', 'delivered', 'opened', 'clicked', 'failed', 'suppressed', 'complained'].map(
      (name) => `email.${name}`,
    )) {
      const request = await sealpost.report(mail, type);
      const headers = Object.fromEntries(
        ['id', 'timestamp', 'signature'].map((name) => [name, request.headers.get(`svix-${name}`)]),
      );
      assert.equal(
        new Resend('re_unused').webhooks.verify({
          payload: await request.text(),
          headers,
          webhookSecret: sealpost.secret,
        }).type,
        type,
      );
    }
    assert.equal((await sealpost.intent(mail.id)).delivery, 'complained');

    await assert.rejects(sealpost.report(waiting, 'email.delivered'), /No email with the id .* has gone out/);
    await sealpost.cancel(waiting.id);
    const last = (await Array.fromAsync(sealpost.events())).at(-1);
    assert.deepEqual([last.type, await verifyEvent(sealpost.sign(last), sealpost.secret)], ['sealpost.canceled', last]);
  });

  test('a client without a token sends through its binding, and onEvent may send or throw', async () => {
    const received = [];
    async function onEvent({ type, data }) {
      received.push(`${type} ${data.subject}`);
      if (type === 'email.bounced') await boundClient.recordIntents([notice('alert', { to: 'team@example.com' })]);
      if (type === 'email.complained') throw new Error('of the handler');
    }
    const sealpost = await createTestClient({
      project,
      vars: { BINDING_APPS: 'shop', PRODUCER_RULES: 'shop: mails=own' },
      onEvent,
    });
    const boundClient = createClient({ fetcher: sealpost.binding });
    const [mail] = await boundClient.recordIntents([notice('first')]);
    await sealpost.report(mail, 'email.bounced');
    assert.deepEqual(received, ['email.sent first', 'email.bounced first', 'email.sent alert']);
    await assert.rejects(sealpost.report(mail, 'email.complained'), /of the handler/);
    await assert.rejects(boundClient.recordIntents([notice('a', { family: 'invitation' })]), /remove `template`/);
    await assert.rejects(
      createClient({ fetcher: (await createTestClient({ project })).binding }).status([mail.id]),
      /BINDING_APPS/,
    );
  });

  test('a wrong project or setting throws an error that names the mistake', async () => {
    await assert.rejects(createTestClient({ project: join(project, 'templates') }), /is not a Sealpost project/);
    await assert.rejects(
      createTestClient({ project, vars: { MAIL_FROM: 'Acme Ltd' } }),
      /wrangler\.toml: MAIL_FROM must be one mailbox/,
    );
    const other = newProject();
    // One process can load only one project.
    await assert.rejects(createTestClient({ project: other }), /in a process of its own/);
    appendFileSync(join(other, 'families.toml'), 'unheard = 1\n');
    await assert.rejects(createTestClient({ project: other }), /families\.toml.*unheard/s);
  });
});

suite("the code of docs/d1.md and docs/outbox.md, with the test client, Drizzle and workerd's D1", () => {
  const pages = ['d1.md', 'outbox.md'].map((name) => readFileSync(inPackage('docs', name), 'utf8'));
  const blocks = [...pages.join('').matchAll(/```\w+\n(.*?)```/gs)];
  const block = (part) => blocks.find(([, code]) => code.includes(part))[1];
  const orders = sqliteTable('orders', { id: text('id').primaryKey(), email: text('email') });
  const order = { id: '7', email: 'ada@example.com' };
  let d1, db, sealpost, outbox;

  /** Runs the block that contains `part`, and what it gives to `waitUntil`. Returns the value of `result`. */
  async function runBlock(part, values, result = '') {
    const tasks = [];
    const app = {
      db,
      orders,
      env: { DB: d1.db, SEALPOST: sealpost.binding },
      ctx: { waitUntil: (task) => tasks.push(task) },
    };
    const scope = { sql, index, integer, sqliteTable, text, createOutbox, handOver, outboxRow, ...app, ...values };
    const code = (block('sqliteTable') + block(part)).replace(/^(import .*|export )| as const/gm, '');
    const returned = await new runBlock.constructor(...Object.keys(scope), `${code}return ${result}`)(
      ...Object.values(scope),
    );
    await Promise.all(tasks);
    return returned;
  }

  before(async () => {
    d1 = await openD1([...OUTBOX_SCHEMA, 'CREATE TABLE orders (id TEXT PRIMARY KEY, email TEXT)']);
    db = drizzle(d1.db);
  });
  beforeEach(async () => {
    await d1.db.exec('DELETE FROM orders; DELETE FROM sealpost_outbox');
    sealpost = await createTestClient({ project, vars: { BINDING_APPS: 'shop' }, now: new Date('2090-01-01') });
    outbox = createOutbox({ db: d1.db, fetcher: sealpost.binding });
  });
  after(() => d1.close());

  test('a batch that commits sends its mail, and one that fails sends none', async () => {
    assert.equal(block('CREATE TABLE'), `${OUTBOX_SCHEMA.join(';\n')};\n`);
    await runBlock('outbox.statement', { order, html: '<p>Thanks.</p>' });
    await assert.rejects(runBlock('db.insert(orders)', { order, mail: notice('failed') }), /UNIQUE/);
    await runBlock('db.insert(orders)', { order: { ...order, id: '8' }, mail: notice('drizzle') });
    assert.deepEqual(subjects(sealpost), ['Your receipt', 'drizzle']);
    assert.deepEqual(await d1.db.prepare('SELECT * FROM sealpost_outbox').raw(), []);
  });

  test('a conditional mail goes out only if the statement before it has changed a row', async () => {
    for (const time of ['first', 'second']) {
      const [plain] = await runBlock('changes()', { mail: notice(`plain ${time}`) }, '[plain]');
      await d1.db.batch([d1.db.prepare("INSERT OR IGNORE INTO orders (id) VALUES ('1')"), plain]);
      const [withDrizzle] = await runBlock('changes()', { mail: notice(`drizzle ${time}`) }, '[withDrizzle]');
      await db.batch([db.insert(orders).values(order).onConflictDoNothing(), withDrizzle]);
    }
    await outbox.sweep();
    assert.deepEqual(subjects(sealpost).sort(), ['drizzle first', 'plain first']);
  });

  test('a refused row can be found and corrected', async (context) => {
    context.mock.method(console, 'error', () => {});
    await d1.db.batch([notice('typo', { to: 'ada' }), notice('good')].map(outbox.statement));
    assert.deepEqual(await outbox.sweep(), { handedOver: 1, refused: 1 });
    const [{ id, refusal }] = await outbox.refused();
    assert.match(refusal, /to \(address_at_missing\)/);
    await d1.db.exec(block('json_set').split('\n')[0].replace('…', id));
    await outbox.sweep();
    assert.deepEqual(subjects(sealpost), ['good', 'typo']);
  });

  test('old refused rows, and those of one person, can be deleted', async () => {
    const [, , old, ofPerson] = block('json_set').split('\n');
    const people = ['old@example.com', 'nada@example.com', 'Ada <ADA@example.com>', 'ada@example.com'];
    await d1.db.batch(people.map((to) => outbox.statement(notice('a', { to }))));
    await d1.db.exec(
      "UPDATE sealpost_outbox SET refused_by = '', committed_at = committed_at - iif(rowid = 1, 31, 29) * 86400000",
    );
    await d1.db.exec(`${old}\n${ofPerson}`);
    assert.deepEqual(await d1.db.prepare("SELECT intent ->> 'to' FROM sealpost_outbox").raw(), [[people[1]]]);
  });

  test('without a key each row is one mail, however often it is swept, and with a key all are one', async () => {
    const storeOrder = (_, { id, intent }) =>
      d1.db.prepare('INSERT INTO sealpost_outbox (id, intent) VALUES (?, ?)').bind(id, intent).run();
    for (const _ of ['first', 'second']) {
      const row = await runBlock('storeOrder', { order, outbox, storeOrder }, 'row');
      // As if the sweep had crashed before it deleted the row.
      await storeOrder(order, row);
      await storeOrder(order, await runBlock('payment.id', { ...notice('paid'), payment: { id: 1 } }, 'row'));
      assert.deepEqual(await outbox.sweep(), { handedOver: 2, refused: 0 });
    }
    assert.deepEqual(subjects(sealpost), ['Your receipt', 'paid', 'Your receipt']);
  });

  test('the newest mail of each key is found, wherever it is', async (context) => {
    context.mock.method(console, 'error', () => {});
    const store = (key, more) => outbox.statement(notice(key, more)).run();
    for (const key of ['pending', 'moved', 'mistyped', 'canceled']) await store(key, { delay: HOUR_MS });
    await store('sent');
    await outbox.sweep();
    await store('pending', { to: 'other@example.com' });
    await store('refused', { to: 'ada' });
    await store('mistyped', { to: 'ada', replace: true });
    for (const idempotencyKey of ['canceled', 'absent'])
      await outbox.statement({ family: 'notice', idempotencyKey, cancel: true }).run();
    await outbox.sweep();
    await store('in_outbox');
    await store('moved', { replace: true });
    const states = ['pending', 'refused', 'in_outbox', 'sent', 'canceled', 'absent'];
    const undeployed = notice('a', { family: 'undeployed' });
    const mails = [...[...states, 'moved', 'mistyped'].map((key) => notice(key)), undeployed];
    const statuses = async (source) => (await statusByKey(source, mails)).map(({ status }) => status);
    assert.deepEqual(await statuses(outbox), [...states, 'in_outbox', 'refused', 'absent']);
    assert.deepEqual((await statuses(sealpost)).slice(-3), ['pending', 'canceled', 'not_recorded']);
    await assert.rejects(statusByKey(outbox, undeployed), /family_unknown/);
  });

  test('the scheduled handler takes a row that was left, and fails if its sweep does', async (context) => {
    context.mock.method(console, 'error', () => {});
    const code = stripTypeScriptTypes(block('async scheduled')).replace('export default', 'return');
    const { scheduled } = new Function('app', 'createOutbox', code)({}, createOutbox);
    await outbox.statement(notice('left behind')).run();
    await assert.rejects(scheduled({}, { DB: d1.db, SEALPOST: sealpost }), { status: 401 });
    await scheduled({}, { DB: d1.db, SEALPOST: sealpost.binding });
    assert.deepEqual(subjects(sealpost), ['left behind']);
  });

  test("a key that lacks a value is refused, and finds nobody's rows", async (context) => {
    context.mock.method(console, 'error', () => {});
    const keys = [
      ...[undefined, null, ''].flatMap((none) => [
        { idempotencyKey: none },
        { key: none },
        { key: { reference: none } },
      ]),
      { key: {} },
      { idempotencyKey: ' ' },
      { family: 'unheard', key: { shop: 'a', booking: undefined } },
    ].map((key) => ({ family: 'notice', ...key }));
    const content = { subject: 'Reminder', text: 'Tomorrow.' };
    await d1.db.batch(keys.map((key) => outbox.statement({ ...key, to: 'ada@example.com', content })));
    await outbox.sweep();
    for (const key of [...keys, { family: 'notice' }]) {
      await assert.rejects(statusByKey(outbox, key), { code: 'intents_invalid' });
    }
    const whole = { family: 'notice', key: { reference: 'whole', undeclared: undefined } };
    await outbox.statement({ ...whole, to: 'ada@example.com', content }).run();
    assert.equal((await statusByKey(outbox, whole)).status, 'in_outbox');
  });

  test('the client cancels a mail from send by its key', async () => {
    const key = { family: 'notice', idempotencyKey: 'later' };
    assert.deepEqual(await cancelByKey(sealpost, key), { id: null, canceled: false, status: 'not_recorded' });
    const { id } = await sealpost.send(notice('later', { delay: HOUR_MS }));
    for (const _ of ['first', 'repeated'])
      assert.deepEqual(await cancelByKey(sealpost, key), { id, canceled: true, status: 'canceled' });
    await sealpost.advance(HOUR_MS);
    assert.deepEqual(sealpost.mails, []);
  });

  test('a value that is not plain JSON fails no batch, and only a row that needs it is refused', async (context) => {
    context.mock.method(console, 'error', () => {});
    const { data } = JSON.parse(readFileSync(join(project, 'templates', 'receipt', 'sample.json'), 'utf8'));
    const receipt = (key, more) => ({
      family: 'receipt',
      idempotencyKey: key,
      to: order.email,
      data: { ...data, ...more },
    });
    const mails = [receipt('unread', ODD_VALUES), receipt('needed', { items: new Set(data.items) })];
    await d1.db.batch(mails.map(outbox.statement));
    assert.deepEqual(await outbox.sweep(), { handedOver: 1, refused: 1 });
    assert.match((await outbox.refused())[0].refusal, /data\.items \(template_data_invalid\)/);
    assert.equal((await sealpost.send(mails[0])).duplicate, true);
    assert.equal(sealpost.mails.length, 1);
  });

  test("a row ages by the test client's clock", async () => {
    await outbox.statement(notice('before', { delay: HOUR_MS })).run();
    await sealpost.advance(HOUR_MS);
    await outbox.statement(notice('after', { delay: HOUR_MS })).run();
    await outbox.sweep();
    assert.deepEqual(subjects(sealpost), ['before']);
    await sealpost.advance(HOUR_MS);
    assert.deepEqual(subjects(sealpost), ['before', 'after']);
  });
});
