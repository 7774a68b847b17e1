// Tests the budget of the free plan's daily rows: its rules, and whole days on a stack that enforces Cloudflare's limits.
import assert from 'node:assert/strict';
import { after, beforeEach, describe, test } from 'node:test';
import { RowMeter } from '../../crates/worker/src/object/row-meter.ts';
import { fits, isLow, NO_ROWS, RANKS, spare, usualOf } from '../../crates/worker/src/object/row-rules.ts';
import { buildWithCodes } from '../contract/builds.mjs';
import { INLINE, LATER, notices, record, settled } from '../e2e/checks.mjs';
import { until } from '../e2e/harness.mjs';
import { DAY_MS, HOUR_MS, startFreeStack } from './free-plan.mjs';

const requests = (all) => ({ all, urgent: all / 2 });
const dayAt = (hour, written, more) => ({
  used: { written, read: 0 },
  owed: { unsent: 0, unconfirmed: 0 },
  requests: requests(0),
  usual: usualOf([]),
  appEvents: 'webhook',
  msLeft: DAY_MS - hour * HOUR_MS,
  ...more,
});
const need = (rank, more) => ({ ...NO_ROWS, rank: RANKS.indexOf(rank), mails: 0, dueAt: 0, ...more });

test('a plain day of 800 mails holds nothing, whenever they come', () => {
  for (const usual of [usualOf([]), requests(800)]) {
    for (const [from, hours] of [
      [0, 24],
      [0, 1],
      [9, 8],
      [20, 4],
    ]) {
      for (let mails = 0; mails < 800; mails += 1) {
        const hour = from + (hours * mails) / 800;
        const day = dayAt(hour, 92 * mails + 130 * hour, { usual, requests: requests(mails) });
        assert.ok(spare(day, 'housekeeping').written > 2_000 && !isLow(day), `${mails} emails at ${hour}`);
      }
    }
  }
});

test('work gives way in the order of its ranks, and leaves room for the usual mail', () => {
  for (const hour of [0, 12, 23, 23.99]) {
    const left = RANKS.map((rank) => spare(dayAt(hour, 1_000), rank).written);
    assert.deepEqual(
      left,
      [...new Set(left)].sort((one, other) => one - other),
    );
    assert.ok(left.at(-1) < 94_000);
  }
  const usual = usualOf([800, 0, 1_900, 800, 0, 800, 800].map(requests));
  assert.equal(spare(dayAt(0, 0, { usual }), 'bulkSending').written, 87_000 - 800 * 74 - 1_440 * 4);
  assert.deepEqual(usualOf([1_000, 1_000].map(requests)), usualOf([]));
});

test('reads and writes are separate, and scheduled mails count on their own day', () => {
  const search = need('optional', { read: 10_000 });
  assert.ok(fits(dayAt(9, 99_000), search));
  assert.ok(!fits(dayAt(9, 0, { used: { written: 0, read: 4_300_000 } }), search));
  const batch = need('large', { written: 2_000, mails: 100 });
  assert.deepEqual(
    [undefined, 0, 1_200].map((then) => fits(dayAt(9, 65_000), batch, then)),
    [false, true, false],
  );
});

test("a quiet app's batches fit at any hour up to what they write, even before the first has left", () => {
  const batch = need('large', { written: 2_000, mails: 100 });
  for (const [appEvents, taken, refused] of [
    ['none', 1_200, 1_600],
    ['feed', 1_100, 1_500],
    ['webhook', 900, 1_200],
  ]) {
    for (let hour = 0; hour < 23; hour += 1) {
      const fitsUpTo = (mails) => {
        const unsent = mails - batch.mails;
        return fits(dayAt(hour, 17 * unsent + 200 * hour, { appEvents, owed: { unsent, unconfirmed: 0 } }), batch);
      };
      assert.deepEqual([taken, refused].map(fitsUpTo), [true, false], `${appEvents} at ${hour}`);
    }
  }
});

