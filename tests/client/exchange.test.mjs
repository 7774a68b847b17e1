// What the client does when the Worker does not answer, or not with a success.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { SILENCE, against, answer, client, problem } from './hand.mjs';

const NOTICE = { family: 'notice', idempotencyKey: 'a', to: 'ada@example.com', content: { subject: 'Hello', text: 'Good news.' } };
const RECEIPT = { id: 'ntc_1', seq: 1, duplicate: false, status: 'pending' };
const RECORDED = answer(202, { intents: [RECEIPT] });

/** The error of a call that fails. */
async function failure(promise) {
  const error = await promise.then(() => assert.fail('it did not fail'), (reason) => reason);
  assert.ok(error instanceof client.SealpostError, error.stack);
  return error;
}

test('a request whose answer is lost is sent again with the same bytes', async () => {
  const half = answer(202, '{"intents":[{"id":');
  const { sealpost, seen } = against([new TypeError('connection reset'), SILENCE, half, answer(502, '<html>'), RECORDED]);
  assert.deepEqual(await sealpost.recordIntents([NOTICE]), [RECEIPT]);
  assert.equal(seen.length, 5);
  const [{ at, ...first }] = seen;
  assert.deepEqual(first, {
    url: 'https://mail.example.com/v1/intents',
    method: 'POST',
    headers: { authorization: 'Bearer producer', 'content-type': 'application/json' },
    body: JSON.stringify({ intents: [NOTICE] }),
  });
  for (const { at, ...other } of seen) assert.deepEqual(other, first);
});

test('pauses grow, and are at least as long as the answer asks for', async () => {
  const busy = (headers) => problem(503, 'database_busy', headers);
  const date = new Date(Date.parse('2026-12-17T09:00:10Z')).toUTCString();
  const { sealpost, seen } = against([busy(), busy(), busy({ 'retry-after': '3' }), busy({ 'retry-after': date }), RECORDED]);
  await sealpost.recordIntents([NOTICE]);
  // Five quarters of 250 and 500 ms; of 1 s beside the 3 s that were asked for; of 2 s after the date.
  assert.deepEqual(seen.map(({ at }) => at), [0, 312.5, 937.5, 5187.5, 12_500]);
});

test('a call outlasts retries after 1, 2 and 4 seconds, however its pauses fall', async () => {
  for (const [random, lastTryAt] of [[0, 7_750], [1, 11_625]]) {
    const { sealpost, seen, world } = against([new TypeError('connection refused')]);
    world.random = () => random;
    await failure(sealpost.send(NOTICE));
    assert.equal(seen.at(-1).at, lastTryAt);
  }
});

test('a call ends within its time, whatever hangs', async () => {
  const { sealpost, seen, world } = against([SILENCE]);
  const error = await failure(sealpost.recordIntents([NOTICE]));
  assert.deepEqual([error.status, error.code, error.mayHaveHappened], [0, 'no_answer', true]);
  assert.ok(seen.length >= 3 && world.passed <= 30_000, `${seen.length} tries in ${world.passed} ms`);
  const short = against([SILENCE], { limits: { tryMs: 100, callMs: 50 } });
  await failure(short.sealpost.recordIntents([NOTICE]));
  assert.deepEqual([short.seen.length, short.world.passed], [1, 50]);
});

test('a request of megabytes has time for its upload, unless the caller has set limits', async () => {
  const report = { ...NOTICE, attachments: [{ filename: 'a.pdf', content: new Uint8Array(3_000_000) }] };
  const passed = async (limits) => {
    const { sealpost, world } = against([SILENCE], { limits });
    await failure(sealpost.recordIntents([report]));
    return world.passed;
  };
  // It has 4 MB in base64.
  assert.deepEqual([await passed({ tries: 1 }), await passed({}), await passed({ callMs: 5_000 })], [18_000, 54_000, 5_000]);
});

