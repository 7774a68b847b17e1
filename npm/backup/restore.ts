// `sealpost restore`: replaces a deployment's database with a backup file.
//
// 1. The file is checked: it must be intact, and fit the Worker's schema, its secrets and the day's rows.
// 2. If the database is in use (open, and not empty), or with `--dry-run`, the command only prints what would be lost.
//    The user must first close a database in use with `backup --close`. A closed database accepts no mail.
// 3. The tables are emptied and filled. The database stays closed, so an interrupted restore can go on later. It keeps
//    whatever stops a mail (src/db/backup/kept.rs).
// 4. The Worker opens the database. Unless the backup is up to date, it pauses sending, because mails that are waiting
//    in the backup may have gone out since.
//
// `worker.step(NAME)` posts to `/v1/backup/NAME`, with retries. `State` is the Worker's report on its database.
import { Failure, Refusal, say, sayPart } from '../lib/say.mjs';
import { type Commands, closedAdvice, counted } from './advice.ts';
import { checkBudget } from './budget.ts';
import type { BackupFile } from './file.ts';
import { load } from './load.ts';
import { losses } from './losses.ts';
import { findPosition, type Position } from './position.ts';
import { isClosed, losslessBackupId, needsRestore, type State } from './state.ts';
import { checkFits, openBackup } from './validate.ts';
import { Worker } from './worker.ts';

/** Restores the backup in `--file`. With `--reopen`, it instead opens a closed database as it is. */
export async function restore(options: Record<string, string>): Promise<void> {
  const { file: path = '' } = options;
  const worker = new Worker(options);
  await worker.requireOwnRelease(worker.commands.deploy());
  const state = await worker.step<State>('state');
  refuseIfUnsafeToOpen(worker, state);
  if (options.reopen === 'true') return reopen(worker, state);

  let file: BackupFile;
  let start: Position;
  try {
    file = openBackup(path, state);
    checkFits(file, state, options, worker.commands);
    start = await findPosition(state, file, path);
    await checkBudget(worker, state, file, start.rows);
  } catch (error) {
    throw new Refusal(`${(error as Error).message}\n${unchangedNotice(worker, state)}`);
  }
  const isDryRun = options['dry-run'] === 'true';
  // Closing stops all mail, so the user is asked to do it only after the file has passed every check.
  const mustClose = state.phase === 'in_use';
  if (!isDryRun && !mustClose) return replaceDatabase(worker, state, file, start);

  await printLosses(worker, state, file, path);
  const howToClose = `The database is in use and holds emails. Only if you mean to replace them at that cost, save them and stop all email with ${worker.commands.command('backup --close --file present.db')}, and then restore. `;
  const conclusion = (mustClose ? howToClose : '') + unchangedNotice(worker, state);
  // A dry run has done its job. A real run has restored nothing, so it ends with the same text as an error.
  if (!isDryRun) throw new Refusal(conclusion);
  say(conclusion);
}

/**
 * Both a restore and `--reopen` end by opening the database. This is refused in two phases:
 *
 * - The mails have moved to another database (see src/api/backup/phase.rs), so both databases would send them.
 * - The Worker refuses mail only because it was deployed to await a backup. The database itself was never closed, and
 *   has live data that a restore would overwrite.
 */
function refuseIfUnsafeToOpen(worker: Worker, state: State): void {
  if (state.phase === 'moved' || state.phase === 'conflict') throw new Refusal(unchangedNotice(worker, state));
}

async function reopen(worker: Worker, state: State): Promise<void> {
  if (needsRestore(state)) throw new Refusal(unchangedNotice(worker, state));
  await worker.step('reopen');
  sayPart('database', `of ${worker.url} is open again`);
}

async function printLosses(worker: Worker, state: State, file: BackupFile, path: string): Promise<void> {
  sayPart('restore', `${path} has ${summaryOf(file)}, and fits ${worker.url}`);
  say(await losses(worker, state, file));
  const isDatabaseIntact = state.holdsData && state.phase === 'closed';
  const isBackupOutdated = file.info()?.id !== losslessBackupId(state);
  // Whoever replaces an intact database by an outdated backup probably only wants to undo a mistake.
  if (state.phase === 'in_use' || (isDatabaseIntact && isBackupOutdated)) say(alternativesToRestore(worker.commands));
}

async function replaceDatabase(worker: Worker, state: State, file: BackupFile, start: Position): Promise<void> {
  const { url, commands } = worker;
  const summary = summaryOf(file);
  worker.backup = start.backup;
  const begin = () => worker.step('begin-restore');
  if (start.rows === 0) await begin();
  else sayPart('restore', `going on after ${counted(start.rows, 'row')}`);
  sayPart('restore', `loading ${summary} into ${url}`);
  const isPaused = await load(worker, state, file, start).catch(async ({ message, cause }: Error) => {
    // The stored rows are not the file's. Beginning anew drops the position, so that the next run starts over.
    if (cause === 'restore_incomplete') await begin().catch(() => {});
    throw new Failure(`${message}\n${await adviceAfterFailedLoad(worker)}`);
  });
  sayPart('database', `is open, and has the backup's ${countedMails(file)}`);
  say(
    isPaused ? `\n${stepsAfterDataLoss(commands)}` : 'Nothing has happened since the backup, so waiting emails go on.',
  );
}

async function adviceAfterFailedLoad(worker: Worker): Promise<string> {
  const state = await worker.step<State>('state').catch(() => undefined);
  if (state && !isClosed(state))
    return `The database is open by now. ${worker.commands.command('audit')} shows which backup it has.`;
  if (state?.move) return closedAdvice(state, worker.commands);
  return 'The database stays closed, and takes no email. Run this command again.';
}

const countedMails = (file: BackupFile) => counted(file.count('outbox'), 'email');

function summaryOf(file: BackupFile): string {
  const info = file.info();
  return info ? `${countedMails(file)} of ${info.takenAt}` : countedMails(file);
}

const unchangedNotice = ({ commands }: Worker, state: State) =>
  `Nothing was changed.${isClosed(state) ? ` ${closedAdvice(state, commands)}` : ''}`;

const stepsAfterDataLoss = ({
  command,
}: Commands): string => `The database lacks some or all of what happened after the backup, so sending is paused.
New emails of urgent families go out, unless ${command('status --pauses')} lists their family or *.
Emails that were accepted since are missing, except those that were canceled in this database or may have gone out from it. If another database has sent some, stop your apps from repeating those requests. Follow every step of "After a restore" in node_modules/sealpost/docs/backups.md. Otherwise emails are lost or sent twice.
These commands help with some of those steps:
  ${command('unknown')} lists the emails that may have gone out since the backup.
  ${command('unknown resolve --restored --verdict send_again --note restored --dry-run')} counts them. That verdict repeats any that went out.
  ${command("lift-pause '*'")} is the last step.`;

const alternativesToRestore = ({
  command,
}: Commands): string => `A restore is for a destroyed database. These commands undo a mistake, and lose nothing:
  ${command('retry-dead --scope purged --family FAMILY --dry-run')} for a purge; see "Undo a purge" in node_modules/sealpost/docs/runbook.md.
  ${command('lift-suppression --file FILE --dry-run')} for an import of suppressions.`;
