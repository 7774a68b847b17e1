// Tests single cases of the planner of `sealpost deploy` against `World`, an in-memory model of Cloudflare. The plan
// must never lose mails or secrets silently, or leave two databases open, that is, accepting and sending mail.
//
// `planOf(facts)` throws a refusal, or returns the `steps` and a `databasePlan`. The main facts are:
// - `running`: the deployed version. It has a `databaseReport` if it responded.
// - `saved`: the secrets and notes that `deploy` has stored on this machine.
// - `turso`: the database in wrangler.toml, if it is hosted at Turso and is not a Durable Object.
// - `abandonFlag`: the user's `--leave-mails` (give up old mails) or `--await-backup` (refuse mail until a restore).
//
// `deployedWith(before, after)` returns the facts once a Worker is deployed with the variables `before`, and
// wrangler.toml is changed to `after`. The variables `{}` select the Durable Object.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Api, RESERVATION } from '../../npm/deploy/api.ts';
import { API_TOKEN, startAccount } from '../package/cloudflare-api.mjs';
import {
  DATABASES,
  deployedWith,
  newMachine,
  PASSED_SECRETS,
  planOf,
  TURSO_ONE,
  TURSO_TWO,
  World,
} from './deploy-world.mjs';

const namesOf = (steps) => steps.map(([name]) => name);

/** Replaces the deployed version's report on its database. Undefined means that it did not respond. */
const withReport = (facts, databaseReport) => ({ ...facts, running: { ...facts.running, databaseReport } });

test('a database that may be a copy is verified first, refused if that is impossible, and never closed', () => {
  const facts = deployedWith(TURSO_ONE, TURSO_TWO);
  // An equal creation time means the same database under another URL, or a copy of it. The plan treats it as the same:
  // `epoch`, which rises with each change of database, stays 0.
  facts.turso = { hasMails: true, isOpen: true, createdAt: facts.running.databaseReport.createdAt };
  const { steps, databasePlan } = planOf(facts);
  assert.deepEqual([namesOf(steps)[0], databasePlan], ['verify', { epoch: 0, verifiesAddress: true }]);

  // Verification is impossible if the Worker does not respond, or if its database is closed. Without a response, the
  // creation time comes from this machine's notes.
  const saved = { ...facts.saved, database: facts.running.database, databaseCreatedAt: facts.turso.createdAt };
  const silentWorker = withReport(facts, undefined);
  const closedByBackup = withReport(facts, { ...facts.running.databaseReport, phase: 'closed', expects: 'bkp_1' });
  for (const unverifiable of [silentWorker, closedByBackup])
    assert.throws(
      () => planOf({ ...unverifiable, saved }),
      /two\.turso\.io is one\.turso\.io under another address, or a copy of it/,
    );

  // A `retireCondition` would close the old database, which here may be the very one that the new version uses.
  assert.equal(planOf({ ...facts, abandonFlag: 'leave-mails' }).databasePlan.retireCondition, undefined);
});

test('another machine can resume an interrupted first deployment, and still detects a deleted Worker', () => {
  const inCi = () => newMachine({ ...PASSED_SECRETS, CI: 'true', KEY_SECRETS: 'k1:a', RECIPIENT_SECRET: 'b' });
  for (const crashesAt of ['reserve', 'queues', 'upload']) {
    const world = new World();
    world.deploy(inCi(), { crashesAt });
    assert.deepEqual(world.deploy(inCi()).databasePlan, { epoch: 0 });
    world.deleteWorker();
    // The queues outlive the Worker, and so show that there was one, whose mails are lost.
    assert.match(world.deploy(inCi(), { crashesAt: 'upload' }).databasePlan.lossEvidence, /its queues are there/);
    assert.match(world.deploy(inCi()).databasePlan.lossEvidence, /its queues are there/);
  }
});

