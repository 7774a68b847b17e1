// What the provider says about mails that it took: its signed events at `POST /v1/receipts/resend`, and what follows from
// them; and the links with which recipients end a kind of mail.
import assert from 'node:assert/strict';
import { randomBytes, randomUUID } from 'node:crypto';
import { after, before, beforeEach, describe, test } from 'node:test';
import { Webhook } from 'svix';
import { LATER, record } from '../e2e/checks.mjs';
import { request } from '../e2e/control.mjs';
import { until } from '../e2e/harness.mjs';
import { assertSnapshot } from './snapshots.mjs';
import { stack, startCounting } from './stack.mjs';
import { ended, mailed, notice, operator, received, signed as signedWith, somebody, standing, withSettings } from './steps.mjs';

const newSecret = () => `whsec_${randomBytes(32).toString('base64')}`;

/** A rotation is under way while these tests run: the Worker has both secrets. */
const [OLD, NEW] = [newSecret(), newSecret()];

const SECOND = 1_000;

/** The headers of a signed event; the provider still signs with the old secret. */
const signed = (body, how) => signedWith(body, { secret: OLD, ...how });

/** The body of an event as the provider writes it. `mail` is the provider's id; `data` is laid over what the event says. */
const event = (type, mail, data = {}, at = Date.now()) => JSON.stringify({ type, created_at: new Date(at).toISOString(), data: { email_id: mail, ...data } });

/** Brings a signed event: `[status, result or code]`. */
async function bring(body, headers = signed(body)) {
  const answer = await stack.receipt(body, headers);
  return [answer.status, answer.body.result ?? answer.body.code];
}

/** One event for each line: its type, and what it says beyond that. */
const EVENTS = {
  'email.scheduled': {},
  'email.sent': {},
  'email.delivery_delayed': {},
  'email.delivered': {},
  'email.opened': {},
  'email.clicked': {},
  'email.failed': {},
  'email.suppressed': {},
  'email.bounced': {},
  'email.bounced, permanent': { bounce: { type: 'Permanent' } },
  'email.bounced, transient': { bounce: { type: 'Transient' } },
  'email.bounced, undetermined': { bounce: { type: 'Undetermined' } },
  'email.bounced, one of several recipients': { bounce: { type: 'Permanent' }, to: ['a@example.org', 'b@example.org'] },
  'email.complained': {},
};

/** Events of one mail as they arrive, each with the second at which it happened; and its `delivery` after the last. */
const ORDERS = [
  ['delivered 1, delivery_delayed 2', 'delayed'],
  ['delivered 2, delivery_delayed 1', 'delivered'],
  ['delivered 1, sent 1', 'delivered'],
  ['sent 1, delivered 1', 'delivered'],
  ['failed 1, delivered 2', 'delivered'],
  ['suppressed 1, delivered 2', 'delivered'],
  ['bounced 1, delivered 2', 'delivered'],
  ['delivered 2, bounced 1', 'delivered'],
  ['complained 1, opened 2', 'complained'],
  ['bounced 1, complained 2', 'complained'],
  ['complained 2, bounced 1', 'complained'],
];

