// Tests the planner of `sealpost deploy` against `World`, an in-memory model of Cloudflare. A seeded simulation mixes
// deployments, crashes, rollbacks, backups and changes of database; single cases follow it.
//
// Each version of the Worker names a database, which is "open" while it accepts and sends mail. At most one may be
// open, and it must have every accepted mail. For example, a user moves from A to B: they close A with a backup, deploy
// a version with B, and restore the backup there. If they then roll the Worker back, A must stay closed, or its waiting
// mails would go out twice. The flag `--leave-mails` gives the old mails up instead of moving them.
//
// `planOf(facts)` throws a refusal, or returns the `steps` and a `databasePlan`. The main facts are:
// - `running`: the deployed version. `running.state` is its report on its database, if it responded.
// - `saved`: the secrets and notes that `deploy` has stored on this machine.
// - `turso`: the database in wrangler.toml, if it is hosted at Turso and is not a Durable Object.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { printedJson } from '../../npm/deploy/account.ts';
import { isFinal } from '../../npm/deploy/advice.ts';
import { Api, RESERVATION } from '../../npm/deploy/api.ts';
import { printNextSteps } from '../../npm/deploy/next-steps.ts';
import { versionWithMails } from '../../npm/deploy/rollback.ts';
import { sha256 } from '../../npm/deploy/tokens/token.ts';
import { Failure } from '../../npm/lib/say.mjs';
import { serve } from '../../npm/local/serve.ts';
import { API_TOKEN, startAccount } from '../package/cloudflare-api.mjs';
import { newMachine, planOf, World } from './deploy-world.mjs';

const SEEDS = Number(process.env.SEALPOST_PLAN_SEEDS ?? 400);
const EVENTS_PER_SEED = 80;
const TURSO_ONE = { DATABASE_URL: 'libsql://one.turso.io' };
const TURSO_TWO = { DATABASE_URL: 'libsql://two.turso.io' };
/** The variables that select each database. The first two are Durable Objects. */
const DATABASES = [{}, { DATABASE_JURISDICTION: 'eu' }, TURSO_ONE, TURSO_TWO];
const ENDPOINTS = ['https://app.example/', 'app:https://app.example/own', 'shop:https://shop.example/'];
/** The secrets that the user passes to a first deployment. */
const PASSED_SECRETS = { RESEND_API_KEY: 're_key', DATABASE_TOKEN: 'token' };

/** Classifies a deployment. `loss` is evidence of lost mails, and `retire` marks the old database as replaced. */
function outcomeOf(databasePlan, running) {
  if (databasePlan.loss) return 'loss';
  if (databasePlan.retire?.backup) return 'move';
  // This deployment replaces a version whose database has already been moved elsewhere.
  if (running?.state?.move) return 'forward';
  return 'deployed';
}

/**
 * Simulates two laptops and CI acting in random order, and checks the rules after each event. `outcomes` collects the
 * situations reached, to show that the seeds cover the rare ones. `trace` is printed on a failure.
 */
