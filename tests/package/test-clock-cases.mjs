// An app's tests, which `test-clock.test.mjs` runs in a project with the packed package.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createTestClient } from 'sealpost/testing';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;
const realNow = Date.now;

const KEY = { family: 'notice', idempotencyKey: 'booking-7' };
const notice = (subject, more) => ({ ...KEY, to: 'ada@example.com', content: { subject, text: 'Hello.' }, ...more });
const reminder = (subject) => notice(subject, { replace: true, delay: DAY_MS });
const link = (name, more) =>
  notice(name, { idempotencyKey: name, notAfter: new Date(Date.now() + 15 * MINUTE_MS), ...more });
const inDays = (days) => new Date(Date.now() + days * DAY_MS);
const subjects = ({ mails }) => mails.map(({ subject }) => subject);

async function post(sealpost, path, body) {
  const headers = { authorization: `Bearer ${sealpost.token}`, 'content-type': 'application/json' };
  const init = { method: 'POST', headers, body: JSON.stringify(body) };
  const response = await sealpost.fetch(`http://sealpost${path}`, init);
  assert.ok(response.ok, await response.text());
}

/** A row as a database stamps it, which no fake timer reaches. */
const commit = (intent, seq = 1) => ({ committedAt: realNow(), seq, intent: JSON.stringify(intent) });
const handOver = (sealpost, ...rows) => post(sealpost, '/v1/outbox', { rows });
const request = (sealpost, intent) => post(sealpost, '/v1/intents', { intents: [intent] });

let requests = 0;
const stamped = (intent) => ({ ...intent, requestedAt: Date.now(), seq: ++requests });

const WAYS = {
  row: (sealpost, intent, seq) => handOver(sealpost, commit(intent, seq)),
  send: (sealpost, intent) => sealpost.send(intent),
  'stamped request': (sealpost, intent) => request(sealpost, stamped(intent)),
  'request without a time': request,
};

const TIMERS = {
  real: () => {},
  frozen: ({ mock }) => mock.timers.enable({ apis: ['Date'], now: realNow() }),
  'set to the past': ({ mock }) => mock.timers.enable({ apis: ['Date'], now: new Date('2020-01-01') }),
  'set to the future': ({ mock }) => mock.timers.enable({ apis: ['Date'], now: new Date('2090-01-01') }),
};

for (const [timers, setTimers] of Object.entries(TIMERS)) {
  for (const [way, replace] of Object.entries(WAYS)) {
    test(`replace, cancel and replace by ${way}, with timers that are ${timers}`, async (context) => {
      setTimers(context);
      for (const stepMs of [undefined, 0, HOUR_MS]) {
        const sealpost = await createTestClient();
        const step = () => stepMs === undefined || sealpost.advance(stepMs);
        // SQLite uses a rowid again once its row is deleted, so later rows can have lower ones.
        await replace(sealpost, reminder('Monday'), 3);
        await step();
        await handOver(sealpost, commit({ ...KEY, cancel: true }, 2));
        await step();
        await replace(sealpost, reminder('Tuesday'), 1);
        await sealpost.advance(DAY_MS - MINUTE_MS);
        assert.deepEqual(subjects(sealpost), []);
        await sealpost.advance(MINUTE_MS);
        assert.deepEqual(subjects(sealpost), ['Tuesday']);
      }
    });
  }

  test(`a late or repeated request undoes no newer one, with timers that are ${timers}`, async (context) => {
    setTimers(context);
    const sealpost = await createTestClient();
    const [repeated, late, last] = ['repeated', 'late', 'last'].map((name) => stamped(reminder(name)));
    for (const intent of [repeated, last]) await request(sealpost, intent);
    await sealpost.advance(HOUR_MS);
    for (const intent of [late, repeated]) await request(sealpost, intent);
    await sealpost.advance(DAY_MS);
    assert.deepEqual(subjects(sealpost), ['last']);
  });

  test(`a fresh link goes out after advance, with timers that are ${timers}`, async (context) => {
    setTimers(context);
    for (const ms of [15 * MINUTE_MS - 1_000, 15 * MINUTE_MS, 3 * DAY_MS]) {
      const sealpost = await createTestClient();
      await sealpost.send(link('before'));
      await sealpost.advance(ms);
      const sent = link('sent');
      await sealpost.send(sent);
      await handOver(sealpost, commit(link('row')));
      await sealpost.send(link('duration', { businessAt: new Date(), notAfter: 'PT15M' }));
      await sealpost.advance(HOUR_MS);
      assert.equal((await sealpost.send(sent)).duplicate, true);
      assert.deepEqual(subjects(sealpost), ['before', 'sent', 'row', 'duration']);
    }
  });
}

