// An in-memory model for testing the planner of `sealpost deploy`: a Cloudflare account with the versions of one
// Worker, its databases, and the machines that deploy it.
//
// To move mails from database A to B, the user closes A with a backup, say `bkp_1`, so that A accepts no more mail.
// `deploy` marks A as moved, and uploads a version with a higher `DATABASE_EPOCH` and `AWAITED_BACKUP=bkp_1`. That
// version refuses mail until `bkp_1` is restored into B.
//
// The value of `AWAITED_BACKUP` is the version's start condition, and has one of three forms:
//
// - `bkp_…` awaits that backup, as in the move above.
// - `any_…` awaits any backup, because the database was lost.
// - `none_…` awaits nothing, because the earlier database was empty, or the user has given up its mails.
//
// These rules imitate src/api/backup/; tests/package/team.test.mjs runs the real ones.
import { isClosed } from '../../npm/backup/state.ts';
import { PACKAGE_VERSION } from '../../npm/backup/version.ts';
import { RESERVATION } from '../../npm/deploy/api.ts';
import { awaitsBackup, variablesOf } from '../../npm/deploy/database-plan.ts';
import { Environment } from '../../npm/deploy/environment.ts';
import { describeVersion } from '../../npm/deploy/facts.ts';
import { makePlan } from '../../npm/deploy/plan.ts';
import { sha256 } from '../../npm/deploy/tokens/token.ts';

const SETTINGS = { providerOf: { notice: 'resend' }, fallback: null, warnings: [] };
const VARS = {
  ENVIRONMENT: 'production',
  PUBLIC_URL: 'https://mail.acme.example',
  QUEUE_NAME: 'outbox',
  DEAD_LETTER_QUEUE_NAME: 'dead',
};

export const TURSO_ONE = { DATABASE_URL: 'libsql://one.turso.io' };
export const TURSO_TWO = { DATABASE_URL: 'libsql://two.turso.io' };
/** The variables that select each database. The first two are Durable Objects. */
export const DATABASES = [{}, { DATABASE_JURISDICTION: 'eu' }, TURSO_ONE, TURSO_TWO];
/** The secrets that the user passes to a first deployment. */
export const PASSED_SECRETS = { RESEND_API_KEY: 're_key', DATABASE_TOKEN: 'token' };

/** More than a day passes between two commands. */
const STEP_MS = 100_000_000;

const bindingsOf = (vars) => [
  { name: 'DATABASE' },
  ...Object.entries(vars).map(([name, text]) => ({ type: 'plain_text', name, text })),
];

/** `shell` has the machine's environment variables, `saved` its deployed.json, and the rest its wrangler.toml. */
export const newMachine = (shell = {}) => ({ shell, saved: {}, vars: {}, config: {} });

export class World {
  now = 0;
  queues = [];
  /**
   * Every version that was ever deployed. Any of them may still respond to a request. A version has `bindings`,
   * `secrets`, and `described`: what the planner reads from the bindings, such as its variables and database.
   */
  versions = [];
  deployed;
  /** A newer version from `wrangler versions upload`, which gets no requests. */
  branch;
  /** The bindings of the empty Worker with which a first deployment begins, until the real one replaces it. */
  reservation;
  databases = {};

  databaseOf({ described }) {
    return this.database(described.database);
  }

  /**
   * Returns a database, creating it if needed. Besides its `mails`, it has:
   *
   * - `isClosed` and `closingBackupId`, once a backup has closed it.
   * - `move`, once `deploy` has replaced it with another database.
   * - `metConditions`: the start conditions and backup ids with which it has been open. A version keeps its
   *   `AWAITED_BACKUP` after the restore, so only this list tells it that the wait is over.
   */
  database(name) {
    // The planner identifies a database by `createdAt`, so any unique value will do.
    this.databases[name] ??= { mails: [], metConditions: [], createdAt: name };
    return this.databases[name];
  }

  /**
   * A version's report on its database (`/v1/backup/state`). `awaits` is the backup that it must get before it accepts
   * mail, and `expects` the one whose restore would lose nothing. In the move from A to B:
   *
   *   Database                 awaits   expects   phase
   *   A, after the backup      -        bkp_1     closed
   *   B, before the restore    bkp_1    bkp_1     awaits_move
   *   B, after the restore     -        -         in_use
   */
  state(version) {
    const database = this.databaseOf(version);
    const { AWAITED_BACKUP: condition, DATABASE_EPOCH: epoch } = version.described.vars;
    const isUnmet = condition && !database.metConditions.includes(condition);
    const awaits = isUnmet && awaitsBackup(condition) ? condition : undefined;
    const report = {
      awaits,
      holdsData: database.mails.length > 0,
      expects: (isUnmet ? awaits : database.closingBackupId) ?? null,
      // A version from before the move, as after a rollback, must not use this database. A later one may move back.
      move: database.move?.epoch > Number(epoch) ? database.move : null,
      createdAt: database.createdAt,
      appWebhookSha256: sha256(version.secrets.APP_WEBHOOK_SECRETS ?? ''),
    };
    return { ...report, phase: phaseOf(database, report) };
  }

