// The part of `deploy` that plans which mails the new version of the Worker starts with.
//
// Changing the database in wrangler.toml takes three commands, together called a move: `backup --close` saves the old
// database and closes it (it accepts and sends no mail), `deploy` uploads a version that refuses mail until it has that
// backup, and `restore` loads it. The plan keeps two rules: mails are given up only with `--leave-mails`, and two
// databases are never open at once, because both would send the waiting mails.
//
// In `Facts`, `environment` is wrangler.toml, `flag` is `--leave-mails` or `--await-backup` if given, `running` is the
// deployed version, and `saved` is this machine's record of its last deployment. `running.state` is the Worker's report
// on its database, and is missing if it did not respond. The database is a Durable Object, or is hosted at Turso.
import { randomBytes } from 'node:crypto';
import { ANY_BACKUP, type Phase, phaseOf } from '../backup/state.ts';
import { Failure } from '../lib/say.mjs';
import { isReservation } from './api.ts';
import type { Turso } from './database.ts';
import { OBJECT_CLASS } from './environment.ts';
import type { Facts, Running } from './facts.ts';

/** Release 0.5.0 noted an unfinished first deployment as `firstBegunAt` on the machine. It counts for this long. */
const FIRST_DEPLOYMENT_MS = 86_400_000;

/** The prefix of `AWAITED_BACKUP` for a version that starts without the earlier mails, and so needs no restore. */
const NO_BACKUP = 'none_';

export interface DatabasePlan {
  /** The new version's `DATABASE_EPOCH`. It grows with each change of database, so that a rollback is recognised. */
  epoch: number;
  /**
   * The new version's `AWAITED_BACKUP`: the id of the backup to wait for, `any_…` for any backup, or `none_…` for none.
   */
  awaited?: string | undefined;
  /**
   * Set if the old database is to be retired before the upload, so that no earlier version can open it again. The
   * Worker first checks that `backup` still has all its mails or, without `backup`, that the database is still empty.
   * `force` skips that check.
   */
  retire?: { backup?: string; force?: true } | undefined;
  /** Set if only the database's address seems to change. The deployment then begins by ruling out a copy. */
  verifiesAddress?: true;
  /** The evidence that mails were lost, if `deploy` has discovered a loss by itself. */
  loss?: string;
}

/** The facts, and what follows from them about the running version's database and the one in wrangler.toml. */
interface Situation extends Facts {
  epoch: number;
  nextEpoch: number;
  /** The database in wrangler.toml is known to be open and to have mails. */
  isTargetInUse: boolean;
  /** Both databases were created at the same moment: one database has two addresses, or one is a copy. */
  isSameOrCopy: boolean;
  /** The database changes, and the running version can retire the old one. */
  canRetire: boolean;
}

/** A situation in which wrangler.toml names another database than the running version uses. */
type Change = Situation & { running: Running };

/** Whether a version with this `AWAITED_BACKUP` refuses mail until a restore. */
export const awaitsBackup = (awaited: string | undefined): boolean => awaited?.startsWith(NO_BACKUP) === false;

export const awaitsAnyBackup = (awaited: string | undefined): boolean => awaited?.startsWith(ANY_BACKUP) ?? false;

/** How a change of database is planned, by the phase of the old database. */
const ON_CHANGE: Record<Phase, (change: Change) => DatabasePlan> = {
  empty: (change) => ({ ...newEpoch(change, NO_BACKUP), retire: change.canRetire ? {} : undefined }),
  in_use: planAddressChange,
  closed: handOver,
  // An unfinished move or restore may be redirected: the new database then waits for the same backup. In `conflict`,
  // the Worker waits for a backup although its database has mails of its own.
  restoring: handOver,
  awaits_move: handOver,
  needs_backup: handOver,
  conflict: handOver,
  // `moved`: the old database is already retired. `unknown`: the Worker did not report its phase.
  moved: resumeMove,
  unknown: refuse,
};

/** `turso` describes the database in wrangler.toml. A Durable Object cannot be read before the upload. */
export function planDatabase(facts: Facts, turso: Turso | undefined): DatabasePlan {
  const { environment, running, flag } = facts;
  const situation = situationOf(facts, turso);
  const phase = phaseOf(running?.state);
  const keepsDatabase = running?.database === environment.database;
  checkFollowsMove(facts);
  // Without a report from the Worker, a Durable Object that stays must be assumed to be in use.
  const mayBeInUse = situation.isTargetInUse || (running?.state ? phase === 'in_use' : keepsDatabase && !turso);
  if (flag === 'await-backup' && mayBeInUse)
    throw new Failure(
      '--await-backup is for a database that is lost, and this one may be in use. Nothing was uploaded. Run the command without it.',
    );
  // Either flag abandons the old database, unless a move away from it has to be finished first.
  if (flag && phase !== 'moved') {
    const plan = newEpoch(situation, flag === 'leave-mails' ? NO_BACKUP : ANY_BACKUP);
    return { ...plan, retire: situation.canRetire ? { force: true } : undefined };
  }
  if (!running) return planWithoutWorker(situation);
  if (!keepsDatabase || phase === 'moved') return ON_CHANGE[phase]({ ...situation, running });
  if (turso && !turso.createdAt)
    return { ...newEpoch(situation, ANY_BACKUP), loss: `${environment.database} has lost its tables` };
  // The new version inherits the wait for a backup, unless the database is seen to be open.
  const isOpen = phase === 'empty' || phase === 'in_use';
  return { epoch: situation.epoch, awaited: (!isOpen && running.vars.AWAITED_BACKUP) || undefined };
}

