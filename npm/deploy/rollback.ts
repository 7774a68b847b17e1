// Finds the version of the Worker whose database has the mails, which is the version that `deploy` plans from.
//
// Usually the deployed version is also the newest upload. If the two name different databases, either somebody has
// rolled back after moving the mails (the newest version has them), or somebody has uploaded a branch without deploying
// it (the deployed version has them).
import { Failure } from '../lib/say.mjs';
import type { Facts } from './facts.ts';
import type { WorkerVersion } from './worker-version.ts';

/**
 * Chooses between the deployed version (`running`) and the last upload (`newest`).
 *
 * A closed database, which neither accepts nor sends mail, does not prove a move: `backup --close` alone closes it too
 * (see src/api/backup/phase.rs). If the two versions name different databases, the cases are:
 *
 *   The database of `running`                   `newest` was once deployed   `newest` may be a branch
 *   has_the_mails: open, or never replaced      running                      running
 *   moved: it names its replacement             newest                       running
 *   closed: for an unknown reason               newest                       fails
 *   unknown: it may be open or closed           fails                        fails
 */
export function versionWithMails({ environment, running, newest, health }: Facts): WorkerVersion | undefined {
  if (!running || !newest || newest.database === running.database) return running;
  const status = databaseStatus(running, health);
  if (status === 'has_the_mails') return running;
  const isRolledBack = status !== 'unknown' && wasOnceDeployed(newest, running);
  // A rollback does not undo the Durable Object migrations that Cloudflare has applied, so their tag is kept.
  if (isRolledBack) return { ...newest, migrationTag: running.migrationTag, isRolledBack };
  // The deployed version no longer has the mails, but its report tells the planner where they went.
  if (status === 'moved') return running;
  throw new Failure(`The deployed version has ${running.database}, which is closed or did not respond, and the newest version has ${newest.database}. Nothing was uploaded.
The wrong one would lack mails, or send some a second time. \`${environment.wrangler('deployments list')}\` shows which versions have run.
If the mails were moved and the Worker was rolled back, return to the last version that had them, and name its database in wrangler.toml:
  ${environment.wrangler('versions deploy')}
If they have never left ${running.database}, as after the upload of a branch, name that in wrangler.toml, and make a newer version, which gets no requests:
  ${environment.wrangler('versions upload')}
Then ${environment.deployAgain}.`);
}

function databaseStatus(
  { databaseReport, vars }: WorkerVersion,
  { body }: Facts['health'],
): 'has_the_mails' | 'moved' | 'closed' | 'unknown' {
  if (databaseReport) {
    // `move` names the replacement, or is null if there is none. Workers before 0.5.0 omit it, which proves nothing.
    if (!databaseReport.isClosed || databaseReport.move === null) return 'has_the_mails';
    return databaseReport.move ? 'moved' : 'closed';
  }
  // The report needs an admin's token. Without it, only the problems in the public `/health` are known.
  const isThisVersion = (body.deployment ?? undefined) === vars.DEPLOYMENT_ID;
  if (!isThisVersion || !body.troubles) return 'unknown';
  if (body.troubles.includes('database_closed')) return 'closed';
  return body.troubles.some(mayHideClosedDatabase) ? 'unknown' : 'has_the_mails';
}

/** With a failing database or invalid settings, `/health` may be unable to see that the database is closed. */
const mayHideClosedDatabase = (trouble: string): boolean =>
  /^(database_|setting)/.test(trouble) && !trouble.startsWith('database_full');

function wasOnceDeployed(newest: WorkerVersion, { vars }: WorkerVersion): boolean {
  // Only `deploy` changes these variables, so a new value proves that the newest version was once deployed. Their
  // absence proves nothing: most versions of release 0.4.0 lack them too.
  return ['DEPLOYMENT_ID', 'AWAITED_BACKUP'].some((name) => newest.vars[name] && newest.vars[name] !== vars[name]);
}
