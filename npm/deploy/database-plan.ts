// The part of `deploy` that plans which mails the new version of the Worker starts with. It keeps two rules: mails are
// never given up silently, and two databases are never open at once, because both would send the waiting mails. A
// closed database accepts and sends no mail.
//
// Usually the database stays the same, and there is nothing to do. The other cases are:
//
// - A move: wrangler.toml names another database, and the mails follow in a backup. The old database is *retired*, so
//   that no earlier version can reopen it. src/api/backup/phase.rs explains moves and their phases, with an example.
// - A loss: the database was deleted, so the new version refuses mail until some backup is restored.
// - The user abandons the database (`abandonFlag`): `--leave-mails` starts without its mails, and `--await-backup`
//   declares it lost.
//
// A version's *start condition* says what must happen before it accepts mail. `deploy` uploads it as the variable
// `AWAITED_BACKUP`, which has one of three forms:
//
//   bkp_…   The backup with this id must be restored.
//   any_…   The database was lost, and any backup must be restored.
//   none_…  Nothing: the version starts without the earlier mails.
//
// Start at `planDatabase`, which tells the cases apart. Below it, `findSignOfDeletion` detects a deleted Worker,
// `planMove` plans a move, and `explainRefusal` words the refusal of an unsafe one.
import { randomBytes } from 'node:crypto';
import { ANY_BACKUP, type Phase } from '../backup/state.ts';
import { program } from '../lib/parser.mjs';
import { Failure } from '../lib/say.mjs';
import { isReservation } from './api.ts';
import type { Facts, WorkerVersion } from './facts.ts';
import { releaseMismatch } from './worker.ts';

const NO_BACKUP = 'none_';

export const startsEmpty = (condition = ''): boolean => condition.startsWith(NO_BACKUP);

export const awaitsBackup = (condition?: string): boolean => condition !== undefined && !startsEmpty(condition);

export const awaitsAnyBackup = (condition = ''): boolean => condition.startsWith(ANY_BACKUP);

/** The phase of a version's database. It is unknown without a report, and if the report has none. */
export const phaseOf = (version: WorkerVersion | undefined): Phase | 'unknown' =>
  version?.databaseReport?.phase ?? 'unknown';

/** Whether the version is known to accept mail. */
export const isOpen = (version: WorkerVersion | undefined): boolean => ['empty', 'in_use'].includes(phaseOf(version));

export interface DatabasePlan {
  /** The new version's `DATABASE_EPOCH`. It grows with each change of database, so that a rollback is recognised. */
  epoch: number;
  /** What must be restored before the new version accepts mail: a backup's id, `any_…` backup, or `none_…`. */
  startCondition?: string;
  /** Set if the old database is to be retired before the upload, so that no earlier version can open it again. */
  retireCondition?: RetireCondition;
  /** Set if a new URL seems to lead to the same database. `deploy` must first verify that it is no copy. */
  verifiesAddress?: true;
  /** The evidence that mails were lost, if `deploy` has discovered a loss by itself. */
  lossEvidence?: string;
}

/** When the Worker may retire its database. Without either member, the database must be empty. */
interface RetireCondition {
  /** What the Worker must still report as `expects`: the id of the backup with all the mails, or `any_…` if lost. */
  backup?: string;
  /** The user has chosen to give its mails up. */
  force?: true;
}
const IF_STILL_EMPTY: RetireCondition = {};
const UNCONDITIONALLY: RetireCondition = { force: true };

/**
 * What `deploy` has found out. `running.databaseReport` is the deployed Worker's report on the old database.
 * `environment` comes from wrangler.toml, and `turso` describes the new database if it is hosted at Turso.
 */
type DatabaseChange = Facts & { running: WorkerVersion };

/**
 * Compares two databases: that of `running`, and the one in wrangler.toml (`environment`), which is the target. `turso`
 * describes the target if that is at Turso; otherwise the target is a Durable Object.
 *
 * `running` is normally the deployed version of the Worker. But if somebody moved the mails and then rolled the Worker
 * back, it is the newer version, whose database has the mails, and `isRolledBack` is set.
 */
