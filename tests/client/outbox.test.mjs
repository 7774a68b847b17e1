// Tests the outbox on workerd's real D1, against a Sealpost that responds as it is told. tests/package/testing.test.mjs
// has the real one.
import assert from 'node:assert/strict';
import { DatabaseSync } from 'node:sqlite';
import { after, mock, test } from 'node:test';
import { openD1 } from '../e2e/d1.ts';
import { answer, client, HandWorld, problem, SILENCE } from './hand.mjs';
import { REFUSAL, range, testSweepRules } from './sweep-rules.mjs';

const { db, close } = await openD1(client.OUTBOX_SCHEMA);
after(close);
const ownInsert = ({ id, intent }) =>
  db.prepare('INSERT INTO sealpost_outbox (id, intent) VALUES (?, ?)').bind(id, intent);
const { setUp, backlog, keysLeft, keepYoung } = testSweepRules({
  settings: { db },
  run: async (sql) => (await db.prepare(sql).all()).results,
  // One statement, because each `prepare` and `bind` blocks Node.js. After five seconds of that, workerd has closed the
  // idle connection that the next call takes.
  insert: (rows) =>
    db
      .prepare("INSERT INTO sealpost_outbox (id, intent) SELECT value ->> 'id', value ->> 'intent' FROM json_each(?)")
      .bind(JSON.stringify(rows))
      .run(),
  timeOf: String,
});

test("a batch's mails are handed over in their order, and a repeated statement adds no row", async () => {
  const { sealpost, sweep, statement } = setUp();
  const statements = range(0, 8).map((key) => statement({ key }));
  await db.batch([...statements, statements[0]]);
  assert.deepEqual(await sweep(), { handedOver: 8, refused: 0 });
  assert.deepEqual([sealpost.requests, await keysLeft()], [[range(0, 8)], []]);
});

test("a statement stands for its row, and one of the app's own for all rows", async () => {
  const { sealpost, handOver, statement } = setUp();
  const statements = [statement({ key: 0 }), statement({ key: 1 }), ownInsert(client.outboxRow({ key: 2 }))];
  await db.batch(statements);
  await keepYoung();
  await handOver(statements[1]);
  await handOver(statements[2]);
  assert.deepEqual(sealpost.requests, [[1], [0, 2]]);
});

test("a time that the app's own insert wrote as text or with a fraction is sent in whole milliseconds", async () => {
  await db.exec(
    "INSERT INTO sealpost_outbox VALUES ('a', '1970-01-01T00:00:02Z', NULL, NULL, '{}'), ('b', 3.5, NULL, NULL, '{}')",
  );
  const fetch = mock.fn(async () => Response.json({ rows: [{ id: 'a' }, { id: 'b' }], settings: 'a' }));
  await client.createOutbox({ db, fetcher: { fetch } }).sweep();
  const times = JSON.parse(fetch.mock.calls[0].arguments[1].body).rows.map((row) => row.committedAt);
  assert.deepEqual(times, [2_000, 3]);
});

test('10,000 refused rows make a sweep no more expensive', async () => {
  let rowsRead = 0;
  const sqlite = async (sql, values) => {
    const { meta, results } = await db
      .prepare(sql)
      .bind(...values)
      .all();
    rowsRead += meta.rows_read;
    return results;
  };
  const { sealpost, sweep } = setUp({ verdict: (key) => (key ? { refusal: REFUSAL } : undefined) }, { sqlite });
  await Promise.all([backlog(5_000, ''), backlog(5_000, sealpost.settings)]);
  await sweep();
  assert.ok(rowsRead < 10, `${rowsRead} rows`);
  await backlog(2);
  assert.deepEqual(await sweep(), { handedOver: 1, refused: 1 });
  assert.ok(rowsRead < 60, `${rowsRead} rows`);
});

test("a backlog hides no row from a key's status, whoever has made its id", async () => {
  const outbox = setUp();
  const keys = ['ours', 'theirs'].map((idempotencyKey) => ({ family: 'reminder', idempotencyKey }));
  await backlog(1_000);
  await ownInsert(client.outboxRow(keys[0])).run();
  await ownInsert({ ...client.outboxRow(keys[1]), id: 'own' }).run();
  await backlog(1_000);
  const states = await client.statusByKey(outbox, keys);
  assert.deepEqual([states[0].status, states[1].status], ['in_outbox', 'in_outbox']);
});

