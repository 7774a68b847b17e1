// The HTTP surface: every route of docs/openapi.json is called, and what it takes and answers is compared with
// its snapshot, snapshots/api.json. The codes of refused requests (docs/errors.md) are brought about one by one.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { root } from '../../npm/lib/paths.mjs';
import { LATER } from '../e2e/checks.mjs';
import { startServer, until } from '../e2e/harness.mjs';
import { arrived, call, notices, record, recordUnwritable, refusal, renewal, settled, states } from './calls.mjs';
import { paths, routeOf, routes } from './document.mjs';
import { assertSnapshot, outline } from './snapshots.mjs';
import { drained, isObject, stack } from './stack.mjs';
import { signed } from './steps.mjs';

/** An id of which nobody knows anything, as a mail, an entry or a form may have it. */
const NOBODY = 'ntc_0123456789abcdefghjkmnpqrs';
const HASH = '0'.repeat(64);
const DAY_MS = 86_400_000;
const NOTE = 'a test of the surface';

/** The codes of refused requests with their statuses. */
const documented = new Map(Object.entries(JSON.parse(readFileSync(join(root, 'tests', 'docs', 'codes.json'), 'utf8')).refusals));

/** Codes that are not brought about here, by where they are, or why no request can bring them about. */
const ELSEWHERE = {
  'forms.test.mjs': 'person_not_shown check_unavailable too_many_forms redirect_not_allowed',
  'mcp.test.mjs': 'confirmation_invalid',
  'settings.test.mjs': 'not_allowed door_closed receipt_door_closed receipt_secret_invalid setting_missing setting_invalid setting_out_of_bounds settings_contradict',
  'they need other settings: tests/paths/resend_proxy.rs': 'resend_rule_missing resend_key_missing resend_closed resend_would_send resend_pace_full resend_unreachable',
  'the app is down: tests/paths/resend_handlers.rs': 'event_not_forwarded',
  'tests/object and tests/paths/backups/': 'no_letterbox database_full database_plan_used_up backup_replaced database_in_use database_moved restore_incomplete job_over_budget',
  'SNS does not answer: tests/providers/ses.test.mjs': 'provider_not_reached',
  'tests/paths/recipient_limit.rs': 'recipient_limit',
  'tests/paths/table_marks.rs': 'table_taken table_unmarked',
  'tests/paths/roles.rs': 'role_too_low',
  'tests/paths/support.rs': 'file_withheld',
  'R2 fails: tests/paths/file_store.rs': 'files_unavailable',
  'events are kept for an hour at least: tests/paths/feed.rs': 'cursor_expired',
  'they need time to pass, or other settings: tests/paths/send_again.rs': 'window_closed secret_for_other_recipient not_sendable already_sent_again',
  'they need time to pass: tests/paths/memory.rs': 'upload_too_slow worker_busy',
  'a letter or a body goes after an hour at the earliest (RETENTION_MS)': 'letter_gone body_gone',
  'a database that somebody changed by hand, or an error of the service': 'letter_unreadable database_constraint database_statement_failed database_row_shape',
};

/** Databases that no Worker can use: what is there is something else, or nobody has set it up. */
const DATABASES = {
  database_refused: () => ({ url: stack.settings.providerUrl }),
  schema_mismatch: () => startServer('database', join(stack.home, 'empty.db')),
};

/** What each route answered, by status and code. */
const answers = new Map(routes.map(({ name }) => [name, {}]));