function simulate(seed, outcomes, trace) {
  let draws = 0;
  // Picks a seeded random element.
  const pick = (list) => list[Number.parseInt(sha256(`${seed} ${draws++}`).slice(0, 8), 16) % list.length];
  const oneTimeIn = (count) => pick([...Array(count - 1).fill(false), true]);
  const world = new World();
  const backups = [];
  const machines = [
    newMachine({ ...PASSED_SECRETS }),
    newMachine({ DATABASE_TOKEN: 'token' }),
    newMachine({ CI: 'true', DATABASE_TOKEN: 'token' }),
  ];
  const recordOutcome = (outcome) => {
    trace.push(outcome);
    outcomes.add(outcome);
  };
  /** The mails that must survive: all since the last `--leave-mails` or restore of an outdated backup. */
  let acceptedMails = [];
  const openDatabases = () => [
    ...new Set(
      world.versions.filter((version) => !world.state(version).isClosed).map((version) => world.databaseOf(version)),
    ),
  ];
  /** Picks the version that handles a request. At Cloudflare, an earlier one may still respond after a deployment. */
  const pickRespondingVersion = () => pick([world.deployed, world.deployed, pick(world.versions)]);

  function deploy(machine) {
    // `isDown` makes the Worker unreachable, and `crashesAt` aborts at that step.
    const options = {
      respondingVersion: pickRespondingVersion(),
      isDown: oneTimeIn(8),
      crashesAt: pick([...Array(5).fill(undefined), 'queues', 'upload']),
    };
    const { running } = world.facts(machine, options);
    // The flag is used only if the Worker responds. Otherwise the old database stays open, as the plan warns.
    if (running?.state && oneTimeIn(8)) options.flag = 'leave-mails';
    const secretsBefore = world.versions.at(-1)?.secrets;
    // The planner must start from the version whose database has the mails. After a rollback past a move, that is the
    // newest version. It is never a `branch`, which was uploaded but not deployed.
    const newestVersion = world.versions.at(-1);
    const { branch } = world;
    const isRolledBackPastMove = running && world.state(world.deployed).move;
    try {
      const { databasePlan, running: startingVersion } = world.deploy(machine, options);
      trace.push(
        JSON.stringify([
          { ...options, respondingVersion: world.versions.indexOf(options.respondingVersion) },
          machine.vars,
          databasePlan,
        ]),
      );
      if (startingVersion?.isRolledBack) recordOutcome('forward to the newest version');
      if (isRolledBackPastMove && !branch)
        assert.equal(
          startingVersion.database,
          newestVersion.running.database,
          'the plan starts from a former database',
        );
      if (branch) assert.ok(!startingVersion.isRolledBack, 'the plan starts from a branch');
      recordOutcome(options.flag ?? outcomeOf(databasePlan, running));
      if (options.flag) acceptedMails = [];
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      recordOutcome(running?.state?.move ? 'refused after a rollback' : 'refused');
      if (error.message.includes('versions upload')) resolveAmbiguousVersion(machine, newestVersion);
    }
    // CI keeps no files between runs.
    if (machine.shell.CI) machine.saved = {};
    if (secretsBefore) assertSecretsPreserved(machine, secretsBefore, world.versions.at(-1)?.secrets);
  }

  /** A secret may change only if the user passed the new value, or if a webhook secret was appended to the list. */
  function assertSecretsPreserved(machine, before, after) {
    for (const name of Object.keys({ ...before, ...after })) {
      const wasPassed = name in PASSED_SECRETS && after[name] === machine.shell[name];
      if (after[name] === before[name] || wasPassed) continue;
      const keepsAll = (before[name]?.split(',') ?? []).every((entry) => after[name].split(',').includes(entry));
      assert.ok(name === 'APP_WEBHOOK_SECRETS' && keepsAll, `${name} has changed unasked`);
      recordOutcome('a further endpoint');
    }
  }

  /**
   * `deploy` refuses if it cannot tell a rollback from an uploaded branch. Its advice is to return to the version with
   * the mails, and to upload a newer one over any branch. That must work even while the Worker does not respond.
   */
  function resolveAmbiguousVersion(machine, newestVersion) {
    recordOutcome(world.branch ? 'unsure after a branch' : 'unsure after a rollback');
    world.deployed = newestVersion;
    if (world.branch) world.uploadBranch({ ...newestVersion.running.vars, DEPLOYMENT_ID: '', AWAITED_BACKUP: '' });
    assert.equal(versionWithMails(world.facts(machine, { isDown: true })).database, newestVersion.running.database);
  }

  // The possible events. Repeating one makes it more likely.
  const alwaysPossible = [
    ...Array(5).fill(deploy),
    function editProject(machine) {
      machine.vars = { ...pick(DATABASES), APP_WEBHOOK_URL: ENDPOINTS.slice(0, pick([0, 1, 2, 3])).join() };
    },
    function pullWranglerToml(machine) {
      machine.vars = pick(machines).vars;
    },
    function shareSavedSecrets() {
      machines[1].saved = { ...machines[0].saved };
    },
  ];
  function restore() {
    const version = pickRespondingVersion();
    const result = world.open(version, pick([undefined, backups.at(-1), backups.at(-1), pick(backups)]));
    recordOutcome(`restore ${result ?? (world.state(version).move ? 'into a moved database' : 'refused')}`);
    // 'paused' means that the backup was outdated, so the user has accepted the loss of later mails.
    if (result === 'paused') acceptedMails = [];
  }
  // The further events that are possible while a Worker is deployed.
  const possibleOnceDeployed = [
    restore,
    restore,
    function mail() {
      // The count of random draws serves as a unique mail id.
      for (const { mails } of openDatabases()) {
        mails.push(draws);
        acceptedMails.push(draws);
      }
    },
    function backup() {
      const file = world.close(pickRespondingVersion());
      if (file) backups.push(file);
    },
    function rollback() {
      world.deployed = pick(world.versions);
    },
    function uploadBranch() {
      if (oneTimeIn(2)) world.uploadBranch(pick(DATABASES));
    },
    // A clone with new Worker and queue names, but the same URL, must not pass for a first deployment.
    function renameAllInClone() {
      const isDown = oneTimeIn(2);
      const { health } = world.facts(newMachine(), { isDown });
      const plan = () =>
        planOf({ ...new World().facts({ ...newMachine(PASSED_SECRETS), vars: pick(DATABASES) }), health });
      if (isDown) assert.match(String(plan().warnings), /did not tell whether another Sealpost/);
      else assert.throws(plan, /Another Sealpost responds/);
      recordOutcome('address taken');
    },
    function changeSecret({ shell }) {
      // Cloudflare refuses to change a secret unless the newest version is deployed.
      if (world.branch || world.deployed !== world.versions.at(-1)) return;
      shell.SEALPOST_OPERATOR_TOKEN = `token ${draws}`.padEnd(32, '0').replace(' ', '_');
      const changes = [
        { OPERATOR_TOKENS: ',' },
        { OPERATOR_TOKENS: undefined },
        { RESEND_API_KEY: `re_${draws}` },
        { APP_WEBHOOK_SECRETS: `whsec_${draws}` },
      ];
      world.publish(world.deployed.bindings, {
        [`OPERATOR_TOKEN_A_${draws}`]: sha256(shell.SEALPOST_OPERATOR_TOKEN),
        ...pick(changes),
      });
    },
    function perhapsDeleteWorker() {
      if (oneTimeIn(5)) world.deleteWorker();
    },
  ];

  for (let turn = 0; turn < EVENTS_PER_SEED; turn += 1) {
    const event = pick(world.deployed ? [...alwaysPossible, ...possibleOnceDeployed] : alwaysPossible);
    const machine = pick([0, 0, 1, 2]);
    trace.push(`\n${machine} ${event.name}`);
    event(machines[machine]);
    const open = openDatabases();
    // A deleted Worker can leave an open database at Turso, which nothing can close. Once another is open, destroy it,
    // as the manual tells the user to.
    for (const [name, { isClosed }] of open.length > 0 ? Object.entries(world.databases) : []) {
      if (!isClosed && world.versions.every(({ running }) => running.database !== name)) delete world.databases[name];
    }
    assert.ok(open.length <= 1, 'two databases are open');
    for (const { mails } of open)
      assert.ok(
        acceptedMails.every((mail) => mails.includes(mail)),
        'an open database lacks a mail',
      );
  }
}

