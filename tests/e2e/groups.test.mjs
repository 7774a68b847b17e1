// Requests that share a transaction wake each other across request contexts, which only the real runtime has.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertSentOnce, notices, record, STEADY, settled } from './checks.mjs';
import { startStack, until } from './harness.mjs';

const CALLERS = 20;

for (const isObject of [false, true]) {
  test(`concurrent requests share transactions ${isObject ? 'in the object' : 'at Turso'}, and each goes on in its own context`, async (t) => {
    const stack = await startStack({ vars: STEADY, isObject });
    t.after(() => stack.stop());
    const [first, ...others] = notices('together', 1 + CALLERS);
    await stack.faults.database([{ kind: 'hold_after', match: 'INSERT INTO letters' }]);
    const held = record(stack, [first]);
    await until(async () => (await stack.database.faultsNow()).held === 1, { what: 'the first answer is held' });
    // They pass the transaction that hangs.
    const ids = (await Promise.all(others.map((intent) => record(stack, [intent])))).flat();
    await stack.database.release();
    const [{ times }] = await stack.sql('SELECT count(DISTINCT created_at) AS times FROM outbox');
    assert.ok(times <= CALLERS / 2, `${times} transactions`);

    const answers = await Promise.all(others.map((intent, place) => stack.intents([place === 10 ? { ...intent, to: 'other@example.org' } : intent])));
    assert.deepEqual(
      answers.map(({ status, body }) => body.intents?.[0].id ?? status),
      ids.with(10, 409),
    );

    // No tick is fired: each request has published its own mail.
    ids.push(...(await held));
    await settled(stack, ids);
    await assertSentOnce(stack, ids);
    await stack.webhooks();
    await Promise.all((await stack.accepted()).map(({ id }) => stack.deliver(id, 'email.delivered')));
    assert.deepEqual(await stack.sql('SELECT DISTINCT delivery FROM outbox'), [{ delivery: 'delivered' }]);
    assert.doesNotMatch(stack.workerLog(), /different request|had hung|Uncaught|publish_refused|mark_published_failed/);
  });
}
