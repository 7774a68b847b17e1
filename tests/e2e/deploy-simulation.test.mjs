// A seeded simulation of the planner of `sealpost deploy`. Two laptops and CI mix deployments, crashes, rollbacks,
// backups and changes of database in `World`, an in-memory model of Cloudflare.
//
// Each version of the Worker names a database, which is "open" while it accepts and sends mail. At most one may be
// open, and it must have every accepted mail. For example, a user moves from A to B: they close A with a backup, deploy
// a version with B, and restore the backup there. If they then roll the Worker back, A must stay closed, or its waiting
// mails would go out twice. The flag `--leave-mails` gives the old mails up instead of moving them.
//
// `world.versions` lists every version that was ever deployed, and `world.deployed` is the current one. `world.branch`
// is a newer upload that was never deployed. A version's `described` has its variables and the name of its database.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isClosed } from '../../npm/backup/state.ts';
import { versionWithMails } from '../../npm/deploy/plan.ts';
import { sha256 } from '../../npm/deploy/tokens/token.ts';
import { Failure } from '../../npm/lib/say.mjs';
import { DATABASES, newMachine, PASSED_SECRETS, planOf, World } from './deploy-world.mjs';

const SEEDS = Number(process.env.SEALPOST_PLAN_SEEDS ?? 400);
const EVENTS_PER_SEED = 80;
const ENDPOINTS = ['https://app.example/', 'app:https://app.example/own', 'shop:https://shop.example/'];

// The events, each a method of `Simulation`. Repeating one makes it more likely.
const EVENTS_WITHOUT_WORKER = [...Array(5).fill('deploy'), 'editProject', 'pullWranglerToml', 'shareSavedSecrets'];
const ALL_EVENTS = [
  ...EVENTS_WITHOUT_WORKER,
  'restore',
  'restore',
  'mail',
  'backup',
  'rollback',
  'perhapsUploadBranch',
  'renameAllInClone',
  'changeSecret',
  'perhapsDeleteWorker',
];

class Simulation {
  world = new World();
  machines = [
    newMachine({ ...PASSED_SECRETS }),
    newMachine({ DATABASE_TOKEN: 'token' }),
    newMachine({ CI: 'true', DATABASE_TOKEN: 'token' }),
  ];
  backups = [];
  /** The mails that must survive: all since the last `--leave-mails` or restore of an outdated backup. */
  acceptedMails = [];
  /** What has happened, to be printed on a failure. */
  trace = [];
  /** The number of random draws so far. It also serves as a unique id. */
  draws = 0;

  /** `outcomes` collects the situations reached, to show that the seeds cover the rare ones. */
  constructor(seed, outcomes) {
    this.seed = seed;
    this.outcomes = outcomes;
  }

  run() {
    for (let turn = 0; turn < EVENTS_PER_SEED; turn += 1) {
      const event = this.pick(this.world.deployed ? ALL_EVENTS : EVENTS_WITHOUT_WORKER);
      const machineIndex = this.pick([0, 0, 1, 2]);
      this.trace.push(`\n${machineIndex} ${event}`);
      this[event](this.machines[machineIndex]);
      if (this.openDatabases().length > 0) this.destroyOrphanedDatabases();
      this.assertMailsAreSafe();
    }
  }

  assertMailsAreSafe() {
    const open = this.openDatabases();
    assert.ok(open.length <= 1, 'two databases are open');
    for (const { mails } of open)
      assert.ok(
        this.acceptedMails.every((mail) => mails.includes(mail)),
        'an open database lacks a mail',
      );
  }

  /** A deleted Worker can leave an open database at Turso, which nothing can close. The manual says to destroy it. */
  destroyOrphanedDatabases() {
    const { databases, versions } = this.world;
    for (const [name, database] of Object.entries(databases))
      if (!database.isClosed && versions.every(({ described }) => described.database !== name)) delete databases[name];
  }

