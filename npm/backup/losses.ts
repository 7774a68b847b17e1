// Describes what restoring a backup would lose. `sealpost restore` prints this before it replaces existing mails. If
// Monday's backup is restored on Tuesday, there are three kinds of loss:
//
// - Mails that were accepted since Monday are dropped, unless they went out or may have. Those lose their content.
// - Mails that were waiting on Monday may have been sent since. Unless the database knows that, they get the status
//   `unknown`, and an operator must give a verdict on each: sent or not.
// - Cancellations since Monday are undone.
//
// `file` is the backup. `state` describes the present database, and `worker.step` queries it. The first row of each
// result holds the column names, and is skipped.
import { counted } from './advice.ts';
import type { BackupFile } from './file.ts';
import { losslessBackupId, type State } from './state.ts';
import type { Cell, Rows, Worker } from './worker.ts';

// The rows of the Worker's lists.
type CanceledMail = [id: string, isPurged: number];
type AcceptedMail = [cursor: number, id: string, isWaiting: number, isKept: number];

export async function losses(worker: Worker, state: State, file: BackupFile): Promise<string> {
  if (lacksNothing(state, file))
    return 'The backup lacks nothing: 0 accepted emails would be dropped, and 0 would become unknown.';
  // Count the backup's mails that may have been sent since, as src/db/queries/backup/doubt_mails.sql does:
  // - dead letters, because an operator may have retried them;
  // - waiting mails (they have a `relay_at`) that are due by now;
  // - waiting mails from the `/emails` API, because the app may have moved them to an earlier time.
  const [maybeSentCount] = file.column(`SELECT count(*) FROM outbox
    WHERE status = 'dead_letter' OR (relay_at IS NOT NULL AND (coalesce(not_before, 0) <= ${Date.now()} OR via_emails))`);
  const unknownNotice = `${counted(Number(maybeSentCount), 'email')} of the backup would become unknown, except those that this database has sent, and sending would be paused.`;
  return [
    await describeDroppedMails(worker, state, file),
    unknownNotice,
    ...(await undoneOperations(worker, state, file)),
  ].join('\n');
}

/** Lists what the restore would undo: cancellations, and purges (bulk cancellations). */
export async function undoneOperations(worker: Worker, state: State, file: BackupFile): Promise<string[]> {
  // An empty or half-restored database has nothing to compare with.
  if (state.phase === 'restoring' || !state.holdsData || lacksNothing(state, file)) return [];
  const mails = await findCanceledMails(worker, file);
  const canceledIds = mails.flatMap(([id, isPurged]) => (isPurged ? [] : [id]));
  const purged = mails.length - canceledIds.length;
  const howToCancel = `The restore undoes ${counted(canceledIds.length, 'cancellation')}. After your verdicts on its unknown emails, run ${worker.commands.command('cancel ID')} for each of:\n  ${canceledIds.join('\n  ')}`;
  return [
    ...(canceledIds.length > 0 ? [howToCancel] : []),
    ...(purged > 0 ? [`The restore brings back ${counted(purged, 'purged email')}.`] : []),
    'The present suppressions and erasures stay.',
  ];
}

/**
 * Whether nothing has happened since this backup. `backup --close` stops the database and marks the file `isFinal`, and
 * the database remembers that backup's id.
 */
export function lacksNothing(state: State, file: BackupFile): boolean {
  const info = file.info();
  return info?.isFinal === true && info.id === losslessBackupId(state);
}

/** Returns each mail that is unfinished in the backup and has been canceled since. */
async function findCanceledMails(worker: Worker, file: BackupFile): Promise<CanceledMail[]> {
  // Neither finished, nor resolved by an operator, nor canceled.
  const unfinishedIds = file.column(
    'SELECT id FROM outbox WHERE settled_at IS NULL AND resolved_at IS NULL AND called_off_at IS NULL',
  );
  const found: CanceledMail[] = [];
  while (unfinishedIds.length > 0) {
    const ids = unfinishedIds.splice(0, worker.batchSize.rows);
    const [, ...rows]: Rows<CanceledMail> = await worker.step('canceled', { ids });
    found.push(...rows);
  }
  return found;
}

/**
 * Counts the mails that the backup lacks, newest first. It stops at a known mail, since the backup has all older ones.
 */
async function describeDroppedMails(worker: Worker, { phase, holdsData }: State, file: BackupFile): Promise<string> {
  if (phase === 'restoring' || !holdsData)
    return 'Emails that were accepted after the backup would be missing; this Worker cannot count them.';
  const missing = { dropped: 0, waiting: 0, kept: 0 };
  for await (const rows of newestMails(worker)) {
    // `value ->> 1` is the id in each row.
    const idsInBackup = new Set(
      file.all('SELECT id FROM outbox WHERE id IN (SELECT value ->> 1 FROM json_each(?))', JSON.stringify(rows)).flat(),
    );
    for (const [, id, isWaiting, isKept] of rows) {
      if (idsInBackup.has(id)) continue;
      missing[isKept ? 'kept' : 'dropped'] += 1;
      if (isWaiting && !isKept) missing.waiting += 1;
    }
    if (idsInBackup.size > 0) break;
  }
  const { dropped, waiting, kept } = missing;
  const stillWaiting = dropped > 0 ? `: ${waiting.toLocaleString('en')} of them still waiting` : '';
  const keys =
    kept > 0
      ? ` The keys of ${counted(kept, 'later email')} that went out or may have would stay, but no content.`
      : '';
  return `${counted(dropped, 'accepted email')} would be dropped${stillWaiting}.${keys}`;
}

/** Reads pages of mails from the Worker until one is empty. The first column is the cursor. */
async function* newestMails(worker: Worker): AsyncGenerator<AcceptedMail[]> {
  for (let after: Cell = null; ; ) {
    const [, ...rows]: Rows<AcceptedMail> = await worker.step('mails', { after });
    yield rows;
    const lastRow = rows.at(-1);
    if (!lastRow) return;
    after = lastRow[0];
  }
}
