// `sealpost restore`: replaces a deployment's database with a backup file.
//
// 1. The file is checked: it must be intact, and fit the Worker's schema and secrets.
// 2. If the database is in use, or with `--dry-run`, the command only prints what would be lost. The user must first
//    close such a database with `backup --close`. A closed database accepts no mail.
// 3. The tables are emptied and filled. The database stays closed, so an interrupted restore can be run again.
// 4. The Worker opens the database. Unless the backup is up to date, it pauses sending, because mails that are waiting
//    in the backup may have gone out since.
//
// `worker.step(NAME)` posts to `/v1/backup/NAME`, with retries. `State` is the Worker's report on its database.
import { statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Failure, Refusal, say, sayPart } from '../lib/say.mjs';
import { type Commands, closedAdvice, counted, upgradeFirst } from './advice.ts';
import { BackupFile } from './file.ts';
import { losses, undoneOperations } from './losses.ts';
import { newId, Scratch } from './scratch.ts';
import { checkSecrets } from './secrets.ts';
import { phaseOf, type State } from './state.ts';
import { type Cell, Worker } from './worker.ts';

/** Characters of the texts in one request, unless a single row has more. */
const REQUEST_CHARS_MAX = 500_000;

const stepsAfterDataLoss = ({
  command,
}: Commands): string => `The database lacks whatever happened after the backup, so sending is paused.
New mails of urgent families go out, unless ${command('pauses')} lists their family or *.
Mails that were accepted since are missing. Stop your apps from repeating those requests, and follow every step of "After a restore" in node_modules/sealpost/docs/backups.md. Otherwise mails are lost or sent twice.
These commands help with some of those steps:
  ${command('unknown')} lists the mails that may have gone out since the backup.
  ${command('resolve --restored --verdict send_again --note restored --dry-run')} counts them. That verdict repeats any that went out.
  ${command("lift-pause '*'")} is the last step.`;

const alternativesToRestore = ({
  command,
}: Commands): string => `A restore is for a lost database. These commands undo a mistake, and lose nothing:
  ${command('retry-dead --scope purged --family FAMILY --dry-run')} for a purge; see "Undo a purge" in node_modules/sealpost/docs/runbook.md.
  ${command('lift-suppression --file FILE --dry-run')} for an import of suppressions.`;

