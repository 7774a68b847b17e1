// Tests how the client's `send` turns the Worker's response into an outcome. This file has only the cases that
// `sealpost/testing` cannot produce; tests/package/testing.test.mjs has the others.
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
  // `receipt` is the Worker's report, to which `send` must add `expected`. `dead_letter` waits for an operator,
  // `external` was sent outside Sealpost, and `of_a_later_worker` stands for a value that this client does not know.
  for (const { receipt, expected } of [
    { receipt: { status: 'processing' }, expected: { outcome: 'on_its_way' } },
    { receipt: { status: 'dead_letter' }, expected: { outcome: 'waiting', reason: 'dead_letter' } },
    { receipt: { status: 'failed' }, expected: { outcome: 'will_not_send', reason: 'failed' } },
    { receipt: { status: 'external' }, expected: { outcome: 'sent' } },
    { receipt: { status: 'unknown', stoppedBy: 'recipient_suppressed' }, expected: { outcome: 'unknown' } },
    { receipt: { status: 'of_a_later_worker' }, expected: { outcome: 'unknown' } },
    {
      receipt: { status: 'pending', waitsFor: 'of_a_later_worker' },
      expected: { outcome: 'waiting', reason: 'of_a_later_worker' },
    },
    {
      receipt: { status: 'suppressed', cause: 'recipient_limit', stoppedBy: 'recipient_limit' },
      expected: { outcome: 'will_not_send', reason: 'recipient_limit' },
    },
  ]) {
    const { sealpost, seen: requests } = clientWithResponses([response(202, { intents: [receipt] })]);
    assert.deepEqual(await sealpost.send(mail), { ...receipt, ...expected });
    assert.deepEqual([requests.length, JSON.parse(requests[0].body)], [1, { intents: [mail] }]);
  }
});

test('a replacement is stamped once, before any retry, and after the earlier ones of its millisecond', async () => {
  const recorded = response(202, { intents: [{ status: 'pending', duplicate: true, duplicateOf: 'key' }] });
  const { sealpost, seen, world } = clientWithResponses([recorded, new Error('down'), recorded]);
  const [replacement, requestedAt] = [{ ...mail, replace: true }, world.now()];
  const [, { outcome }] = await Promise.all([sealpost.recordIntents([replacement, mail]), sealpost.send(replacement)]);
  const [[first, plain], ...tries] = seen.map(({ body }) => JSON.parse(body).intents);
  assert.deepEqual([first, plain], [{ ...replacement, requestedAt, seq: first.seq }, mail]);
  assert.deepEqual(tries, Array(2).fill([{ ...first, seq: first.seq + 1 }]));
  assert.deepEqual([outcome, world.passed > 0], ['on_its_way', true]);
});

test('a response that lists no mail throws an error saying that the mail may have been recorded', async () => {
  const { sealpost } = clientWithResponses([response(202, { intents: [] })]);
  await assert.rejects(sealpost.send(mail), { code: 'answer_unreadable', mayHaveHappened: true });
});

test("wrangler's 503 for a binding without its Worker says what to start", async () => {
  const { sealpost } = clientWithResponses([response(503, 'Worker not found')]);
  await assert.rejects(sealpost.send(mail), { code: 'answer_unreadable', message: /npx sealpost dev/ });
});

test("Cloudflare's error 1102 is named, over HTTP and through a binding", async () => {
  for (const [reply, code] of [
    [response(503, 'error code: 1102'), 'answer_unreadable'],
    [response(503, '<title>Worker exceeded resource limits</title>'), 'answer_unreadable'],
    [response(500, { error_code: 1102 }), 'answer_unreadable'],
    [() => Promise.reject(new Error('Worker exceeded CPU time limit.')), 'no_answer'],
  ]) {
    const { sealpost } = clientWithResponses([reply]);
    await assert.rejects(sealpost.send(mail), { code, message: /error 1102.*Workers Paid.*may have been recorded/ });
  }
});

test('a mail to a suppressed recipient is reported as waiting until its final state is stored', async () => {
  const recorded = response(202, { intents: [{ id: 'a', status: 'pending', waitsFor: 'recipient_suppressed' }] });
  const statusResponse = (status) => response(200, { intents: [{ status }] });
  for (const { statusResponses, outcome } of [
    { statusResponses: [statusResponse('enqueued'), statusResponse('suppressed')], outcome: 'will_not_send' },
    { statusResponses: [statusResponse('enqueued'), statusResponse('sent')], outcome: 'sent' },
    { statusResponses: [statusResponse('enqueued')], outcome: 'waiting' },
    { statusResponses: [new Error('down')], outcome: 'waiting' },
  ]) {
    const { sealpost } = clientWithResponses([recorded, ...statusResponses]);
    assert.equal((await sealpost.send(mail)).outcome, outcome);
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

test('an error says what to do, and names fields as the caller wrote them', async () => {
  const refusal = (path) =>
    response(422, { code: 'intents_invalid', errors: [{ path, code: 'required', detail: 'Add it.' }] });
  for (const [sent, advice, settings] of [
    [refusal('/intents/0/data/items/0/a~1b'), /intents_invalid\. data\.items\[0\]\.a\/b \(required\): Add it\.$/m],
    [refusal('/intents/0'), /intents_invalid\. Add it\.$/m],
    [response(503, { code: 'database_full', detail: 'Make room.' }), /database_full\. Make room\.$/m],
    [response(400, { code: 'unheard_of' }), /Look up this code/],
    [response(401, { code: 'token_required' }), /Pass an app's token/],
    [response(401, { code: 'token_required' }), /"entrypoint": "SealpostBinding"/, { token: undefined }],
    [response(502, 'Bad gateway'), /Check the client's url .* Repeat the same call/],
  ]) {
    await assert.rejects(clientWithResponses([sent], settings).sealpost.send(mail), { message: advice, stack: advice });
  }
  for (const url of ['mail.example.com', 'localhost:8787']) {
    assert.throws(() => clientWithResponses([], { url }), { name: 'TypeError', message: /beginning with https/ });
  }
});
