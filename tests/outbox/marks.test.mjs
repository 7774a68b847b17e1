// Production's mark in the app's table, with the real Worker. tests/paths/table_marks.rs has whose a table is.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, beforeEach, mock, suite, test } from 'node:test';
import { client } from '../client/hand.mjs';
import * as previous from './recorded/client.mjs';
import { assertSent, createTable, ENGINES, insert, settings, stack, stopShop } from './shop.mjs';

after(stopShop);
const [log, warnings] = ['error', 'warn'].map((level) => mock.method(console, level, () => {}).mock);

const [NOTHING, ONE] = [0, 1].map((handedOver) => ({ handedOver, refused: 0 }));
const PRODUCTION = { ENVIRONMENT: 'production' };
const PAGES = { d1: 'd1.md', postgres: 'postgres.md' };
const mail = (subject) => ({
  family: 'notice',
  idempotencyKey: crypto.randomUUID(),
  to: 'ada@example.com',
  content: { subject, text: 'Thank you.' },
});

for (const [name, engine] of Object.entries(ENGINES)) {
  suite(name, () => {
    const ids = async () => (await engine.run('SELECT id FROM sealpost_outbox')).map(({ id }) => id).sort();
    const renewTable = () => createTable(engine, engine.schemaOf(client));

    /** An app in a process of its own, which counts its IO. `beforeSql` may throw, or act before a statement. */
    function open({ beforeSql, ...more } = {}) {
      const app = { queries: 0, requests: 0, isDown: false };
      async function run(sql, values) {
        app.queries += 1;
        await beforeSql?.(sql);
        return engine.run(sql, values);
      }
      async function request(url, init) {
        app.requests += 1;
        return app.isDown ? new Response('', { status: 404 }) : fetch(url, init);
      }
      const database = name === 'd1' ? { sqlite: run } : { postgres: run };
      return Object.assign(
        app,
        client.createSqlOutbox({ ...settings, fetcher: { fetch: request }, ...database, ...more }),
      );
    }

    async function commit(intent) {
      const row = client.outboxRow(intent);
      await insert(engine, row);
      return row;
    }

    beforeEach(async () => {
      await renewTable();
      await stack.calm();
      await stack.configure(PRODUCTION);
      log.resetCalls();
      warnings.resetCalls();
    });

    test("others leave production's rows alone, until the table is taken over as their error says", async () => {
      assert.deepEqual([await open().sweep(), await ids()], [NOTHING, ['sealpost-mark']]);
      const receipt = mail('receipt');
      const row = await commit(receipt);
      await stack.configure({});
      const local = open();
      for (const { error, ...counts } of [await local.sweep(), await local.handOver(row)])
        assert.deepEqual([error.code, counts], ['table_taken', NOTHING]);
      assert.equal(local.requests, 2);
      assert.deepEqual(await ids(), [row.id, 'sealpost-mark']);
      await assertSent([]);

      const takeOver = /DELETE FROM sealpost_outbox WHERE[^`]+/;
      // Without the mark, the local stack would swallow production's receipt.
      assert.doesNotMatch(log.calls[0].arguments[1].message, takeOver);

      await stack.configure(PRODUCTION);
      const anothers = '{"app":"shop","sealpost":"another"}';
      await engine.run(`UPDATE sealpost_outbox SET intent = '${anothers}' WHERE id = 'sealpost-mark'`);
      await engine.run(takeOver.exec((await open().sweep()).error.message)[0]);
      assert.deepEqual([await open().sweep(), await ids()], [ONE, ['sealpost-mark']]);
      await assertSent(['receipt']);
    });

    test("each sweep of another's table fails, also while it is empty", async () => {
      await open().sweep();
      await stack.configure({});
      const local = open();
      for (const _ of ['first', 'second']) assert.equal((await local.sweep()).error.code, 'table_taken');
    });

    test('only the first hand-over pays for the mark', async () => {
      for (const cost of [
        [5, 2],
        [4, 1],
      ]) {
        const app = open();
        assert.deepEqual(await app.handOver(await commit(mail('own'))), ONE);
        assert.deepEqual([[app.queries, app.requests], await ids()], [cost, ['sealpost-mark']]);
      }
      await assertSent(['own', 'own']);
    });

    test('a first sweep that does not reach Sealpost marks nothing, and the next one does', async () => {
      const app = Object.assign(open(), { isDown: true });
      const row = await commit(mail('waits'));
      assert.deepEqual([(await app.sweep()).error.status, await ids()], [404, [row.id]]);
      app.isDown = false;
      assert.deepEqual([await app.sweep(), await ids()], [ONE, ['sealpost-mark']]);
      await assertSent(['waits']);
    });

    test('of two that find the table unmarked, the one that marks it later hands nothing over', async () => {
      await commit(mail('once'));
      const other = () => insert(engine, { id: 'sealpost-mark', intent: '{"app":"shop","sealpost":"another"}' });
      const { error } = await open({ beforeSql: (sql) => sql.startsWith('INSERT') && other() }).sweep();
      assert.equal(error.code, 'table_taken');
      await assertSent([]);
    });

    test('the mark of a name that is gone is replaced', async () => {
      await open().sweep();
      const marks = await engine.run('SELECT intent FROM sealpost_outbox');
      await engine.run("UPDATE sealpost_outbox SET intent = replace(intent, 'shop', 'former')");
      assert.deepEqual(
        [await open().sweep(), await engine.run('SELECT intent FROM sealpost_outbox')],
        [NOTHING, marks],
      );
    });

    test('a mark that cannot be stored is reported, and holds no mail back', async () => {
      const app = open({ beforeSql: (sql) => assert.doesNotMatch(sql, /^INSERT/) });
      const { error, ...counts } = await app.handOver(await commit(mail('own')));
      assert.deepEqual(counts, ONE);
      assert.match(error.message, /could not be marked/);
      await assertSent(['own']);
    });

    test("each tenant's empty table is marked, and elsewhere they are asked about once", async () => {
      for (const [vars, left, requests] of [
        [PRODUCTION, ['sealpost-mark'], 4],
        [{}, [], 1],
      ]) {
        await stack.configure(vars);
        const app = open({ watchSweep: false });
        for (const _ of ['one tenant', 'another']) {
          await renewTable();
          assert.deepEqual([await app.sweep(), await app.sweep(), await ids()], [NOTHING, NOTHING, left]);
        }
        assert.equal(app.requests, requests);
      }
    });

    test("the previous client and the manual's statements neither see the mark nor delete it", async () => {
      await open().sweep();
      await commit(mail('previous'));
      const outbox = engine.outboxOf(previous);
      assert.deepEqual([await outbox.sweep(), await outbox.sweep(), await outbox.refused()], [ONE, NOTHING, []]);
      await assertSent(['previous']);
      const page = readFileSync(new URL(`../../docs/${PAGES[name]}`, import.meta.url), 'utf8');
      const statements = page.match(/^(?:UPDATE|DELETE FROM) sealpost_outbox[^;]+|SELECT id, refusal[^"]+/gm);
      assert.ok(statements.length >= 3);
      for (const sql of statements) assert.deepEqual(await engine.run(sql), []);
      assert.deepEqual([await ids(), await open().refused()], [['sealpost-mark'], []]);
      assert.deepEqual([log.callCount(), warnings.callCount()], [0, 0]);
    });

    test('a mark that an import has put among the mails still counts, and is put back', async () => {
      await open().sweep();
      await engine.run(`UPDATE sealpost_outbox SET ${engine.order} = 7`);
      await commit(mail('restored'));
      await stack.configure({});
      assert.equal((await open().sweep()).error.code, 'table_taken');
      await stack.configure(PRODUCTION);
      assert.deepEqual([await open().sweep(), await engine.outboxOf(previous).sweep()], [ONE, NOTHING]);
      await assertSent(['restored']);
    });
  });
}
