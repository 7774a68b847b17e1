// `sealpost backup`: copies a deployment's database into a SQLite file, while the deployment goes on sending mail.
//
// 1. The Worker begins to note which rows change.
// 2. All tables are read through the Worker, page by page.
// 3. The rows that changed meanwhile are read again until none is left. The file is then a consistent snapshot.
// 4. With `--close`, the database is closed, so that it accepts no more mail, and step 3 is repeated. The file then
//    lacks nothing, as is needed for a move of the mails to another database.
//
// `worker.step(NAME)` posts to `/v1/backup/NAME`, with retries.
import { setTimeout as sleep } from 'node:timers/promises';
import { Failure, Refusal, say, sayPart, WrongArguments } from '../lib/say.mjs';
import { closedAdvice, counted } from './advice.ts';
import { nextPageRows, ROWS_MAX } from './batch-size.ts';
import { noteRestoreCost } from './budget.ts';
import type { BackupFile } from './file.ts';
import { ignore } from './git.ts';
import { newId, requireNoFile, Scratch } from './scratch.ts';
import { reportSecrets } from './secrets.ts';
import { requireUnserved } from './served.ts';
import { isClosed, isIncomplete, needsRestore, type State, schemaVersionOf } from './state.ts';
import { type Cell, type Rows, Worker } from './worker.ts';

/** Time between two polls of a closed database whose last mails are still being sent. */
const POLL_MS = 250;
/** The backup gives up after this many consecutive reads that bring the backlog of changes to no new low. */
const STALLED_READS_MAX = 200;

/** One page of the rows that have changed since the backup began. */
interface Changes {
  schemaVersion: number;
  /** The cursor for the next page. */
  next: number;
  /** How many changes follow this page. */
  remaining: number;
  /** How many mails are being sent at this moment. */
  claimed: number;
  /** Whether the database is closed, and neither a change nor a send is outstanding. */
  isFinal: boolean;
  /** The tables' AUTOINCREMENT counters, as JSON. */
  sequences: string;
  /** After a header row: the table and the JSON primary key of each changed or deleted row. */
  keys: Rows;
  /** The current values of those rows that still exist. */
  tables: Record<string, Rows>;
}

/** The source of a backup, its report on its database at the start, and the destination. */
interface Copy {
  worker: Worker;
  state: State;
  file: BackupFile;
}

/**
 * Runs the command. What it does depends on the state in which it finds the database:
 *
 * - Open: it is copied, and with `--close` also closed.
 * - Incomplete, because a restore into it is awaited or unfinished: the backup is refused, since it would lack mails.
 * - Former, because a move has replaced it: `--close` is refused, since it cannot begin another move. Otherwise it is
 *   copied, but the command then fails, so that a nightly job does not store the file as the newest backup.
 * - Closed for another reason, such as an earlier `--close`: it is copied, and the user is told how to go on.
 */
export async function backup(options: Record<string, string>): Promise<void> {
  const { file: path = '', secrets } = options;
  const shouldClose = options.close === 'true';
  const worker = new Worker(options);
  if (!/[^/\\]$/.test(path)) throw new WrongArguments('--file needs the name of a file, such as mail.db.');
  requireNoFile(path);
  requireUnserved(path, '--file', { isBackup: true });
  await worker.requireOwnRelease();
  const state = await worker.step<State>('state');
  const adviceIfClosed = isClosed(state) ? closedAdvice(state, worker.commands) : undefined;
  const isFormerDatabase = Boolean(state.move);
  if (isIncomplete(state) || (shouldClose && isFormerDatabase))
    throw new Refusal(`No backup was taken. ${adviceIfClosed}`);

  const file = await saveBackup(worker, state, path, shouldClose);

  const summary = `${counted(file.count('outbox'), 'email')} and ${counted(file.count('backup_files'), 'large file')}`;
  const missingFiles = file.missingFiles().length;
  sayPart('backup', `${path} has ${summary}. It holds personal data: keep it safe.`);
  noteRestoreCost(state, file);
  if (missingFiles > 0) sayPart('warning', `${counted(missingFiles, 'file')} of its emails could not be found in R2`);
  // `secrets` has hashes of this machine's secrets. Report whether they include those that a restore will need.
  if (secrets) reportSecrets(state, secrets);
  if (isFormerDatabase) throw new Refusal(`${path} is of a former database. ${adviceIfClosed}`);
  // Finding the database closed deserves a warning, unless `--close` asks for just that and its data is up to date.
  const isReadyToMove = shouldClose && !needsRestore(state);
  if (adviceIfClosed && !isReadyToMove) sayPart('warning', adviceIfClosed);
  else if (shouldClose)
    say(`\nThe database is closed: apps get 503 until a restore. To move with this backup, name the other database in wrangler.toml and run ${worker.commands.deploy()}.
To stay, run ${worker.commands.command('restore --reopen')}.`);
}

