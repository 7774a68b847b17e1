// An in-memory model for testing the planner of `sealpost deploy`: a Cloudflare account with the versions of one
// Worker, its databases, and the machines that deploy it.
//
// To move mails from database A to B, the user closes A with a backup, say `bkp_1`, so that A accepts no more mail.
// `deploy` marks A as moved, and uploads a version with a higher `DATABASE_EPOCH` and `AWAITED_BACKUP=bkp_1`. That
// version refuses mail until `bkp_1` is restored into B. The value `any_…` awaits any backup, and `none_…` awaits none.
// These rules imitate src/api/backup/; tests/package/team.test.mjs runs the real ones.
import { RESERVATION } from '../../npm/deploy/api.ts';
import { Environment } from '../../npm/deploy/environment.ts';
import { runningOf } from '../../npm/deploy/facts.ts';
import { awaitsBackup } from '../../npm/deploy/move.ts';
import { makePlan, variablesOf } from '../../npm/deploy/plan.ts';
import { sha256 } from '../../npm/deploy/tokens/token.ts';

const SETTINGS = { providerOf: { notice: 'resend' }, fallback: null, warnings: [] };
const VARS = {
  ENVIRONMENT: 'production',
  PUBLIC_URL: 'https://mail.acme.example',
  QUEUE_NAME: 'outbox',
  DEAD_LETTER_QUEUE_NAME: 'dead',
};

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
   * `secrets`, and `running`: what the planner reads from the bindings, such as its variables and database.
   */
  versions = [];
  deployed;
  /** A newer version from `wrangler versions upload`, which gets no requests. */
  branch;
  /** The bindings of the empty Worker with which a first deployment begins, until the real one replaces it. */
  reservation;
  databases = {};

  databaseOf({ running }) {
    return this.database(running.database);
  }

  /**
   * Returns a database, creating it if needed. A version keeps its `AWAITED_BACKUP` after the restore, so the database
   * lists in `usedBackups` the values that no longer make a version wait.
   */
  database(name) {
    // The planner identifies a database by `createdAt`, so any unique value will do.
    this.databases[name] ??= { mails: [], usedBackups: [], createdAt: name };
    return this.databases[name];
  }

  /**
   * A version's report on its database (`/v1/backup/state`), in the format of release 0.5.0. `awaits` is the backup
   * that it must get before it accepts mail, and `expects` the one whose restore would lose nothing.
   */
  state(version) {
    const database = this.databaseOf(version);
    const { AWAITED_BACKUP: awaitedSetting, DATABASE_EPOCH: epoch } = version.running.vars;
    const unusedSetting = (!database.usedBackups.includes(awaitedSetting) && awaitedSetting) || undefined;
    const awaits = awaitsBackup(unusedSetting) ? unusedSetting : undefined;
    return {
      awaits,
      holdsData: database.mails.length > 0,
      isClosed: Boolean(database.isClosed || awaits),
      expects: (unusedSetting ? awaits : database.closingBackupId) ?? null,
      // Only versions from before a move see the database as moved.
      move: database.move?.epoch > Number(epoch) ? database.move : null,
      createdAt: database.createdAt,
      appWebhookSha256: sha256(version.secrets.APP_WEBHOOK_SECRETS ?? ''),
    };
  }

  /** Imitates `backup --close`. Returns the backup file, or undefined if the command is refused. */
  close(version) {
    const database = this.databaseOf(version);
    const state = this.state(version);
    if (state.awaits || state.move) return undefined;
    // The database was in use under this version, so a `none_…` must not hide the closing backup from `expects`.
    if (!state.isClosed) database.usedBackups.push(version.running.vars.AWAITED_BACKUP);
    Object.assign(database, { isClosed: true, closingBackupId: `bkp_${this.now++}` });
    return { id: database.closingBackupId, mails: [...database.mails] };
  }

  /**
   * Imitates `restore` with a file, or `restore --reopen` without one. Returns 'open', 'paused' if the backup may be
   * outdated, or undefined if the command is refused.
   */
  open(version, file) {
    const database = this.databaseOf(version);
    const { awaits, expects, move, holdsData } = this.state(version);
    // A restore must not overwrite a database in use, and during a move it needs exactly the awaited backup.
    const mayRestore = (database.isClosed || !holdsData) && (!awaits?.startsWith('bkp_') || awaits === file?.id);
    // Reopening is safe if no other database was used since the closing, or if there is nothing to send or await.
    const mayReopen = database.isClosed && (expects === database.closingBackupId || (!holdsData && !awaits));
    if (move || !(file ? mayRestore : mayReopen)) return undefined;
    const hasAllMails = !file || (expects === file.id && !database.usedBackups.includes(file.id));
    database.usedBackups.push(
      ...[version.running.vars.AWAITED_BACKUP, database.closingBackupId, file?.id].filter(Boolean),
    );
    Object.assign(database, {
      isClosed: false,
      closingBackupId: undefined,
      move: undefined,
      mails: [...(file ?? database).mails],
    });
    return hasAllMails ? 'open' : 'paused';
  }

  /** Deploys a version. Its secrets are those of the newest, with these changes. */
  publish(bindings, changes) {
    // The round trip through JSON drops the secrets that were set to undefined.
    const secrets = JSON.parse(JSON.stringify({ ...this.versions.at(-1)?.secrets, ...changes }));
    this.deployed = { bindings, secrets, running: runningOf('sealpost', bindings) };
    this.versions.push(this.deployed);
    this.branch = undefined;
    this.reservation = undefined;
  }

  uploadBranch(vars) {
    this.branch = runningOf('sealpost', bindingsOf({ ...VARS, ...vars }));
  }

  health(version) {
    if (!version) return { status: 404, body: {} };
    const { isClosed } = this.state(version);
    return {
      status: isClosed ? 503 : 200,
      body: { troubles: isClosed ? ['database_closed'] : [], deployment: version.running.vars.DEPLOYMENT_ID },
    };
  }

  deleteWorker() {
    Object.assign(this, { versions: [], deployed: undefined, branch: undefined });
    // Durable Objects are deleted with their Worker, while databases at Turso remain.
    for (const name of Object.keys(this.databases)) if (!name.endsWith('.turso.io')) delete this.databases[name];
  }

  /**
   * Returns the planner's input on a machine. `flag` is the command's `leave-mails` or `await-backup`, if given.
   * `respondingVersion` is a version that responds instead of the deployed one, and with `isDown` no version responds.
   */
  facts({ shell, saved, vars, config }, { flag, respondingVersion = this.deployed, isDown } = {}) {
    const resources = {
      queues: { consumers: [{ queue: 'outbox' }] },
      r2_buckets: [],
      send_email: [],
      durable_objects: { bindings: [{ name: 'DATABASE' }] },
    };
    const project = { name: 'sealpost', vars: { ...VARS, ...vars }, ...resources, ...config };
    // Skip the constructor, which would read a real wrangler.toml.
    const environment = Object.assign(Object.create(Environment.prototype), {
      name: '',
      config: project,
      wrangler: (args) => `wrangler ${args}`,
    });
    const { deployed, queues } = this;
    const hasAdminToken =
      deployed &&
      [saved.operatorToken, shell.SEALPOST_OPERATOR_TOKEN].some((token) =>
        Object.values(deployed.secrets).includes(sha256(`${token}`)),
      );
    const running = deployed && {
      ...deployed.running,
      isNewest: !this.branch && deployed === this.versions.at(-1),
      // The database's state is available only with an admin token, and only if the deployed version responds.
      ...(hasAdminToken && respondingVersion === deployed && !isDown && { state: this.state(deployed) }),
    };
    const targetDatabase = this.databases[environment.database];
    const turso = vars.DATABASE_URL && {
      hasMails: targetDatabase?.mails.length > 0,
      isOpen: Boolean(targetDatabase) && !targetDatabase.isClosed,
      createdAt: targetDatabase?.createdAt,
    };
    const secretNames = Object.keys(this.versions.at(-1)?.secrets ?? {});
    const newest = this.branch ?? this.versions.at(-1)?.running;
    const health = isDown ? { status: 502, body: {} } : this.health(respondingVersion);
    this.now += STEP_MS;
    return {
      environment,
      flag,
      shell,
      saved,
      now: this.now,
      queues,
      hasBucket: false,
      bindings: deployed?.bindings ?? this.reservation,
      secretNames,
      running,
      newest,
      health,
      turso,
      app: { workers: {}, productionWorkers: [] },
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
      if (step === 'secrets') machine.saved = { ...secrets.saved };
      if (step === 'reserve') this.reservation = [RESERVATION];
      if (step === 'queues') this.queues = ['outbox'];
      // Mark the old database as moved, so that no earlier version can reopen it.
      if (step === 'retire')
        Object.assign(this.databaseOf(this.deployed), {
          isClosed: true,
          move: { epoch: databasePlan.epoch, to: environment.database, awaited: databasePlan.awaited },
        });
      if (step !== 'upload') continue;
      this.publish(
        bindingsOf({ ...environment.config.vars, ...variablesOf(databasePlan, String(this.now)) }),
        secrets.upload,
      );
      Object.assign(
        machine.saved,
        { workerUrl: VARS.PUBLIC_URL },
        secrets.hasSigningSecrets && { appWebhookSha256: sha256(secrets.saved.APP_WEBHOOK_SECRETS ?? '') },
      );
    }
    return plan;
  }
}

export const planOf = (facts) => makePlan(facts, () => SETTINGS);
