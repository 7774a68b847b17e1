// The part of `deploy` that plans which mails the new version of the Worker starts with. It keeps two rules: mails are
// never given up silently, and two databases are never open at once, because both would send the waiting mails. A
// closed database accepts and sends no mail.
//
// Usually the database stays the same, and there is nothing to do. Changing it from A to B in wrangler.toml (say, from
// a Durable Object to the hosted Turso) is a move, and takes three commands:
//
// 1. `backup --close` closes A, and saves it as the backup `bkp_1`.
// 2. `deploy` retires A, which means that no earlier version can reopen it. It then uploads a version with B that
//    refuses mail until it has `bkp_1`.
// 3. `restore` loads `bkp_1`, and opens B.
//
// Without step 1, `deploy` refuses, unless A is empty or a `flag` abandons it: `--leave-mails` starts without its
// mails, and `--await-backup` waits for any backup.
import { randomBytes } from 'node:crypto';
import { ANY_BACKUP, type Phase, phaseOf } from '../backup/state.ts';
import { Failure } from '../lib/say.mjs';
import { isReservation } from './api.ts';
import type { Facts, Running } from './facts.ts';
import { refuse } from './move-refusal.ts';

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
  awaited?: string;
  /**
   * Set if the old database is to be retired before the upload, so that no earlier version can open it again. The
   * Worker first checks that `backup` still has all its mails or, without `backup`, that the database is still empty.
   * `force` skips that check.
   */
  retire?: { backup?: string; force?: true };
  /** Set if only the database's address seems to change. The deployment then begins by ruling out a copy. */
  verifiesAddress?: true;
  /** The evidence that mails were lost, if `deploy` has discovered a loss by itself. */
  loss?: string;
}

/** The facts, and what follows from them about the running version's database and the one in wrangler.toml. */
interface Situation extends Facts {
  /** The running version's `DATABASE_EPOCH`, and the value for a version with another database. */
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
export type DatabaseChange = Situation & { running: Running };

/** Whether a version with this `AWAITED_BACKUP` refuses mail until a restore. */
export const awaitsBackup = (awaited: string | undefined): boolean => awaited?.startsWith(NO_BACKUP) === false;

export const awaitsAnyBackup = (awaited: string | undefined): boolean => awaited?.startsWith(ANY_BACKUP) ?? false;

/** How a change of database is planned, by the phase of the old one. */
const ON_CHANGE: Record<Phase, (change: DatabaseChange) => DatabasePlan> = {
  // There is nothing to back up.
  empty: (change) => ({ ...freshStart(change, NO_BACKUP), retire: change.canRetire ? {} : undefined }),
  // A database in use cannot be replaced, but it may get another address.
  in_use: (change) =>
    change.isSameOrCopy && change.running.name === change.environment.workerName
      ? { epoch: change.epoch, verifiesAddress: true }
      : refuse(change),
  // This is an ordinary move.
  closed: handOver,
  // In these four phases the Worker still waits for a backup, and the wait is passed on.
  restoring: handOver,
  awaits_move: handOver,
  needs_backup: handOver,
  conflict: handOver,
  // It is retired already, but the upload was interrupted or rolled back. Repeat that with the recorded values.
  moved: (change) => {
    const move = change.running.state?.move ?? refuse(change);
    return { epoch: move.epoch, awaited: move.awaited ?? undefined };
  },
  // The Worker did not report its phase.
  unknown: refuse,
};

/** Compares the database of the deployed version (`running`) with the one in wrangler.toml (`environment`). */
export function planDatabase(facts: Facts): DatabasePlan {
  const { environment, running, flag, turso } = facts;
  // `running.state` is the deployed Worker's report, if it responded. `turso` describes the database in wrangler.toml,
  // and is undefined for a Durable Object.
  const situation = situationOf(facts);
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
  if (flag && phase !== 'moved') return abandonDatabase(situation);
  if (!running) return planWithoutWorker(situation);
  if (!keepsDatabase || phase === 'moved') return ON_CHANGE[phase]({ ...situation, running });
  if (turso && !turso.createdAt) return recoverFromLoss(situation, `${environment.database} has lost its tables`);
  // This is an ordinary update. The new version inherits the wait for a backup, unless the database is seen to be open.
  const isOpen = phase === 'empty' || phase === 'in_use';
  return { epoch: situation.epoch, awaited: isOpen ? undefined : running.vars.AWAITED_BACKUP || undefined };
}

function situationOf(facts: Facts): Situation {
  const { environment, running, saved, now, turso } = facts;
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
    canRetire: isOtherDatabase && running?.state?.move === null && running.name === environment.workerName,
  };
}

