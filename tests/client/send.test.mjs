// Tests how the client's `send` turns the Worker's response into an outcome. `clientWithResponses` creates a client that receives
// the listed responses in order. This file has only the cases that `sealpost/testing` cannot produce;
// tests/package/testing.test.mjs has the others.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { clientModule } from '../../scripts/lib/client-build.mjs';
import { against as clientWithResponses, answer as response } from './hand.mjs';

const mail = {
  family: 'notice',
  idempotencyKey: 'a',
  to: 'ada@example.com',
  content: { subject: 'Hello', text: 'Hi.' },
};

test('send makes one request, and derives the outcome from the returned status', async () => {
  // Columns: the Worker's report on the mail, and the fields that `send` must add. `dead_letter` waits for an operator,
  // `external` was sent outside Sealpost, and `of_a_later_worker` stands for a value of a future release.
  for (const [receipt, expected] of [
    [{ status: 'processing' }, { outcome: 'on_its_way' }],
    [{ status: 'dead_letter' }, { outcome: 'waiting', reason: 'dead_letter' }],
    [{ status: 'failed' }, { outcome: 'will_not_send', reason: 'failed' }],
    [{ status: 'external' }, { outcome: 'sent' }],
    [{ status: 'unknown', stoppedBy: 'recipient_suppressed' }, { outcome: 'unknown' }],
    [{ status: 'of_a_later_worker' }, { outcome: 'unknown' }],
    [
      { status: 'pending', waitsFor: 'of_a_later_worker' },
      { outcome: 'waiting', reason: 'of_a_later_worker' },
    ],
    // A Worker of 0.5.0 has only `cause`.
    [
      { status: 'suppressed', cause: 'recipient_limit' },
      { outcome: 'will_not_send', reason: 'recipient_limit' },
    ],
  ]) {
    const { sealpost, seen: requests } = clientWithResponses([response(202, { intents: [receipt] })]);
    assert.deepEqual(await sealpost.send(mail), { ...receipt, ...expected });
    assert.deepEqual([requests.length, JSON.parse(requests[0].body)], [1, { intents: [mail] }]);
  }
});

test('a response that lists no mail throws an error saying that the mail may have been recorded', async () => {
  const { sealpost } = clientWithResponses([response(202, { intents: [] })]);
  await assert.rejects(sealpost.send(mail), { code: 'answer_unreadable', mayHaveHappened: true });
});

test("wrangler's 503 for a binding without its Worker says what to start", async () => {
  const { sealpost } = clientWithResponses([response(503, 'Worker not found')]);
  await assert.rejects(sealpost.send(mail), { code: 'answer_unreadable', message: /npx sealpost dev/ });
});

test('a mail to a suppressed recipient is reported as waiting until its final state is stored', async () => {
  const recorded = response(202, { intents: [{ id: 'a', status: 'pending', waitsFor: 'recipient_suppressed' }] });
  const statusResponse = (status) => response(200, { intents: [{ status }] });
  // Columns: the responses to the status requests that `send` then makes, and the expected outcome.
  for (const [statusResponses, outcome] of [
    [[statusResponse('enqueued'), statusResponse('suppressed')], 'will_not_send'],
    [[statusResponse('enqueued'), statusResponse('sent')], 'sent'],
    [[statusResponse('enqueued')], 'waiting'],
    [[new Error('down')], 'waiting'],
  ]) {
    assert.equal((await clientWithResponses([recorded, ...statusResponses]).sealpost.send(mail)).outcome, outcome);
  }
});

test('slow status requests count towards the time limit for waiting on a final state', async () => {
  const { withStoredEnd } = await import(new URL('outcome.js', pathToFileURL(clientModule)));
  let now = 0;
  // A fake clock whose timers fire at once. `withStoredEnd` is the part of `send` that polls for the final state.
  const clock = { now: () => now, after: (_, callback) => callback() };
  const slowStatusRequest = async () => {
    now += 1_800;
    return [{ status: 'enqueued' }];
  };
  await withStoredEnd({ status: 'pending', waitsFor: 'recipient_suppressed' }, slowStatusRequest, clock);
  // `withStoredEnd` gave up after two requests of 1,800 ms each.
  assert.equal(now, 3_600);
});
