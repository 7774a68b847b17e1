// The letterbox: an app that shares the database owes mails in its own transactions, with plain SQL or with the statements of
// the client.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { after, before, beforeEach, describe, test } from 'node:test';
import { createClient } from '@libsql/client';
import { buildClient, flowsModule } from '../../scripts/lib/client-build.mjs';
import { assertSnapshot } from './snapshots.mjs';
import { isObject, stack } from './stack.mjs';
import { app, ended, notice, operator, received, somebody, standing } from './steps.mjs';

/** As docs/flows.md has it. */
const INSERT = 'INSERT INTO letterbox (id, intent, created_at) VALUES (?, ?, ?) ON CONFLICT (id) DO NOTHING';

/** A letter with the statement that owes it. Its `intent` may be any text. */
function letter(intent, id = randomUUID()) {
  return { id, sql: INSERT, args: [id, typeof intent === 'string' ? intent : JSON.stringify(intent), Date.now()] };
}

/** Letters that are no intent, with the cause that an operator sees. */
const REFUSED = {
  'no JSON': ['{"family":', 'json_invalid'],
  'control characters alone': ['\u0001\u0002', 'json_invalid'],
  'a name twice': ['{"family":"notice","family":"notice"}', 'json_invalid'],
  'an unknown family': [notice('a@example.org', { family: 'unheard_of' }), 'family_unknown'],
  'a wrong address': [notice('nobody'), 'address_at_missing'],
  'no recipient': [notice(undefined), 'required'],
  'an unknown field': [notice('a@example.org', { colour: 'red' }), 'field_unknown'],
  'no content': [notice('a@example.org', { content: undefined }), 'content_required'],
};

// An app cannot write into a Durable Object: tests/object has the refusal.
if (!isObject) describe('the letterbox', () => {
  let db;
  let letterboxStatements;
  before(async () => {
    await buildClient();
    ({ letterboxStatements } = await import(flowsModule));
    db = createClient({ url: stack.settings.databaseUrl, authToken: stack.secrets.databaseToken });
    await db.execute('CREATE TABLE shop_orders (id TEXT PRIMARY KEY)');
  });
  beforeEach(() => stack.calm());
  after(async () => {
    await db.execute('DROP TABLE shop_orders');
    db.close();
  });

  const order = (id = randomUUID()) => ({ sql: 'INSERT INTO shop_orders (id) VALUES (?)', args: [id] });

  test('its columns match their snapshot', async () => {
    const { rows } = await db.execute(`SELECT name, type, "notnull" FROM pragma_table_info('letterbox') WHERE name IN ('id', 'intent', 'created_at')`);
    assertSnapshot('letterbox', { columns: Object.fromEntries(rows.map(({ name, type, notnull }) => [name, { type, required: notnull === 1 }])) });
    for (const id of ['short', 'x'.repeat(65), 'with space', 'with.dot']) await assert.rejects(db.execute(letter('{}', id)), { code: 'SQLITE_CONSTRAINT' }, id);
  });

  /** Transactions of an app, one after the other, and how many mails they owe; one that fails owes none. */
  const WAYS = {
    'one transaction': (intent) => [[order(), letter(intent)]],
    'the statements of the client': (intent) => [[order(), ...letterboxStatements([intent])]],
    'an intent that names no fact': (intent) => [[order(), letter({ ...intent, idempotencyKey: undefined })]],
    'the same statement again': (intent) => {
      const statement = letter(intent);
      return [[order(), statement], [order(), statement]];
    },
    'the same fact in another letter': (intent) => [[order(), letter(intent)], [order(), ...letterboxStatements([intent])]],
    'a transaction that fails, and is given again': (intent) => [[order('taken'), letter(intent), order('taken')], [order(), letter(intent)]],
  };

  test('the relay adopts what was committed, once and in its order', async () => {
    const people = Object.keys(WAYS).map(() => somebody('letter'));
    const letters = [];
    for (const [index, transactions] of Object.values(WAYS).entries()) {
      for (const statements of transactions(notice(people[index]))) {
        const committed = await db.batch(statements, 'write').then(() => true, () => false);
        if (committed) letters.push(statements.find(({ sql }) => sql.includes('letterbox')).args[0]);
      }
    }
    const failed = letter(notice(somebody('never')));
    await assert.rejects(db.batch([order('twice'), failed, order('twice')], 'write'), { code: /^SQLITE_CONSTRAINT/ });
    await ended(letters);
    for (const [index, way] of Object.keys(WAYS).entries()) assert.equal((await received(people[index])).length, 1, way);
    const seqs = await Promise.all((await standing(letters)).map(async ({ id }) => (await stack.intent(id)).seq));
    assert.deepEqual(seqs, seqs.toSorted((one, other) => one - other));
    assert.deepEqual([(await standing([failed.id])).length, (await stack.accepted()).length], [0, people.length]);
  });

  test('POST /v1/wake adopts at once, and the relay finds nothing left', async () => {
    const to = somebody('woken');
    const { id, ...statement } = letter(notice(to));
    await db.batch([order(), statement], 'write');
    const { status, body } = await app('/v1/wake', { ids: [id, 'nobody-knows-it'] });
    assert.deepEqual([status, body.intents.map(({ asked, family, status: state }) => [asked, family, state])], [200, [[id, 'notice', 'pending']]]);
    await ended([id]);
    await stack.tick();
    assert.equal((await received(to)).length, 1);
    for (const ids of [[], ['short'], Array(101).fill(id)]) assert.equal((await app('/v1/wake', { ids })).body.code, 'ids_invalid');
  });

  test('what is no intent is refused with its cause, holds back nobody, and is adopted once it is mended', async () => {
    const [good, ...bad] = [letter(notice(somebody('good'))), ...Object.values(REFUSED).map(([intent]) => letter(intent))];
    await db.batch([...bad, good], 'write');
    const [{ status }] = await ended([good.id]);
    assert.equal(status, 'sent');
    const entry = async ({ id }) => (await operator(`/v1/parking/box-${id}`)).body;
    const found = await Promise.all(bad.map(entry));
    assert.deepEqual(found.map(({ source, reason, state }) => [source, reason, state]), Object.values(REFUSED).map(([, reason]) => ['letterbox', reason, 'parked']));
    for (const [at, { reason, body }] of found.entries()) {
      // That family may have been sensitive.
      if (reason === 'family_unknown') assert.match(body, /(?=.*"content":"\*{6}").*"family":"unheard_of"/);
      else assert.equal(body, bad[at].args[1]);
    }

    const mended = bad[Object.keys(REFUSED).indexOf('a wrong address')];
    const to = somebody('mended');
    const replay = () => operator(`/v1/parking/box-${mended.id}/replay`, { note: 'mended' });
    assert.equal((await replay()).body.code, 'still_not_understood');
    await db.execute({ sql: `UPDATE letterbox SET intent = json_set(intent, '$.to', ?) WHERE id = ?`, args: [to, mended.id] });
    assert.equal((await replay()).body.state, 'replayed');
    await ended([mended.id]);
    assert.equal((await received(to)).length, 1);
    for (const one of bad.filter((other) => other !== mended)) {
      assert.equal((await operator(`/v1/parking/box-${one.id}/discard`, { note: 'a test' })).body.state, 'discarded');
    }
  });
});