test('a function for SQL that returns no rows as objects is an error, and not an empty table', async () => {
  for (const result of [undefined, 1, { changes: 1 }, [['a', 1]]])
    assert.match((await setUp({}, { sqlite: () => result }).sweep()).error.message, /must return the rows/);
});

test('a driver hands nothing over from an open transaction, and one that cannot tell is refused', async () => {
  const node = new DatabaseSync(':memory:');
  node.exec(client.OUTBOX_SCHEMA.join(';'));
  const prepare = (sql) => node.prepare(sql);
  const likeBetterSqlite = Object.defineProperty({ prepare }, 'inTransaction', { get: () => node.isTransaction });
  for (const sqlite of [node, likeBetterSqlite]) {
    const { sealpost, handOver, sweep } = setUp({}, { sqlite });
    for (const [key, end] of ['ROLLBACK', 'COMMIT'].entries()) {
      const row = client.outboxRow({ key });
      node.exec('BEGIN');
      prepare('INSERT INTO sealpost_outbox (id, intent) VALUES (?, ?)').run(row.id, row.intent);
      for (const { error } of [await handOver(row), await sweep()]) assert.match(error.message, /transaction is open/);
      node.exec(end);
    }
    assert.deepEqual([await sweep(), sealpost.requests], [{ handedOver: 1, refused: 0 }, [[1]]]);
  }
  for (const sqlite of [{ prepare }, db, null]) assert.throws(() => setUp({}, { sqlite }), /Node\.js 22\.16/);
});

test('a key that came out as undefined or null is not replaced by a random one', () => {
  const keyOf = (more) => JSON.parse(client.outboxRow({ family: 'notice', ...more }).intent).idempotencyKey;
  assert.deepEqual([{ idempotencyKey: undefined }, { idempotencyKey: null }, { key: undefined }].map(keyOf), [
    undefined,
    null,
    undefined,
  ]);
  assert.notEqual(keyOf({}), keyOf({}));
});

test('a replacement or cancellation that Sealpost would refuse throws before the commit', () => {
  const { statement } = setUp();
  const mail = { family: 'reminder', idempotencyKey: 7, to: 'ada@example.com' };
  const wrongs = ['replace', 'cancel'].flatMap((flag) => [
    [{ family: 'reminder', [flag]: true }, /needs the key/],
    ...[undefined, null, ' '].map((idempotencyKey) => [{ ...mail, idempotencyKey, [flag]: true }, /needs the key/]),
    [{ family: 'reminder', key: { shop: 'a', id: undefined }, [flag]: true }, /needs the key/],
    [{ ...mail, key: { id: 7 }, [flag]: true }, /not both/],
    [{ ...mail, family: undefined, [flag]: true }, /needs the family/],
    ...['true', 1, 0, null].map((value) => [{ ...mail, [flag]: value }, /neither true nor false/]),
  ]);
  wrongs.push(
    [{ ...mail, replace: true, id: 'a' }, /Remove id/],
    [{ ...mail, replace: true, revision: 1 }, /revision/],
  );
  for (const [row, message] of wrongs) {
    for (const make of [client.outboxRow, statement]) assert.throws(() => make(row), { name: 'TypeError', message });
  }
});

test('a cancellation stores only its family and key, and a flag that is false makes a plain row', () => {
  const stored = (mail) => JSON.parse(client.outboxRow(mail).intent);
  const key = { family: 'reminder', key: { id: 7 } };
  const mail = { ...key, to: 'ada@example.com', replace: true, revision: 0 };
  assert.deepEqual(stored(mail), mail);
  assert.deepEqual(stored({ ...mail, notBefore: 'never', cancel: true }), { ...key, cancel: true });
  assert.ok(stored({ family: 'reminder', replace: false, cancel: false }).idempotencyKey);
});

test('only a replacement or cancellation makes a hand-over look for refused rows', async () => {
  const sqlite = mock.fn(async (sql, values) => {
    const statement = db.prepare(sql).bind(...values);
    return (await statement.all()).results;
  });
  const { handOver } = setUp({}, { sqlite });
  const queries = [];
  for (const more of [{}, { replace: false, data: { cancel: true } }, { replace: true }]) {
    const row = client.outboxRow({ family: 'reminder', key: 1, ...more });
    await ownInsert(row).run();
    sqlite.mock.resetCalls();
    await handOver(row);
    queries.push(sqlite.mock.callCount());
  }
  assert.deepEqual(queries, [4, 4, 5]);
});

