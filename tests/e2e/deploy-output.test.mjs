// Tests when `sealpost check` stops waiting, what `deploy` prints at its end, and how it reads wrangler's output.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isWaitingFutile } from '../../npm/deploy/advice.ts';
import { undoRetirement } from '../../npm/deploy/database-steps.ts';
import { printNextSteps } from '../../npm/deploy/next-steps.ts';
import { printedJson } from '../../npm/deploy/wrangler.ts';
import { serve } from '../../npm/local/serve.ts';
import { deployedWith, newMachine, PASSED_SECRETS, planOf, World } from './deploy-world.mjs';

test('the check after a deployment waits for a probe, and stops at a pause that is in force', async (context) => {
  let state;
  const responseOf = () =>
    JSON.stringify(state ? { pausedFor: '*', items: [{ scope: '*', state }] } : { pausedFor: null, items: [] });
  const { url, close } = await serve('127.0.0.1:0', async (_call, response) => response.end(responseOf()));
  context.after(close);
  // `isWaitingFutile` says whether the check stops waiting. A pause is `probing` while a trial send may end it.
  for (state of ['in_force', 'probing', undefined])
    assert.equal(
      await isWaitingFutile({ url }, { id: 'a', status: 'retry', cause: 'paused' }),
      state === 'in_force',
      state,
    );
});

test('after a failed upload, deploy warns unless the database is known to be as it was', async (context) => {
  const statuses = [];
  const { url, close } = await serve('127.0.0.1:0', async (_call, response) =>
    response.writeHead(statuses.shift()).end('{}'),
  );
  context.after(close);
  // The statuses are those of `unretire` and, if the database was open, of `reopen`.
  for (const [isClosed, responses, expected] of [
    [false, [200, 200], /^$/],
    [false, [502, 200], /^$/],
    [false, [200, 503], /closed \(503\).*`npx sealpost check staging`/],
    [true, [200], /^$/],
    [true, [502], /closed \(502\)/],
  ]) {
    statuses.push(...responses);
    const warning = await undoRetirement({
      environment: { checkCommand: 'npx sealpost check staging' },
      running: { url, databaseReport: { isClosed } },
      secrets: { nextFile: { operatorToken: 'token' } },
      databasePlan: { epoch: 1 },
    });
    assert.match(warning ?? '', expected);
    assert.deepEqual(statuses, []);
  }
});

/** Returns the end of `deploy`'s output, when the new version reports `troubles` at `/health`. */
function closingOutput(context, facts, troubles = []) {
  const write = context.mock.method(process.stdout, 'write', () => true);
  try {
    printNextSteps({ ...facts, ...planOf(facts), manualSteps: [] }, troubles);
  } finally {
    write.mock.restore();
  }
  return write.mock.calls.map((call) => call.arguments[0]).join('');
}

test('a deployment warns of a full database', (context) => {
  const facts = deployedWith({});
  assert.match(closingOutput(context, facts, ['database_full']), /^warning +the database is nearly full/);
  assert.doesNotMatch(closingOutput(context, facts), /warning/);
});

test('a deployment warns of saved secrets that the Worker never got', (context) => {
  const world = new World();
  const interrupted = newMachine(PASSED_SECRETS);
  const other = newMachine(PASSED_SECRETS);
  world.deploy(interrupted, { crashesAt: 'upload' });
  assert.match(closingOutput(context, world.facts(interrupted)), /Keep a copy in a safe place/);
  world.deploy(other);
  assert.match(closingOutput(context, world.facts(interrupted)), /The Worker has not confirmed the secrets/);
  assert.match(closingOutput(context, world.facts(other)), /Keep a copy in a safe place/);
});

test("wrangler's JSON is found between its notices, and output without any is refused", () => {
  for (const value of [[], [{ name: 'KEY_SECRETS' }, { name: ']' }], { token: 'a' }])
    for (const json of [JSON.stringify(value), JSON.stringify(value, null, 2)])
      for (const stdout of [json, `[WARNING] Before.\n${json}\nAfter [1]\n`, `${json}\n`.replaceAll('\n', '\r\n')])
        assert.deepEqual(JSON.parse(printedJson(stdout)), value);
  for (const stdout of ['', 'A notice with []\n', '[\n  { "name": "KEY_SECRETS" }\n', '[]\n[{"name":"KEY_SECRETS"}]\n'])
    assert.throws(() => printedJson(stdout), /expected JSON/);
});