/** Restores the backup in `--file`. With `--reopen`, it instead opens a closed database as it is. */
export async function restore(options: Record<string, string>): Promise<void> {
  const { file: path = '', reopen, 'dry-run': dryRun } = options;
  const worker = new Worker(options);
  const { url, commands } = worker;
  const state = await worker.step<State>('state');
  const { isClosed, holdsData, mayReopen: isIntact, move: replacementDatabase, isInUse: hasOwnMails } = state;

  // If the mails have moved to another database, opening this one too would send some of them twice. A Worker of 0.4.0
  // cannot report a move, so a closed database with data may be the source of one. A database that waits for a backup
  // is the destination, and is safe.
  const cannotReportMove = replacementDatabase === undefined;
  if (cannotReportMove && isClosed && holdsData && !state.awaits) throw new Refusal(upgradeFirst(commands));
  const unchangedNotice = `Nothing was changed.${isClosed ? ` ${closedAdvice(state, commands)}` : ''}`;
  const wouldReopenWithoutMails = reopen === 'true' && isIntact === false;
  // `hasOwnMails`: the Worker refuses mail because it waits for a backup, but that would overwrite live data.
  if (isClosed && (replacementDatabase || hasOwnMails || wouldReopenWithoutMails)) throw new Refusal(unchangedNotice);
  if (reopen === 'true') {
    await worker.step('reopen');
    return sayPart('database', `of ${url} is open again`);
  }

  let file: BackupFile;
  try {
    file = openBackup(path, state);
    checkFits(file, state, options, commands);
  } catch (error) {
    throw new Refusal(`${(error as Error).message}\n${unchangedNotice}`);
  }
  const info = file.info();
  const mails = counted(file.count('outbox'), 'mail');
  const summary = info ? `${mails} of ${info.takenAt}` : mails;

  // Closing stops all mail, so the user is asked to do it only after the file has passed every check.
  const mustClose = phaseOf(state) === 'in_use';
  if (dryRun === 'true' || mustClose) {
    sayPart('restore', `${path} has ${summary}, and fits ${url}`);
    say(await losses(worker, state, file));
    // Whoever replaces an intact database by an outdated backup probably only wants to undo a mistake.
    const isBackupOutdated = state.expects !== info?.id;
    if (mustClose || (holdsData && isIntact && isBackupOutdated)) say(alternativesToRestore(commands));
    const closeAdvice = `The database is in use and holds mails. Only if you mean to replace them at that cost, save them and stop all mail with ${commands.command('backup --close --file present.db')}, and then restore.`;
    const conclusion = mustClose ? `${closeAdvice} ${unchangedNotice}` : unchangedNotice;
    if (dryRun !== 'true') throw new Refusal(conclusion);
    return say(conclusion);
  }

  // Print the cancellations and erasures that the restore undoes. A dry run shows them too, but there may be more by
  // now, and the restore deletes the record of them.
  for (const line of await undoneOperations(worker, state, file)) say(line);
  // Every later request carries this id. A file that `sealpost backup` did not write has none, so it gets a new one.
  worker.backup = info?.id ?? newId();
  await worker.step('begin-restore');
  sayPart('restore', `loading ${summary} into ${url}`);
  const isPaused = await load(worker, state, file).catch(async ({ message }: Error) => {
    throw new Failure(`${message}\n${await adviceAfterFailedLoad(worker)}`);
  });
  sayPart('database', `is open, and has ${mails}`);
  say(
    isPaused ? `\n${stepsAfterDataLoss(commands)}` : 'Nothing has happened since the backup, so waiting mails go on.',
  );
}

async function adviceAfterFailedLoad(worker: Worker): Promise<string> {
  const state = await worker.step<State>('state').catch(() => undefined);
  if (state?.isClosed === false)
    return `The database is open by now. ${worker.commands.command('audit')} shows which backup it has.`;
  if (state?.move) return closedAdvice(state, worker.commands);
  return 'The database stays closed, and takes no mail. Run this command again.';
}

/** Opens and validates the file. If its schema is older than the Worker's, returns a migrated temporary copy. */
function openBackup(path: string, { migrations }: State): BackupFile {
  const refusal = (why: string): Failure => new Failure(`${path} ${why}.`);
  if (!statSync(path, { throwIfNoEntry: false })?.isFile()) throw refusal('is no file');
  let file: BackupFile;
  let appliedMigrations: Cell[][];
  try {
    file = new BackupFile(path);
    appliedMigrations = file.all('SELECT version, sha256 FROM schema_migrations ORDER BY version');
    if (
      String(file.column('PRAGMA quick_check')) !== 'ok' ||
      file.all('PRAGMA foreign_key_check').length > 0 ||
      appliedMigrations.length === 0
    )
      throw new Error();
  } catch {
    throw refusal('is damaged, or no database of Sealpost');
  }
  // `migrations[N]` is the Worker's script for schema version N, and contains its checksum. Versions count from 1.
  if (!appliedMigrations.every(([version, sha256]) => migrations[Number(version)]?.includes(`'${sha256}'`)))
    throw refusal('is of a newer release than the Worker: deploy that release first');
  if (appliedMigrations.length === migrations.length - 1) return file;

  // Only the main file is copied, but an export from Turso may have rows in its write-ahead log.
  file.all('PRAGMA wal_checkpoint');
  const copy = new Scratch(join(tmpdir(), 'sealpost-restore'), path).file;
  for (const script of migrations.slice(appliedMigrations.length + 1)) copy.run(script);
  return copy;
}