test('a rollback to the empty Worker of a first deployment does not hide the later versions', async (context) => {
  // A first deployment begins by uploading an empty version, whose only binding is `RESERVATION`.
  const { bindings } = deployedWith({});
  const versionWith = (bound) => ({ metadata: { bindings: bound }, secrets: {} });
  const sealpost = { ...versionWith(bindings), rolledBackTo: versionWith([RESERVATION]) };
  const account = await startAccount({ workers: { sealpost } });
  context.after(account.stop);
  process.env.CLOUDFLARE_API_BASE_URL = account.url;
  context.after(() => delete process.env.CLOUDFLARE_API_BASE_URL);
  assert.deepEqual(await new Api({ token: API_TOKEN }, 'id').bindings('sealpost'), bindings);
});

test('a package is deployed only if its Worker fits the schema', () => {
  const facts = deployedWith({});
  const planWith = (servesFrom) => planOf(withReport(facts, { ...facts.running.databaseReport, servesFrom }));
  assert.ok(namesOf(planWith(7).steps).includes('upload'));
  assert.throws(() => planWith(900), /needs a release with schema 900/);
});

const withRelease = (facts, version) => ({ ...facts, health: { body: { ...facts.health.body, version } } });

test('a move needs a Worker of the same release, unless it has begun or gives the mails up', () => {
  const facts = deployedWith({}, TURSO_ONE);
  const report = facts.running.databaseReport;
  const closed = withReport(facts, { ...report, phase: 'closed', expects: 'bkp_1' });
  assert.equal(planOf(closed).databasePlan.startCondition, 'bkp_1');
  for (const move of [facts, closed]) {
    assert.throws(() => planOf(withRelease(move, '0.0.1')), /Nothing was uploaded.\n.*`npx sealpost deploy` first/);
    assert.throws(() => planOf(withRelease(move, '999.0.0')), /Install sealpost 999/);
    assert.throws(() => planOf(withRelease(move, undefined)), /did not say which release/);
  }
  const begun = withReport(facts, { holdsData: true, move: { to: 'one.turso.io', epoch: 5, awaited: 'bkp_1' } });
  assert.deepEqual(planOf(withRelease(begun, '0.0.1')).databasePlan, { epoch: 5, startCondition: 'bkp_1' });
  const abandoned = planOf({ ...withRelease(facts, '0.0.1'), abandonFlag: 'leave-mails' });
  assert.deepEqual(abandoned.databasePlan.retireCondition, { force: true });
});

test('a Worker whose report has no phase is upgraded in place, and its database counts as neither open nor lost', () => {
  const facts = withRelease(withReport(deployedWith(TURSO_ONE), { holdsData: true }), '0.0.1');
  facts.running.vars = { ...facts.running.vars, AWAITED_BACKUP: 'bkp_1' };
  const { steps, databasePlan } = planOf(facts);
  assert.deepEqual(
    [namesOf(steps), databasePlan],
    [['secrets', 'migrateInUse', 'upload', 'events', 'wait'], { epoch: 0, startCondition: 'bkp_1' }],
  );
  const inObject = withReport(deployedWith({}), { holdsData: true });
  assert.throws(() => planOf({ ...inObject, abandonFlag: 'await-backup' }), /may be in use/);
});