export function planDatabase(facts: Facts): DatabasePlan {
  const { environment, running, abandonFlag, turso } = facts;
  checkFollowsMove(facts);
  checkSchemaFits(facts);
  if (abandonFlag === 'await-backup' && mayBeInUse(facts))
    throw new Failure(
      '--await-backup is for a database that is destroyed, and this one may be in use. Nothing was uploaded. Run the command without it.',
    );
  // An earlier `deploy` has retired the old database, but its upload was interrupted or rolled back. That move is
  // finished first, whatever the flags say and whichever release runs: the old database has recorded the upload's epoch
  // and start condition (`awaited`), so the upload is repeated with them.
  const recordedMove = running?.databaseReport?.move;
  if (recordedMove) return { epoch: recordedMove.epoch, startCondition: recordedMove.awaited ?? undefined };
  if (abandonFlag) {
    const plan = freshStart(facts, abandonFlag === 'leave-mails' ? NO_BACKUP : ANY_BACKUP);
    return { ...plan, retireCondition: canRetire(facts) ? UNCONDITIONALLY : undefined };
  }
  if (!running) {
    // This is the first deployment, or somebody has deleted the Worker, and its Durable Object with it. But if the
    // mails are still at Turso, nothing was lost.
    const sign = !isTargetInUse(facts) && findSignOfDeletion(facts);
    if (!sign) return { epoch: 0 };
    return recoverFromLoss(facts, `Cloudflare has no Worker ${environment.workerName}, although ${sign}`);
  }
  if (running.database !== environment.database) return planMove({ ...facts, running });
  if (turso && !turso.createdAt) return recoverFromLoss(facts, `${environment.database} no longer has its tables`);
  // This is an ordinary update. It may come between a move and its restore, so the new version awaits the same backup
  // as the running one, unless the database is known to be open.
  const startCondition = isOpen(running) ? undefined : running.vars.AWAITED_BACKUP || undefined;
  return { epoch: runningEpoch(facts), startCondition };
}

/**
 * Refuses a wrangler.toml that does not name the database to which the mails were moved. That database may be open, and
 * only a version that uses it can close it. Deploying with another could therefore leave two databases open.
 */
function checkFollowsMove({ environment, running }: Facts): void {
  // After a rollback, `running` is the version with the new database. After an interrupted deployment, it still has the
  // old database, which reports where the mails went.
  const movedTo = running?.isRolledBack ? running.database : running?.databaseReport?.move?.to;
  if (movedTo && movedTo !== environment.database)
    throw new Failure(`The emails were moved to ${movedTo}, and the Worker has an earlier database: it was rolled back, or a deployment was stopped. Nothing was uploaded.
Name ${movedTo} in wrangler.toml, and run \`${environment.deployCommand}\`. To return to the earlier one, put wrangler.toml back after that, and deploy once more.`);
}

/** Refuses a package whose Worker does not fit the schema. A Durable Object would show that only after the upload. */
function checkSchemaFits({ environment, running }: Facts): void {
  const servesFrom = running?.database === environment.database && running.databaseReport?.servesFrom;
  // The schema's version is at least `servesFrom`.
  if (servesFrom && program().isSchemaTooNew(servesFrom, servesFrom))
    throw new Failure(
      `The database needs a release with schema ${servesFrom} or later: install that again, or see "Going back" in docs/upgrades.md. Nothing was uploaded.`,
    );
}

/** Whether the target or the running version's database may be open and have mails. */
function mayBeInUse(facts: Facts): boolean {
  const { environment, running, turso } = facts;
  if (isTargetInUse(facts)) return true;
  if (running?.databaseReport) return ['in_use', 'unknown'].includes(phaseOf(running));
  // Without a report from the Worker, a Durable Object that stays must be assumed to be in use.
  return running?.database === environment.database && !turso;
}

/** Has the new version refuse mail until any backup is restored. */
function recoverFromLoss(facts: Facts, lossEvidence: string): DatabasePlan {
  return { ...freshStart(facts, ANY_BACKUP), lossEvidence };
}