  wasMovedAway(version) {
    return Boolean(this.state(version).move);
  }

  /** Imitates `backup --close`. Returns the backup file, or undefined if the command is refused. */
  backupAndClose(version) {
    const database = this.databaseOf(version);
    const state = this.state(version);
    if (state.awaits || state.move) return undefined;
    // A `none_…` has no restore that would mark it as met, so that is done here. While it is unmet, `state` would not
    // report the new backup in `expects`.
    if (!isClosed(state)) database.metConditions.push(version.described.vars.AWAITED_BACKUP);
    Object.assign(database, { isClosed: true, closingBackupId: `bkp_${this.now++}` });
    return { id: database.closingBackupId, mails: [...database.mails] };
  }

  /** Imitates `restore`. Returns 'open', 'paused' if the backup may be outdated, or undefined if it is refused. */
  restore(version, file) {
    const database = this.databaseOf(version);
    const { awaits: awaitedBackup, expects: losslessBackup, move: movedAway, holdsData } = this.state(version);
    const isInUse = !database.isClosed && holdsData;
    const awaitsOtherBackup = awaitedBackup?.startsWith('bkp_') && awaitedBackup !== file.id;
    if (movedAway || isInUse || awaitsOtherBackup) return undefined;
    // A backup is outdated once the database has been opened with it, because mails may have been sent since.
    const hasAllMails = losslessBackup === file.id && !database.metConditions.includes(file.id);
    database.mails = [...file.mails];
    database.metConditions.push(file.id);
    this.#open(version);
    return hasAllMails ? 'open' : 'paused';
  }

  /** Imitates `restore --reopen`. Returns 'open', or undefined if it is refused. */
  reopen(version) {
    const database = this.databaseOf(version);
    const { awaits: awaitedBackup, expects: losslessBackup, move: movedAway, holdsData } = this.state(version);
    if (movedAway || !database.isClosed) return undefined;
    // If the user has moved from A to B and back, A's mails are outdated, because B may have sent them. A may then
    // reopen only if it is empty and awaits no backup.
    const isUpToDate = losslessBackup === database.closingBackupId;
    if (!isUpToDate && (holdsData || awaitedBackup)) return undefined;
    this.#open(version);
    return 'open';
  }