test('rows of one millisecond keep the order of their table, however often they are handed over', async () => {
  const sealpost = await createTestClient();
  const first = commit(reminder('first'), 2 ** 40 + 1);
  const last = { ...commit(reminder('last'), 2 ** 40 + 2), committedAt: first.committedAt };
  for (const row of [last, first, last, first]) {
    await handOver(sealpost, row);
    await sealpost.advance(HOUR_MS);
  }
  await sealpost.advance(DAY_MS);
  assert.deepEqual(subjects(sealpost), ['last']);
});

test('a deadline that advance passes ends its email, whether it waits in Sealpost or in the outbox', async () => {
  for (const earlierMs of [0, DAY_MS]) {
    const sealpost = await createTestClient();
    await sealpost.advance(earlierMs);
    const waiting = link('waiting', { delay: 10 * MINUTE_MS });
    const { id, outcome } = await sealpost.send(waiting);
    const row = commit(link('row'));
    await sealpost.advance(HOUR_MS);
    await handOver(sealpost, row);
    await sealpost.send({ ...waiting, replace: true, delay: undefined });
    await sealpost.send(link('stale', { notAfter: new Date(Date.now() - 1) }));
    assert.deepEqual(
      [outcome, (await sealpost.status([id]))[0].status, subjects(sealpost)],
      ['waiting', 'expired', []],
    );
  }
});

test("an appointment keeps its time after advance, and so does a deadline by an app's clock that moves too", async (context) => {
  const sealpost = await createTestClient();
  const [notBefore, notAfter, missed] = [2, 3, 2.5].map(inDays);
  await sealpost.advance(DAY_MS);
  await sealpost.send(notice('appointment', { notBefore, notAfter }));
  await sealpost.advance(DAY_MS + MINUTE_MS);
  assert.deepEqual(subjects(sealpost), ['appointment']);

  await sealpost.advance(DAY_MS);
  context.mock.timers.enable({ apis: ['Date'], now: notAfter });
  assert.equal((await sealpost.send(link('missed', { notAfter: missed }))).reason, 'window_missed');
});

test('a link has its whole life after advance, however long it waits', async () => {
  for (const [way, send] of Object.entries({ row: WAYS.row, send: WAYS.send })) {
    for (const [delayDays, laterDays, expected] of [
      [2, 2, ['link']],
      [0.5, 3.9, ['link']],
      [2, 4.1, []],
    ]) {
      const sealpost = await createTestClient();
      await sealpost.advance(3 * DAY_MS);
      await send(sealpost, link('link', { notAfter: inDays(4), delay: delayDays * DAY_MS }));
      await sealpost.advance(laterDays * DAY_MS);
      assert.deepEqual(subjects(sealpost), expected, `${way}, ${laterDays} days later`);
    }
  }
});

test('the app reads back the deadline that it has given', async () => {
  const sealpost = await createTestClient();
  await sealpost.advance(3 * DAY_MS);
  const mail = link('link');
  const { id } = await sealpost.send(mail);
  assert.equal(Date.parse((await sealpost.intent(id)).notAfter), mail.notAfter.getTime());
});

test('an appointment that advance has passed stays missed', async () => {
  const sealpost = await createTestClient();
  await sealpost.advance(3 * DAY_MS);
  for (const [name, times] of Object.entries({
    window: { notBefore: inDays(1), notAfter: inDays(2) },
    durations: { businessAt: inDays(2), notBefore: '-P1D', notAfter: 'PT0S' },
    'only an end': { businessAt: inDays(2), notAfter: '-PT1H' },
  }))
    assert.equal((await sealpost.send(link(name, times))).reason, 'window_missed', name);
});

test('fresh links keep their keys beyond 2^53', async () => {
  const sealpost = await createTestClient();
  await sealpost.advance(DAY_MS);
  for (const idempotencyKey of [2n ** 53n, 2n ** 53n + 1n])
    await sealpost.send(link(`${idempotencyKey}`, { idempotencyKey }));
  assert.deepEqual(subjects(sealpost), ['9007199254740992', '9007199254740993']);
});

test('with `now`, a fresh link goes out, and a deadline by that clock can have passed', async () => {
  const sealpost = await createTestClient({ now: new Date('2090-01-01') });
  await sealpost.send(link('fresh'));
  await sealpost.send(link('missed', { notAfter: new Date('2089-12-31') }));
  assert.deepEqual(subjects(sealpost), ['fresh']);
});