test('no secret changes and no mail is dropped without consent, and at most one database is open', () => {
  const outcomes = new Set();
  for (let seed = 0; seed < SEEDS; seed += 1) {
    const trace = [];
    try {
      simulate(seed, outcomes, trace);
    } catch (cause) {
      throw new Error(`seed ${seed}: ${cause.message}${trace.join(' ')}`, { cause });
    }
  }
  const expectedOutcomes = [
    'move',
    'forward',
    'loss',
    'leave-mails',
    'refused after a rollback',
    'a further endpoint',
    'restore open',
    'restore into a moved database',
    'forward to the newest version',
    'unsure after a branch',
    'unsure after a rollback',
    'address taken',
  ];
  assert.deepEqual(
    expectedOutcomes.filter((outcome) => !outcomes.has(outcome)),
    [],
  );
});

/** The facts about a deployment with `vars` and one mail, after its wrangler.toml was changed to `next`. */
function deployedWith(vars, next = vars) {
  const world = new World();
  const machine = { ...newMachine(PASSED_SECRETS), vars };
  world.deploy(machine);
  world.databaseOf(world.deployed).mails.push(1);
  return world.facts({ ...machine, vars: next });
}

test('a database that may be a copy is verified first, refused if that is impossible, and never closed', () => {
  const facts = deployedWith(TURSO_ONE, TURSO_TWO);
  // An equal creation time means the same database under another URL, or a copy of it. The plan treats it as the same:
  // `epoch`, which rises with each change of database, stays 0.
  facts.turso = { hasMails: true, isOpen: true, createdAt: facts.running.state.createdAt };
  const { steps, databasePlan } = planOf(facts);
  assert.deepEqual([steps[0][0], databasePlan], ['verify', { epoch: 0, verifiesAddress: true }]);
  const saved = { ...facts.saved, database: facts.running.database, databaseCreatedAt: facts.turso.createdAt };
  // Verification is impossible if the Worker does not respond, or if its database is closed.
  for (const state of [undefined, { ...facts.running.state, isClosed: true, expects: 'bkp_1' }])
    assert.throws(
      () => planOf({ ...facts, saved, running: { ...facts.running, state } }),
      /two\.turso\.io is one\.turso\.io under another address, or a copy of it/,
    );
  assert.equal(planOf({ ...facts, flag: 'leave-mails' }).databasePlan.retire, undefined);
});

