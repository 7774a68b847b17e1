// What producers rely on: each fact becomes one mail, at its time, with its files, whatever is sent again.
import assert from 'node:assert/strict';
import { createHash, randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { describe, test } from 'node:test';
import { LATER, record as recordIn } from '../e2e/checks.mjs';
import { until } from '../e2e/harness.mjs';
import { arrived, call, letter, notices, record, recorded, refusal, renewal, settled, states } from './calls.mjs';
import { stack, startCounting, startStackAt } from './stack.mjs';
import { withSettings } from './steps.mjs';

/** Bytes of all files of one mail at most. */
const ATTACHMENT_BYTES_MAX = 2 * 1024 * 1024;
/** Requests to the database from the intake to the last state, for one mail as for a hundred: the README's figures. */
const ROUND_TRIPS_MAX = 5;

const producer = (request, body) => call(request, body, { as: 'producer' });
const replay = (body) => producer('POST /v1/replays', body);
const cancel = (id) => producer(`POST /v1/intents/${id}/cancel`);

/** Every intent went out as exactly one mail. */
async function assertOneMailEach(ids) {
  assert.deepEqual(new Set(await settled(ids)), new Set(['sent']));
  assert.deepEqual((await arrived(ids)).map((mails) => mails.length), ids.map(() => 1));
}

/** Sends intents and waits for their end; returns their ids and what that cost the database, without our own questions. */
async function measured(intents) {
  await startCounting();
  const ids = await record(intents);
  let questions = 0;
  await until(
    async () => {
      questions += 1;
      return (await states(ids)).every((state) => !['pending', 'enqueued', 'processing'].includes(state));
    },
    { what: 'all are settled' },
  );
  const { requests } = await stack.counters();
  await stack.database.resetCounters();
  await states(ids);
  return { ids, roundTrips: requests - questions * (await stack.counters()).requests };
}

describe('recording and sending', () => {
  test('ready content arrives as it was written, with tags and headers', async () => {
    const content = { subject: 'Grüße', html: '<p>Good news.</p>', text: 'Good news.', replyTo: 'Help <help@example.org>', headers: { 'X-Topic': 'tea' } };
    const ids = await record(notices('written', 1, { to: 'Ada <written@example.org>', content, tags: { topic: 'tea' } }));
    await assertOneMailEach(ids);
    const { providerMessageId } = await stack.intent(ids[0]);
    const mail = await letter(providerMessageId);
    assert.deepEqual([mail.subject, mail.html, mail.text], [content.subject, content.html, content.text]);
    assert.match(JSON.stringify([mail.to, mail.reply_to]), /written@example\.org.*help@example\.org/);
    const tags = Object.fromEntries(mail.tags.map(({ name, value }) => [name, value]));
    assert.deepEqual(tags, { topic: 'tea', sealpost_env: 'local', sealpost_id: ids[0] });
    const [[{ headers }]] = await arrived(ids);
    assert.equal(headers['X-Topic'], 'tea');
  });

  test('requests and ticks that overlap disturb each other in nothing', async () => {
    await stack.database.latency(30);
    const answers = Array.from({ length: 20 }, (_, index) => record(notices(`overlap${index}`, 2)));
    const ticks = Array.from({ length: 5 }, () => stack.tick());
    const ids = (await Promise.all(answers)).flat();
    await Promise.all(ticks);
    await stack.database.latency(0);
    await assertOneMailEach(ids);
  });

  test('input that nobody can use is refused, and the next mail goes out', async () => {
    const [good] = notices('after-nonsense', 1);
    const huge = '9'.repeat(20);
    const bodies = ['\0', `{"intents": ${huge}}`, `${'['.repeat(5_000)}${']'.repeat(5_000)}`, { intents: [{ ...good, [`${'😀'.repeat(600)}`]: 1 }] }];
    for (const body of bodies) assert.equal(Math.floor((await producer('POST /v1/intents', body)).status / 100), 4, JSON.stringify(body).slice(0, 60));
    for (const path of ['/v1/intents/😀', '/v1/intents/%00%ff', `/${'x'.repeat(4_000)}`]) {
      assert.equal((await producer(`GET ${path}`)).status, 404, path.slice(0, 60));
    }
    await assertOneMailEach(await record([{ ...good, content: { subject: '😀'.repeat(50), text: '😀'.repeat(5_000) } }]));
    assert.doesNotMatch(stack.workerLog(), /panicked|RuntimeError|unreachable|different request|hanging Promise/);
  });
});

describe('one fact, one mail', () => {
  test('a fact is its family, its key and its revision, and nothing else', async () => {
    const key = { reportId: 'facts', period: 'w1', readerId: 7 };
    const fact = { family: 'report', key, to: 'facts@example.org', content: { subject: 'A report', text: 'Good news.' } };
    const seen = [];
    for (const [more, mail] of [
      [{}, 0],
      [{}, 0],
      [{ key: { readerId: 7, period: 'w1', reportId: 'facts' }, delay: 1_000, id: 'a name', timeZone: 'UTC' }, 0],
      [{ key: { ...key, readerId: '7' } }, 0],
      [{ key: { ...key, readerId: '07' } }, 1],
      [{ revision: 1 }, 2],
      [{ revision: 1 }, 2],
      [{ key: undefined, idempotencyKey: '7' }, 3],
      [{ family: 'report_test', key: { reportId: 'facts', testId: 'w1' } }, 4],
    ]) {
      const [{ id, duplicate, duplicateOf }] = await recorded([{ ...fact, ...more }]);
      const isNew = mail === seen.length;
      if (isNew) seen.push(id);
      assert.deepEqual([id, duplicate, duplicateOf], [seen[mail], !isNew, isNew ? undefined : 'key'], JSON.stringify(more));
    }
    assert.deepEqual(seen.map((id) => id.slice(0, 4)), ['rpt_', 'rpt_', 'rpt_', 'rpt_', 'rpx_']);
    await assertOneMailEach(seen);
    assert.deepEqual((await recorded([fact, fact])).map(({ id, status }) => [id, status]), Array(2).fill([seen[0], 'sent']));
  });

  test('another meaning under a known key is refused, and nothing of the request is recorded', async () => {
    const [first, second] = notices('meaning', 2, { notBefore: LATER });
    const [id] = await record([first]);
    for (const more of [{ to: 'other@example.org' }, { content: { subject: 'Other', text: 'words' } }, { notBefore: undefined }, { notAfter: LATER.replace('-01T', '-02T') }]) {
      const refused = await stack.intents([second, { ...first, ...more }]);
      assert.deepEqual(refusal(refused), [409, 'key_known_with_other_meaning']);
      assert.deepEqual(refused.body.errors.map(({ path, code }) => [path, code]), [['/intents/1', 'key_known_with_other_meaning']]);
    }
    const [{ id: other, duplicate }] = await recorded([second]);
    assert.equal(duplicate, false);
    for (const one of [id, other]) await cancel(one);
  });

  test('while a send of a name waits, another one of that name records nothing', async () => {
    const [first, second, third] = notices('named', 3, { id: 'welcome-bo', to: 'bo@example.org', notBefore: LATER });
    const [{ id }] = await recorded([first]);
    const [kept] = await recorded([second]);
    assert.deepEqual([kept.id, kept.duplicate, kept.duplicateOf], [id, true, 'id']);
    await cancel(id);
    assert.equal((await recorded([second]))[0].id, id);
    const [now] = await recorded([third]);
    assert.deepEqual([now.id === id, now.duplicate], [false, false]);
    await cancel(now.id);
  });

  test('a later revision without a link says that of the first, and no answer does', async () => {
    const link = (number) => `https://example.org/cancel?t=${number}`;
    const notice = (revision) => renewal('links', 48, { revision, secret: revision === 0 ? { cancelUrl: link(0) } : undefined });
    const { body } = await stack.intents([notice(0), notice(1)]);
    assert.deepEqual(body.intents.map(({ secret }) => secret), ['stored', 'reused']);
    const ids = body.intents.map(({ id }) => id);
    await settled(ids, { ticks: true });
    const stories = await Promise.all(ids.map((id) => stack.intent(id)));
    assert.doesNotMatch(JSON.stringify([body, stories]), /cancel\?t/);
    for (const { providerMessageId } of stories) {
      const { text } = await letter(providerMessageId);
      assert.ok(text.includes(link(0)), text);
    }
  });
});

describe('replays', () => {
  test('a backlog is counted, then brought once more, and makes only the mails that are new', async () => {
    const intents = notices('backlog', 8);
    const known = await record(intents.slice(0, 5));
    await settled(known);
    const [changed] = notices('backlog', 1, { to: 'other@example.org' });
    const { body: dry } = await replay({ batch: 'backlog-1', dryRun: true, intents: [...intents, changed] });
    const { forecast } = dry;
    assert.deepEqual([forecast.new.count, forecast.known.count, forecast.changed.count], [3, 5, 1]);
    assert.doesNotMatch(JSON.stringify(dry), /@/);
    // The answer is lost, and the same request finds what the first one recorded.
    await stack.faults.database([{ kind: 'drop_after_commit', count: -1 }]);
    assert.deepEqual(refusal(await replay({ batch: 'backlog-1', intents })), [503, 'database_ambiguous']);
    await stack.database.clearFaults();
    const { status, body } = await replay({ batch: 'backlog-1', intents });
    assert.deepEqual([status, body.new, body.known, body.changed], [202, 0, 8, 0]);
    const ids = body.intents.map(({ id }) => id);
    assert.deepEqual(ids.slice(0, 5), known);
    // What is stated today is handed over at once, and overtakes the backlog.
    await settled(await record(notices('today', 1)));
    assert.deepEqual((await states(ids)).slice(5), Array(3).fill('pending'));
    await settled(ids, { ticks: true });
    await assertOneMailEach(ids);
    const [{ mode, requests, new: fresh }] = (await call('GET /v1/replays/backlog-1')).body.modes;
    assert.deepEqual([mode, requests, fresh], ['send', 2, 3]);
    assert.equal((await stack.intent(ids[7])).replayBatch, 'backlog-1');
  });
});

describe('attachments', () => {
  /** A file of so many bytes, unlike any other. */
  const file = (filename, bytes) => ({ filename, contentType: 'application/pdf', content: Buffer.alloc(bytes, randomUUID()).toString('base64') });
  const report = (name, ...attachments) => ({
    family: 'report',
    key: { reportId: 'files', period: name, readerId: 1 },
    to: `${name}@example.org`,
    content: { subject: `Report ${name}`, text: 'See the attachments.' },
    attachments,
  });
  /** What the provider keeps of a file. */
  const kept = ({ filename, contentType, content }) => {
    const bytes = Buffer.from(content, 'base64');
    return { filename, contentType, bytes: bytes.length, sha256: createHash('sha256').update(bytes).digest('hex') };
  };
  const assertArrived = async (ids, intents) => {
    await assertOneMailEach(ids);
    assert.deepEqual((await arrived(ids)).map(([mail]) => mail.attachments), intents.map(({ attachments }) => attachments.map(kept)));
  };

  test('the largest file and many small ones arrive byte for byte, in the round trips of any mail', async () => {
    const small = Array.from({ length: 20 }, (_, number) => report(`small-${number}`, file('a.pdf', 60_000), file('b.pdf', 40_000)));
    for (const intents of [[report('largest', file('largest.pdf', ATTACHMENT_BYTES_MAX))], small]) {
      const { ids, roundTrips } = await measured(intents);
      assert.ok(roundTrips <= ROUND_TRIPS_MAX, String(roundTrips));
      await assertArrived(ids, intents);
    }
  });
});

describe('when a mail goes out', () => {
  const campaign = (name, more) => notices(name, 1, { family: 'campaign', ...more })[0];

  test('quiet hours end by the recipient’s clock, in every zone and on the days on which clocks change', async (context) => {
    // Computed by a third library.
    const vectors = JSON.parse(readFileSync(new URL('../e2e/quiet-hours.json', import.meta.url)));
    const intents = vectors.map(({ zone, notBefore }, index) => campaign(`quiet${index}`, { timeZone: zone, notBefore }));
    // All vectors must lie in the Worker's future.
    const own = await startStackAt(Math.min(...vectors.map(({ notBefore }) => Date.parse(notBefore))) - 86_400_000, context);
    const ids = [...(await recordIn(own, intents.slice(0, 100))), ...(await recordIn(own, intents.slice(100)))];
    const opens = await Promise.all(ids.map(async (id) => (await own.intent(id)).notBefore));
    assert.deepEqual(vectors.filter((vector, index) => vector.opens !== opens[index]), []);
    const { body } = await own.fetch('/v1/queues/main/purge', { method: 'POST', token: own.secrets.operatorToken, body: { family: 'campaign', note: 'end of a test' } });
    assert.equal(body.purged, vectors.length);
  });
});

/** Codes of a first attempt (docs/states.md), the answers of the provider that have them (docs/local-stack.md), and the end. */
const CODES = [
  ['disconnected', 'accept_then_drop refuse_connection', 'sent'],
  ['answer_without_id', 'truncated_json ok_without_id ok_null_id ok_html no_content', 'sent'],
  ['internal_server_error', 'internal_error', 'sent'],
  ['service_unavailable', 'service_unavailable', 'sent'],
  ['gateway_error', 'bad_gateway_html', 'sent'],
  ['conflict_unknown', 'conflict_html', 'sent'],
  ['provider_in_progress', 'in_progress', 'sent'],
  ['security_error', 'security_error', 'sent'],
  ['validation_error', 'refuse', 'failed'],
  ['payload_conflict', 'conflict', 'unknown'],
];

describe('whatever the provider answers', () => {
  withSettings(() => ({ BACKOFF_BASE_MS: 10 }));

  test('each mail goes out once, or says why not', async () => {
    const rows = CODES.flatMap(([code, kinds, end]) => kinds.split(' ').map((kind) => [kind, code, end, end === 'sent' ? 1 : 0]));
    await stack.faults.provider(rows.map(([kind]) => ({ kind, match: { to: `${kind}@` }, retryAfter: '-1' })));
    const ids = await record(rows.map(([kind]) => notices(kind, 1, { to: `${kind}@example.org` })[0]));
    await settled(ids, { ticks: true });
    const [stories, mails] = [await Promise.all(ids.map((id) => stack.intent(id))), await arrived(ids)];
    assert.deepEqual(rows.map(([kind], index) => [kind, stories[index].attempts[0].code, stories[index].status, mails[index].length]), rows);
    await call(`POST /v1/unknown/${ids.at(-1)}/resolve`, { verdict: 'not_sent', note: 'end of a test' });
  });
});
