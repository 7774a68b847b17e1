// The part of `deploy` that plans which mails the new version of the Worker starts with. It keeps two rules: mails are
// never given up silently, and two databases are never open at once, because both would send the waiting mails. A
// closed database accepts and sends no mail.
//
// Usually the database stays the same, and there is nothing to do. The other cases are:
//
// - A move: wrangler.toml names another database, and the mails follow in a backup (see src/api/backup/phase.rs).
// - A loss: the database was deleted, so the new version refuses mail until some backup is restored.
// - The user abandons the database (`abandonFlag`): `--leave-mails` starts without its mails, and `--await-backup`
//   declares it lost.
import { ANY_BACKUP, phaseOf } from '../backup/state.ts';
import { Failure } from '../lib/say.mjs';
import { findSignOfDeletion } from './deleted-worker.ts';
import type { Facts } from './facts.ts';
import {
  canRetire,
  freshStart,
  isTargetInUse,
  planMove,
  type RetireCondition,
  runningEpoch,
  UNCONDITIONALLY,
} from './move.ts';
import { NO_BACKUP } from './start-condition.ts';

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
  if (abandonFlag === 'await-backup' && mayBeInUse(facts))
    throw new Failure(
      '--await-backup is for a database that is lost, and this one may be in use. Nothing was uploaded. Run the command without it.',
    );
  const phase = phaseOf(running?.databaseReport);
  // A move that has begun is finished first, whatever the flags say.
  if (running && phase === 'moved') return planMove({ ...facts, running });
  if (abandonFlag) return abandonDatabase(facts);
  if (!running) return planWithoutWorker(facts);
  if (running.database !== environment.database) return planMove({ ...facts, running });
  if (turso && !turso.createdAt) return recoverFromLoss(facts, `${environment.database} has lost its tables`);
  // This is an ordinary update. It may come between a move and its restore, so the new version awaits the same backup
  // as the running one, unless the database is known to be open.
  const isOpen = phase === 'empty' || phase === 'in_use';
  return { epoch: runningEpoch(facts), startCondition: isOpen ? undefined : running.vars.AWAITED_BACKUP || undefined };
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
    throw new Failure(`The mails were moved to ${movedTo}, and the Worker has an earlier database: it was rolled back, or a deployment was stopped. Nothing was uploaded.
Name ${movedTo} in wrangler.toml, and run \`${environment.deployCommand}\`. To return to the earlier one, put wrangler.toml back after that, and deploy once more.`);
}

/** Whether the target or the running version's database may be open and have mails. */
function mayBeInUse(facts: Facts): boolean {
  const { environment, running, turso } = facts;
  if (isTargetInUse(facts)) return true;
  if (running?.databaseReport) return phaseOf(running.databaseReport) === 'in_use';
  // Without a report from the Worker, a Durable Object that stays must be assumed to be in use.
  return running?.database === environment.database && !turso;
}

function abandonDatabase(facts: Facts): DatabasePlan {
  const plan = freshStart(facts, facts.abandonFlag === 'leave-mails' ? NO_BACKUP : ANY_BACKUP);
  return { ...plan, retireCondition: canRetire(facts) ? UNCONDITIONALLY : undefined };
}

/** Cloudflare has no such Worker: either this is the first deployment, or somebody has deleted the Worker. */
function planWithoutWorker(facts: Facts): DatabasePlan {
  // A Durable Object is deleted with its Worker. But if the mails are still at Turso, nothing was lost.
  const sign = isTargetInUse(facts) ? undefined : findSignOfDeletion(facts);
  if (!sign) return { epoch: 0 };
  return recoverFromLoss(facts, `Cloudflare has no Worker ${facts.environment.workerName}, although ${sign}`);
}

/** Has the new version refuse mail until any backup is restored. */
function recoverFromLoss(facts: Facts, lossEvidence: string): DatabasePlan {
  return { ...freshStart(facts, ANY_BACKUP), lossEvidence };
}

export const isFirstDeployment = ({ running, turso }: Facts, { startCondition }: DatabasePlan): boolean =>
  !running && !startCondition && !turso?.hasMails;

/** The variables that an upload adds. The Worker treats an empty one as unset. */
export function variablesOf({ epoch, startCondition = '' }: DatabasePlan, id: string): Record<string, string> {
  return { DEPLOYMENT_ID: id, DATABASE_EPOCH: String(epoch), AWAITED_BACKUP: startCondition };
}