describe('signed events of the provider', () => {
  withSettings(() => ({ WEBHOOK_SECRETS: `${NEW},${OLD}` }));
  /** Mails that the provider took, one for each test that needs no more. */
  let mails;
  before(async () => {
    mails = await mailed(...Array.from({ length: 5 }, () => notice(somebody('event'))));
  });
  beforeEach(() => stack.calm());
  after(async () => {
    await stack.calm();
    assert.doesNotMatch(stack.workerLog(), /panicked|Critical|RuntimeError|unreachable/);
  });

  test('each type has its delivery, and says whether the recipient is written to again, as in the snapshot', async () => {
    const kinds = Object.entries(EVENTS);
    const people = kinds.map(() => somebody('event'));
    const mails = await mailed(...people.map((to) => notice(to)));
    const answers = await Promise.all(kinds.map(([kind, data], index) => bring(event(kind.split(',')[0], mails[index].providerMessageId, { to: [people[index]], ...data }))));
    assert.deepEqual(new Set(answers.map(String)), new Set(['200,heard']));
    const next = await mailed(...people.map((to) => notice(to)));
    const told = await Promise.all(
      kinds.map(async ([kind], index) => {
        const { delivery, deliveryDetail, receipts, events } = await stack.intent(mails[index].id);
        const { news, detail } = receipts[0];
        return [kind, { delivery, deliveryDetail, news, detail, event: events.at(-1).cause, nextMail: `${next[index].status}, ${next[index].cause}` }];
      }),
    );
    assertSnapshot('events', Object.fromEntries(told));
  });

  test('events come in any order', async () => {
    const mails = await mailed(...ORDERS.map(() => notice(somebody('order'))));
    const start = Date.now() - 60 * SECOND;
    const found = await Promise.all(
      ORDERS.map(async ([line], index) => {
        for (const one of line.split(', ')) {
          const [type, second] = one.split(' ');
          await bring(event(`email.${type}`, mails[index].providerMessageId, {}, start + second * SECOND));
        }
        return [line, (await stack.intent(mails[index].id)).delivery];
      }),
    );
    assert.deepEqual(found, ORDERS);
  });

  test('an event that comes again, also several times at once, has one effect', async () => {
    const to = somebody('again');
    const [{ id, providerMessageId }] = await mailed(notice(to));
    const body = event('email.bounced', providerMessageId, { bounce: { type: 'Permanent' } });
    const headers = signed(body);
    await stack.database.latency(30);
    const answers = await Promise.all(Array.from({ length: 5 }, () => bring(body, headers)));
    await stack.database.latency(0);
    for (const [status, result] of answers) assert.match(`${status} ${result}`, /^200 (heard|known)$/);
    assert.deepEqual(await bring(body, { ...headers, ...signed(body, { id: headers['svix-id'] }) }), [200, 'known']);
    assert.equal((await stack.intent(id)).receipts.length, 1);
    const { body: found } = await operator('/v1/suppressions/look-up', { address: to });
    assert.deepEqual([found.entries.length, found.history.length], [1, 1]);
  });

  test('either secret, either name of the headers and one of several signatures will do, within five minutes', async (context) => {
    const { id, providerMessageId } = mails.pop();
    // White space, a member twice and letters written as escapes: the signature is over the bytes, not over their meaning.
    const odd = `{ "type":"email.opened",\n "created_at": "${new Date().toISOString()}", "x": 1, "x": 1.0,\t"data": {"email\\u005fid":"${providerMessageId}"}}\n`;
    const plain = event('email.opened', providerMessageId);
    const at = await stack.clock.stop();
    context.after(() => stack.clock.resume());
    const both = signed(plain, { at });
    const other = signed(plain, { at, secret: newSecret() })['svix-signature'];
    const rows = [
      [odd, signed(odd)],
      [plain, signed(plain, { secret: NEW })],
      [plain, signed(plain, { names: 'webhook' })],
      [plain, { ...both, 'svix-signature': `${other} ${both['svix-signature']}` }],
      [plain, { ...both, 'svix-id': 'msg_two', 'svix-signature': `v2,abc ${signed(plain, { at, id: 'msg_two' })['svix-signature']} ${other}` }],
      [plain, signed(plain, { at: at - 280 * SECOND })],
      [plain, signed(plain, { at: at + 280 * SECOND })],
    ];
    await startCounting();
    for (const [body, headers] of rows) assert.deepEqual(await bring(body, headers), [200, 'heard'], JSON.stringify(headers));
    assert.equal(await stack.workerRequests(), rows.length, 'each takes one request to the database');
    assert.equal((await stack.intent(id)).receipts.length, rows.length);
  });

  test('what the provider did not sign is refused and changes nothing', async (context) => {
    const at = await stack.clock.stop();
    context.after(() => stack.clock.resume());
    const { id, providerMessageId } = mails.pop();
    const body = event('email.complained', providerMessageId);
    const good = signed(body);
    const but = (name, value) => [body, { ...good, [`svix-${name}`]: value }];
    const rows = {
      'signature_missing 400': [[body, {}], ...Object.keys(good).map((name) => [body, Object.fromEntries(Object.entries(good).filter(([other]) => other !== name))])],
      'signature_malformed 400': [
        ...['abc', '-1', '99999999999999999999', '1e9', '+1', '\u00f0\u009f\u0098\u0080'].map((time) => but('timestamp', time)),
        ...['a.b', '\u00f0\u009f\u0098\u0080'.repeat(300)].map((name) => but('id', name)),
        ...['v1', 'x'.repeat(10_000)].map((signature) => but('signature', signature)),
      ],
      'signature_expired 401': [-320, 320].map((seconds) => [body, signed(body, { at: at + seconds * SECOND })]),
      'signature_invalid 401': [
        [body, signed(body, { secret: newSecret() })],
        [`${body} `, good],
        [randomBytes(1_000), good],
        but('id', 'msg_other'),
        ...['v1,', 'v2,abc', `v1,${'\u00ff'.repeat(44)}`, 'v1,x '.repeat(800)].map((signature) => but('signature', signature)),
      ],
      'body_too_large 413': [['x'.repeat(5_000_000), good], ['\u{1F600}'.repeat(200_000), signed('\u{1F600}'.repeat(200_000))]],
    };
    for (const [refusal, pieces] of Object.entries(rows)) {
      for (const [piece, headers] of pieces) {
        const [status, code] = await bring(piece, headers);
        assert.equal(`${code} ${status}`, refusal, JSON.stringify(headers).slice(0, 120));
      }
    }
    assert.deepEqual((await stack.intent(id)).receipts, []);
  });

  test('what is signed and not understood is kept for a person, who looks at it and discards it', async () => {
    const { id, providerMessageId: mail } = mails.pop();
    const ours = { tags: { sealpost_env: 'local' } };
    const pieces = [
      ['receipt_type_unknown', event('email.teleported\u{1F600}', mail, { ...ours, padding: 'x'.repeat(40_000) })],
      ...['', '\u0000', 'null', '{"type":', '{"type":7}', `${'['.repeat(5_000)}${']'.repeat(5_000)}`, '\u{1F600}'.repeat(20_000)].map((text) => ['receipt_unreadable', text]),
      ['receipt_unreadable', Buffer.concat([Buffer.from('{"type":"email.delivered","x":"'), Buffer.from([0xff, 0xfe, 0xc0, 0x80]), Buffer.from('"}')])],
      ...['99999-01-01T00:00:00Z', '-99999999999999999999', '2999-01-01T00:00:00Z'].map((at) => ['receipt_time_invalid', JSON.stringify({ type: 'email.delivered', created_at: at, data: { email_id: mail } })]),
      ['receipt_without_mail', event('email.delivered', '\u{1F600}'.repeat(100))],
      ['receipt_without_mail', event('email.delivered', null, { tags: [[[]]], headers: { 'message-id': 7 } })],
    ];
    const parked = async () => (await operator('/v1/parking?limit=100')).body.items.filter(({ source }) => source === 'receipts');
    const before = (await parked()).length;
    for (const [, piece] of pieces) assert.deepEqual(await bring(piece), [200, 'parked'], piece.toString().slice(0, 80));
    const entries = (await parked()).slice(before);
    assert.deepEqual(entries.map(({ reason }) => reason).sort(), pieces.map(([reason]) => reason).sort());
    assert.deepEqual((await stack.intent(id)).receipts, []);

    const path = `/v1/parking/${entries.find(({ reason }) => reason === 'receipt_type_unknown').hash}`;
    assert.equal((await operator(path)).body.body, pieces[0][1]);
    assert.equal((await operator(`${path}/replay`, {})).body.code, 'still_not_understood');
    assert.equal((await operator(`${path}/discard`, { note: 'ada@example.org asked' })).body.code, 'note_names_somebody');
    const note = 'a kind of event that we do not need';
    assert.equal((await operator(`${path}/discard`, { note })).body.state, 'discarded');
    const { body: rest } = await operator('/v1/parking/discard', { source: 'receipts', note });
    assert.deepEqual([rest.discarded, rest.more, await parked()], [before + pieces.length - 1, false, []]);
  });

  test('an event of a mail that nobody knows waits; what is about something else is skipped', async () => {
    const { id, providerMessageId: mail } = mails.pop();
    const bounce = { bounce: { type: 'Permanent' } };
    assert.deepEqual(await bring(event('email.bounced', randomUUID(), { to: ['x@example.org'], ...bounce })), [200, 'waits']);
    const skipped = [
      event('email.bounced', mail, { ...bounce, tags: { sealpost_env: 'staging', sealpost_id: id } }),
      event('email.teleported', randomUUID()),
      ...['contact.created', 'domain.updated', 'suppression.created', 'email.received'].map((type) => event(type, undefined, { id: 'x', email: 'x@example.org' })),
    ];
    await startCounting();
    for (const body of skipped) assert.deepEqual(await bring(body), [200, 'skipped'], body);
    assert.equal(await stack.workerRequests(), 0);
    assert.deepEqual((await stack.intent(id)).receipts, []);
  });

  test('an event that comes before the answer of its call counts, with and without the tags of the mail', async () => {
    await stack.faults.provider([{ kind: 'hold_accepted', count: 2 }]);
    const people = [somebody('early'), somebody('early')];
    const ids = await record(stack, people.map((to) => notice(to)));
    await until(async () => (await stack.provider.faultsNow()).held === 2, { what: 'both answers are held' });
    const [[proved], [silent]] = await Promise.all(people.map(received));
    assert.deepEqual(await bring(event('email.delivered', proved.id, { tags: { sealpost_env: 'local', sealpost_id: ids[0] } })), [200, 'heard']);
    assert.deepEqual(await bring(event('email.delivered', silent.id)), [200, 'waits']);
    const told = ({ status, cause, delivery }) => [status, cause, delivery];
    assert.deepEqual((await standing(ids)).map(told), [['sent', 'accepted', 'delivered'], ['processing', 'claimed', null]]);
    await stack.provider.release();
    await until(async () => (await stack.intent(ids[0])).attempts[0].outcome === 'accepted', { what: 'the late answer is written down' });
    await ended(ids);
    assert.deepEqual((await standing(ids)).map(told), [['sent', 'accepted', 'delivered'], ['sent', 'accepted', 'delivered']]);
    assert.equal((await stack.requests()).length, 2);
  });

  test('an event that the database cannot take is answered 5xx, and is taken when it comes again', async () => {
    const { id, providerMessageId } = mails.pop();
    const body = event('email.delivered', providerMessageId);
    const headers = signed(body);
    await stack.faults.database([{ kind: 'refuse', count: -1 }]);
    const away = await bring(body, headers);
    await stack.database.clearFaults();
    assert.match(String(away), /^503,database_/);
    assert.equal((await stack.intent(id)).delivery, null);
    assert.deepEqual(await bring(body, headers), [200, 'heard']);
    assert.equal((await stack.intent(id)).delivery, 'delivered');
  });

  test('the provider model tells of each mail by itself, signed as the official library has it', async () => {
    await stack.webhooks({ secret: OLD, auto: true });
    const names = ['delivered', 'bounced', 'complained', 'suppressed'];
    // The last one takes no label.
    const mails = await mailed(...names.map((name) => notice(name === 'suppressed' ? `${name}@resend.dev` : `${name}+contract@resend.dev`)));
    const deliveries = async () => (await standing(mails.map(({ id }) => id))).map(({ delivery }) => delivery);
    await until(async () => String(await deliveries()) === String(names), { what: 'each has the delivery that its address asks for' });
    const sent = await stack.deliver(mails[0].providerMessageId, 'email.opened');
    assert.equal(sent.status, 200);
    const headers = { 'svix-id': sent.svixId, 'svix-timestamp': String(sent.timestampS), 'svix-signature': sent.signature };
    new Webhook(OLD).verify(sent.body, headers);
    assert.throws(() => new Webhook(NEW).verify(sent.body, headers));
    // However the address is written.
    const [again] = await mailed(notice('Bo <bounced+contract@Resend.dev>'));
    assert.deepEqual([again.status, again.attemptCount], ['suppressed', 0]);
  });
});

