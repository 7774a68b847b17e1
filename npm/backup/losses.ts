// Describes what restoring a backup would lose. `sealpost restore` prints this before it replaces existing mails. If
// Monday's backup is restored on Tuesday, there are three kinds of loss:
//
// - Mails that were accepted since Monday are dropped.
// - Mails that were waiting on Monday may have been sent since. They get the status `unknown`, and an operator must
//   give a verdict on each: sent or not.
// - Cancellations and erasures of personal data since Monday are undone.
//
// `file` is the backup. `state` describes the present database, and `worker.step` queries it. The first row of each
// result holds the column names, and is skipped.
import { counted } from './advice.ts';
import type { BackupFile } from './file.ts';
import { losslessBackupId, type State } from './state.ts';
import type { Cell, Rows, Worker } from './worker.ts';

// The rows of the Worker's lists.
type CanceledMail = [id: string, isPurged: number];
type Erasure = [cursor: number, addressHash: string, time: Cell];
type AcceptedMail = [cursor: number, id: string, isWaiting: number];

export async function losses(worker: Worker, state: State, file: BackupFile): Promise<string> {
  if (lacksNothing(state, file))
    return 'The backup lacks nothing: 0 accepted emails would be dropped, and 0 would become unknown.';
  // Count the backup's mails that may have been sent since, as src/db/queries/backup/doubt_mails.sql does:
  // - dead letters, because an operator may have retried them;
  // - waiting mails (they have a `relay_at`) that are due by now;
  // - waiting mails from the `/emails` API, because the app may have moved them to an earlier time.
  const [maybeSentCount] = file.column(`SELECT count(*) FROM outbox
    WHERE status = 'dead_letter' OR (relay_at IS NOT NULL AND (coalesce(not_before, 0) <= ${Date.now()} OR via_emails))`);
  const unknownNotice = `${counted(Number(maybeSentCount), 'email')} of the backup would become unknown, and sending would be paused.`;
  return [
    await describeDroppedMails(worker, state, file),
    unknownNotice,
    ...(await undoneOperations(worker, state, file)),
  ].join('\n');
}

/** Lists what the restore would undo: cancellations, erasures of a person's data, and purges (bulk cancellations). */
export async function undoneOperations(worker: Worker, state: State, file: BackupFile): Promise<string[]> {
  // An empty or half-restored database has nothing to compare with.
  if (state.phase === 'restoring' || !state.holdsData || lacksNothing(state, file)) return [];
  const { command } = worker.commands;
  /** Tells the operator how to repeat an undone operation on its `targets`, which are mail ids or address hashes. */
  const redoAdvice = (operation: string, targets: Cell[], redoCommand: string): string[] =>
    targets.length > 0
      ? [
          `The restore undoes ${counted(targets.length, operation)}. After your verdicts on its unknown emails, run ${command(redoCommand)} for each of:\n  ${targets.join('\n  ')}`,
        ]
      : [];
  const mails = await findCanceledMails(worker, file);
  const canceledIds = mails.flatMap(([id, isPurged]) => (isPurged ? [] : [id]));
  const purged = mails.length - canceledIds.length;
  return [
    ...redoAdvice('cancellation', canceledIds, 'cancel ID'),
    ...redoAdvice('erasure', await findErasedPeople(worker, file), 'forget --recipient-hash HASH'),
    ...(purged > 0 ? [`The restore brings back ${counted(purged, 'purged email')}.`] : []),
    'The present suppressions stay.',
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

/** Returns the address hashes of the people whose data was erased after the backup. */
async function findErasedPeople(worker: Worker, file: BackupFile): Promise<Cell[]> {
  // A person can be erased both before and after the backup, so an erasure is identified by its hash and its time.
  const erasuresInBackup = new Set(
    file
      .all("SELECT subject, at FROM operator_log WHERE action = 'person_forgotten'")
      .map(([hash, at]) => `${hash},${at}`),
  );
  const hashes = new Set<Cell>();
  for await (const rows of pagesOf<Erasure>(worker, 'erasures', 0)) {
    for (const [, hash, at] of rows) if (!erasuresInBackup.has(`${hash},${at}`)) hashes.add(hash);
  }
  return [...hashes];
}

/**
 * Counts the mails that the backup lacks, newest first. It stops at a known mail, since the backup has all older ones.
 */
async function describeDroppedMails(worker: Worker, { phase, holdsData }: State, file: BackupFile): Promise<string> {
  if (phase === 'restoring' || !holdsData)
    return 'Emails that were accepted after the backup would be missing; this Worker cannot count them.';
  let mails = 0;
  let waiting = 0;
  for await (const rows of pagesOf<AcceptedMail>(worker, 'mails', null)) {
    // `value ->> 1` is the id in each row.
    const idsInBackup = new Set(
      file.all('SELECT id FROM outbox WHERE id IN (SELECT value ->> 1 FROM json_each(?))', JSON.stringify(rows)).flat(),
    );
    const missingMails = rows.filter(([, id]) => !idsInBackup.has(id));
    mails += missingMails.length;
    waiting += missingMails.filter(([, , isWaiting]) => isWaiting).length;
    if (idsInBackup.size > 0) break;
  }
  const cost = `: ${waiting.toLocaleString('en')} of them still waiting, and a repeated request for a sent one would be a second email`;
  return `${counted(mails, 'accepted email')} would be dropped${mails > 0 ? cost : ''}.`;
}

/** Reads a list from the Worker until a page is empty. The first column is the cursor. */
async function* pagesOf<Row extends Erasure | AcceptedMail>(worker: Worker, step: string, after: Cell) {
  for (;;) {
    const [, ...rows]: Rows<Row> = await worker.step(step, { after });
    yield rows;
    const lastRow = rows.at(-1);
    if (!lastRow) return;
    after = lastRow[0];
  }
}