/** An app that makes its outbox anew for each call. `said` has the header of each request, and its number of rows. */
function watched(settings = {}) {
  const app = { said: [], world: new HandWorld(), report: answer(200, { rows: [], settings: 'a' }), isDown: false };
  const fetcher = {
    async fetch(_url, { headers, body }) {
      const { rows } = JSON.parse(body);
      app.said.push(`${headers['sealpost-sweep']} ${rows.length}`);
      if (rows.length === 0) return app.report === SILENCE ? new Promise(() => {}) : app.report();
      return (app.isDown ? problem(401, 'token_required') : answer(200, { rows: [{ id: 'a' }], settings: 'a' }))();
    },
  };
  return Object.assign(app, { outbox: () => client.createOutbox({ db, fetcher, ...settings }, app.world) });
}

async function commit(app) {
  const statement = app.outbox().statement({ key: 1 });
  await db.batch([statement]);
  return statement;
}

test('a hand-over announces the watch, and only a full sweep without an error reports', async () => {
  for (const [settings, said] of [
    [{}, ['expected 1', 'expected 1', 'expected 1', 'done 0']],
    [{ watchSweep: false }, Array(3).fill('undefined 1')],
  ]) {
    const app = watched(settings);
    await client.handOver(app.outbox(), await commit(app));
    await commit(app);
    for (app.isDown of [true, false]) assert.equal('error' in (await app.outbox().sweep()), app.isDown);
    assert.deepEqual(app.said, said);
  }
});

test('an app that sweeps an empty table in each request reports once in 50 seconds, beside any other', async () => {
  const [app, other] = [watched(), watched()];
  for (const [ms, reports] of [
    [0, 1],
    [49_999, 1],
    [1, 2],
  ]) {
    app.world.time += ms;
    await Promise.all([app, app, other].map(({ outbox }) => outbox().sweep()));
    assert.deepEqual([app.said, other.said], [Array(reports).fill('done 0'), ['done 0']]);
  }
});

test('a report that fails or hangs is logged, changes no result, and takes five seconds at most', async () => {
  for (const [report, ms] of [
    [problem(503, 'database_busy'), 0],
    [SILENCE, 5_000],
  ]) {
    const app = Object.assign(watched({ limits: { tries: 9, callMs: 90_000 } }), { report });
    await commit(app);
    console.warn.mock.resetCalls();
    assert.deepEqual(await app.outbox().sweep(), { handedOver: 1, refused: 0 });
    assert.deepEqual([app.said, await keysLeft(), app.world.passed], [['expected 1', 'done 0'], [], ms]);
    assert.match(console.warn.mock.calls[0].arguments[0], /could not report/);
  }
});

test('a time that Sealpost would refuse throws before the commit, and one that it reads does not', () => {
  const mail = { family: 'notice', to: 'ada@example.com' };
  const businessAt = new Date(1_700_000_000_000);
  for (const times of [
    { notBefore: businessAt, notAfter: '2028-02-29 23:59:60.5+0530', delay: 0 },
    { businessAt, notBefore: '-PT72H', notAfter: 'P1DT12H', delay: 5n },
    { notBefore: '2027-01-08t18:30:00 -08', notAfter: null, delay: undefined },
  ])
    client.outboxRow({ ...mail, ...times });
  const unreadable = ['in 3 days', '2027-01-08', '2027-01-08T18:30:00', '2027-02-29T00:00:00Z', '', 1799461800000];
  for (const times of [
    ...unreadable.flatMap((time) => [{ notBefore: time }, { notAfter: time }, { businessAt: time }]),
    ...['P1M', 'PT', 'P9999D'].map((notBefore) => ({ notBefore, businessAt })),
    ...[-1, 1.5, '5', 4e10].map((delay) => ({ delay })),
    { notBefore: '-PT72H' },
    { notAfter: new Date(0), notBefore: businessAt },
  ]) {
    const error = { name: 'TypeError', message: new RegExp(`because ${Object.keys(times)[0]} is `) };
    assert.throws(() => client.outboxRow({ ...mail, ...times }), error, JSON.stringify(times));
    assert.throws(() => client.letterboxStatements([{ ...mail, ...times }]), error);
  }
});

test('the key of a merged request finds its mail, and does not cancel it', async () => {
  const fetch = async () => Response.json({ intents: [{ id: 'ntc_1', status: 'pending', merged: true }] });
  const sealpost = client.createClient({ token: 'token', fetcher: { fetch } });
  const result = await sealpost.cancelByKey({ family: 'notice', idempotencyKey: 42 });
  assert.deepEqual(result, { id: 'ntc_1', canceled: false, status: 'pending' });
});