/**
 * When Cloudflare has no Sealpost Worker, tells a first deployment from a Worker that was deleted together with its
 * mails. A deleted Worker leaves its queues and its bucket of attachments behind. There are three outcomes:
 *
 * - A Worker was deleted: returns the sign of that, as a phrase for the user.
 * - This is a first deployment: returns `undefined`.
 * - There is no sign, but the address belongs to another Sealpost or the bucket could not be checked: throws.
 */
function findSignOfDeletion(facts: Facts): string | undefined {
  // `saved` is this machine's record of earlier runs, and `shell` has the command's environment variables.
  const { environment, saved, shell, queues } = facts;
  if (saved.workerUrl) return 'this machine has deployed it before';
  // An interrupted first deployment leaves queues too, but it uploads an empty Worker, the reservation, before them.
  const isResumed = isReservation(facts.bindings);
  // Queues that the user has created look the same as a deleted Worker's, so `deploy` should create them.
  if (!isResumed && queues.length > 0) return 'its queues are there';
  // A new user may create the bucket by hand. So it suggests a deletion only if the user also has KEY_SECRETS, which an
  // earlier deployment would have left them.
  const wouldBucketBeSign = !isResumed && Boolean(shell.KEY_SECRETS ?? saved.keySecrets);
  if (wouldBucketBeSign && facts.hasOwnBucket) return 'its bucket is there';

  if (addressStatus(facts.health) === 'taken')
    throw new Failure(`Another Sealpost responds at PUBLIC_URL, and this one would lack its emails. Nothing was uploaded.
Give ${environment.title} an address of its own. If you have renamed the Worker and its queues, put their names back.
To replace that Sealpost, save its emails with \`npx sealpost backup --close --file mail.db --env ${environment.title}\`, and run \`${environment.deployCommand} --await-backup\`.`);
  if (wouldBucketBeSign && facts.hasOwnBucket === undefined)
    throw new Failure(`Cloudflare did not say whether the bucket exists (${facts.bucketFault}), which would show that a Worker was deleted. Nothing was uploaded; run the command again.
If one was deleted, add --await-backup.`);
  return undefined;
}

/** Tells from a response to `/health` whether a Sealpost runs at that address. After a 502, say, nobody knows. */
export function addressStatus({ status, body, error }: Facts['health']): 'taken' | 'free' | 'unknown' {
  // Sealpost responds with a list of problems, which may be empty, or with an error about its settings.
  if (body.troubles || body.code?.startsWith('setting')) return 'taken';
  return [200, 404].includes(status) || ['ENOTFOUND', 'ERR_INVALID_URL'].includes(error ?? '') ? 'free' : 'unknown';
}

/**
 * Plans a change of database according to the state (phase) that the deployed Worker reports for the old one. If no
 * plan is safe, `refuse` throws.
 */
function planMove(change: DatabaseChange): DatabasePlan {
  const { environment, running } = change;
  if (running.databaseReport && running.name === environment.workerName) checkRelease(change);
  switch (phaseOf(running)) {
    case 'empty':
      // There is nothing to move, so the new version accepts mail at once.
      return { ...freshStart(change, NO_BACKUP), retireCondition: canRetire(change) ? IF_STILL_EMPTY : undefined };
    case 'in_use':
      // A database in use cannot be replaced, but the same Worker may reach it under a new URL. A copy looks the same
      // from here, so `verifiesAddress` has the deployment rule that out first.
      if (!isSameOrCopy(change) || running.name !== environment.workerName) refuse(change);
      return { epoch: runningEpoch(change), verifiesAddress: true };
    // `closed` follows `backup --close`. In the other four phases the old database is itself waiting for a restore,
    // after an unfinished move or a loss.
    case 'closed':
    case 'restoring':
    case 'awaits_move':
    case 'needs_backup':
    case 'conflict':
      return handOver(change);
    // `planDatabase` has dealt with a move that the old database has recorded.
    case 'moved':
    case 'unknown':
      return refuse(change);
  }
}