function situationOf(facts: Facts, turso: Turso | undefined): Situation {
  const { environment, running, saved, now } = facts;
  const epoch = Number(running?.vars.DATABASE_EPOCH ?? 0);
  // If the Worker does not report when its Turso database was created, this machine's record of it is used.
  const savedCreatedAt = saved.database === running?.database && !running?.isObject && saved.databaseCreatedAt;
  const isSameOrCopy = Boolean(turso?.createdAt) && turso?.createdAt === (running?.state?.createdAt ?? savedCreatedAt);
  const isOtherDatabase = running?.database !== environment.database && !isSameOrCopy;
  return {
    ...facts,
    epoch,
    nextEpoch: Math.max(now, epoch + 1),
    isTargetInUse: Boolean(turso?.isOpen && turso.hasMails),
    isSameOrCopy,
    // `move` is null only if the Worker has responded, supports moves, and has not retired its database already.
    canRetire: isOtherDatabase && running?.state?.move === null && running.name === environment.config.name,
  };
}

/** Plans a fresh start. `awaited` is random, because a database remembers each value that it has already satisfied. */
function newEpoch({ nextEpoch }: Situation, prefix: string): DatabasePlan {
  return { epoch: nextEpoch, awaited: prefix + randomBytes(12).toString('hex') };
}

/** A database in use cannot be replaced, but it may get another address. */
function planAddressChange(change: Change): DatabasePlan {
  const { isSameOrCopy, running, environment, epoch } = change;
  return isSameOrCopy && running.name === environment.config.name ? { epoch, verifiesAddress: true } : refuse(change);
}

/** Retires the old database, and has the new one wait for the backup that holds the mails. */
function handOver(change: Change): DatabasePlan {
  // `expects` is the id of the backup that closed the database, or `any_…` if its mails were lost.
  const backup = change.running.state?.expects;
  if (!change.canRetire || !backup) return refuse(change);
  const plan = { epoch: change.nextEpoch, retire: { backup } };
  if (!change.isTargetInUse) return { ...plan, awaited: backup };
  // After a loss, a database with mails is the lost one found again, and needs no restore.
  return awaitsAnyBackup(backup) ? plan : refuse(change);
}

/** Repeats the upload of a move that was interrupted or rolled back, with the values that the old database recorded. */
function resumeMove(change: Change): DatabasePlan {
  const move = change.running.state?.move ?? refuse(change);
  return { epoch: move.epoch, awaited: move.awaited ?? undefined };
}

/** After a move, wrangler.toml must name the new database: it may be open, and only a version using it can close it. */
function checkFollowsMove({ environment, running }: Facts): void {
  const movedTo = running?.isRolledBack ? running.database : running?.state?.move?.to;
  if (movedTo && movedTo !== environment.database)
    throw new Failure(`The mails were moved to ${movedTo}, and the Worker has an earlier database: it was rolled back, or a deployment was stopped. Nothing was uploaded.
Name ${movedTo} in wrangler.toml, and run \`${environment.command('deploy')}\`. To return to the earlier one, put wrangler.toml back after that, and deploy once more.`);
}

/** Distinguishes a first deployment from a deleted Worker, which leaves its queues and bucket behind. */
function planWithoutWorker(situation: Situation): DatabasePlan {
  const { environment, saved, shell, queues } = situation;
  // Mails at Turso outlive their Worker.
  if (situation.isTargetInUse) return { epoch: 0 };
  // A first deployment begins by uploading an empty Worker, the reservation, which the real one replaces.
  const isResumed =
    isReservation(situation.bindings) || situation.now - Number(saved.firstBegunAt) < FIRST_DEPLOYMENT_MS;
  // People also create the bucket beforehand, so it counts only if they bring the secrets of a deployment too.
  const hasBucket = Boolean(shell.KEY_SECRETS ?? saved.keySecrets) && situation.hasBucket;
  const leftovers = queues.length > 0 ? 'its queues are there' : hasBucket && 'its bucket is there';
  const evidence = saved.workerUrl ? 'this machine has deployed it before' : !isResumed && leftovers;
  if (evidence) {
    const loss = `Cloudflare has no Worker ${environment.config.name}, although ${evidence}`;
    return { ...newEpoch(situation, ANY_BACKUP), loss };
  }
  if (isAddressTaken(situation.health))
    throw new Failure(`Another Sealpost responds at PUBLIC_URL, and this one would lack its mails. Nothing was uploaded.
Give ${environment.title} an address of its own. If you have renamed the Worker and its queues, put their names back.
To replace that Sealpost, save its mails with \`backup --close\`, and run \`${environment.command('deploy')} --await-backup\`.`);
  if (hasBucket === undefined && !isResumed)
    throw new Failure(`Cloudflare did not say whether the bucket exists (${situation.bucketFault}), which would show that a Worker was deleted. Nothing was uploaded; run the command again.
If one was deleted, add --await-backup.`);
  return { epoch: 0 };
}