test('a call that is given up ends at once, while it is asked, while it waits, and before it begins', async () => {
  const giveUp = new AbortController();
  const asked = against([SILENCE]);
  const call = failure(asked.sealpost.recordIntents([NOTICE], { signal: giveUp.signal }));
  giveUp.abort(new Error('the visitor left'));
  const error = await call;
  assert.deepEqual([error.code, error.mayHaveHappened, error.cause.message], ['no_answer', true, 'the visitor left']);
  assert.deepEqual([asked.seen.length, asked.world.passed, asked.world.timers], [1, 0, []]);

  const late = new AbortController();
  const waiting = against([problem(503, 'database_busy', { 'retry-after': '9' })]);
  waiting.world.jump = () => late.abort();
  assert.equal((await failure(waiting.sealpost.status(['ntc_1'], { signal: late.signal }))).code, 'no_answer');
  assert.equal(waiting.seen.length, 1);

  const never = against([RECORDED]);
  const early = await failure(never.sealpost.recordIntents([NOTICE], { signal: giveUp.signal }));
  assert.deepEqual([early.mayHaveHappened, never.seen.length], [false, 0]);
});

test('a call has limits of its own, and keeps the others', async () => {
  const { flows, seen, world } = against([SILENCE]);
  await failure(flows.applications({}, { limits: { tries: 2, tryMs: 100 } }));
  assert.deepEqual([seen.length, world.passed], [2, 512.5]);
});

test('who is asked to wait longer than the call may take is told at once', async () => {
  const { flows, seen, world } = against([problem(429, 'too_many_forms', { 'retry-after': '60' })]);
  const error = await failure(flows.pledge({}));
  assert.deepEqual([error.status, error.code, error.mayHaveHappened], [429, 'too_many_forms', false]);
  assert.deepEqual([seen.length, world.passed], [1, 0]);
});

test('a refused request is not repeated, and the error names its fields and nothing that was sent', async () => {
  const errors = [{ path: '/intents/0/to', code: 'address_at_missing', detail: 'Send an address with an @.' }];
  const { sealpost, seen } = against([SILENCE, problem(422, 'intents_invalid', {}, { errors })]);
  const error = await failure(sealpost.recordIntents([{ ...NOTICE, to: 'ada' }]));
  assert.equal(seen.length, 2);
  assert.deepEqual(error.errors, errors);
  assert.equal(error.message, 'Sealpost: 422 intents_invalid. intents[0].to (address_at_missing): Send an address with an @.');
  assert.equal(error.mayHaveHappened, false, 'the try before had the same bytes');
});

test('an error says whether it may have been written', async () => {
  const cases = [
    [[problem(503, 'database_busy')], false],
    [[problem(503, 'database_ambiguous')], true],
    [[problem(503, 'database_ambiguous'), problem(503, 'database_busy')], true],
    [[problem(500, 'database_row_shape')], true],
    [[answer(502, '<html>')], true],
    [[SILENCE, problem(401, 'token_required')], true],
    // A proxy judges its own, and knows nothing of the try before.
    [[SILENCE, answer(413, '<html>')], true],
    [[SILENCE, answer(400, '<html>')], true],
    [[problem(401, 'token_required')], false],
    [[problem(429, 'too_many_forms')], false],
  ];
  for (const [answers, expected] of cases) {
    const error = await failure(against(answers).sealpost.recordIntents([NOTICE]));
    assert.equal(error.mayHaveHappened, expected, error.message);
  }
  const { sealpost } = against([SILENCE]);
  assert.equal((await failure(sealpost.intent('ntc_12345678'))).mayHaveHappened, false, 'a question writes nothing');
});

test('what is no answer of the Worker is no success, whatever its status', async () => {
  for (const body of ['{}', 'null', '[]', '{"intents":{}}', '"ok"']) {
    const error = await failure(against([answer(200, body)]).sealpost.recordIntents([NOTICE]));
    assert.deepEqual([error.code, error.mayHaveHappened], ['answer_unreadable', true], body);
  }
  const error = await failure(against([answer(200, '{}')]).flows.requestDemo({}));
  assert.equal(error.code, 'answer_unreadable');
  const odd = await failure(against([answer(422, '{"code":"form_invalid","errors":{"a":1}}')]).flows.requestDemo({}));
  assert.deepEqual([odd.code, odd.errors], ['form_invalid', []]);
});

test('a redirect is no answer', async () => {
  const { sealpost, seen } = against([answer(301, '', { location: 'https://elsewhere.example/' })]);
  const error = await failure(sealpost.recordIntents([NOTICE]));
  assert.deepEqual([error.status, error.code, seen.length], [301, 'answer_unreadable', 1]);
});

test('a refusal with words of its own is there as a whole', async () => {
  const { flows } = against([problem(409, 'decided_otherwise', {}, { decision: 'declined' })]);
  const error = await failure(flows.decide('a/b', { decision: 'accepted' }));
  assert.equal(error.problem.decision, 'declined');
});