  #open(version) {
    const database = this.databaseOf(version);
    database.metConditions.push(...[version.described.vars.AWAITED_BACKUP, database.closingBackupId].filter(Boolean));
    Object.assign(database, {
      isClosed: false,
      closingBackupId: undefined,
      move: undefined,
    });
  }

  /** Deploys a version. Its secrets are those of the newest, with these changes. */
  publish(bindings, changes) {
    // The round trip through JSON drops the secrets that were set to undefined.
    const secrets = JSON.parse(JSON.stringify({ ...this.versions.at(-1)?.secrets, ...changes }));
    this.deployed = { bindings, secrets, described: describeVersion('sealpost', bindings) };
    this.versions.push(this.deployed);
    this.branch = undefined;
    this.reservation = undefined;
  }

  uploadBranch(vars) {
    this.branch = describeVersion('sealpost', bindingsOf({ ...VARS, ...vars }));
  }

  health(version) {
    if (!version) return { status: 404, body: {} };
    const troubles = isClosed(this.state(version)) ? ['database_closed'] : [];
    return {
      status: troubles.length > 0 ? 503 : 200,
      body: { troubles, version: PACKAGE_VERSION, deployment: version.described.vars.DEPLOYMENT_ID },
    };
  }

  deleteWorker() {
    Object.assign(this, { versions: [], deployed: undefined, branch: undefined });
    // Durable Objects are deleted with their Worker, while databases at Turso remain.
    for (const name of Object.keys(this.databases)) if (!name.endsWith('.turso.io')) delete this.databases[name];
  }

  /**
   * Begins a command on a machine: advances the clock, and returns the planner's input.
   * `respondingVersion` is a version that responds instead of the deployed one, and with `isDown` no version responds.
   */
  facts(machine, { abandonFlag, respondingVersion = this.deployed, isDown } = {}) {
    const environment = environmentOf(machine);
    const { deployed, queues } = this;
    const doesDeployedRespond = respondingVersion === deployed && !isDown;
    this.now += STEP_MS;
    return {
      environment,
      abandonFlag,
      shell: machine.shell,
      saved: machine.saved,
      othersFiles: [],
      now: this.now,
      queues,
      hasOwnBucket: false,
      bindings: deployed?.bindings ?? this.reservation,
      secretNames: Object.keys(this.versions.at(-1)?.secrets ?? {}),
      running: deployed && this.#runningFacts(machine, doesDeployedRespond),
      newest: this.branch ?? this.versions.at(-1)?.described,
      health: isDown ? { status: 502, body: {} } : this.health(respondingVersion),
      turso: machine.vars.DATABASE_URL && tursoFacts(this.databases[environment.database]),
      app: { workers: {}, productionWorkers: [] },
    };
  }

  #runningFacts({ saved, shell }, doesRespond) {
    const { deployed } = this;
    const hasAdminToken = [saved.operatorToken, shell.SEALPOST_OPERATOR_TOKEN].some((token) =>
      Object.values(deployed.secrets).includes(sha256(`${token}`)),
    );
    return {
      ...deployed.described,
      isNewest: !this.branch && deployed === this.versions.at(-1),
      ...(hasAdminToken && doesRespond && { databaseReport: this.state(deployed) }),
    };
  }

  /** Makes the plan and carries it out, up to the step `crashesAt`. Throws if the plan is refused. */
  deploy(machine, { crashesAt, ...options } = {}) {
    const facts = this.facts(machine, options);
    const { environment } = facts;
    const plan = planOf(facts);
    const { databasePlan, secrets } = plan;
    for (const [step] of plan.steps) {
      if (step === crashesAt) break;
      if (step === 'migrate') this.database(environment.database);
      if (step === 'secrets') machine.saved = { ...secrets.nextFile };
      if (step === 'reserve') this.reservation = [RESERVATION];
      if (step === 'queues') this.queues = ['outbox'];
      // Mark the old database as moved, so that no earlier version can reopen it.
      if (step === 'retire')
        Object.assign(this.databaseOf(this.deployed), {
          isClosed: true,
          move: { epoch: databasePlan.epoch, to: environment.database, awaited: databasePlan.startCondition },
        });
      if (step === 'upload') this.#upload(machine, environment, plan);
    }
    return plan;
  }

  #upload({ saved }, environment, { databasePlan, secrets }) {
    this.publish(
      bindingsOf({ ...environment.config.vars, ...variablesOf({ environment }, databasePlan, String(this.now)) }),
      secrets.upload,
    );
    saved.workerUrl = VARS.PUBLIC_URL;
    if (secrets.hasSigningSecrets) saved.appWebhookSha256 = sha256(secrets.nextFile.APP_WEBHOOK_SECRETS ?? '');
  }
}

function phaseOf(database, { move, awaits, expects, holdsData }) {
  if (move) return 'moved';
  const beforeRestore = awaits?.startsWith('bkp_') ? 'awaits_move' : 'needs_backup';
  if (database.isClosed) return expects === database.closingBackupId ? 'closed' : beforeRestore;
  if (awaits) return holdsData ? 'conflict' : beforeRestore;
  return holdsData ? 'in_use' : 'empty';
}

function environmentOf({ vars, config }) {
  const resources = {
    queues: { consumers: [{ queue: 'outbox' }] },
    r2_buckets: [],
    send_email: [],
    durable_objects: { bindings: [{ name: 'DATABASE' }] },
  };
  const project = { name: 'sealpost', vars: { ...VARS, ...vars }, ...resources, ...config };
  // Skip the constructor, which would read a real wrangler.toml.
  return Object.assign(Object.create(Environment.prototype), {
    name: '',
    config: project,
    wrangler: (args) => `wrangler ${args}`,
  });
}

function tursoFacts(database) {
  if (!database) return { hasMails: false, isOpen: false };
  return { hasMails: database.mails.length > 0, isOpen: !database.isClosed, createdAt: database.createdAt };
}

export const planOf = (facts) => makePlan(facts, () => SETTINGS);

/** The facts about a deployment with `vars` and one mail, after its wrangler.toml was changed to `next`. */
export function deployedWith(vars, next = vars) {
  const world = new World();
  const machine = { ...newMachine(PASSED_SECRETS), vars };
  world.deploy(machine);
  world.databaseOf(world.deployed).mails.push(1);
  return world.facts({ ...machine, vars: next });
}
