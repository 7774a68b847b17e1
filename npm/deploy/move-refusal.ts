// The messages with which `deploy` refuses a change of database that could lose or repeat mails.
//
// A safe change is a *move*, which src/api/backup/phase.rs explains. A *closed* database accepts and sends no mail.
import { Failure } from '../lib/say.mjs';
import { type DatabaseChange, isSameOrCopy } from './move.ts';

/** For a user who may have copied the database instead of moving it. `deploy` is the command line to suggest. */
export const copyAdvice = (deploy: string): string =>
  `A copy lacks the latest mails, and would send its waiting ones a second time. Name a new, empty database, and run \`${deploy}\` for the steps of a move.
If only the copy is left, save it with \`turso db export\`, and give that file to \`restore\`: see "A lost database" in docs/backups.md.`;

export function refuse(change: DatabaseChange): never {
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
  const leaveAdvice = `To go on without them, run \`${deploy} --leave-mails\`: waiting mails are then never sent, suppressions are lost, and repeated requests are second mails.`;
  const upgradeAdvice = `A Worker of a release before 0.5.0 must be upgraded before a move: put the present database back, and run \`${deploy}\` first.`;
  if (name !== environment.workerName)
    return `wrangler.toml gives the Worker another name, and its mails are in ${oldDatabase}. Nothing was uploaded.
Put the name back: the provider's events and the links in sent mails lead to it, too.
${leaveAdvice}`;
  // Both databases report the same creation time.
  if (isSameOrCopy(change))
    return `${newDatabase} is ${oldDatabase} under another address, or a copy of it. Nothing was uploaded.
To tell which, the deployed Worker must have its database open, and respond to an admin's token in SEALPOST_OPERATOR_TOKEN.
If the old address is gone, and you are sure that this is no copy, run \`${deploy} --leave-mails\`.
${copyAdvice(deploy)}`;
  const hasOrMayHaveMails = databaseReport ? 'has mails' : 'may have mails';
  const summary = `wrangler.toml changes the database from ${oldDatabase} to ${newDatabase}, and the first ${hasOrMayHaveMails}. Nothing was uploaded.
If you did not mean to move, your wrangler.toml may be older than the deployment.`;
  if (!databaseReport)
    return `${summary}
The deployed version did not respond to an admin: set SEALPOST_OPERATOR_TOKEN, or wait a minute if it is new. ${upgradeAdvice}
If its database is lost, run \`${deploy} --await-backup\`, and restore your newest backup.
${leaveAdvice}`;
  // Releases that support moves always report `move`, if only as null.
  const supportsMoves = databaseReport.move !== undefined;
  if (!supportsMoves) return `${summary}\n${upgradeAdvice}`;
  // `expects` names the backup to restore, as it does after `backup --close`. The old database is then ready, so only
  // the new one can be the obstacle.
  const isReadyToMove = Boolean(databaseReport.expects);
  if (isReadyToMove)
    return `${newDatabase} has mails of its own, so no backup can be restored into it. Take a new database. Nothing was uploaded.`;
  // The old database is closed, but no backup is known to have all the mails. For example, another database may have
  // been in use since it was closed.
  if (databaseReport.isClosed)
    return `${oldDatabase} is closed, and may lack mails. Restore the newest backup into it before you move. Nothing was uploaded.\n${leaveAdvice}`;
  // The usual case: the old database is still in use, and the move has not begun.
  return `${summary} To move them, run:
  npx sealpost backup --close --file mail.db ${envFlag}
  ${deploy}
  npx sealpost restore --file mail.db ${envFlag}
${leaveAdvice}`;
}
