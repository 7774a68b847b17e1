// Tests when `sealpost check` stops waiting, what `deploy` prints after a failed upload and at its end, and how it
// reads wrangler's output.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { printedJson } from '../../npm/deploy/account.ts';
import { isWaitingFutile } from '../../npm/deploy/check-mail.ts';
import { noteDueSteps, printNextSteps } from '../../npm/deploy/next-steps.ts';
import { STEPS } from '../../npm/deploy/steps.ts';
import { faultOf, readHealth } from '../../npm/deploy/worker.ts';
import { serve } from '../../npm/local/serve.ts';
import { deployedWith, newMachine, PASSED_SECRETS, planOf, TURSO_ONE, World } from './deploy-world.mjs';

test('the check after a deployment waits for a probe or a brief pause, and stops at a lasting one', () => {
  const stopsWaiting = (pause) => isWaitingFutile({}, { id: 'a', status: 'retry', cause: 'paused' }, pause);
  assert.equal(stopsWaiting(undefined), false);
  // A pause is `probing` while a trial send may end it.
  for (const [state, reason, leftMs, expected] of [
    ['in_force', 'unauthorized', 60_000, true],
    ['probing', 'unauthorized', 60_000, false],
    ['in_force', 'service_unavailable', 2_000, false],
    ['in_force', 'unreachable', 2_000, true],
  ]) {
    const pause = { scope: '*', state, reason, until: new Date(Date.now() + leftMs).toISOString() };
    assert.equal(stopsWaiting(pause), expected, `${state} ${reason}`);
  }
});

/** Runs the upload step, which fails after the database was retired. Returns the warnings that it prints. */
async function warningsOfFailedUpload(context, overrides, expectedError = /The upload failed/) {
  const deploying = {
    environment: { checkCommand: 'npx sealpost check staging' },
    account: { upload: () => Promise.reject(new Error('The upload failed.')) },
    api: { bindings: async () => [] },
    bindings: [],
    secrets: { nextFile: { operatorToken: 'token' } },
    databasePlan: { epoch: 1, retireCondition: {} },
    ...overrides,
  };
  let warnings = '';
  // The test runner writes to the same stream meanwhile, so all other output is passed on.
  const passOn = process.stdout.write.bind(process.stdout);
  const write = context.mock.method(process.stdout, 'write', (text, ...rest) => {
    if (!String(text).startsWith('warning')) return passOn(text, ...rest);
    warnings += text;
    return true;
  });
  await assert.rejects(STEPS.upload(deploying), expectedError).finally(() => write.mock.restore());
  return warnings;
}

test('after a failed upload, deploy warns unless the database is known to be as it was', async (context) => {
  const statuses = [];
  const { url, close } = await serve('127.0.0.1:0', async (_call, response) =>
    response.writeHead(statuses.shift()).end('{}'),
  );
  context.after(close);
  // The statuses are those of `unretire` and, if the database was open, of `reopen`.
  for (const [phase, responses, expected] of [
    ['in_use', [200, 200], /^$/],
    ['empty', [502, 200], /^$/],
    ['in_use', [200, 503], /closed \(503\).*`npx sealpost check staging`/],
    ['closed', [200], /^$/],
    ['closed', [502], /closed \(502\)/],
  ]) {
    statuses.push(...responses);
    assert.match(await warningsOfFailedUpload(context, { running: { url, databaseReport: { phase } } }), expected);
    assert.deepEqual(statuses, []);
  }
});

test('deploy warns of a database that it leaves retired, because the Worker may have changed', async (context) => {
  let requests = 0;
  const { url, close } = await serve('127.0.0.1:0', async (_call, response) => {
    requests += 1;
    response.end('{}');
  });
  context.after(close);
  const unchanged = async () => [];
  const changed = async () => [{ name: 'DEPLOYMENT_ID', text: 'another' }];
  const unreachable = () => Promise.reject(new Error('Cloudflare did not say'));
  // Cloudflare is asked for the Worker's bindings before the upload, and again after the failure.
  for (const [replies, error] of [
    [[unchanged, unreachable], /The upload failed/],
    [[unchanged, changed], /The upload failed/],
    [[unreachable, unreachable], /Cloudflare did not say/],
    [[changed, changed], /Somebody has changed the Worker/],
  ])
    assert.match(
      await warningsOfFailedUpload(context, { running: { url }, api: { bindings: () => replies.shift()() } }, error),
      /^warning +The Worker's database may still be closed \(Cloudflare did not confirm.*`npx sealpost check staging`/,
    );
  assert.equal(requests, 0, 'the retirement must not be undone');

  const withoutRetirement = { api: { bindings: unreachable }, databasePlan: { epoch: 0 } };
  assert.equal(await warningsOfFailedUpload(context, withoutRetirement, /Cloudflare did not say/), '');
});

