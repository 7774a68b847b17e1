// Plans a move: wrangler.toml names the database B, and the deployed version of the Worker (`running`) uses A. The two
// must never be open at once, because both would send the waiting mails. So a move takes three commands:
//
// 1. `backup --close` closes A, and saves it as the backup `bkp_1`.
// 2. `deploy` retires A, which means that no earlier version can reopen it. It then uploads a version with B that
//    refuses mail until it has `bkp_1`. That id is the version's `startCondition`.
// 3. `restore` loads `bkp_1`, and opens B.
//
// Without step 1, `deploy` refuses (`refuse` throws), unless A is empty.
//
// Each version has an `epoch`, a number that grows with each change of database. Retiring A stores the new epoch in it.
// If the Worker is then rolled back, the earlier version finds an epoch above its own, and leaves A closed.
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
  /** The id of a backup that must still have all its mails. */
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
    // `closed` follows step 1. In the other four phases the old database is itself waiting for a restore, after an
    // unfinished move or a loss. The new database then waits for the same backup.
    case 'closed':
    case 'restoring':
    case 'awaits_move':
    case 'needs_backup':
    case 'conflict':
      return handOver(change);
    case 'moved': {
      // Step 2 has retired the old database, but its upload was interrupted or rolled back. The old database has
      // recorded that upload's epoch and start condition (`awaited`), so the upload is repeated with them.
      const recordedMove = running.databaseReport?.move ?? refuse(change);
      return { epoch: recordedMove.epoch, startCondition: recordedMove.awaited ?? undefined };
    }
    case 'unknown':
      return refuse(change);
  }
}

/**
 * Plans to retire the old database. What happens to the new one depends on whether it is in use (open, with mails):
 *
 * - It is not, as in an ordinary move: it waits for the backup.
 * - It is, and the mails were thought lost: it is taken for the lost database, found again, and needs no restore.
 * - It is, and nothing was lost: the move is refused, because the restore would overwrite its mails.
 */
function handOver(change: DatabaseChange): DatabasePlan {
  // This is the id of the backup that holds the mails. If they were lost, it is `any_…`: any backup will do.
  const backup = change.running.databaseReport?.expects;
  if (!canRetire(change) || !backup) return refuse(change);
  const withoutRestore = { epoch: nextEpoch(change), retireCondition: { backup } };
  if (!isTargetInUse(change)) return { ...withoutRestore, startCondition: backup };
  const wereMailsLost = awaitsAnyBackup(backup);
  return wereMailsLost ? withoutRestore : refuse(change);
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