/** A move uses the deployed Worker's internal routes, so that must be of this package's release. */
function checkRelease({ environment, running, health }: DatabaseChange): void {
  const obstacle = health.body.version
    ? releaseMismatch(environment, health)
    : 'The Worker did not say which release it runs, so run the command again.';
  if (obstacle)
    throw new Failure(
      `wrangler.toml changes the database from ${running.database} to ${environment.database}. Nothing was uploaded.\n${obstacle}`,
    );
}

/**
 * Plans to retire the old database, and decides whether the new one needs a restore.
 *
 * The deployed Worker reports which backup it `expects`. Usually that is the id of the backup with all the mails. But
 * if an earlier database was declared lost, as by `deploy --await-backup`, it is a marker `any_…`: any backup will do.
 *
 * 1. The new database is not known to be in use, as in an ordinary move. It waits for the expected backup.
 * 2. The new database is in use, and a database was declared lost. For example, A was unreachable, the user deployed an
 *    empty B in its place, and A came back before any restore. wrangler.toml now names A again, which needs no restore.
 * 3. The new database is in use, and nothing was lost. The move is refused: a restore would overwrite those mails.
 */
function handOver(change: DatabaseChange): DatabasePlan {
  const backupOrAny = change.running.databaseReport?.expects;
  if (!canRetire(change) || !backupOrAny) return refuse(change);
  const retirementPlan = { epoch: nextEpoch(change), retireCondition: { backup: backupOrAny } };
  if (!isTargetInUse(change)) return { ...retirementPlan, startCondition: backupOrAny };
  const wasDeclaredLost = awaitsAnyBackup(backupOrAny);
  return wasDeclaredLost ? retirementPlan : refuse(change);
}

/**
 * Plans a version that does not take over the old database. With the `prefix` `NO_BACKUP` it accepts mail at once, and
 * with `ANY_BACKUP` only after some backup has been restored.
 */
function freshStart(facts: Facts, prefix: string): DatabasePlan {
  // The suffix is random, because a database never waits for one value twice.
  return { epoch: nextEpoch(facts), startCondition: prefix + randomBytes(12).toString('hex') };
}

export const runningEpoch = ({ running }: Facts): number => Number(running?.vars.DATABASE_EPOCH ?? 0);

const nextEpoch = (facts: Facts): number => Math.max(facts.now, runningEpoch(facts) + 1);

/** Whether the database in wrangler.toml is known to be open and to have mails. Only one at Turso can be read. */
const isTargetInUse = ({ turso }: Facts) => turso?.isOpen && turso.hasMails;

/** Whether both databases were created at the same moment: one database has two addresses, or one is a copy. */
function isSameOrCopy({ running, saved, turso }: Facts): boolean {
  if (!turso?.createdAt) return false;
  // If the Worker does not report when its Turso database was created, this machine's record of it is used.
  const hasRecord = saved.database === running?.database && !running?.usesDurableObject;
  const savedCreatedAt = hasRecord ? saved.databaseCreatedAt : undefined;
  return turso.createdAt === (running?.databaseReport?.createdAt ?? savedCreatedAt);
}

/** Whether the database changes, and the deployed version can retire the old one. */
function canRetire(facts: Facts): boolean {
  const { environment, running } = facts;
  if (running?.database === environment.database || isSameOrCopy(facts)) return false;
  // `move` is an object once the database is retired, and null until then. Only a Worker that reports it can retire one.
  const confirmsNotRetired = running?.databaseReport?.move === null;
  return confirmsNotRetired && running.name === environment.workerName;
}

export const isFirstDeployment = ({ running, turso }: Facts, { startCondition }: DatabasePlan): boolean =>
  !running && !startCondition && !turso?.hasMails;

