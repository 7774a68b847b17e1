// Tests what docs/postgres.md says about wrong set-ups, drivers' options and refused rows.
import assert from 'node:assert/strict';
import { after, before, beforeEach, suite, test } from 'node:test';
import { Client } from 'pg';
import postgres from 'postgres';
import {
  blocksOf,
  createSqlOutbox,
  handOver,
  newSealpost,
  notice,
  OUTBOX_SCHEMA_POSTGRES,
  outboxRow,
  subjects,
} from './recipe-app.mjs';
import { startPostgres } from './server.ts';

const page = blocksOf('postgres.md');
const [CORRECT, DELETE_OLD, DELETE_PERSON] = page['Correcting refused rows'];
const ONE_SENT = { handedOver: 1, refused: 0 };
/** A family that is not deployed, with a text that Postgres's JSON functions refuse. */
const WITH_NUL = { family: 'unheard', data: { note: 'a\0b' } };

suite('the traps of Postgres', () => {
  let database, db, sealpost, outbox;

  const outboxOn = (run) => createSqlOutbox({ postgres: run, fetcher: sealpost.binding });
  async function insert(mail) {
    const row = outboxRow(mail);
    await db.query('INSERT INTO sealpost_outbox (id, intent) VALUES ($1, $2)', [row.id, row.intent]);
    return row;
  }
  async function storedSubjects() {
    const { rows } = await db.query('SELECT intent FROM sealpost_outbox ORDER BY seq');
    return rows.map(({ intent }) => JSON.parse(intent).content.subject);
  }

  before(async () => {
    database = await startPostgres();
    db = new Client(database.url);
    await db.connect();
    await db.query('CREATE ROLE shop; CREATE ROLE anon; CREATE ROLE anonymous; CREATE ROLE authenticated');
  });
  beforeEach(async (context) => {
    context.mock.method(console, 'error', () => {});
    await db.query('ROLLBACK; RESET ROLE; RESET TIME ZONE; DROP TABLE IF EXISTS sealpost_outbox');
    await db.query(OUTBOX_SCHEMA_POSTGRES.join(';'));
    sealpost = await newSealpost();
    outbox = outboxOn((text, values) => db.query(text, values));
  });
  after(async () => {
    await db.end();
    await database.stop();
  });

  test('a connection with an open transaction hands nothing over, and can still commit', async () => {
    for (const end of ['ROLLBACK', 'COMMIT']) {
      await db.query('BEGIN; SAVEPOINT nested');
      const row = await insert(notice(end));
      for (const { error } of [await handOver(outbox, row), await outbox.sweep()])
        assert.match(error.message, /open transaction/);
      assert.deepEqual(subjects(sealpost), []);
      await db.query(end);
    }
    await outbox.sweep();
    assert.deepEqual(subjects(sealpost), ['COMMIT']);
  });

  test('a transaction that begins in the middle of a sweep sends nothing', async () => {
    await insert(notice('committed', { idempotencyKey: 'one' }));
    let queries = 0;
    const { error } = await outboxOn(async (text, values) => {
      if (++queries === 2) {
        await db.query('BEGIN');
        await insert(notice('uncommitted', { idempotencyKey: 'one', revision: 1 }));
      }
      return db.query(text, values);
    }).sweep();
    assert.match(error.message, /open transaction/);
    assert.deepEqual(subjects(sealpost), []);
  });

  test('an owner that is no superuser needs no policy', async () => {
    await db.query('ALTER TABLE sealpost_outbox OWNER TO shop; SET ROLE shop');
    assert.deepEqual(await handOver(outbox, await insert(notice('own'))), ONE_SENT);
  });

  test("a table in the app's own schema is reported with a statement that cures it", async (context) => {
    await insert(notice('elsewhere'));
    await db.query(`CREATE ROLE my_role LOGIN; CREATE SCHEMA my_schema AUTHORIZATION my_role;
      ALTER TABLE sealpost_outbox OWNER TO my_role; ALTER TABLE sealpost_outbox SET SCHEMA my_schema`);
    async function connect() {
      const app = new Client(database.url.replace('//postgres:', '//my_role:'));
      await app.connect();
      context.after(() => app.end());
      return { query: (text) => app.query(text), ...outboxOn((text, values) => app.query(text, values)) };
    }
    await (await connect()).sweep();
    const [advice] = console.error.mock.calls[0].arguments;
    assert.match(advice, /ALTER ROLE/);
    const [cure] = /ALTER ROLE[^`]+/.exec(advice);
    assert.equal(page['A schema of your own'][0], `${cure};\n`);
    await db.query(cure);
    const app = await connect();
    assert.deepEqual(await app.sweep(), ONE_SENT);
    assert.equal((await app.query('SELECT current_schema')).rows[0].current_schema, 'public');
  });

  test("another role gets an error until it has the page's policy", async () => {
    await insert(notice('hidden'));
    await db.query('GRANT ALL ON sealpost_outbox TO shop; SET ROLE shop');
    await assert.rejects(insert(notice('denied')), /violates row-level security/);
    assert.match((await outbox.sweep()).error.message, /row-level security hides/);
    await db.query(`RESET ROLE; ${page['An app with its own role'][0]} SET ROLE shop`);
    assert.deepEqual(await outbox.sweep(), ONE_SENT);
  });

  for (const [policy, expected] of [
    ["TO shop USING (id = 'tenant')", /row-level security hides/],
    [
      "TO shop USING (true); CREATE POLICY tenant ON sealpost_outbox AS RESTRICTIVE USING (id = 'tenant')",
      /row-level security hides/,
    ],
    ['USING (true)', /strangers could send email/],
    ['TO shop USING (true); CREATE POLICY look ON sealpost_outbox FOR SELECT USING (true)', /strangers may read codes/],
    [
      'TO shop USING (true); CREATE POLICY form ON sealpost_outbox TO anon USING (false) WITH CHECK (true)',
      /strangers could send email/,
    ],
  ]) {
    test(`the policy ${policy} is reported`, async () => {
      await db.query(`CREATE POLICY own ON sealpost_outbox ${policy}`);
      await db.query('GRANT ALL ON sealpost_outbox TO shop, anon; SET ROLE shop');
      assert.match((await outbox.sweep()).error.message, expected);
    });
  }

  for (const policies of [
    ['FOR SELECT TO shop USING (true)'],
    // Its lock needs a policy for UPDATE too.
    ['FOR SELECT TO shop USING (true)', 'FOR DELETE TO shop USING (true)'],
    ['FOR SELECT TO shop USING (true)', "TO shop USING (id = 'tenant')"],
    ['FOR SELECT TO shop USING (true)', 'TO shop WITH CHECK (true)'],
    ['TO shop WITH CHECK (true)'],
    ['TO shop USING (true)', "AS RESTRICTIVE FOR DELETE USING (id = 'tenant')"],
  ]) {
    test(`a role that may not delete a row hands none over: ${policies.join(', ')}`, async () => {
      const row = await insert(notice('kept'));
      for (const [number, policy] of policies.entries())
        await db.query(`CREATE POLICY own_${number} ON sealpost_outbox ${policy}`);
      await db.query('GRANT ALL ON sealpost_outbox TO shop; SET ROLE shop');
      assert.match((await handOver(outbox, row)).error.message, /no row is handed over/);
      assert.deepEqual(subjects(sealpost), []);
    });
  }

  test('policies that may hide rows hold no mail back, but no key is called absent', async () => {
    await db.query(
      "CREATE POLICY own ON sealpost_outbox USING (current_user = 'shop'); GRANT ALL ON sealpost_outbox TO shop; SET ROLE shop",
    );
    assert.equal((await handOver(outbox, await insert(notice('seen')))).handedOver, 1);
    await assert.rejects(outbox.statusByKey({ family: 'notice', idempotencyKey: 'a' }), /row-level security hides/);
    const policies = ['SELECT', 'UPDATE', 'DELETE'].map(
      (command) => `CREATE POLICY may_${command} ON sealpost_outbox FOR ${command} TO shop USING (true);`,
    );
    await db.query(`RESET ROLE; ${policies.join('')} SET ROLE shop`);
    assert.deepEqual(await handOver(outbox, await insert(notice('open'))), ONE_SENT);
  });

  for (const role of ['anon', 'anonymous', 'authenticated']) {
    test(`a table that ${role} can only read is reported, and holds no mail back`, async () => {
      await db.query(
        `ALTER TABLE sealpost_outbox DISABLE ROW LEVEL SECURITY; GRANT SELECT ON sealpost_outbox TO ${role}`,
      );
      const { error, ...counts } = await handOver(outbox, await insert(notice('exposed')));
      assert.match(error.message, /strangers may read codes/);
      assert.deepEqual(counts, ONE_SENT);
      await db.query(OUTBOX_SCHEMA_POSTGRES[2]);
      assert.deepEqual(await outbox.sweep(), { handedOver: 0, refused: 0 });
    });
  }

  const OFF = 'ALTER TABLE sealpost_outbox DISABLE ROW LEVEL SECURITY';
  const policyFor = (rest) =>
    `GRANT ALL ON sealpost_outbox TO anon, authenticated; CREATE POLICY open ON sealpost_outbox ${rest}`;
  for (const opening of [
    `${OFF}; GRANT ALL ON sealpost_outbox TO anon`,
    `${OFF}; GRANT INSERT ON sealpost_outbox TO PUBLIC`,
    `${OFF}; GRANT UPDATE (intent) ON sealpost_outbox TO anonymous`,
    policyFor("FOR INSERT TO authenticated WITH CHECK (current_user <> 'anon')"),
    policyFor('FOR UPDATE USING (refused_by IS NULL)'),
  ]) {
    test(`no row leaves a table that the public can write, until it is closed: ${opening}`, async () => {
      await db.query(opening);
      const row = await insert(notice('held'));
      for (const { error } of [await handOver(outbox, row), await outbox.sweep()])
        assert.match(error.message, /strangers could send email/);
      assert.deepEqual(subjects(sealpost), []);
      await db.query(`${OUTBOX_SCHEMA_POSTGRES[2]}; DROP POLICY IF EXISTS open ON sealpost_outbox`);
      assert.deepEqual(await outbox.sweep(), ONE_SENT);
    });
  }

  for (const policy of [
    'USING (false)',
    "FOR INSERT WITH CHECK (id <> ''); CREATE POLICY shut ON sealpost_outbox AS RESTRICTIVE TO anon, authenticated USING (false)",
  ]) {
    test(`a policy that lets no stranger write holds no mail back: ${policy}`, async () => {
      await db.query(policyFor(policy));
      assert.deepEqual(await handOver(outbox, await insert(notice('own'))), ONE_SENT);
    });
  }

  test('a NUL, half a surrogate pair and a large number reach Sealpost unchanged', async () => {
    const welcome = (userId) => ({
      family: 'welcome',
      key: { userId },
      to: 'ada@example.com',
      data: { name: 'Ada', startUrl: 'https://app.example/', unread: 'a\0b' },
    });
    // Rounded to a double, these two keys would be one.
    for (const userId of [2n ** 53n, 2n ** 53n + 1n]) await insert(welcome(userId));
    const odd = [await insert(notice('nul', { 'a\0b': 1 })), await insert(notice('half', { '\ud83d': 1 }))];
    assert.deepEqual(await outbox.sweep(), { handedOver: 2, refused: 2 });
    assert.equal(sealpost.mails.length, 2);
    assert.deepEqual((await outbox.refused()).map(({ id, intent }) => ({ id, intent })).reverse(), odd);
  });

  for (const options of [{ transform: postgres.camel }, { prepare: false, fetch_types: false }]) {
    test(`postgres.js works with ${Object.keys(options).join(' and ')}`, async (context) => {
      const sql = postgres(database.url, options);
      context.after(() => sql.end());
      const other = outboxOn((text, values) => sql.unsafe(text, values));
      for (const mail of [notice('good'), notice('refused', WITH_NUL)]) await insert(mail);
      assert.deepEqual(await other.sweep(), { handedOver: 1, refused: 1 });
      assert.deepEqual(await other.refused(), await outbox.refused());
    });
  }

  test("a row's time does not depend on the connection's time zone", async () => {
    const at = '2026-07-01T12:00:00.123Z';
    await handOver(outbox, await insert(notice('typo', { to: 'ada' })));
    await db.query('UPDATE sealpost_outbox SET committed_at = $1', [at]);
    for (const zone of ['America/Los_Angeles', 'Asia/Kathmandu']) {
      await db.query(`SET TIME ZONE '${zone}'`);
      assert.equal((await outbox.refused())[0].committedAt, Date.parse(at));
    }
    // A column without a zone is read in the zone in which it was written.
    await db.query('ALTER TABLE sealpost_outbox ALTER committed_at TYPE timestamp');
    assert.equal((await outbox.refused())[0].committedAt, Date.parse(at));
  });

  test('a client that is closed during the hand-over loses no mail, and doubles none', async () => {
    const client = new Client(database.url);
    await client.connect();
    const row = await insert(notice('once'));
    const [{ error }] = await Promise.all([
      handOver(
        outboxOn((text, values) => client.query(text, values)),
        row,
      ),
      client.end(),
    ]);
    assert.match(error.message, /closed|terminated/);
    assert.deepEqual([await outbox.sweep(), subjects(sealpost)], [ONE_SENT, ['once']]);
  });

  test("each read calls now(), which keeps it out of Hyperdrive's cache", async (context) => {
    const run = context.mock.fn((text, values) => db.query(text, values));
    await handOver(outboxOn(run), await insert(notice('read')));
    const reads = run.mock.calls.map((call) => call.arguments[0]).filter((text) => text.startsWith('SELECT'));
    assert.deepEqual(new Set(reads.map((text) => text.includes('now()'))), new Set([true]));
  });

  // It edits the mail as text, because Postgres's JSON functions fail on a mail with a NUL character.
  test("the page's SQL corrects one refused row", async () => {
    const { id } = await insert(notice('corrected', { to: 'ada' }));
    await insert(notice('other', { to: 'ada' }));
    await outbox.sweep();
    await db.query(CORRECT.replace('…', id));
    assert.deepEqual([await outbox.sweep(), subjects(sealpost)], [ONE_SENT, ['corrected']]);
  });

  test("the page's SQL deletes only refused rows that are older than 30 days", async () => {
    const age = (days) => db.query(`UPDATE sealpost_outbox SET committed_at = committed_at - interval '${days} days'`);
    const young = await insert(notice('young', WITH_NUL));
    for (const fault of [WITH_NUL, { to: 'ada' }]) await insert(notice('old', fault));
    assert.deepEqual(await outbox.sweep(), { handedOver: 0, refused: 3 });
    await insert(notice('waiting'));
    await age(2);
    await db.query('UPDATE sealpost_outbox SET committed_at = now() WHERE id = $1', [young.id]);
    await age(29);
    await db.query(DELETE_OLD);
    assert.deepEqual(await storedSubjects(), ['young', 'waiting']);
  });

  test("the page's SQL deletes a person's rows, and not those of similar addresses", async () => {
    const others = ['nada@example.com', 'ada@example.com.au'];
    for (const to of others) await insert(notice(to, { to, ...WITH_NUL }));
    for (const to of ['ada@example.com', ' Ada@Example.com', 'Ada <ada@example.com>', [{ email: 'ada@example.com' }]])
      await insert(notice('hers', { to, ...WITH_NUL }));
    await insert(notice('her copy', { to: others[0], bcc: 'ada@example.com' }));
    await db.query(DELETE_PERSON);
    assert.deepEqual(await storedSubjects(), others);
  });
});