/** Starts with `NO_BACKUP` or `ANY_BACKUP`. The suffix is random, as a database never waits for one value twice. */
function freshStart({ nextEpoch }: Situation, prefix: string): DatabasePlan {
  return { epoch: nextEpoch, awaited: prefix + randomBytes(12).toString('hex') };
}

/** Starts empty with `--leave-mails`, and waits for any backup with `--await-backup`. */
function abandonDatabase(situation: Situation): DatabasePlan {
  const plan = freshStart(situation, situation.flag === 'leave-mails' ? NO_BACKUP : ANY_BACKUP);
  return { ...plan, retire: situation.canRetire ? { force: true } : undefined };
}

/** Has the new version refuse mail until any backup is restored. */
function recoverFromLoss(situation: Situation, loss: string): DatabasePlan {
  return { ...freshStart(situation, ANY_BACKUP), loss };
}

/** Retires the old database, and has the new one wait for the backup that holds the mails. */
function handOver(change: DatabaseChange): DatabasePlan {
  // `expects` is the id of the backup that closed the database, or `any_…` if its mails were lost.
  const backup = change.running.state?.expects;
  if (!change.canRetire || !backup) return refuse(change);
  const plan = { epoch: change.nextEpoch, retire: { backup } };
  if (!change.isTargetInUse) return { ...plan, awaited: backup };
  // After a loss, a database with mails is the lost one found again, and needs no restore.
  return awaitsAnyBackup(backup) ? plan : refuse(change);
}

/** After a move, wrangler.toml must name the new database: it may be open, and only a version using it can close it. */
function checkFollowsMove({ environment, running }: Facts): void {
  const movedTo = running?.isRolledBack ? running.database : running?.state?.move?.to;
  if (movedTo && movedTo !== environment.database)
    throw new Failure(`The mails were moved to ${movedTo}, and the Worker has an earlier database: it was rolled back, or a deployment was stopped. Nothing was uploaded.
Name ${movedTo} in wrangler.toml, and run \`${environment.deployCommand}\`. To return to the earlier one, put wrangler.toml back after that, and deploy once more.`);
}

/** Distinguishes a first deployment from a deleted Worker, which leaves its queues and bucket behind. */
function planWithoutWorker(situation: Situation): DatabasePlan {
  const { environment, saved, shell, queues } = situation;
  // Mails at Turso outlive their Worker.
  if (situation.isTargetInUse) return { epoch: 0 };
  const planForDeletedWorker = (evidence: string) =>
    recoverFromLoss(situation, `Cloudflare has no Worker ${environment.workerName}, although ${evidence}`);
  if (saved.workerUrl) return planForDeletedWorker('this machine has deployed it before');
  // An interrupted first deployment leaves queues too, but it uploads an empty Worker, the reservation, before them.
  const isResumed =
    isReservation(situation.bindings) || situation.now - Number(saved.firstBegunAt) < FIRST_DEPLOYMENT_MS;
  if (!isResumed && queues.length > 0) return planForDeletedWorker('its queues are there');
  // People also create the bucket beforehand, so it counts only if they bring the secrets of a deployment too.
  const bucketIsEvidence = !isResumed && Boolean(shell.KEY_SECRETS ?? saved.keySecrets);
  if (bucketIsEvidence && situation.hasBucket) return planForDeletedWorker('its bucket is there');
  if (isAddressTaken(situation.health))
    throw new Failure(`Another Sealpost responds at PUBLIC_URL, and this one would lack its mails. Nothing was uploaded.
Give ${environment.title} an address of its own. If you have renamed the Worker and its queues, put their names back.
To replace that Sealpost, save its mails with \`backup --close\`, and run \`${environment.deployCommand} --await-backup\`.`);
  if (bucketIsEvidence && situation.hasBucket === undefined)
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