/** Whether this response to `/health` came from a Sealpost. Undefined if an error may hide one. */
export function isAddressTaken({ status, body, error }: Facts['health']): boolean | undefined {
  // Sealpost responds with a list of problems, which may be empty, or with an error about its settings.
  if (body.troubles || body.code?.startsWith('setting')) return true;
  return [200, 404].includes(status) || ['ENOTFOUND', 'ERR_INVALID_URL'].includes(error ?? '') ? false : undefined;
}

export const copyAdvice = (deploy: string): string =>
  `A copy lacks the latest mails, and would send its waiting ones a second time. Name a new, empty database, and run \`${deploy}\` for the steps of a move.
If only the copy is left, save it with \`turso db export\`, and give that file to \`restore\`: see "A lost database" in docs/backups.md.`;

function refuse(change: Change): never {
  throw new Failure(explainRefusal(change));
}

function explainRefusal({ environment, running: { name, database, state }, isSameOrCopy }: Change): string {
  const deploy = environment.command('deploy');
  const envFlag = `--env ${environment.title}`;
  const leaveAdvice = `To go on without them, run \`${deploy} --leave-mails\`: waiting mails are then never sent, suppressions are lost, and repeated requests are second mails.`;
  const upgradeAdvice = `A Worker of a release before 0.5.0 must be upgraded before a move: put the present database back, and run \`${deploy}\` first.`;
  if (name !== environment.config.name)
    return `wrangler.toml gives the Worker another name, and its mails are in ${database}. Nothing was uploaded.
Put the name back: the provider's events and the links in sent mails lead to it, too.
${leaveAdvice}`;
  if (isSameOrCopy)
    return `${environment.database} is ${database} under another address, or a copy of it. Nothing was uploaded.
To tell which, the deployed Worker must have its database open, and respond to an admin's token in SEALPOST_OPERATOR_TOKEN.
If the old address is gone, and you are sure that this is no copy, run \`${deploy} --leave-mails\`.
${copyAdvice(deploy)}`;
  const what = state ? 'has mails' : 'may have mails';
  const change = `wrangler.toml changes the database from ${database} to ${environment.database}, and the first ${what}. Nothing was uploaded.
If you did not mean to move, your wrangler.toml may be older than the deployment.`;
  if (!state)
    return `${change}
The deployed version did not respond to an admin: set SEALPOST_OPERATOR_TOKEN, or wait a minute if it is new. ${upgradeAdvice}
If its database is lost, run \`${deploy} --await-backup\`, and restore your newest backup.
${leaveAdvice}`;
  if (state.move === undefined) return `${change}\n${upgradeAdvice}`;
  if (state.expects)
    return `${environment.database} has mails of its own, so no backup can be restored into it. Take a new database. Nothing was uploaded.`;
  if (state.isClosed)
    return `${database} is closed, and may lack mails. Restore the newest backup into it before you move. Nothing was uploaded.\n${leaveAdvice}`;
  return `${change} To move them, run:
  npx sealpost backup --close --file mail.db ${envFlag}
  ${deploy}
  npx sealpost restore --file mail.db ${envFlag}
${leaveAdvice}`;
}

/** Refuses a wrangler.toml that deletes or renames the Durable Object's class, unless the mails are safely at Turso. */
export function checkObjectStays(
  { environment, running }: Facts,
  turso: Turso | undefined,
  { awaited }: DatabasePlan,
): void {
  if (!running) return;
  const isTursoReady = turso?.isOpen && (turso.hasMails || !awaitsBackup(awaited));
  if (running.database === environment.database && isTursoReady) return;
  const { migrations = [], exports = {} } = environment.config;
  // Only the migrations after the last applied one will run.
  const steps = migrations.slice(migrations.findIndex(({ tag }) => tag === running.migrationTag) + 1);
  const removedClasses = steps.flatMap(({ deleted_classes: deleted = [], renamed_classes: renamed = [] }) => [
    ...deleted,
    ...renamed.map(({ from }) => from),
  ]);
  if (
    removedClasses.includes(OBJECT_CLASS) ||
    ['deleted', 'renamed', 'transferred'].includes(exports[OBJECT_CLASS]?.state ?? '')
  )
    throw new Failure(`wrangler.toml deletes or renames the class ${OBJECT_CLASS}, and with it the mails of ${environment.title}. Nothing was uploaded.
Remove that entry. It may come back once the mails have been restored into Turso.`);
}