/** Writes the backup to `path`. If it fails or is interrupted after closing the database, the user is told so. */
async function saveBackup(worker: Worker, state: State, path: string, shouldClose: boolean): Promise<BackupFile> {
  const staysClosed = `The database is closed, and takes no email. Run this command again, or ${worker.commands.command('restore --reopen')}.`;
  worker.backup = newId();
  // The copy is built in a temporary file, and saved by way of a `.part` file. Git is told to ignore both names.
  const scratch = new Scratch(path);
  ignore(path);
  ignore(scratch.part, '*.bkp_*.part');
  const { file } = scratch;
  let mayHaveClosed = false;
  const stop = (): never => {
    if (mayHaveClosed) say(`\n${staysClosed}`);
    // 130 is the usual exit code after Ctrl-C.
    process.exit(130);
  };
  process.once('SIGHUP', stop).once('SIGINT', stop).once('SIGTERM', stop);
  let isSaved = false;
  try {
    const close = async () => {
      // The request may take effect even if its response is lost.
      mayHaveClosed = true;
      await worker.step('close');
      sayPart('database', 'is closed');
    };
    await copyDatabase({ worker, state, file }, shouldClose ? close : undefined);
    scratch.save();
    isSaved = true;
  } catch (error) {
    if (!mayHaveClosed) throw error;
    throw new Failure(`${(error as Error).message}\n${staysClosed}`);
  } finally {
    // Until the backup ends, each changed row costs one more written row, also if the command is killed.
    // If this fails, the Worker's scheduled job ends the backup after an hour.
    await worker.step('end', { isSaved }).catch(() => {});
  }
  return file;
}

/** Copies the tables and the attachments in R2. If `close` is given, it is called before the last changes are read. */
async function copyDatabase(copy: Copy, close?: () => Promise<void>): Promise<void> {
  const { worker, state, file } = copy;
  // The two secrets are only hashes, by which a restore checks that its Worker has the same ones.
  const { keySecrets, recipientSecret } = state;
  file.begin(state.migrations);
  const { rowsToRead } = await worker.step<{ rowsToRead: number | null }>('begin');
  if (rowsToRead)
    sayPart('rows', `the backup reads about ${counted(rowsToRead, 'row')}, which the free plan can spare today`);
  sayPart('backup', `reading ${worker.url}`);
  await copyTables(copy);
  // Files and changes are copied before closing too, so that the database is closed as briefly as possible.
  await copyFiles(copy);
  let changes = await copyChanges(copy, 0, ({ remaining }) => remaining === 0);
  if (close) {
    await close();
    changes = await copyChanges(copy, changes.next, ({ isFinal }) => isFinal);
  }
  // The changes may have brought mails with further attachments.
  await copyFiles(copy);
  const info = {
    id: worker.backup,
    takenAt: new Date().toISOString(),
    isFinal: changes.isFinal,
    keySecrets,
    recipientSecret,
  };
  file.finish(info, changes.sequences);
}

async function copyTables({ worker, state, file }: Copy): Promise<void> {
  const { tables } = state;
  // `key` has the names of the table's primary key columns, separated by commas.
  for (const [index, [table, key]] of tables.entries()) {
    let after: Cell[] = [];
    let count = 0;
    let rowsMax = ROWS_MAX;
    while (true) {
      const page: Rows = await worker.page(table, after, rowsMax);
      // The first row holds the column names.
      if (page.length === 1) break;
      file.write(table, page);
      // The next page starts after the primary key of this page's last row.
      after = key.split(',').map((column) => page.at(-1)?.[page[0].indexOf(column)] ?? null);
      count += page.length - 1;
      rowsMax = nextPageRows(rowsMax, page.length - 1);
      worker.progress('backup', `table ${index + 1} of ${tables.length}, ${table}: ${counted(count, 'row')}`);
    }
  }
}

/** Fetches and applies the changes that follow the cursor `after`, until `isLast` accepts a response. */
async function copyChanges(
  { worker, state, file }: Copy,
  after: number,
  isLast: (changes: Changes) => boolean,
): Promise<Changes> {
  let smallestBacklog = Infinity;
  let stalledReads = 0;
  while (stalledReads < STALLED_READS_MAX) {
    const changes = await worker.step<Changes>('changes', { after });
    if (changes.schemaVersion !== schemaVersionOf(state))
      throw new Failure('The database was migrated during the backup. Run the command again.');
    // Delete every changed row from the file, and write back those that still exist.
    for (const [table, key] of state.tables) {
      const keys = changes.keys
        .slice(1)
        .flatMap(([name, values]) => (name === table ? [JSON.parse(String(values))] : []));
      if (keys.length > 0) file.delete(table, key, keys);
      if (changes.tables[table]) file.write(table, changes.tables[table]);
    }
    after = changes.next;
    if (isLast(changes)) return changes;
    const { remaining, claimed } = changes;
    worker.progress(
      'backup',
      remaining > 0
        ? `${counted(remaining, 'change')} to catch up with`
        : `waiting for ${counted(claimed, 'email')} being sent`,
    );
    // With no change left, only sends in progress are awaited, which does not count as a stalled read.
    if (remaining === 0) await sleep(POLL_MS);
    else if (remaining < smallestBacklog) {
      smallestBacklog = remaining;
      stalledReads = 0;
    } else stalledReads += 1;
  }
  throw new Failure(
    'The database changes faster than the backup can read it. Try again at a quieter time, or pause sending meanwhile.',
  );
}

/** Downloads the attachments in R2 that the backup does not have yet. */
async function copyFiles({ worker, state, file }: Copy): Promise<void> {
  const keys = state.hasFileStore ? file.missingFiles() : [];
  for (const [index, key] of keys.entries()) {
    const content = await worker.file('GET', key);
    if (content) file.writeFile(key, content);
    worker.progress('backup', `file ${index + 1} of ${keys.length}`);
  }
}