  /**
   * Runs `sealpost deploy`. It may refuse, by throwing a `Failure`. Otherwise the version that it plans from
   * (`plan.running`) is checked. In both cases the secrets must survive.
   */
  deploy(machine) {
    const { options, deployedReport } = this.drawDeployment(machine);
    const before = {
      lastPublished: this.world.versions.at(-1),
      hasBranch: Boolean(this.world.branch),
      isRolledBackPastMove: this.world.deployed && this.world.wasMovedAway(this.world.deployed),
    };
    try {
      const plan = this.world.deploy(machine, options);
      const respondingVersion = this.world.versions.indexOf(options.respondingVersion);
      this.trace.push(JSON.stringify([{ ...options, respondingVersion }, machine.vars, plan.databasePlan]));
      this.assertStartsFromMails(plan.running, before);
      this.recordOutcome(options.abandonFlag ?? outcomeOf(plan.databasePlan, deployedReport));
      if (options.abandonFlag) this.acceptedMails = [];
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      const isDatabaseReplaced = Boolean(deployedReport?.move);
      this.recordOutcome(isDatabaseReplaced ? 'refused after a rollback' : 'refused');
      if (error.message.includes('versions upload')) this.resolveAmbiguousVersion(machine, before.lastPublished);
    }
    // CI keeps no files between runs.
    if (machine.shell.CI) machine.saved = {};
    if (before.lastPublished)
      this.assertSecretsPreserved(machine, before.lastPublished.secrets, this.world.versions.at(-1)?.secrets);
  }

  /** Draws the circumstances of a deployment. `deployedReport` is the Worker's report on its database, if any. */
  drawDeployment(machine) {
    // `isDown` makes the Worker unreachable, and `crashesAt` aborts at that step.
    const options = {
      respondingVersion: this.pickRespondingVersion(),
      isDown: this.oneTimeIn(8),
      crashesAt: this.pick([...Array(5).fill(undefined), 'queues', 'upload']),
    };
    const deployedReport = this.world.facts(machine, options).running?.databaseReport;
    // The flag is used only if the Worker responds. Otherwise the old database stays open, as the plan warns.
    if (deployedReport && this.oneTimeIn(8)) options.abandonFlag = 'leave-mails';
    return { options, deployedReport };
  }

  /**
   * The planner must start from the version whose database has the mails. After a rollback past a move, that is the
   * last one published. It is never a branch, which was uploaded but not deployed.
   */
  assertStartsFromMails(startingVersion, { lastPublished, hasBranch, isRolledBackPastMove }) {
    if (startingVersion?.isRolledBack) this.recordOutcome('forward to the newest version');
    if (hasBranch) assert.ok(!startingVersion.isRolledBack, 'the plan starts from a branch');
    else if (isRolledBackPastMove)
      assert.equal(
        startingVersion.database,
        lastPublished.described.database,
        'the plan starts from a former database',
      );
  }

  /** A secret may change only if the user passed the new value, or if a webhook secret was appended to the list. */
  assertSecretsPreserved(machine, before, after) {
    for (const name of Object.keys({ ...before, ...after })) {
      const wasPassed = name in PASSED_SECRETS && after[name] === machine.shell[name];
      if (after[name] === before[name] || wasPassed) continue;
      const keepsAll = (before[name]?.split(',') ?? []).every((entry) => after[name].split(',').includes(entry));
      assert.ok(name === 'APP_WEBHOOK_SECRETS' && keepsAll, `${name} has changed unasked`);
      this.recordOutcome('a further endpoint');
    }
  }

  /**
   * `deploy` refuses if it cannot tell a rollback from an uploaded branch. Its advice is to return to the version with
   * the mails, and to upload a newer one over any branch. That must work even while the Worker does not respond.
   */
  resolveAmbiguousVersion(machine, lastPublished) {
    this.recordOutcome(this.world.branch ? 'unsure after a branch' : 'unsure after a rollback');
    this.world.deployed = lastPublished;
    if (this.world.branch)
      this.world.uploadBranch({ ...lastPublished.described.vars, DEPLOYMENT_ID: '', AWAITED_BACKUP: '' });
    assert.equal(
      versionWithMails(this.world.facts(machine, { isDown: true })).database,
      lastPublished.described.database,
    );
  }

  editProject(machine) {
    machine.vars = { ...this.pick(DATABASES), APP_WEBHOOK_URL: ENDPOINTS.slice(0, this.pick([0, 1, 2, 3])).join() };
  }

  pullWranglerToml(machine) {
    machine.vars = this.pick(this.machines).vars;
  }

  shareSavedSecrets() {
    this.machines[1].saved = { ...this.machines[0].saved };
  }