/** Fails if the Worker waits for another backup, has other secrets, or lacks a bucket for the attachments. */
function checkFits(
  file: BackupFile,
  state: State,
  options: Record<string, string>,
  { command, deploy }: Commands,
): void {
  const path = options.file;
  const info = file.info();
  if (state.awaits && state.awaits !== info?.id)
    throw new Failure(`${path} is not the backup that closed the former database, so it lacks mails.
If that backup is lost, put wrangler.toml back, run ${deploy()} and ${command('restore --reopen')}, and begin the move again.
If the former database is lost too, see "A lost database" in docs/backups.md.`);
  if (info) checkSecrets(info, state, options);
  else
    sayPart(
      'warning',
      `${path} was not written by sealpost backup, so nothing shows whether it was made with this deployment's secrets`,
    );
  if (attachmentKeys(file).length > 0 && !state.hasFileStore)
    throw new Failure(`${path} has files for R2, and the Worker has no binding FILES. Add it, and run ${deploy()}.`);
}

const attachmentKeys = (file: BackupFile): string[] =>
  file.has('backup_files') ? file.column('SELECT key FROM backup_files').map(String) : [];

/**
 * Replaces all rows, uploads the attachments and reopens the database. Returns whether the Worker has paused sending.
 */
async function load(worker: Worker, { tables }: State, file: BackupFile): Promise<boolean> {
  // In reverse order, rows are deleted before those that they refer to.
  for (const [table] of tables.toReversed()) {
    while ((await worker.step<{ deleted: number }>('clear', { table })).deleted > 0)
      worker.progress('restore', `emptying ${table}`);
  }
  const counts = Object.fromEntries(tables.map(([table]) => [table, file.count(table)]));
  const total = Object.values(counts).reduce((sum, count) => sum + count, 0);
  let rowsDone = 0;
  for (const [table] of tables) {
    const columns = file.columnNames(table);
    for (const batch of batchesOf(file.rows(table, columns), worker)) {
      // `rowsMax` shrinks when a request fails, so one batch may take several requests.
      for (let inserted = 0; inserted < batch.length; )
        inserted += await worker.insert(table, columns, batch.slice(inserted));
      rowsDone += batch.length;
      worker.progress('restore', `${Math.floor((rowsDone * 100) / total)} % of ${counted(total, 'row')}`);
    }
  }
  const keys = attachmentKeys(file);
  for (const [index, key] of keys.entries()) {
    if (!(await worker.file('HEAD', key))) await worker.file('PUT', key, file.readFile(key));
    worker.progress('restore', `file ${index + 1} of ${keys.length}`);
  }
  const finishArguments = {
    // True if the database was closed for this backup, so that the backup lacks no later change.
    isFinal: file.info()?.isFinal ?? false,
    counts,
    sequences: Object.fromEntries(file.all('SELECT name, seq FROM sqlite_sequence')),
  };
  // If the backup is outdated, its waiting mails may have been sent since. Each call sets a batch of them aside in the
  // state `unknown`, for an operator to decide. The last call opens the database.
  for (;;) {
    const { isOpen, isPaused = false } = await worker.step<{ isOpen?: true; isPaused?: boolean }>(
      'finish',
      finishArguments,
    );
    if (isOpen) return isPaused;
    worker.progress('restore', 'setting the waiting mails aside');
  }
}

/** Groups rows into batches that fit into one request. */
function* batchesOf(rows: Iterable<Cell[]>, worker: Worker): Generator<Cell[][]> {
  let batch: Cell[][] = [];
  let chars = 0;
  for (const row of rows) {
    const rowChars = row.reduce<number>((sum, cell) => sum + (typeof cell === 'string' ? cell.length : 0), 0);
    if (batch.length >= worker.rowsMax || (batch.length > 0 && chars + rowChars > REQUEST_CHARS_MAX)) {
      yield batch;
      batch = [];
      chars = 0;
    }
    batch.push(row);
    chars += rowChars;
  }
  yield batch;
}
