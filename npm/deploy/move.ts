// Plans `deploy`'s part of a move: wrangler.toml names a new database, and the deployed version of the Worker
// (`running`) uses the old one. src/api/backup/phase.rs explains moves and their phases, with an example.
//
// If no plan is safe, `refuse` throws. Otherwise the main parts of the plan are:
//
// - `retireCondition`: what must hold for the old database to be *retired*, so that no earlier version can reopen it.
// - `startCondition`: what must be restored into the new database before the new version accepts mail.
// - `epoch`: a number that grows with each change of database.
import { phaseOf } from '../backup/state.ts';
import type { DatabasePlan } from './database-plan.ts';
import type { Facts } from './facts.ts';
import { refuse } from './move-refusal.ts';
import { awaitsAnyBackup, NO_BACKUP, newStartCondition } from './start-condition.ts';
import type { WorkerVersion } from './worker-version.ts';

/**
 * What `deploy` has found out. `running.databaseReport` is the deployed Worker's report on the old database.
 * `environment` comes from wrangler.toml, and `turso` describes the new database if it is hosted at Turso.
 */
export type DatabaseChange = Facts & { running: WorkerVersion };

/** When the Worker may retire its database. Without either member, the database must be empty. */
export interface RetireCondition {
  /** What the Worker must still report as `expects`: the id of the backup with all the mails, or `any_…` if lost. */
  backup?: string;
  /** The user has chosen to give its mails up. */
  force?: true;
}
const IF_STILL_EMPTY: RetireCondition = {};
export const UNCONDITIONALLY: RetireCondition = { force: true };

/** Plans the next version according to the state (phase) that the deployed Worker reports for the old database. */
export function planMove(change: DatabaseChange): DatabasePlan {
  const { environment, running } = change;
  switch (phaseOf(running.databaseReport)) {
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
    case 'moved': {
      // An earlier `deploy` has retired the old database, but its upload was interrupted or rolled back. The old
      // database has recorded that upload's epoch and start condition (`awaited`), so the upload is repeated with them.
      const recordedMove = running.databaseReport?.move ?? refuse(change);
      return { epoch: recordedMove.epoch, startCondition: recordedMove.awaited ?? undefined };
    }
    case 'unknown':
      return refuse(change);
  }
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
export function freshStart(facts: Facts, prefix: string): DatabasePlan {
  return { epoch: nextEpoch(facts), startCondition: newStartCondition(prefix) };
}

export const runningEpoch = ({ running }: Facts): number => Number(running?.vars.DATABASE_EPOCH ?? 0);

const nextEpoch = (facts: Facts): number => Math.max(facts.now, runningEpoch(facts) + 1);

/** Whether the database in wrangler.toml is known to be open and to have mails. Only one at Turso can be read. */
export const isTargetInUse = ({ turso }: Facts) => turso?.isOpen && turso.hasMails;

/** Whether both databases were created at the same moment: one database has two addresses, or one is a copy. */
export function isSameOrCopy({ running, saved, turso }: Facts): boolean {
  if (!turso?.createdAt) return false;
  // If the Worker does not report when its Turso database was created, this machine's record of it is used.
  const hasRecord = saved.database === running?.database && !running?.usesDurableObject;
  const savedCreatedAt = hasRecord ? saved.databaseCreatedAt : undefined;
  return turso.createdAt === (running?.databaseReport?.createdAt ?? savedCreatedAt);
}

/** Whether the database changes, and the deployed version can retire the old one. */
export function canRetire(facts: Facts): boolean {
  const { environment, running } = facts;
  if (running?.database === environment.database || isSameOrCopy(facts)) return false;
  // `move` is an object once the database is retired, and null until then. It is undefined if the Worker did not
  // respond, or is too old to retire a database.
  const confirmsNotRetired = running?.databaseReport?.move === null;
  return confirmsNotRetired && running.name === environment.workerName;
}