/** Sends a batch with both of the provider's events, and compares the rows after its recording with the forecast. */
async function assertForecast({ stack, rows }, appEvents) {
  const mails = 20;
  await stack.webhooks();
  await stack.knock('hold-batches', { isHeld: true });
  const ids = await record(stack, notices(`measured-${appEvents}`, mails));
  const count = async (from) => (await stack.sql(`SELECT count(*) AS count FROM ${from}`))[0].count;
  await until(async () => (await count("outbox WHERE status = 'enqueued'")) === mails);
  const before = (await rows()).written;
  await stack.knock('hold-batches', { isHeld: false });
  await settled(stack, ids);
  const timestampS = Math.floor((await stack.clock.now()) / 1_000);
  for (const { id } of (await stack.accepted()).slice(-mails))
    for (const type of ['email.sent', 'email.delivered']) await stack.deliver(id, type, {}, { timestampS });
  await until(async () => (await count('outbox_deliveries')) === 0);
  const left = (unsent) => spare(dayAt(9, 0, { appEvents, owed: { unsent, unconfirmed: 0 } }), 'large').written;
  const share = ((await rows()).written - before) / (left(0) - left(mails));
  assert.ok(Math.abs(share - 1) < 0.15, `${appEvents}: ${share} of the forecast`);
}

describe('on the free plan, without a webhook', async () => {
  const free = await startFreeStack(INLINE, { build: buildWithCodes() });
  const { stack, asApp, asOperator, rows, spendRows, nextDay } = free;
  after(() => stack.stop());
  beforeEach(() => nextDay());
  const refusedFor = async (q) => (await asOperator('/v1/mails/find', { q })).body.refused.map(({ code }) => code);
  const asEmail = ({ to, content }) => ({ from: 'shop@example.com', to, ...content });
  const asRow = (mail) => ({ committedAt: 0, intent: JSON.stringify(mail) });
  // The object saves its own state and its timer with whichever request comes first.
  const inTables = ({ written, saves, timerSaves }) => written - saves - timerSaves;

  test('mails write what the forecast expects, and a batch gets the rows that events would need', async () => {
    await assertForecast(free, 'none');
    await spendRows(72_000);
    await settled(stack, await record(stack, notices('fits', 11)));
    await nextDay();
    await asApp('/v1/events');
    await assertForecast(free, 'feed');
  });

  test('a code takes no new mail past the budget, and passes alone or with a repeat', async () => {
    const [known, waiting] = notices('mixed', 2);
    const codes = notices('mixed-code', 2, { family: 'code' });
    await settled(stack, await record(stack, [known]));
    await spendRows(91_000);
    assert.equal((await asApp('/v1/outbox', { rows: [waiting, codes[0]].map(asRow) })).status, 503);
    assert.deepEqual([await refusedFor(waiting.to), await refusedFor(codes[0].to)], [['day_rows_low'], []]);
    assert.equal((await asApp('/v1/outbox', { rows: [asRow(codes[0])] })).status, 200);
    assert.match(
      (await stack.intents([known, waiting, codes[1]])).body.detail,
      /urgent emails in a request of their own/,
    );
    await settled(stack, await record(stack, [known, codes[1]]));
  });

  test("a sweep's report writes one row and reads few, also when the day's rows are short", async () => {
    await spendRows(91_000);
    const report = { method: 'POST', token: stack.secrets.producerToken, headers: { 'sealpost-sweep': 'done' } };
    // The object counts what is owed with the first request after other writes.
    await stack.fetch('/v1/outbox', { ...report, body: { rows: [] } });
    for (let minute = 0; minute < 3; minute += 1) {
      // Moving the clock would start a tick, whose rows would count too.
      await stack.sql('UPDATE outbox_sweeps SET swept_at = swept_at - 60000');
      const before = await rows();
      assert.equal((await stack.fetch('/v1/outbox', { ...report, body: { rows: [] } })).status, 200);
      const after = await rows();
      assert.equal(inTables(after) - inTables(before), 1);
      assert.ok((after.read - before.read) * 1_440 <= 100_000, `${after.read - before.read} rows`);
    }
  });

  test('refused mails are listed once a day, and only 400 of them', async () => {
    await spendRows(91_000);
    const rowsToRefuse = async (name, count) => {
      const before = inTables(await rows());
      assert.equal((await asApp('/emails/batch', notices(name, count).map(asEmail))).status, 503);
      return inTables(await rows()) - before;
    };
    const listed = async () =>
      (await asOperator('/v1/causes')).body.items.find(({ cause }) => cause === 'day_rows_low');
    assert.deepEqual([await rowsToRefuse('first', 1), await rowsToRefuse('first', 1)], [4, 0]);
    const written = [];
    for (const name of 'abcde') written.push(await rowsToRefuse(name, 100));
    assert.deepEqual([written, (await listed()).mails], [[301, 301, 301, 298, 0], 400]);
    assert.deepEqual(
      [await refusedFor('a-7@example.org'), await refusedFor('e-7@example.org')],
      [['day_rows_low'], []],
    );

    await nextDay();
    await spendRows(91_000);
    await stack.intents(notices('e', 8));
    assert.deepEqual([await refusedFor('e-7@example.org'), (await listed()).mails], [['day_rows_low'], 8]);
  });
});