test('versions without an id and with two databases stop a deployment, unless the deployed one is seen to be open', () => {
  const facts = deployedWith({});
  const { DEPLOYMENT_ID: _, ...vars } = facts.running.vars;
  // The newest version uses Turso, and the deployed one the Durable Object. With no `DEPLOYMENT_ID` or report, the
  // only clues are the `body` of `/health`, and whether the newest version awaited a backup, as it does in a move.
  const running = { ...facts.running, vars, databaseReport: undefined };
  const planWith = (body, awaitedBackup) => {
    const newest = { vars: { ...vars, AWAITED_BACKUP: awaitedBackup }, database: 'one.turso.io' };
    return planOf({ ...facts, running, newest, health: { body } });
  };
  const asksWhichVersion = /versions deploy.*versions upload/s;
  const inconclusiveBodies = [
    {},
    { troubles: ['database_busy'] },
    { troubles: ['setting_invalid'] },
    { troubles: [], deployment: 'another' },
  ];
  for (const body of inconclusiveBodies)
    for (const awaitedBackup of [undefined, 'bkp_1'])
      assert.throws(() => planWith(body, awaitedBackup), asksWhichVersion);
  // A closed database proves a move only together with the awaited backup.
  assert.throws(() => planWith({ troubles: ['database_closed'] }), asksWhichVersion);
  assert.throws(() => planWith({ troubles: ['database_closed'] }, 'bkp_1'), /The emails were moved to one\.turso\.io/);
  // Late mails are the only trouble, so the database is open.
  assert.doesNotThrow(() => planWith({ troubles: ['rows_late'] }));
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
  assert.match(String(planWith('k1:a', { abandonFlag: 'leave-mails' }).warnings), /KEY_SECRETS lacks/);
  for (const secretNames of [[], ['KEY_SECRETS', 'RECIPIENT_SECRET']])
    assert.match(
      String(planWith('k2:b, k1:a', { secretNames }).warnings),
      /cannot confirm the value of KEY_SECRETS and RECIPIENT_SECRET/,
    );
});

test('a database that has lost its tables gets new ones only once the Worker waits for a backup', () => {
  const { steps, databasePlan } = planOf({ ...deployedWith(TURSO_ONE), turso: { hasMails: false, isOpen: false } });
  // `startCondition` names the awaited backup, and `any_…` accepts any. `migrate` creates the tables.
  assert.deepEqual(
    [namesOf(steps), databasePlan.startCondition.slice(0, 4)],
    [['secrets', 'upload', 'events', 'wait', 'migrate'], 'any_'],
  );
});

test('a bucket shows that a Worker was deleted, and the saved secrets of that Worker are not overwritten', () => {
  const facts = {
    ...new World().facts(newMachine({ ...PASSED_SECRETS, KEY_SECRETS: 'k1:a', RECIPIENT_SECRET: 'b' })),
    hasOwnBucket: true,
  };
  assert.match(planOf(facts).databasePlan.lossEvidence, /its bucket is there/);
  assert.throws(() => planOf({ ...facts, hasOwnBucket: undefined }), /did not say whether the bucket exists/);
  // The warning says that the new Worker starts with only two tokens: one for an app, and one for an operator.
  assert.match(
    String(planOf({ ...facts, hasOwnBucket: undefined, abandonFlag: 'await-backup' }).warnings),
    /only the first two tokens/,
  );
  for (const abandonFlag of [undefined, 'leave-mails'])
    assert.throws(
      () => planOf({ ...facts, abandonFlag, saved: { keySecrets: 'k1:b' } }),
      /KEY_SECRETS of this shell is not keySecrets/,
    );
});

test('--await-backup is refused for a database that may be in use', () => {
  for (const vars of DATABASES)
    assert.throws(() => planOf({ ...deployedWith(vars), abandonFlag: 'await-backup' }), /may be in use/);
});

test('an unrelated Worker or a different Sealpost is not replaced', () => {
  const first = new World().facts(newMachine(PASSED_SECRETS));
  for (const bindings of [[], [{ type: 'assets', name: 'ASSETS' }]])
    assert.throws(() => planOf({ ...first, bindings }), /It is no Sealpost/);
  const other = deployedWith({}, { QUEUE_NAME: 'other' });
  assert.throws(() => planOf({ ...withReport(other, undefined), saved: {} }), /would replace it/);
});

test('a deployment in Workers Builds replaces its empty Worker, and generates no token', () => {
  const shell = { RESEND_API_KEY: 're_key', KEY_SECRETS: 'k1:a', RECIPIENT_SECRET: 'b' };
  const facts = new World().facts(newMachine({ ...shell, WRANGLER_CI_OVERRIDE_NAME: 'sealpost' }));
  assert.deepEqual(planOf({ ...facts, bindings: [] }).secrets.upload, shell);
});