/** The variables that an upload adds. The Worker treats an empty one as unset. */
export function variablesOf(
  { environment, cloudflarePlan }: Pick<Facts, 'environment' | 'cloudflarePlan'>,
  { epoch, startCondition = '' }: DatabasePlan,
  id: string,
): Record<string, string> {
  return {
    DEPLOYMENT_ID: id,
    DATABASE_EPOCH: String(epoch),
    AWAITED_BACKUP: startCondition,
    CLOUDFLARE_PLAN: cloudflarePlan ?? '',
    // The Worker puts this into the commands that it advises. `ENVIRONMENT` need not be the name that `--env` takes.
    DEPLOY_TARGET: `--env ${environment.title}`,
  };
}

/** For a user who may have copied the database instead of moving it. `deploy` is the command line to suggest. */
export const copyAdvice = (deploy: string): string =>
  `A copy lacks the latest emails, and would send its waiting ones a second time. Name a new, empty database, and run \`${deploy}\` for the steps of a move.
If only the copy is left, save it with \`turso db export\`, and give that file to \`restore\`: see "A lost database" in docs/backups.md.`;

/** Refuses a change of database that could lose or repeat mails. */
function refuse(change: DatabaseChange): never {
  throw new Failure(explainRefusal(change));
}

/**
 * Names the first obstacle to a change that has already been refused, and the way around it. `environment` is what
 * wrangler.toml asks for, and `running` is the deployed Worker. `databaseReport` is that Worker's description of the
 * old database, and is missing if it did not respond.
 */
function explainRefusal(change: DatabaseChange): string {
  const { environment } = change;
  const { name, database: oldDatabase, databaseReport } = change.running;
  const newDatabase = environment.database;
  const deploy = environment.deployCommand;
  const envFlag = `--env ${environment.title}`;
  const leaveAdvice = `To go on without them, run \`${deploy} --leave-mails\`: waiting emails are then never sent, suppressions are forgotten, and repeated requests are second emails.`;
  if (name !== environment.workerName)
    return `wrangler.toml gives the Worker another name, and its emails are in ${oldDatabase}. Nothing was uploaded.
Put the name back: the provider's events and the links in sent emails lead to it, too.
${leaveAdvice}`;
  // Both databases report the same creation time.
  if (isSameOrCopy(change))
    return `${newDatabase} is ${oldDatabase} under another address, or a copy of it. Nothing was uploaded.
To tell which, the deployed Worker must have its database open, and respond to an admin's token in SEALPOST_OPERATOR_TOKEN.
If the old address is gone, and you are sure that this is no copy, run \`${deploy} --leave-mails\`.
${copyAdvice(deploy)}`;
  const hasOrMayHaveMails = databaseReport ? 'has emails' : 'may have emails';
  const summary = `wrangler.toml changes the database from ${oldDatabase} to ${newDatabase}, and the first ${hasOrMayHaveMails}. Nothing was uploaded.
If you did not mean to move, your wrangler.toml may be older than the deployment.`;
  const mismatch = releaseMismatch(environment, change.health);
  if (!databaseReport)
    return `${summary}
The deployed version did not respond to an admin: set SEALPOST_OPERATOR_TOKEN, or wait a minute if it is new.${mismatch ? `\n${mismatch}` : ''}
If its database is lost, run \`${deploy} --await-backup\`, and restore your newest backup.
${leaveAdvice}`;
  // `expects` names the backup to restore, as it does after `backup --close`. The old database is then ready, so only
  // the new one can be the obstacle.
  const isReadyToMove = Boolean(databaseReport.expects);
  if (isReadyToMove)
    return `${newDatabase} has emails of its own, so no backup can be restored into it. Take a new database. Nothing was uploaded.`;
  // The old database is closed, but no backup is known to have all the mails. For example, another database may have
  // been in use since it was closed.
  if (!isOpen(change.running))
    return `${oldDatabase} is closed, and may lack emails. Restore the newest backup into it before you move. Nothing was uploaded.\n${leaveAdvice}`;
  // The usual case: the old database is still in use, and the move has not begun.
  return `${summary} To move them, run:
  npx sealpost backup --close --file mail.db ${envFlag}
  ${deploy}
  npx sealpost restore --file mail.db ${envFlag}
${leaveAdvice}`;
}
