// The client writes every recorded request byte for byte, and reads every recorded answer.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { HandWorld, client } from './hand.mjs';
import { resultOf, stories, writeStory } from './stories.mjs';

const RENEW = 'If the client means it, write the requests with `SEALPOST_RENEW=1 node --test tests/client/vectors.test.mjs` and then the answers with `SEALPOST_RENEW=1 cargo test --test paths vectors::`.';

/** What the client sends for a call, and what it makes of the answer: `{ request, result }` or `{ request, error }`. */
async function perform({ call: [method, ...args], from, answer = { status: 500, body: null } }) {
  if (method === 'letterboxStatements') return { request: { letters: client.letterboxStatements(...args).map((letter) => letter.args[1]) } };
  let request;
  const fetcher = {
    async fetch(url, { method, headers, body }) {
      request = { method, path: url.slice('https://sealpost'.length), headers, ...(body === undefined ? {} : { body }) };
      return new Response(JSON.stringify(answer.body), { status: answer.status });
    },
  };
  const settings = { fetcher, token: from === 'page' ? undefined : 'producer', limits: { tries: 1 } };
  const sealpost = { ...client.createClient(settings, new HandWorld()), ...client.createFlows(settings, new HandWorld()) };
  return sealpost[method](...args).then((result) => ({ request, result }), (error) => ({ request, error }));
}

for (const story of stories()) {
  test(`${story.name} is what the client writes and reads`, async () => {
    for (const step of story.steps) {
      const { request, result, error } = await perform(step);
      if (process.env.SEALPOST_RENEW) step.request = request;
      assert.deepEqual(request, step.request, `${step.name}. ${RENEW}`);
      if (!step.answer) continue;
      const { status, body } = step.answer;
      if (status < 300) {
        assert.deepEqual(result, resultOf(step.call[0], body), step.name);
      } else {
        assert.ok(error instanceof client.SealpostError, step.name);
        const expected = [status, body.code, body.errors ?? [], false];
        assert.deepEqual([error.status, error.code, error.errors, error.mayHaveHappened], expected, step.name);
      }
    }
    if (process.env.SEALPOST_RENEW) writeStory(story);
  });
}