test('another machine can resume an interrupted first deployment, and still detects a deleted Worker', () => {
  const inCi = () => newMachine({ ...PASSED_SECRETS, CI: 'true', KEY_SECRETS: 'k1:a', RECIPIENT_SECRET: 'b' });
  for (const crashesAt of ['reserve', 'queues', 'upload']) {
    const world = new World();
    world.deploy(inCi(), { crashesAt });
    assert.deepEqual(world.deploy(inCi()).databasePlan, { epoch: 0 });
    world.deleteWorker();
    assert.match(world.deploy(inCi(), { crashesAt: 'upload' }).databasePlan.loss, /its queues are there/);
    assert.match(world.deploy(inCi()).databasePlan.loss, /its queues are there/);
  }
});

test('a rollback to the empty Worker of a first deployment does not hide the later versions', async (context) => {
  const { bindings } = deployedWith({});
  const versionWith = (bound) => ({ metadata: { bindings: bound }, secrets: {} });
  const sealpost = { ...versionWith(bindings), rolledBackTo: versionWith([RESERVATION]) };
  const account = await startAccount({ workers: { sealpost } });
  context.after(account.stop);
  process.env.CLOUDFLARE_API_BASE_URL = account.url;
  context.after(() => delete process.env.CLOUDFLARE_API_BASE_URL);
  assert.deepEqual(await new Api({ token: API_TOKEN }, 'id').bindings('sealpost'), bindings);
});

test('a Worker of an earlier release is upgraded before it moves', () => {
  const facts = deployedWith({}, TURSO_ONE);
  // A state without the field `move` comes from a release before 0.5.0.
  facts.running.state = { holdsData: true, isClosed: true, expects: 'bkp_1' };
  assert.throws(() => planOf(facts), /must be upgraded before a move/);
});

test('versions of 0.4.0 with two databases stop a deployment, unless the deployed one is seen to be open', () => {
  const facts = deployedWith({});
  const { DEPLOYMENT_ID: _, ...vars } = facts.running.vars;
  // The newest version uses Turso, and the deployed one the Durable Object. With no `DEPLOYMENT_ID` or `state`, the
  // only clues are the `body` of `/health`, and whether the newest version awaited a backup, as it does in a move.
  const planWith = (body, AWAITED_BACKUP) => () => {
    const newest = { vars: { ...vars, AWAITED_BACKUP }, database: 'one.turso.io' };
    return planOf({ ...facts, running: { ...facts.running, vars, state: undefined }, newest, health: { body } });
  };
  for (const body of [
    {},
    { troubles: ['database_busy'] },
    { troubles: ['setting_invalid'] },
    { troubles: [], deployment: 'another' },
  ])
    for (const awaited of [undefined, 'bkp_1'])
      assert.throws(planWith(body, awaited), /versions deploy.*versions upload/s);
  assert.throws(planWith({ troubles: ['database_closed'] }), /versions deploy.*versions upload/s);
  assert.throws(planWith({ troubles: ['database_closed'] }, 'bkp_1'), /The mails were moved to one\.turso\.io/);
  assert.doesNotThrow(planWith({ troubles: ['rows_late'] }));
});