describe('unsubscribe links', () => {
  const announcement = (to, more = {}) => ({ family: 'announcement', key: { reference: randomUUID() }, to, content: { subject: 'News', text: 'Good news.' }, ...more });

  test('a look at the link changes nothing, and one click ends this kind of mail alone', async () => {
    const [ada, bo] = [somebody('ada'), somebody('bo')];
    const [first] = await mailed(announcement(ada));
    const [{ headers }] = await received(ada);
    assert.equal(headers['Message-ID'], `<${first.id}.local@sealpost.example>`);
    assert.equal(headers['List-Unsubscribe-Post'], 'List-Unsubscribe=One-Click');
    const [, link] = headers['List-Unsubscribe'].match(/^<([^<>]+)>$/);
    assert.ok(link.startsWith(`${stack.settings.workerUrl}/v1/unsubscribe/`), link);

    const [waiting] = await record(stack, [announcement(ada, { notBefore: LATER })]);
    const page = await request(link);
    assert.deepEqual([page.status, page.headers.get('content-type')], [200, 'text/html; charset=utf-8']);
    assert.match(page.body, /<form method="post"><button/);
    assert.equal((await stack.intent(waiting)).status, 'pending', 'mail programs open links by themselves');
    assert.equal((await request(link.replace('?', 'x?'), { method: 'POST' })).status, 404);

    const oneClick = { method: 'POST', headers: { 'content-type': 'application/x-www-form-urlencoded' }, body: 'List-Unsubscribe=One-Click' };
    // A second click does no harm.
    for (const _ of [1, 2]) assert.equal((await request(link, oneClick)).status, 200);
    const { status, cause, attemptCount } = await stack.intent(waiting);
    assert.deepEqual([status, cause, attemptCount], ['suppressed', 'unsubscribed', 0]);
    const next = await mailed(announcement(ada), notice(ada), announcement(bo));
    assert.deepEqual(next.map((mail) => [mail.status, mail.cause]), [['suppressed', 'recipient_suppressed'], ['sent', 'accepted'], ['sent', 'accepted']]);
    assert.deepEqual([(await received(ada)).length, (await received(bo)).length], [2, 1]);
  });
});