  /** Restores a backup, or tries to reopen the database without one. A refusal has no result. */
  restore() {
    const version = this.pickRespondingVersion();
    const file = this.pick([undefined, this.backups.at(-1), this.backups.at(-1), this.pick(this.backups)]);
    const result = file ? this.world.restore(version, file) : this.world.reopen(version);
    this.recordOutcome(`restore ${result ?? (this.world.wasMovedAway(version) ? 'into a moved database' : 'refused')}`);
    // 'paused' means that the backup was outdated, so the user has accepted the loss of later mails.
    if (result === 'paused') this.acceptedMails = [];
  }

  mail() {
    for (const { mails } of this.openDatabases()) {
      mails.push(this.draws);
      this.acceptedMails.push(this.draws);
    }
  }

  backup() {
    const file = this.world.backupAndClose(this.pickRespondingVersion());
    if (file) this.backups.push(file);
  }

  rollback() {
    this.world.deployed = this.pick(this.world.versions);
  }

  perhapsUploadBranch() {
    if (this.oneTimeIn(2)) this.world.uploadBranch(this.pick(DATABASES));
  }

  // A clone with new Worker and queue names, but the same URL, must not pass for a first deployment.
  renameAllInClone() {
    const isDown = this.oneTimeIn(2);
    const { health } = this.world.facts(newMachine(), { isDown });
    const clone = { ...newMachine(PASSED_SECRETS), vars: this.pick(DATABASES) };
    // Under its new names the clone finds an empty account. Only `/health` shows the existing Worker.
    const plan = () => planOf({ ...new World().facts(clone), health });
    if (isDown) assert.match(String(plan().warnings), /did not tell whether another Sealpost/);
    else assert.throws(plan, /Another Sealpost responds/);
    this.recordOutcome('address taken');
  }

  /** The user adds an operator's token and changes another secret by hand. Later deployments must preserve both. */
  changeSecret({ shell }) {
    // Cloudflare refuses to change a secret unless the newest version is deployed.
    if (this.world.branch || this.world.deployed !== this.world.versions.at(-1)) return;
    shell.SEALPOST_OPERATOR_TOKEN = `token ${this.draws}`.padEnd(32, '0').replace(' ', '_');
    const changes = [
      { OPERATOR_TOKENS: ',' },
      { OPERATOR_TOKENS: undefined },
      { RESEND_API_KEY: `re_${this.draws}` },
      { APP_WEBHOOK_SECRETS: `whsec_${this.draws}` },
    ];
    this.world.publish(this.world.deployed.bindings, {
      [`OPERATOR_TOKEN_A_${this.draws}`]: sha256(shell.SEALPOST_OPERATOR_TOKEN),
      ...this.pick(changes),
    });
  }

  perhapsDeleteWorker() {
    if (this.oneTimeIn(5)) this.world.deleteWorker();
  }

  openDatabases() {
    const openVersions = this.world.versions.filter((version) => !isClosed(this.world.state(version)));
    return [...new Set(openVersions.map((version) => this.world.databaseOf(version)))];
  }

  /** Picks the version that handles a request. At Cloudflare, an earlier one may still respond after a deployment. */
  pickRespondingVersion() {
    return this.pick([this.world.deployed, this.world.deployed, this.pick(this.world.versions)]);
  }

  pick(list) {
    const hash = sha256(`${this.seed} ${this.draws++}`);
    return list[Number.parseInt(hash.slice(0, 8), 16) % list.length];
  }

  oneTimeIn(count) {
    return this.pick([...Array(count - 1).fill(false), true]);
  }

  recordOutcome(outcome) {
    this.trace.push(outcome);
    this.outcomes.add(outcome);
  }
}

/** Classifies a deployment. */
function outcomeOf(databasePlan, deployedReport) {
  if (databasePlan.lossEvidence) return 'loss';
  if (databasePlan.retireCondition?.backup) return 'move';
  // This deployment replaces a version whose database has already been moved elsewhere.
  if (deployedReport?.move) return 'forward';
  return 'deployed';
}

test('no secret changes and no mail is dropped without consent, and at most one database is open', () => {
  const outcomes = new Set();
  for (let seed = 0; seed < SEEDS; seed += 1) {
    const simulation = new Simulation(seed, outcomes);
    try {
      simulation.run();
    } catch (cause) {
      throw new Error(`seed ${seed}: ${cause.message}${simulation.trace.join(' ')}`, { cause });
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
