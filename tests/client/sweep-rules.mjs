// The rules of a sweep, on a real database and against a Sealpost that responds as it is told. outbox.test.mjs runs them
// on D1, and tests/outbox/sweep.test.mjs on Postgres.
import assert from 'node:assert/strict';
import { beforeEach, mock, test } from 'node:test';
import { client, HandWorld } from './hand.mjs';

export const REFUSAL = {
  code: 'intents_invalid',
  errors: [{ path: '/family', code: 'family_unknown', detail: 'Deploy.' }],
};
const createOutbox = (settings, world) => (settings.db ? client.createOutbox : client.createSqlOutbox)(settings, world);
export const range = (from, to) => Array.from({ length: to - from }, (_, index) => from + index);

/**
 * `settings` name the database for `createOutbox`. `run` returns a statement's rows, `insert` commits rows, and `timeOf`
 * is the SQL for a time in Unix ms.
 */
export function testSweepRules({ settings, run, insert, timeOf }) {
  const log = mock.method(console, 'error', () => {}).mock;
  const warnings = mock.method(console, 'warn', () => {}).mock;
  beforeEach(async () => {
    await run('DELETE FROM sealpost_outbox');
    log.resetCalls();
    warnings.resetCalls();
  });

  const keysLeft = async () =>
    (await run('SELECT intent FROM sealpost_outbox'))
      .map(({ intent }) => JSON.parse(intent).key)
      .sort((one, other) => one - other);

  async function store(mails) {
    const rows = mails.map(client.outboxRow);
    await insert(rows);
    return rows;
  }

  /** Commits rows with the keys from 0 on, the oldest first. Their ids are the app's own. */
  async function backlog(count, refusedBy = null) {
    const state = refusedBy === null ? 'NULL' : `'${refusedBy}'`;
    for (let from = 0; from < count; from += 1_000) {
      const values = range(from, Math.min(count, from + 1_000)).map(
        (key) => `('${crypto.randomUUID()}', ${timeOf(key)}, ${state}, '{"key":${key}}')`,
      );
      await run(`INSERT INTO sealpost_outbox (id, committed_at, refused_by, intent) VALUES ${values}`);
    }
  }

  /** `requests` has the keys of each request but a report. `before` may throw to fail one, and `verdict` may refuse a row. */
  function setUp(overrides = {}, database = settings) {
    const sealpost = { requests: [], settings: 'b', lookUps: 0, known() {}, before() {}, verdict() {}, ...overrides };
    const fetch = async (url, { body, headers }) => {
      if (url.endsWith('/status')) {
        sealpost.lookUps += 1;
        return Response.json({
          keys: JSON.parse(body).keys.map((key) => ({ keyField: 'id', ...sealpost.known(key) })),
        });
      }
      if (headers['sealpost-sweep'] === 'done') return Response.json({ rows: [], settings: sealpost.settings });
      const keys = JSON.parse(body).rows.map(({ intent }) => JSON.parse(intent).key);
      sealpost.requests.push(keys);
      await sealpost.before(keys);
      const rows = keys.map((key) => sealpost.verdict(key) ?? { id: `ntc_${key}` });
      return Response.json({ rows, settings: sealpost.settings });
    };
    const world = new HandWorld();
    const outbox = createOutbox({ ...database, fetcher: { fetch } }, world);
    return { sealpost, world, ...outbox, handOver: (rows) => client.handOver(outbox, rows) };
  }

  const statuses = async (outbox, mails) => (await client.statusByKey(outbox, mails)).map(({ status }) => status);

  /** Keeps the rows from counting as left behind, however slow the test is. */
  const keepYoung = () => run(`UPDATE sealpost_outbox SET committed_at = ${timeOf(Date.now() + 3_600_000)}`);

  test('requests at once each hand over their own rows, and none that was not committed', async () => {
    const { sealpost, world, handOver } = setUp();
    world.jump = () => {};
    const rows = await store(range(0, 141).map((key) => ({ key })));
    await keepYoung();
    await Promise.all([...rows.slice(0, 20), rows.slice(20, 140), client.outboxRow({ key: 999 }), []].map(handOver));
    assert.deepEqual(
      [sealpost.requests.flat().sort((one, other) => one - other), await keysLeft()],
      [range(0, 140), [140]],
    );
  });

  test('a hand-over before the commit warns once, and one that finds its rows or fails does not', async () => {
    const { sealpost, handOver } = setUp({ verdict: (key) => (key === 2 ? { refusal: REFUSAL } : undefined) });
    const early = [3, 4].map((key) => client.outboxRow({ key }));
    assert.deepEqual(await handOver([...(await store([{ key: 1 }])), ...early]), { handedOver: 1, refused: 0 });
    assert.match(warnings.calls[0].arguments[0], /2 of its 3 rows.*after the commit/);

    await handOver(await store([{ key: 2 }, ...range(0, 120).map(() => ({ key: 5 }))]));
    sealpost.before = assert.fail;
    assert.ok((await handOver(await store(range(10, 130).map((key) => ({ key }))))).error);
    assert.equal(warnings.callCount(), 1);
  });

  test('all rows are taken for anything but rows, and by a sweep as a callback', async () => {
    const { handOver, sweep } = setUp();
    const other = client.outboxRow({ key: 2 });
    const noRows = [undefined, null, 7, { id: 'an order', intent: 'CAPTURE' }, [other, { success: true }]];
    for (const call of [...noRows.map((value) => () => handOver(value)), () => Promise.resolve(other).then(sweep)]) {
      await store([{ key: 1 }]);
      await keepYoung();
      assert.deepEqual(await call(), { handedOver: 1, refused: 0 });
    }
  });

  test('a request then takes ten rows that were left behind, and ten that a deployment may have cured', async () => {
    const { sealpost, handOver } = setUp();
    await backlog(12);
    await backlog(11, 'a');
    assert.deepEqual(await handOver(await store([{ key: 99 }])), { handedOver: 21, refused: 0 });
    assert.deepEqual(
      [sealpost.requests, await keysLeft()],
      [
        [[99], range(0, 10), range(0, 10)],
        [10, 10, 11],
      ],
    );
  });

  test("a request's row follows the older ones of its key, however many of those are refused", async () => {
    const { sealpost, handOver, sweep } = setUp({
      verdict: (key) => (key === 7 ? { refusal: REFUSAL, dependsOnSettings: true } : undefined),
    });
    await store(range(0, 30).map(() => ({ key: 7 })));
    await sweep();
    sealpost.requests = [];
    assert.deepEqual(await handOver(await store([{ key: '7' }])), { handedOver: 1, refused: 0 });
    assert.deepEqual(sealpost.requests, [Array(10).fill(7), ['7']]);
  });

  test('a row is found by the key that Sealpost would see, and by no other', async () => {
    const outbox = setUp();
    const mail = { family: 'reminder', key: { shop: ' Cafe\u0301', order: 7 } };
    const others = [{ family: 'receipt' }, { revision: 1 }, { key: { ...mail.key, order: '07' } }].map((other) => ({
      ...mail,
      ...other,
    }));
    await store(others);
    const key = { family: 'reminder', key: { order: 7n, shop: 'Caf\u00e9' }, revision: 0 };
    assert.deepEqual(await statuses(outbox, [key, ...others]), ['absent', 'in_outbox', 'in_outbox', 'in_outbox']);
    await store([mail]);
    assert.equal((await client.statusByKey(outbox, key)).status, 'in_outbox');
  });

  test("a row is found by each spelling of its key, also under an id of the app's own", async () => {
    for (const value of [7n, 9007199254740993n]) {
      const keys = [value, String(value)].flatMap((id) => [{ key: { id } }, { idempotencyKey: id }]);
      const mails = keys.map((key) => ({ family: 'reminder', ...key }));
      const neighbour = { family: 'reminder', idempotencyKey: value - 1n };
      for (const row of mails.map(client.outboxRow)) {
        for (const id of [row.id, `reminder:${crypto.randomUUID()}`]) {
          await run('DELETE FROM sealpost_outbox');
          await insert([{ ...row, id }]);
          assert.deepEqual(await statuses(setUp(), [neighbour, ...mails]), ['absent', ...Array(4).fill('in_outbox')]);
        }
      }
    }
  });

  test('200 keys cost two calls and two queries at most, which read no whole email and mind no broken row', async () => {
    const read = [];
    const counted = (rows) => read.push(JSON.stringify(rows.rows ?? rows).length) && rows;
    const query = async (sql, values) =>
      (
        await settings.db
          .prepare(sql)
          .bind(...values)
          .all()
      ).results;
    const database = settings.db
      ? { sqlite: (...args) => query(...args).then(counted) }
      : { postgres: (...args) => settings.postgres(...args).then(counted) };
    const outbox = setUp({}, database);
    const mails = range(0, 201).map((id) => ({ family: 'reminder', idempotencyKey: `é-${id}` }));
    const content = { html: '<a href="\\">\0'.repeat(50_000) };
    await store(mails.slice(1, 100));
    await run("UPDATE sealpost_outbox SET refused_by = ''");
    await store([{ content, ...mails[100] }, ...mails.slice(102)]);
    const intent = JSON.stringify({ content, ...mails[101] }, null, 1).replace('é', '\\u00e9');
    await insert([
      { id: 'own', intent },
      { id: 'broken', intent: '{"family":"reminder","idempotencyKey":"é-0"' },
    ]);
    const expected = ['absent', ...Array(99).fill('refused'), ...Array(101).fill('in_outbox')];
    assert.deepEqual(await statuses(outbox, mails.slice(0, 200)), expected.slice(0, 200));
    assert.deepEqual([outbox.sealpost.lookUps, read.length, read[0] < 100_000], [2, 1, true]);
    assert.deepEqual([await statuses(outbox, mails), await statuses(outbox, [])], [expected, []]);
  });

  test("a key's state is that of its newest email, whether that is a row or recorded", async () => {
    const mail = { family: 'reminder', idempotencyKey: 'a' };
    const [plain, replace, cancel] = [{}, { replace: true }, { cancel: true }].map((flag) => ({ ...mail, ...flag }));
    const state = { id: 'ntc_1', status: 'pending' };
    const change = (committedAt, refused) => ({ committedAt, seq: Number.MAX_SAFE_INTEGER, refused });
    for (const [waiting, refused, known, expected] of [
      [[plain], [], { state }, 'pending'],
      [[], [plain], { state }, 'pending'],
      [[replace], [], { state }, 'in_outbox'],
      [[], [replace], { state }, 'refused'],
      [[replace], [replace], { state }, 'in_outbox'],
      [[cancel], [], { state }, 'pending'],
      [[cancel], [], {}, 'absent'],
      [[plain, cancel], [], {}, 'in_outbox'],
      [[], [replace], { state, lastChange: change(1, false) }, 'refused'],
      [[], [replace], { state, lastChange: change(9e12, false) }, 'pending'],
      [[plain], [plain], { lastChange: change(9e12, false) }, 'absent'],
    ]) {
      await run('DELETE FROM sealpost_outbox');
      for (const row of refused) await store([row]);
      await run("UPDATE sealpost_outbox SET refused_by = ''");
      for (const row of waiting) await store([row]);
      const { status } = await client.statusByKey(setUp({ known: () => known }), mail);
      assert.equal(status, expected, JSON.stringify([waiting, refused, known]));
    }
  });

  test('a refused key fails only a call for it alone, and only without a row', async () => {
    const outbox = setUp({ known: ({ family }) => (family === 'undeployed' ? { refusal: REFUSAL } : {}) });
    const mails = ['undeployed', 'reminder'].map((family) => ({ family, idempotencyKey: 'a' }));
    const absent = { id: null, status: 'absent', cause: null, delivery: null };
    assert.deepEqual(await client.statusByKey(outbox, mails), [{ ...absent, cause: 'family_unknown' }, absent]);
    await assert.rejects(client.statusByKey(outbox, mails[0]), { code: 'intents_invalid', status: 422 });
    await store(mails);
    assert.equal((await client.statusByKey(outbox, mails[0])).status, 'in_outbox');
    await assert.rejects(client.cancelByKey(outbox, mails[1]), { name: 'TypeError', message: /cancel: true/ });
  });

  test('the newest rows go first, in a small request, and the others in their order', async () => {
    const { sealpost, sweep } = setUp();
    await backlog(150);
    assert.deepEqual(await sweep(), { handedOver: 150, refused: 0 });
    assert.deepEqual(sealpost.requests, [range(140, 150), range(0, 100), range(100, 140)]);
  });

  test('no row overtakes one of its key, whatever the backlog and whichever requests fail', async () => {
    let seed = 1;
    const below = (bound) => {
      seed = (seed * 48_271) % 2_147_483_647;
      return seed % bound;
    };
    for (const count of [2, 9, 14, 40]) {
      const received = new Map();
      const fetch = async (_, { body }) => {
        if (below(3) === 0) return Response.json({ code: 'body_too_large' }, { status: 413 });
        const mails = JSON.parse(body).rows.map(({ intent }) => JSON.parse(intent));
        for (const { key, data } of mails) received.set(+key.order, [...(received.get(+key.order) ?? []), data]);
        return Response.json({ rows: mails.map(() => ({ id: 'ntc_1' })), settings: 'a' });
      };
      const { sweep } = createOutbox({ ...settings, fetcher: { fetch } }, new HandWorld());
      const orders = range(0, count).map(() => below(Math.ceil(count / 3)));
      const keyFor = (order) => (below(2) ? { shop: 'a', order } : { order: String(order), shop: 'a' });
      await store(orders.map((order, data) => ({ key: keyFor(order), data })));
      while ((await sweep()).error);
      assert.deepEqual(
        received,
        Map.groupBy(range(0, count), (index) => orders[index]),
      );
    }
  });

  test('the largest mail goes alone and has room for its refusal, and a larger one throws', async () => {
    const { sealpost, sweep } = setUp({ verdict: (key) => (key === 1 ? { refusal: REFUSAL } : undefined) });
    assert.throws(() => client.outboxRow({ text: '€'.repeat(650_000) }), RangeError);
    await store([{ key: 0 }, { key: 1, text: '€'.repeat(649_990) }, { key: 2 }]);
    assert.deepEqual(await sweep(), { handedOver: 2, refused: 1 });
    assert.deepEqual(sealpost.requests, [[2], [0], [1]]);
  });

  test('a refused row keeps its reason, and is offered again only if other settings could accept it', async () => {
    const verdict = (key) => (key > 0 ? { refusal: REFUSAL, dependsOnSettings: key === 1 } : undefined);
    const { sealpost, sweep, refused } = setUp({ verdict });
    await backlog(3);
    assert.deepEqual(await sweep(), { handedOver: 1, refused: 2 });
    const [{ id, ...newest }] = await refused({ limit: 1 });
    const refusal = 'intents_invalid. family (family_unknown): Deploy.';
    assert.deepEqual(newest, { committedAt: 2, intent: '{"key":2}', refusal });
    assert.match(log.calls[1].arguments[0], new RegExp(`${id}.*family_unknown`));
    assert.deepEqual(await sweep(), { handedOver: 0, refused: 0 });

    sealpost.settings = 'c';
    assert.deepEqual(await sweep(), { handedOver: 0, refused: 1 });
    Object.assign(sealpost, { settings: 'a', verdict() {} });
    assert.deepEqual(await sweep(), { handedOver: 1, refused: 0 });
    await sweep();
    assert.deepEqual([sealpost.requests, await keysLeft()], [[[0, 1, 2], [], [], [1], [], [1]], [2]]);
  });

  test('a repeat follows the first row of its key, which a deployment may have cured', async () => {
    const { sealpost, sweep } = setUp({ verdict: () => ({ refusal: REFUSAL, dependsOnSettings: true }) });
    await store([{ key: 7 }]);
    await sweep();
    Object.assign(sealpost, { settings: 'c', requests: [], verdict() {} });
    await store([{ key: '7' }, { key: 8 }]);
    assert.deepEqual([await sweep(), sealpost.requests], [{ handedOver: 3, refused: 0 }, [[7, '7', 8]]]);
  });

  test('a sweep of a backlog also takes the rows that come meanwhile, whose own sweep may leave them to it', async () => {
    const { sealpost, world, sweep } = setUp({ before: () => sealpost.requests.length === 2 && backlog(50) });
    world.jump = () => {};
    await backlog(150);
    assert.deepEqual(await sweep(), { handedOver: 200, refused: 0 });
  });

  test('requests that fail for their size or for one row hold no other row back', async () => {
    const { sweep } = setUp({ before: (keys) => assert.ok(keys.length <= 10 && keys.every((key) => key % 50 !== 49)) });
    await backlog(150);
    const { handedOver, error } = await sweep();
    assert.deepEqual([handedOver, error.code, await keysLeft()], [147, 'no_answer', [49, 99, 149]]);
  });

  test('while Sealpost has room only for codes, those pass the rows before and after them', async () => {
    for (const code of ['database_refused', 'database_full']) {
      const taken = [];
      let hasRoom = false;
      const fetch = async (_, { body }) => {
        const mails = JSON.parse(body).rows.map(({ intent }) => JSON.parse(intent));
        if (!hasRoom && (mails.length > 10 || mails.some(({ family }) => family !== 'code')))
          return Response.json({ code }, { status: 503, headers: { 'retry-after': '60' } });
        taken.push(...mails.map(({ key }) => key));
        return Response.json({ rows: mails.map(() => ({ id: 'ntc_1' })), settings: 'a' });
      };
      const { sweep } = createOutbox({ ...settings, fetcher: { fetch } }, new HandWorld());
      await backlog(300);
      await store(range(0, 12).map((key) => ({ family: 'code', key })));
      await backlog(79);
      // As when a sign-up's welcome and its code both have the user's id as their key.
      await store([{ family: 'welcome', key: 12 }]);
      await store([{ family: 'code', key: 12 }]);
      const { handedOver, refused, error } = await sweep();
      assert.deepEqual([handedOver, refused, error.code, taken], [13, 0, code, [12, ...range(0, 12)]]);
      hasRoom = true;
      assert.deepEqual(await sweep(), { handedOver: 380, refused: 0 });
    }
  });

  test('a sweep outlasts a short outage, and in a long one gives up without losing a row', async () => {
    let endsAt = Number.POSITIVE_INFINITY;
    const { sealpost, world, sweep } = setUp({ before: () => assert.ok(world.passed >= endsAt) });
    await backlog(200);
    const { error, ...counts } = await sweep();
    assert.deepEqual([counts, error.code, log.callCount()], [{ handedOver: 0, refused: 0 }, 'no_answer', 1]);
    assert.equal(sealpost.requests.length, 20);
    endsAt = world.passed + 7_000;
    assert.deepEqual(await sweep(), { handedOver: 200, refused: 0 });
  });

  test('a sweep begins no request after 25 seconds', async () => {
    const { world, sweep } = setUp({ before: () => Object.assign(world, { time: world.time + 9_000 }) });
    await backlog(300);
    assert.equal((await sweep()).handedOver, 210);
  });

  for (const [what, areYoung, takenRequests, requests] of [
    ['leaves the young rows to others', true, 1, [range(140, 150)]],
    [
      'still takes the old rows, of which a request takes only ten',
      false,
      1,
      [range(140, 150), range(0, 100), range(100, 140)],
    ],
    ['stops once another takes the backlog', false, 2, [range(140, 150), range(0, 100)]],
  ]) {
    test(`a sweep that is overtaken ${what}`, async () => {
      const take = (keys) =>
        run(`DELETE FROM sealpost_outbox WHERE intent IN (${keys.map((key) => `'{"key":${key}}'`)})`);
      const { sealpost, world, sweep } = setUp({
        before: (keys) => sealpost.requests.length <= takenRequests && take(keys),
      });
      world.jump = () => {};
      await backlog(150);
      if (areYoung) await keepYoung();
      await sweep();
      assert.deepEqual(sealpost.requests, requests);
    });
  }

  test("the log names a refused row's family, unless that is no name", async () => {
    const { sweep } = setUp({ verdict: () => ({ refusal: REFUSAL }) });
    await store(['receipt', 'ada@example.com'].map((family, key) => ({ family, key })));
    await sweep();
    const [named, unnamed] = log.calls.map((call) => call.arguments[0]);
    assert.match(named, /Deploy\..* Its family is receipt\.$/);
    assert.doesNotMatch(unnamed, /ada@/);
  });

  /** Refuses the mails to `wrong`. `post` commits and sweeps, and returns the `data` of the refused rows that are left. */
  function refusing() {
    const posted = [];
    const fetch = async (_, { body }) => {
      const { rows } = JSON.parse(body);
      posted.push(...rows);
      const verdictOn = ({ intent }) => (JSON.parse(intent).to === 'wrong' ? { refusal: REFUSAL } : { id: 'none' });
      return Response.json({ rows: rows.map(verdictOn), settings: 'a' });
    };
    const outbox = createOutbox({ ...settings, fetcher: { fetch } }, new HandWorld());
    async function post(rows) {
      if (rows.length > 0) await insert(rows);
      assert.equal((await outbox.sweep()).error, undefined);
      return (await outbox.refused()).map(({ intent }) => JSON.parse(intent).data).reverse();
    }
    return { post, posted };
  }
  const wrong = (data, more) => client.outboxRow({ family: 'reminder', key: { id: 7 }, to: 'wrong', data, ...more });

  test('a replacement or cancellation deletes the earlier refused rows of its key, and no others', async () => {
    const { post, posted } = refusing();
    const others = [wrong('family', { family: 'receipt' }), wrong('key', { key: { id: 8 } })];
    const spelt = wrong('spelt', { key: undefined, idempotencyKey: '7' });
    await post([wrong('plain'), wrong('revised', { revision: 3 }), spelt, ...others]);
    const seqs = posted.map(({ seq }) => seq - posted[0].seq);
    assert.deepEqual(seqs, range(0, 5));

    const page = [wrong('before'), wrong('refused', { replace: true }), wrong('after')];
    assert.deepEqual(await post(page), ['family', 'key', 'refused', 'after']);
    assert.deepEqual(await post([wrong('right', { replace: true, to: 'ada' })]), ['family', 'key']);
    assert.deepEqual(await post([wrong('', { key: { id: 8 }, cancel: true })]), ['family']);
  });

  test('the time of a commit decides before the order of the table', async () => {
    const { post } = refusing();
    await post([wrong('later')]);
    await keepYoung();
    assert.deepEqual(await post([wrong('', { cancel: true })]), ['later']);
  });

  test("rows with an app's own ids are ended too, but none with a neighbouring or missing key", async () => {
    const { post } = refusing();
    const row = (key, rest) => ({
      id: crypto.randomUUID(),
      intent: `{"family": "reminder", "idempotencyKey": ${key}, ${rest}}`,
    });
    const keys = ['9007199254740992', '9007199254740993', 'null'];
    await post(keys.map((key) => row(key, `"to": "wrong", "data": "${key}"`)));
    assert.deepEqual(await post(keys.slice(1).map((key) => row(key, '"cancel": true'))), [keys[0], keys[2]]);
  });

  test("a flag is on as SQL's functions for JSON write it, and off as 0, false or null", async () => {
    const mail = { family: 'reminder', key: { id: 7 } };
    const row = (more) => ({ id: crypto.randomUUID(), intent: JSON.stringify({ ...mail, ...more }) });
    const statusWith = async (known) => (await statuses(setUp({ known: () => known }), [mail]))[0];
    for (const value of [1, true, 0, false, null, '1']) {
      const isOn = value === 1 || value === true;
      for (const [flag, known, on, off] of [
        ['replace', { state: { id: 'ntc_1', status: 'pending' } }, 'in_outbox', 'pending'],
        ['cancel', {}, 'absent', 'in_outbox'],
      ]) {
        await run('DELETE FROM sealpost_outbox');
        await insert([row({ [flag]: value })]);
        assert.equal(await statusWith(known), isOn ? on : off, `${flag}: ${value}`);
        await run('DELETE FROM sealpost_outbox');
        const left = await refusing().post([wrong('earlier'), row({ [flag]: value })]);
        assert.deepEqual(left, isOn ? [] : ['earlier'], `${flag}: ${value}`);
      }
    }
  });

  test('a missing table is logged with its cure', async () => {
    await backlog(1);
    await run('ALTER TABLE sealpost_outbox RENAME TO away');
    await setUp().sweep();
    await run('ALTER TABLE away RENAME TO sealpost_outbox');
    assert.match(log.calls[0].arguments[0], /apply the migration/i);
    assert.equal((await setUp().sweep()).handedOver, 1);
  });

  return { setUp, backlog, keysLeft, keepYoung };
}