test('mails at Turso need all key secrets of their last Worker, and unverifiable secrets cause a warning', () => {
  const turso = { hasMails: true, isOpen: true, createdAt: '1', keyIds: ['k1', 'k2'] };
  const planWith = (KEY_SECRETS, overrides) =>
    planOf({
      ...new World().facts({
        ...newMachine({ ...PASSED_SECRETS, KEY_SECRETS, RECIPIENT_SECRET: 'b' }),
        vars: TURSO_ONE,
      }),
      turso,
      ...overrides,
    });
  for (const keys of ['k1:a', 'k2:a', 'k1:a,k22:b'])
    assert.throws(() => planWith(keys), /with k[12], which this KEY_SECRETS lacks/);
  assert.match(String(planWith('k1:a', { flag: 'leave-mails' }).warnings), /KEY_SECRETS lacks/);
  for (const secretNames of [[], ['KEY_SECRETS', 'RECIPIENT_SECRET']])
    assert.match(
      String(planWith('k2:b, k1:a', { secretNames }).warnings),
      /cannot confirm the value of KEY_SECRETS and RECIPIENT_SECRET/,
    );
});

test('a database that has lost its tables gets new ones only once the Worker waits for a backup', () => {
  const { steps, databasePlan } = planOf({ ...deployedWith(TURSO_ONE), turso: { hasMails: false, isOpen: false } });
  // The prefix `any_` means that any backup may be restored.
  assert.deepEqual(
    [steps.map(([step]) => step), databasePlan.awaited.slice(0, 4)],
    [['secrets', 'upload', 'migrate', 'events'], 'any_'],
  );
});

test('a bucket shows that a Worker was deleted, and the saved secrets of that Worker are not overwritten', () => {
  const facts = {
    ...new World().facts(newMachine({ ...PASSED_SECRETS, KEY_SECRETS: 'k1:a', RECIPIENT_SECRET: 'b' })),
    hasBucket: true,
  };
  assert.match(planOf(facts).databasePlan.loss, /its bucket is there/);
  assert.throws(() => planOf({ ...facts, hasBucket: undefined }), /did not say whether the bucket exists/);
  // The warning says that the new Worker starts with only two tokens: one for an app, and one for an operator.
  assert.match(
    String(planOf({ ...facts, hasBucket: undefined, flag: 'await-backup' }).warnings),
    /only the first two tokens/,
  );
  for (const flag of [undefined, 'leave-mails'])
    assert.throws(
      () => planOf({ ...facts, flag, saved: { keySecrets: 'k1:b' } }),
      /KEY_SECRETS of this shell is not keySecrets/,
    );
});

test('--await-backup is refused for a database that may be in use', () => {
  for (const vars of DATABASES)
    assert.throws(() => planOf({ ...deployedWith(vars), flag: 'await-backup' }), /may be in use/);
});

test('an unrelated Worker or a different Sealpost is not replaced', () => {
  const first = new World().facts(newMachine(PASSED_SECRETS));
  for (const bindings of [[], [{ type: 'assets', name: 'ASSETS' }]])
    assert.throws(() => planOf({ ...first, bindings }), /It is no Sealpost/);
  const other = deployedWith({}, { QUEUE_NAME: 'other' });
  assert.throws(
    () => planOf({ ...other, saved: {}, running: { ...other.running, state: undefined } }),
    /would replace it/,
  );
});

test('a deployment in Workers Builds replaces its empty Worker, and generates no token', () => {
  const shell = { RESEND_API_KEY: 're_key', KEY_SECRETS: 'k1:a', RECIPIENT_SECRET: 'b' };
  const facts = new World().facts(newMachine({ ...shell, WRANGLER_CI_OVERRIDE_NAME: 'sealpost' }));
  assert.deepEqual(planOf({ ...facts, bindings: [] }).secrets.upload, shell);
});

test('the check after a deployment waits for a probe, and stops at a pause that is in force', async (context) => {
  let state;
  const responseOf = () =>
    JSON.stringify(state ? { pausedFor: '*', items: [{ scope: '*', state }] } : { pausedFor: null, items: [] });
  const { url, close } = await serve('127.0.0.1:0', async (_call, response) => response.end(responseOf()));
  context.after(close);
  // `isFinal` says whether the check stops waiting. A pause is `probing` while a trial send may end it.
  for (state of ['in_force', 'probing', undefined])
    assert.equal(await isFinal({ url }, { id: 'a', status: 'retry', cause: 'paused' }), state === 'in_force', state);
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
