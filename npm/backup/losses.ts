// Describes what restoring a backup would lose. `sealpost restore` prints this before it replaces existing mails. If
// Monday's backup is restored on Tuesday, there are two kinds of loss:
//
// - Mails that were accepted since Monday are dropped. Those that were canceled or may have gone out keep their keys.
// - Mails that were waiting on Monday may have been sent since. Unless the database knows that, they get the status
//   `unknown`, and an operator must give a verdict on each: sent or not.
//
// `file` is the backup. `state` describes the present database, and `worker.step` queries it. The first row of each
// result holds the column names, and is skipped.
import { counted } from './advice.ts';
import type { BackupFile } from './file.ts';
import { losslessBackupId, type State } from './state.ts';
import type { Cell, Rows, Worker } from './worker.ts';

// A row of the Worker's list.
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
  const unknownNotice = `${counted(Number(maybeSentCount), 'email')} of the backup would become unknown, except those that have ended in this database, and sending would be paused.`;
  const kept = state.holdsData ? ['The present cancellations, suppressions, pauses and erasures stay.'] : [];
  return [await describeDroppedMails(worker, state, file), unknownNotice, ...kept].join('\n');
}

/**
 * Whether nothing has happened since this backup. `backup --close` stops the database and marks the file `isFinal`, and
 * the database remembers that backup's id.
 */
function lacksNothing(state: State, file: BackupFile): boolean {
  const info = file.info();
  return info?.isFinal === true && info.id === losslessBackupId(state);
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
  const keys = kept > 0 ? ` The keys of ${counted(kept, 'later email')} would stay, but no content.` : '';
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