/** Returns the end of `deploy`'s output, when the new version reports `troubles` at `/health`. */
function closingOutput(context, facts, troubles = []) {
  const deploying = { ...facts, ...planOf(facts), url: 'https://mail.acme.example', manualSteps: [] };
  noteDueSteps(deploying);
  const write = context.mock.method(process.stdout, 'write', () => true);
  try {
    printNextSteps(deploying, troubles);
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

test('a deployment says when its Durable Object is known to have no backup', (context) => {
  const saysSo = (facts) => /^\d\. Take a backup.*\n +npx sealpost backup /m.test(closingOutput(context, facts));
  const afterBackupAt = (lastBackupAt) => {
    const facts = deployedWith({});
    Object.assign(facts.running.databaseReport, { lastBackupAt });
    return facts;
  };
  assert.deepEqual([null, 1, undefined].map(afterBackupAt).map(saysSo), [true, false, false]);
  const first = (vars) => new World().facts({ ...newMachine(PASSED_SECRETS), vars });
  assert.deepEqual([{}, TURSO_ONE].map(first).map(saysSo), [true, false]);
});

test('a deployment warns of saved secrets that the Worker never got', (context) => {
  const world = new World();
  const interrupted = newMachine(PASSED_SECRETS);
  const other = newMachine(PASSED_SECRETS);
  world.deploy(interrupted, { crashesAt: 'upload' });
  assert.match(closingOutput(context, world.facts(interrupted)), /^1\. Keep a copy of .* in a safe place/m);
  world.deploy(other);
  const unconfirmed = closingOutput(context, world.facts(interrupted));
  assert.match(unconfirmed, /^warning +the Worker has not confirmed the secrets/);
  assert.match(unconfirmed, /sign in with an operator's token: whoever deployed it first/);
  assert.match(closingOutput(context, world.facts(other)), /^\nSealpost is deployed.*\n.*sign in with operatorToken/);
});

test("a first deployment's steps are listed by the run that finishes it, and a later one ends in two lines", (context) => {
  const facts = deployedWith(TURSO_ONE);
  assert.match(
    closingOutput(context, facts),
    /^\nSealpost is deployed for production, and reaches its database\.\nDashboard: https:\/\/mail\.acme\.example\/dashboard \(sign in with operatorToken from \S*deployed\.json\)\n$/,
  );
  // The first run has uploaded the Worker, and then failed.
  Object.assign(facts.saved, { addressSteps: 'due', secretSteps: 'due' });
  assert.deepEqual(closingOutput(context, facts).match(/^\d\. \w+ \w+ \w+/gm), [
    '1. Keep a copy',
    '2. Send a test',
    '3. Give your app',
    '4. Point an uptime',
  ]);
});

test('a Worker without tokens gets the commands that add them, before the test email', (context) => {
  assert.match(
    closingOutput(context, deployedWith(TURSO_ONE), ['producer_door_closed']),
    /^1\. No app has a token.*\n.*token add app --app.*\n.*token add admin.*\n2\. Send a test email:\n +npx sealpost check\n$/m,
  );
});

test("wrangler's JSON is found between its notices, and output without any is refused", () => {
  for (const value of [[], [{ name: 'KEY_SECRETS' }, { name: ']' }], { token: 'a' }])
    for (const json of [JSON.stringify(value), JSON.stringify(value, null, 2)])
      for (const stdout of [json, `[WARNING] Before.\n${json}\nAfter [1]\n`, `${json}\n`.replaceAll('\n', '\r\n')])
        assert.deepEqual(JSON.parse(printedJson(stdout)), value);
  for (const stdout of ['', 'A notice with []\n', '[\n  { "name": "KEY_SECRETS" }\n', '[]\n[{"name":"KEY_SECRETS"}]\n'])
    assert.throws(() => printedJson(stdout), /expected JSON/);
});

test("a used-up plan is named with its end, also if only Cloudflare's own page says so", async (context) => {
  let reply;
  const { url, close } = await serve('127.0.0.1:0', async (_call, response) =>
    response.writeHead(reply.status).end(reply.body),
  );
  context.after(close);
  for (const [status, body, expected] of [
    [429, 'error code: 1103', /spending limit/],
    [429, 'error code: 1027', /daily requests are used up.*00:00 UTC/],
    [429, '<h1><span>Error</span>\n<span>1027</span></h1>', /daily requests are used up/],
    [503, 'error code: 1102', /error 1102.*CPU time.*runbook.md$/],
    [503, '<span class="cf-error-type">Error</span>\n<span class="cf-error-code">1102</span>', /CPU time/],
    [429, 'error code: 1015', /not as Sealpost does/],
    [503, '{"status":"troubled","planLimit":{"detail":"Until midnight."}}', /its database. Until midnight$/],
  ]) {
    reply = { status, body };
    assert.match(faultOf({}, url, await readHealth(url)), expected);
  }
});