test('instances that each write less than a step are counted rightly on average', () => {
  let [steps, saves] = [NO_ROWS, 0];
  for (let instance = 0; instance < 640; instance += 1) {
    const sql = { exec: () => ({ rowsWritten: 9, rowsRead: 300 }) };
    const meter = new RowMeter(sql, (instance + 0.5) / 640);
    meter.startAt(steps);
    sql.exec();
    saves += Number(meter.steps.written !== steps.written);
    steps = meter.steps;
  }
  assert.deepEqual([steps, saves], [{ written: 640 * 9, read: 640 * 300 }, 90]);
});

describe('on the free plan', async () => {
  const app = { status: 200, posts: [] };
  const receive = async (request) => {
    app.posts.push((await request.json()).id);
    return new Response(null, { status: app.status });
  };
  const { stack, asOperator, rows, spendRows, nextDay, hibernate } = await startFreeStack(INLINE, {
    build: buildWithCodes(),
    services: { APP_WEBHOOK: receive },
  });
  after(() => stack.stop());
  beforeEach(() => nextDay());
  const count = async (from) => (await stack.sql(`SELECT count(*) AS count FROM ${from}`))[0].count;
  const health = async () => (await asOperator('/health')).body;
  const hasAlarm = async () => {
    await stack.tick();
    return (await asOperator('/v1/alarms')).body.items.some(({ alarm }) => alarm === 'day_rows_low');
  };
  const sendsAll = async (mails) => {
    const ids = await record(stack, mails);
    await settled(stack, ids);
    for (const id of ids) assert.equal((await stack.intent(id)).status, 'sent');
    assert.equal((await rows()).refusals, 0);
  };
  const sendsCodes = (name) => sendsAll(notices(name, 3, { family: 'code' }));

  test("a failing handler's retries wait for the next day, and new events do not", async () => {
    app.status = 500;
    await sendsCodes('before');
    await until(async () => (await count('outbox_deliveries WHERE tries > 0')) === 3);
    await spendRows(70_000);
    await health();
    await stack.clock.advance(HOUR_MS);
    const failed = app.posts.splice(0);
    app.status = 200;
    assert.ok(await hasAlarm());
    await sendsCodes('meanwhile');
    await until(async () => app.posts.length >= 3 && (await count('outbox_deliveries')) === 3);
    assert.deepEqual(
      app.posts.filter((id) => failed.includes(id)),
      [],
    );
    await nextDay();
    assert.ok(!(await hasAlarm()));
    await until(async () => (await count('outbox_deliveries')) === 0);
  });

  test('mails write what the forecast expects', () => assertForecast({ stack, rows }, 'webhook'));

  test('a mailing is refused before a lone mail, without being recorded; a code and a repeat never are', async () => {
    const batch = notices('batch', 11);
    await sendsAll(batch);
    await spendRows(75_000);
    await health();
    await hibernate();
    const { status, body } = await stack.intents(notices('refused', 100));
    assert.deepEqual([status, body.code], [503, 'database_refused']);
    assert.match(body.detail, /^Nothing was written.*every few minutes.*00:00 UTC.*\$5 a month.*sealpost deploy/);
    const counted = (await rows()).written;
    assert.ok(counted < 76_500, `${counted} rows`);
    assert.ok(Math.abs((await health()).database.dayRows.written - counted) < 150);
    await sendsAll(notices('lone', 1));
    assert.ok(!(await health()).troubles.includes('day_rows_low'));

    await spendRows(16_000);
    assert.equal((await stack.intents(notices('late', 1))).status, 503);
    assert.ok((await health()).troubles.includes('day_rows_low'));
    assert.ok((await stack.intents(batch)).body.intents.every(({ duplicate }) => duplicate));
    await sendsCodes('last');
  });

  test('a newsletter leaves over days, and each day has room for 200 codes', async () => {
    // Most of each day is used up beforehand, unless the deep stage asks for the real size.
    const people = Number(process.env.SEALPOST_NEWSLETTER ?? 200);
    await spendRows(people === 200 ? 60_000 : 1);
    for (let part = 0; part < people / 100; part += 1)
      await record(stack, notices(`news-${part}`, 100, { family: 'announcement' }));
    const sendWhatFits = async () => {
      await stack.tick();
      await until(
        async () =>
          (await count("outbox INDEXED BY outbox_admitted WHERE bulk = 1 AND status IN ('enqueued', 'processing')")) ===
          0,
      );
      await stack.clock.advance(HOUR_MS / 4);
    };
    for (let ticks = 0; ticks < 3; ticks += 1) await sendWhatFits();
    const waiting = await stack.sql('SELECT id FROM bulk_waiting');
    assert.ok(waiting.length > 0 && waiting.length < people * 0.8, `${waiting.length} wait`);
    assert.ok(await hasAlarm());
    await sendsCodes('beside');
    assert.match((await asOperator(`/v1/explain/${waiting.at(-1).id}`)).body.text, /free plan/);
    const before = await rows();
    assert.ok(before.written < 90_000 - 200 * 90, `${before.written} rows`);
    await stack.tick();
    const tickReads = (await rows()).read - before.read;
    assert.ok(tickReads < 1_000, `a tick read ${tickReads} rows`);

    await nextDay(0);
    for (let ticks = 0; ticks < 3; ticks += 1) await sendWhatFits();
    assert.equal(await count("outbox WHERE bulk AND status = 'sent'"), people);
    assert.equal((await stack.accepted()).filter(({ to }) => String(to).startsWith('news-')).length, people);
    await sendsCodes('after');
  });

  test('a held newsletter neither expires nor is purged with the rows of the codes', async () => {
    const now = await stack.clock.now();
    const [notBefore, notAfter] = [1, 2].map((hours) => new Date(now + hours * HOUR_MS).toISOString());
    await record(stack, notices('stale', 20, { family: 'announcement', notBefore, notAfter }));
    await spendRows(94_000);
    await stack.clock.advance(3 * HOUR_MS);
    await stack.tick();
    const purge = () => asOperator('/v1/queues/main/purge', { family: 'announcement', note: 'too late' });
    assert.deepEqual([(await purge()).status, await count('bulk_waiting')], [503, 20]);
    await sendsCodes('stale-code');
    await nextDay();
    assert.equal((await purge()).body.purged, 20);
  });

  test('a newsletter in a loop leaves room for a later ordinary mail', async () => {
    await spendRows(84_000);
    const statuses = [];
    await stack.clock.stop();
    for (const mail of notices('loop', 21, { notBefore: LATER })) statuses.push((await stack.intents([mail])).status);
    await stack.clock.resume();
    assert.deepEqual(statuses, [...Array(20).fill(202), 503]);
    await stack.clock.advance(HOUR_MS);
    await sendsAll(notices('after-loop', 1));
  });

  test('while rows are short, held mail tests a pause each half hour, and a code more often', async () => {
    for (const [family, minutes, used] of [
      ['code', 1, 75_000],
      ['notice', 30, 1],
      ['code', 10, 18_000],
    ]) {
      await spendRows(used);
      const now = await stack.clock.stop();
      const nextHour = now - (now % HOUR_MS) + HOUR_MS;
      await stack.sql(`INSERT INTO pauses (scope, reason, until, strikes, set_by, created_at)
        VALUES ('*', 'invalid_api_key', ${nextHour}, 5, 'system', ${now - HOUR_MS})`);
      const [id] = await record(stack, notices(`held-${minutes}`, 1, { family, notAfter: LATER }));
      await until(async () => (await stack.intent(id)).cause === 'paused');
      await stack.clock.advance(nextHour - now + 60_000);
      await stack.tick();
      if (minutes > 1) {
        assert.equal((await stack.intent(id)).cause, 'paused');
        await stack.clock.advance((minutes - 1) * 60_000);
        await stack.tick();
      }
      await until(async () => (await stack.intent(id)).status === 'sent');
    }
    await stack.clock.resume();
  });

  test('a deployment on a paid plan ends the budget at once', async () => {
    await spendRows(95_000);
    assert.ok(await hasAlarm());
    const ahead = (await stack.clock.now()) - Date.now();
    await stack.stopWorker();
    await stack.startWorker({ ...stack.profile.vars, CLOUDFLARE_PLAN: undefined });
    await stack.clock.advance(ahead + HOUR_MS);
    await sendsAll(notices('paid', 11));
    assert.deepEqual([await hasAlarm(), (await health()).database.dayRows], [false, undefined]);
  });
});