/** Calls a route as whom it is for, and keeps the answer for the comparison. */
async function ask(request, body, options = {}) {
  const { name, described } = routeOf(request);
  const as = described.security[0]?.producer ? 'producer' : 'operator';
  const answer = await call(request, body, { as, ...options });
  const type = answer.headers.get('content-type')?.split(';')[0] ?? 'none';
  const seen = (answers.get(name)[`${answer.status} ${answer.body?.code ?? ''}`.trim()] ??= { 'content-type': type });
  // Of the figures for Prometheus, their names and kinds.
  if (type === 'text/plain') seen.figures = String(answer.body).match(/(?<=^# TYPE ).+$/gm);
  if (type === 'application/problem+json') {
    const { type: urn, title, status, code, detail, ...more } = answer.body;
    assert.deepEqual([urn, status, typeof title, typeof detail], [`urn:sealpost:problem:${code}`, answer.status, 'string', 'string']);
    for (const member of Object.keys(more)) seen[member] = Array.isArray(more[member]) ? 'list' : typeof more[member];
  }
  return answer;
}

/** Calls a route that must succeed; returns the body of its answer. */
async function done(request, body, status = 200, options) {
  const answer = await ask(request, body, options);
  assert.equal(answer.status, status, `${request}: ${JSON.stringify(answer.body)}`);
  return answer.body;
}

/** A schema without the choice of null, and whether it had that. */
function withoutNull({ type, enum: words, ...rest }) {
  return { schema: { ...rest, type: [type].flat()[0], enum: words?.filter((word) => word !== null) }, takesNull: Array.isArray(type) };
}

/** What a route takes, as the documentation has it: in the path, the query or the body, and whether it must be there. */
function membersOf({ described: { parameters, requestBody } }) {
  const { properties = {}, required: needed = [] } = requestBody?.content['application/json']?.schema ?? {};
  const members = Object.entries(properties).map(([name, schema]) => ({ in: 'body', name, ...withoutNull(schema), required: needed.includes(name) }));
  return [...parameters, ...members].map(({ in: place, ...member }) => ({ place, label: `${place} ${member.name}`, ...member }));
}

/** A schema in few words; the values of an enumeration are a list. */
const inWords = ({ enum: words, type, format, minimum, maximum, default: usual }) =>
  words?.map((word) => (word === usual ? `${word} (default)` : word)) ?? [type, format, maximum && `${minimum} to ${maximum}`, usual].filter(Boolean).join(' ');

const pathFor = ({ path }) => path.replace('{queue}', 'main').replace('{hash}', HASH).replace('{day}', '2020-01-01').replace(/\{\w+\}/g, NOBODY);

describe('the HTTP surface and its snapshot', () => {
  /** Mails that are sent, that wait, and of which nobody knows whether they went out. */
  const mail = {};
  /** Lets the provider tell something; returns the id of its event. */
  const tell = async (type, data) => {
    const [id, event] = [`msg_${randomUUID()}`, JSON.stringify({ type, created_at: new Date().toISOString(), data })];
    await done('POST /v1/receipts/resend', event, 200, { headers: signed(event, { id }) });
    return id;
  };
  /** Input that nobody understands: an event of an unknown kind, of so many bytes. Returns its hash in the parking. */
  const park = async (bytes = 0) => {
    const id = await tell('email.glanced', { tags: { sealpost_env: 'local' }, id: randomUUID(), more: 'x'.repeat(bytes) });
    const { items } = (await call('GET /v1/parking?limit=100')).body;
    const { hash } = items.find(({ origin }) => origin === id);
    return hash;
  };
  const form = (more) => ({ id: randomUUID(), name: 'Ada', email: 'surface-form@example.org', ...more });
  const [known] = notices('surface', 1);

  before(async () => {
    await stack.faults.provider([{ kind: 'conflict', match: { to: 'surface-unknown' }, count: -1 }]);
    const ids = await record([known, ...notices('surface-later', 2, { notBefore: LATER }), ...notices('surface-unknown', 5)]);
    [mail.sent, mail.waiting, mail.canceled, ...mail.unknown] = ids;
    await settled([mail.sent, ...mail.unknown]);
    await stack.provider.clearFaults();
    mail.messageId = (await stack.intent(mail.sent)).providerMessageId;
  });
  after(async () => {
    for (const id of mail.unknown) await call(`POST /v1/unknown/${id}/resolve`, { verdict: 'sent', messageId: randomUUID(), note: NOTE });
    await call(`POST /v1/intents/${mail.waiting}/cancel`, {});
    await stack.calm();
  });

  test('intents are recorded, looked at and called off', async () => {
    const secret = { cancelUrl: 'https://example.org/c' };
    const { intents } = await done('POST /v1/intents', { intents: [renewal('surface', 48, { secret }), renewal('surface', 48, { secret, revision: 1 }), known] }, 202);
    await tell('email.bounced', { email_id: mail.messageId, bounce: { type: 'Transient' } });
    for (const id of [mail.sent, mail.waiting, mail.unknown[0]]) {
      await done(`GET /v1/intents/${id}`);
      await done(`GET /v1/explain/${id}`);
    }
    await done(`GET /v1/intents?ids=${[mail.sent, mail.waiting, intents[0].id]}`);
    await done(`POST /v1/intents/${mail.sent}/reveal`, { note: NOTE });
    await done(`POST /v1/intents/${mail.canceled}/cancel`, { note: NOTE });
    await done('POST /v1/mails/search', { q: known.to });
    await done('POST /v1/mails/find', { q: known.to.split('@')[0] });
    const withFile = { family: 'report_test', attachments: [{ filename: 'a.txt', content: 'YQ==' }], notBefore: LATER };
    const [waiting] = await record(notices('surface-file', 1, withFile));
    await done(`POST /v1/intents/${waiting}/file`, { position: 0 });
    await done(`POST /v1/intents/${waiting}/cancel`, {});
    await done('GET /v1/tokens');
    await done('POST /v1/mails/reveal', { ids: [mail.sent] });
    await done(`GET /v1/intents/${mail.sent}/timeline`);
    await done(`POST /v1/intents/${mail.sent}/message`, { note: NOTE });
    const again = { to: 'surface-again@example.org', whose: 'nobody', orderId: `surface-${randomUUID()}` };
    for (const status of [202, 200]) await done(`POST /v1/intents/${mail.sent}/send-again`, again, status);
    await done('GET /v1/rates');
    await done('GET /v1/mails?family=notice');
  });

  test('replays are counted, brought and listed', async () => {
    const intents = [known, { ...known, to: 'other@example.org' }, ...notices('surface-replay', 1, { notBefore: LATER })];
    for (const [more, status] of [[{ dryRun: true }, 200], [{}, 202], [{ mode: 'backfill' }, 200]]) {
      await done('POST /v1/replays', { batch: 'surface', intents, ...more }, status);
    }
    await done('GET /v1/replays');
    await done('GET /v1/replays/surface');
  });

  test('unknown outcomes are listed page by page, looked up and judged', async () => {
    const listed = [];
    for (let next = ''; next !== null; ) {
      const page = await done(`GET /v1/unknown?limit=2&after=${next}`);
      listed.push(...page.items.map(({ id }) => id).filter((id) => mail.unknown.includes(id)));
      next = page.next;
    }
    assert.deepEqual(listed, mail.unknown);
    const [sent, notSent, again] = mail.unknown;
    await done(`POST /v1/unknown/${sent}/look-up`, {});
    for (const [id, order, status = 200] of [[sent, { verdict: 'sent', messageId: randomUUID() }], [notSent, { verdict: 'not_sent' }], [again, { verdict: 'send_again' }, 202]]) {
      const first = await done(`POST /v1/unknown/${id}/resolve`, { note: NOTE, ...order }, status);
      const second = await done(`POST /v1/unknown/${id}/resolve`, { note: NOTE, ...order });
      assert.deepEqual([first.duplicate, second.duplicate, second.id], [false, true, first.id]);
    }
  });

  test('pauses, suppressions and parked input are set, shown and closed', async () => {
    const soon = new Date(Date.now() + 3_600_000).toISOString();
    await stack.tick();
    // It waits for the next tick, so that there is something to count.
    mail.news = await record(notices('surface-news', 1, { family: 'announcement' }));
    await done('POST /v1/pauses', { scope: 'report_test', until: soon, reason: 'manual', note: NOTE });
    await done('GET /v1/pauses');
    await done('GET /v1/queues/main/stats');
    // Without this setting, the new alarm about the unknown mails fails /health. No tick posts to it meanwhile.
    await stack.configure({ ALARM_URL: 'http://127.0.0.1:1/alarms' });
    await done('GET /health').finally(() => stack.configure({}));
    await done('POST /v1/pauses/report_test/lift', { note: NOTE });
    const { recipientHash } = await done('POST /v1/suppressions', { address: known.to, family: 'campaign', reason: 'manual', until: soon, note: NOTE });
    await done('POST /v1/suppressions/import', { addresses: ['imported@example.org', 'nobody'], reason: 'bounced', family: 'campaign', note: NOTE });
    await done('POST /v1/suppressions/export', { addresses: [known.to, 'imported@example.org', 'nobody'], note: NOTE });
    await done('GET /v1/suppressions?limit=100');
    await done('POST /v1/suppressions/look-up', { address: known.to });
    await done('POST /v1/suppressions/lift', { recipientHash, family: 'campaign' });
    await done('POST /v1/suppressions/lift-bounces', { bouncedFrom: '2020-01-01T00:00:00Z', domain: 'nobody.example.org', note: NOTE });
    await done('POST /v1/recipients/forget', { address: 'nobody@example.org', note: NOTE });
    const hash = await park();
    await done('GET /v1/parking');
    await done(`GET /v1/parking/${hash}`);
    // So many refused mails raise their alarm without a wait.
    for (const part of ['a', 'b']) await call('POST /v1/intents', { intents: notices(`undeployed-${part}`, 80, { family: 'undeployed' }) }, { as: 'producer' });
    await done('POST /v1/tick', {});
    await done('GET /v1/alarms');
    await done('POST /v1/alarms/requests_refused/dismiss', { note: NOTE });
    await done(`POST /v1/parking/${hash}/discard`, { note: NOTE });
    await done('POST /v1/parking/discard', { source: 'receipts', limit: 1, note: NOTE });
  });

  test('queues are shown, and dead letters tried again and cleared away', async () => {
    const dead = await recordUnwritable(['surface-a', 'surface-b', 'surface-c'], known.to);
    await settled(dead);
    await done('GET /v1/queues');
    await done('GET /v1/queues/main/dead-letters?class=pipeline&family=invitation');
    await done('POST /v1/queues/main/retry-dead', { ids: [dead[0], NOBODY] });
    await done('POST /v1/queues/main/retry-dead', { family: 'invitation', limit: 1 });
    await done(`POST /v1/parking/row-${dead[2]}/replay`, {});
    await until(async () => {
      await stack.tick();
      return (await states(dead)).every((state) => state === 'dead_letter');
    });
    await done('POST /v1/queues/main/purge', { scope: 'dead', family: 'invitation', note: NOTE });
    await done('POST /v1/queues/main/try-now', { family: 'invitation', note: NOTE });
    await done('GET /v1/audit?limit=100');
  });

  test('a day that is over is reckoned, and what nobody heard of again is listed', async () => {
    const [sent] = await record(notices('surface-silent', 1));
    await settled([sent]);
    // Only days since the first mail are reconciled. The Worker's clock decides which day that is, so the test asks for it.
    await stack.sql('UPDATE outbox SET created_at = ?1 WHERE seq = 1', [Date.now() - 2 * DAY_MS]);
    await stack.tick();
    const { items } = await done('GET /v1/reconciliation');
    // Move a sent mail and one with an unknown outcome into that day.
    const noon = Date.parse(`${items[0].day}T12:00:00Z`);
    await stack.sql('UPDATE outbox SET created_at = ?1, settled_at = iif(settled_at IS NULL, NULL, ?1) WHERE id IN (?2, ?3)', [noon, sent, mail.unknown[3]]);
    await done('GET /v1/undelivered?hours=1&limit=100');
    await done(`GET /v1/reconciliation/${items[0].day}`);
  });

  test('forms, applications, invitations and notices of an app', async () => {
    await done('POST /v1/flows/demo-requests', form(), 202);
    await done('POST /v1/flows/pledges', form({ amount: '5', currency: 'EUR', beneficiary: 'The library' }), 202);
    const { id } = await done('POST /v1/flows/applications', form({ programme: 'Tea' }), 202);
    await done('GET /v1/flows/applications');
    await done(`POST /v1/flows/applications/${id}/decision`, { decision: 'accepted' }, 202);
    await done(`GET /v1/flows/applications/${id}`);
    mail.application = id;
    const order = { programmeId: 'surface-1', programme: 'Tea', inviterName: 'Ada', acceptUrl: 'https://example.org/{invitation}', colleagues: [known.to, known.to, 'nobody'] };
    const { colleagues } = await done('POST /v1/flows/invitations', order, 202);
    await done('GET /v1/flows/invitations?programmeId=surface-1');
    await done(`GET /v1/flows/invitations/${colleagues[0].invitationId}`);
    const { key, data, businessAt: chargeAt } = renewal('surface', 100);
    const notice = { subscriptionId: key.subscriptionId, periodStart: 'p2', email: known.to, name: 'Ada', chargeAt, plan: data.plan, amount: data.amount, manageUrl: data.manageUrl };
    await done('POST /v1/flows/renewal-notices', { notices: [notice] }, 202);
    const rows = [known, { ...known, family: 'undeployed' }].map((intent) => ({ committedAt: Date.now(), intent: JSON.stringify(intent) }));
    assert.deepEqual((await done('POST /v1/outbox', { rows })).rows.map((row) => row.refusal?.code), [undefined, 'intents_invalid']);
    const { family, key: knownKey, idempotencyKey } = known;
    assert.equal((await done('POST /v1/keys/status', { family, key: knownKey, idempotencyKey })).intents[0].family, family);
    const { keys } = await done('POST /v1/keys/status', { keys: [family, 'undeployed'].map((family) => ({ family, key: knownKey, idempotencyKey })) });
    assert.deepEqual([keys[0].state.family, keys[1].refusal.code], [family, 'intents_invalid']);
    if (isObject) return;
    const letter = randomUUID();
    await stack.sql('INSERT INTO letterbox (id, intent, created_at) VALUES (?, ?, ?)', [letter, JSON.stringify({ ...known, idempotencyKey: letter }), Date.now()]);
    await done('POST /v1/wake', { ids: [letter] });
  });

  test('pages, figures and tools', async () => {
    await settled(mail.news, { ticks: true });
    const [[{ headers }]] = await arrived(mail.news);
    const { pathname } = new URL(headers['List-Unsubscribe'].slice(1, -1));
    await done(`GET ${pathname}`, undefined, 200, { as: 'nobody' });
    await done('POST /v1/resubscribe', { to: 'nobody@example.org', family: 'campaign' });
    await done(`POST ${pathname}`, 'List-Unsubscribe=One-Click', 200, { as: 'nobody', headers: { 'content-type': 'application/x-www-form-urlencoded' } });
    const post = (path, fields, more) => ask(`POST /dashboard/${path}`, new URLSearchParams(fields).toString(), { headers: { 'content-type': 'application/x-www-form-urlencoded', ...more } });
    const { status, headers: signedIn } = await post('sign-in', { token: stack.secrets.operatorToken });
    assert.equal(status, 303);
    const cookie = signedIn.get('set-cookie').split(';')[0];
    await done('GET /dashboard', undefined, 200, { headers: { cookie } });
    const page = await done(`GET /dashboard/cancel?id=${mail.waiting}`, undefined, 200, { headers: { cookie } });
    const [, formWord] = page.match(/name="formWord" value="([^"]+)"/);
    assert.equal((await post('cancel', { formWord, id: mail.waiting }, { cookie })).status, 200);
    assert.deepEqual(await states([mail.waiting]), ['pending'], 'the first form only tries');
    await done('POST /mcp', { jsonrpc: '2.0', id: 1, method: 'ping' });
    assert.match(await done('GET /metrics'), /^sealpost_claims_minted_total \d+$/m);
  });

  test("Resend's API", async () => {
    const email = { to: 'surface-emails@example.org', subject: 'Later', text: 'Good news.', scheduled_at: 'in 1 day' };
    const { id } = await done('POST /emails', email);
    const { data: [other] } = await done('POST /emails/batch', [email]);
    await done(`PATCH /emails/${id}`, { scheduled_at: LATER });
    assert.equal((await done(`GET /emails/${id}`)).scheduled_at, new Date(LATER).toISOString());
    for (const each of [id, other.id]) await done(`POST /emails/${each}/cancel`);
    assert.deepEqual((await done('GET /emails?limit=2')).data.map((each) => [each.id, each.last_event]), [[other.id, 'canceled'], [id, 'canceled']]);
  });

  test('every code of a refused request', async () => {
    const order = (more) => ({ note: NOTE, ...more });
    const [closed, cut] = [await park(), await park(65 * 1024)];
    await done(`POST /v1/parking/${closed}/discard`, order());
    const open = await park();
    const orderId = `surface-${randomUUID()}`;
    const suppression = await done('POST /v1/suppressions', { address: known.to, orderId });
    await done('POST /v1/suppressions/lift', { address: known.to });
    await done('POST /v1/suppressions', { address: known.to });

    // The answer to one mail is lost before it is called off; another mail is held at the provider.
    await stack.faults.provider([{ kind: 'hold', match: { to: 'surface-held' } }, { kind: 'accept_then_drop', match: { to: 'surface-lost' } }]);
    const brought = async (name, state) => {
      const [id] = await record(notices(name, 1));
      await until(async () => (await states([id]))[0] === state, { what: `${name} is in the state ${state}` });
      return id;
    };
    const lost = await brought('surface-lost', 'retry');
    mail.unknown.push(lost);
    assert.equal((await done(`POST /v1/intents/${lost}/cancel`, order())).status, 'unknown');
    // The provider says of a mail of which nobody knows that it has it, under the message id of another one.
    const [, , , unknown, proved] = mail.unknown;
    await tell('email.sent', { email_id: mail.messageId, tags: { sealpost_env: 'local', sealpost_id: proved } });
    const sentForm = form();
    await done('POST /v1/flows/demo-requests', sentForm, 202);
    const pledge = { amount: '5', currency: 'EUR', beneficiary: 'The library', email: 'surface-many@example.org' };
    for (let count = 0; count < 5; count += 1) await done('POST /v1/flows/pledges', form(pledge), 202);
    // The faults of the database below are not meant for the mails of these forms.
    await drained();
    // The call is held for the rest of this test, which may take longer than an inline send has.
    await stack.configure({ PROVIDER_TIMEOUT_MS: 60_000 });
    const held = await brought('surface-held', 'processing');
    await until(async () => (await stack.provider.faultsNow()).held === 1, { what: 'its call is held' });
    await stack.configure({});

    const json = { headers: { 'content-type': 'application/json' } };
    const plain = { headers: { 'content-type': 'text/plain' } };
    const resolve = (id, verdict, more) => [`POST /v1/unknown/${id}/resolve`, order({ verdict, ...more })];
    const rows = [
      ['json_invalid', 'POST /v1/intents', '{'],
      ['token_required', 'GET /v1/pauses', undefined, { as: 'nobody' }],
      ['signature_missing', 'POST /v1/receipts/resend', '{}'],
      ['signature_malformed', 'POST /v1/receipts/resend', '{}', { headers: { ...signed('{}'), 'svix-timestamp': 'now' } }],
      ['signature_expired', 'POST /v1/receipts/resend', '{}', { headers: signed('{}', { at: Date.now() - 3_600_000 }) }],
      ['signature_invalid', 'POST /v1/receipts/resend', '{}', { headers: signed('{ }') }],
      ['origin_not_allowed', 'POST /v1/flows/pledges', form(pledge), { as: 'nobody', headers: { origin: 'https://other.example' } }],
      ['no_such_door', 'GET /v1/nothing'],
      ['no_such_intent', `GET /v1/intents/${NOBODY}`],
      ['no_such_letter', `POST /v1/intents/${NOBODY}/reveal`, {}],
      ['no_such_application', `GET /v1/flows/applications/${NOBODY}`],
      ['no_such_invitation', `GET /v1/flows/invitations/${NOBODY}`],
      ['no_such_entry', `GET /v1/parking/${HASH}`],
      ['no_such_suppression', 'POST /v1/suppressions/lift', { recipientHash: HASH }],
      ['no_such_queue', 'GET /v1/queues/other/stats'],
      ['no_such_replay', 'GET /v1/replays/none'],
      ['no_such_pause', 'POST /v1/pauses/report/lift', {}],
      ['no_such_day', 'GET /v1/reconciliation/2020-01-01'],
      ['method_not_allowed', 'DELETE /v1/intents'],
      ['being_sent', `POST /v1/intents/${held}/cancel`, {}],
      ['too_late', `POST /v1/intents/${mail.sent}/cancel`, {}],
      ['not_finished', `POST /v1/intents/${held}/send-again`, {}],
      ['recipient_suppressed', `POST /v1/intents/${mail.sent}/send-again`, {}],
      ['whose_required', `POST /v1/intents/${mail.sent}/send-again`, { to: 'surface-whose@example.org' }],
      ['nothing_to_dismiss', 'POST /v1/alarms/provider_fails/dismiss', order()],
      ['nothing_missing', 'POST /v1/reconciliation/2020-01-01/accept', order()],
      ['not_unknown', ...resolve(mail.sent, 'not_sent')],
      ['message_id_conflict', ...resolve(unknown, 'sent', { messageId: mail.messageId })],
      ['proof_exists', ...resolve(proved, 'not_sent')],
      ['called_off', ...resolve(lost, 'send_again')],
      ['message_id_invalid', ...resolve(unknown, 'sent')],
      ['note_required', ...resolve(unknown, 'not_sent', { note: ' ' })],
      ['note_too_long', ...resolve(unknown, 'not_sent', { note: 'x'.repeat(1_001) })],
      ['note_names_somebody', ...resolve(unknown, 'not_sent', { note: 'asked by ada@example.org' })],
      ['order_known', 'POST /v1/suppressions', { address: known.to, orderId }],
      ['key_known_with_other_meaning', 'POST /v1/intents', { intents: [{ ...known, to: 'other@example.org' }] }],
      ['form_known_with_other_words', 'POST /v1/flows/demo-requests', { ...sentForm, name: 'Bo' }],
      ['decided_otherwise', `POST /v1/flows/applications/${mail.application}/decision`, { decision: 'declined' }],
      ['still_not_understood', `POST /v1/parking/${open}/replay`, {}],
      ['body_was_cut', `POST /v1/parking/${cut}/replay`, {}],
      ['entry_closed', `POST /v1/parking/${closed}/discard`, order()],
      ['suppression_changed', 'POST /v1/suppressions/lift', { address: known.to, createdAt: suppression.createdAt }],
      ['body_too_large', 'POST /v1/pauses', 'x'.repeat(64 * 1024 + 1), json],
      ['json_expected', 'POST /v1/pauses', '{}', plain],
      ['form_expected', 'POST /v1/flows/pledges', '{}', { headers: { 'content-type': 'text/csv' } }],
      ['intents_invalid', 'POST /v1/intents', { intents: [{}] }],
      ['form_invalid', 'POST /v1/flows/pledges', {}],
      ['hidden_field_filled', 'POST /v1/flows/pledges', form({ leaveEmpty: 'x' })],
      ['ids_invalid', 'GET /v1/intents'],
      ['order_invalid', 'POST /v1/pauses', { colour: 1 }],
      ['order_invalid', 'POST /v1/webhook/retry', [null, null]],
      ['query_invalid', 'GET /v1/unknown?limit=0'],
      ['recipient_required', 'POST /v1/suppressions', {}],
      ['address_invalid', 'POST /v1/suppressions', { address: 'nobody' }],
      ['family_unknown', 'POST /v1/suppressions', { address: known.to, family: 'none' }],
      ['until_invalid', 'POST /v1/suppressions', { address: known.to, until: '2020-01-01T00:00:00Z' }],
      ['created_at_invalid', 'POST /v1/suppressions/lift', { address: known.to, createdAt: 'now' }],
      ['selection_invalid', 'POST /v1/queues/main/retry-dead', {}],
      ['too_many_for_address', 'POST /v1/flows/pledges', form(pledge)],
      ['database_busy', 'POST /v1/intents', { intents: [known] }, { fault: 'busy' }],
      ['database_ambiguous', 'POST /v1/intents', { intents: [known] }, { fault: 'drop_after_commit' }],
    ];
    const wrong = [];
    for (const [code, request, body, { fault, ...options } = {}] of rows) {
      if (fault) await stack.faults.database([{ kind: fault, count: -1 }]);
      const answer = routeOf(request) ? await ask(request, body, options) : await call(request, body, options);
      if (fault) await stack.database.clearFaults();
      if (`${refusal(answer)}` !== `${[documented.get(code), code]}`) wrong.push([code, ...refusal(answer)]);
    }
    assert.deepEqual(wrong, []);
    const tried = new Set([...rows.map(([code]) => code), ...Object.keys(DATABASES), ...Object.values(ELSEWHERE).join(' ').split(' ')]);
    assert.deepEqual([...documented.keys()].filter((code) => !tried.has(code)), []);
    await stack.provider.release();
    await settled([held]);
    await done('POST /v1/suppressions/lift', { address: known.to });
    for (const hash of [open, cut]) await done(`POST /v1/parking/${hash}/discard`, order());
  });

  for (const [code, start] of Object.entries(DATABASES)) {
    if (!isObject) test(`${code}, where the Worker has been given the wrong database`, async () => {
      const { url, stop } = await start();
      const worker = await stack.startNeighbour({ ...stack.profile.vars, DATABASE_URL: url });
      assert.deepEqual(refusal(await worker.intents([known])), [documented.get(code), code]);
      await worker.killWorker();
      await stop?.();
    });
  }

  test('each operation takes what is documented, up to its bounds, and refuses what is beyond', async () => {
    const sample = ({ enum: words, minimum, type, format }) => words?.[0] ?? { boolean: true, integer: minimum, array: [NOBODY] }[type] ?? (format ? LATER : NOBODY);
    const wrong = [];
    for (const route of routes.filter(({ described }) => described.operationId)) {
      const [method] = route.name.split(' ');
      const request = `${method} ${pathFor(route)}`;
      const members = membersOf(route);
      for (const { place, name, schema: { enum: words, minimum, maximum } } of members) {
        if (place !== 'query' || !(words ?? maximum)) continue;
        for (const value of words ?? [minimum, maximum]) if ((await call(`${request}?${name}=${value}`)).status === 422) wrong.push([request, name, value]);
        const beyond = await ask(`${request}?${name}=${words ? 'other' : maximum + 1}`);
        if (refusal(beyond)[1] !== 'query_invalid') wrong.push([request, name, ...refusal(beyond)]);
      }
      if (method === 'GET') continue;
      const body = Object.fromEntries(members.filter(({ place }) => place === 'body').map(({ name, schema }) => [name, sample(schema)]));
      // Erasing takes exactly one of the two members that name a person.
      const [byAddress, byHash] = ['recipientHash', 'address'].map((other) => (route.path === '/v1/recipients/forget' ? { ...body, [other]: undefined } : body));
      for (const whole of new Set([byAddress, byHash])) if (refusal(await call(request, whole))[1] === 'order_invalid') wrong.push([request, whole]);
      for (const { name, takesNull } of members.filter(({ place, required }) => place === 'body' && !required)) {
        const [, code] = refusal(await call(request, { ...(name === 'address' ? byHash : byAddress), [name]: null }));
        if ((code === 'order_invalid') === takesNull) wrong.push([request, name, null, code]);
      }
      if (refusal(await ask(request, { ...byAddress, colour: 1 }))[1] !== 'order_invalid') wrong.push([request, 'colour']);
    }
    assert.deepEqual(wrong, []);
  });

  if (!isObject) test('HEAD is answered as GET without its body, and another method with those that there are', async () => {
    for (const { name, path } of routes.filter(({ name }) => name.startsWith('GET '))) {
      const place = pathFor({ path });
      const [get, head] = [await call(`GET ${place}`), await call(`HEAD ${place}`)];
      assert.deepEqual([head.status, head.body, head.headers.get('content-type')], [get.status, '', get.headers.get('content-type')], name);
    }
    for (const path of Object.keys(paths)) {
      const { status, headers } = await call(`DELETE ${pathFor({ path })}`);
      const allowed = headers.get('allow').split(', ');
      const wanted = Object.keys(paths[path]).flatMap((method) => (method === 'get' ? ['GET', 'HEAD'] : [method.toUpperCase()]));
      assert.deepEqual([status, wanted.filter((method) => !allowed.includes(method))], [405, []], path);
    }
  });

  test('the surface matches its snapshot', async () => {
    const tree = {};
    for (const route of routes) {
      const enter = [];
      for (const as of ['nobody', 'producer', 'operator']) {
        const [method, path] = [route.name.split(' ')[0], pathFor(route)];
        // How it is, and with it the status, is for everybody to see.
        const { status } = await (path === '/health' ? call : ask)(`${method} ${path}`, method === 'POST' ? {} : undefined, { as });
        if (![401, 403].includes(status)) enter.push(as);
      }
      const said = answers.get(route.name);
      const success = Object.keys(route.described.responses).filter((status) => status < 400);
      if (isObject && route.path === '/v1/wake') continue;
      // Rows are missing only where somebody removed them from the database.
      assert.ok(success.length === 0 || success.some((status) => status in said) || route.path.endsWith('/{day}/accept'), `${route.name} was not called with success`);
      const members = membersOf(route);
      tree[route.name] = {
        enter: enter.join(', '),
        takes: Object.fromEntries(members.map(({ label, schema }) => [label, inWords(schema)])),
        needs: members.filter(({ required }) => required).map(({ label }) => label),
        answers: said,
        // Which members a response has depends on the moment, so they are taken from its schema.
        gives: Object.fromEntries(success.flatMap((status) => Object.entries(route.described.responses[status].content ?? {}).map(([type, { schema }]) => [`${status} ${type}`, outline(schema)]))),
      };
    }
    assertSnapshot('api', tree, isObject ? ['POST /v1/wake'] : []);
  });
});
