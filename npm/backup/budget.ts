// Works out the rows of a restore, and whether they fit into a day of Cloudflare's free plan.
//
// A restore and its dry run check this before they close or change anything, and exit with code 3 if it does not fit. A
// backup does the same, and `deploy` makes a similar estimate before a move to another database.
import { Refusal, sayPart } from '../lib/say.mjs';
import { type Commands, counted, paidPlanAdvice } from './advice.ts';
import type { BackupFile } from './file.ts';
import type { DayRows, Phase, RowCount, State } from './state.ts';
import type { Worker } from './worker.ts';

/** The Worker checks the day's rows between requests, so one request must not write many. */
export const FREE_BATCH_ROWS_MAX = 250;

/** What any restore writes, and the share that it adds for its requests and for counting. */
const WRITTEN_FIXED = 500;
const OVERHEAD = 0.02;
/** What it takes to set a waiting mail aside as unknown. */
const WRITTEN_PER_UNFINISHED_MAIL = 10;
/** A mail or key that may outlast the restore is copied, and that copy deleted. See src/db/backup/kept.rs. */
const COPIED_TABLES = ['outbox', 'intent_keys', 'outbox_key_changes', 'outbox_recipients'];
const WRITTEN_PER_COPY = 2;
/** The most that it takes to put back such a row that the backup lacks, with its index entries. */
const WRITTEN_PER_LATER_ROW = 8;
/** Deleting reads the most for each written row. */
const READS_PER_WRITTEN = 6;
/** Except in a move, the backup is added to the present rows of these tables. */
const KEPT_TABLES = ['suppressions', 'suppression_history', 'pauses_behind', 'operator_orders'];

/** The entries in a table's indexes, apart from one that is the table itself. */
function indexEntries(file: BackupFile, table: string): number {
  const indexes = file.all("SELECT sql FROM sqlite_schema WHERE type = 'index' AND tbl_name = ?", table);
  const conditions = indexes.map(([sql]) => /\sWHERE\s(.*)/s.exec(String(sql))?.[1] ?? 'true');
  return conditions.reduce((sum, condition) => sum + file.count(`${table} WHERE ${condition}`), 0);
}

/** The rows that loading the file writes, after its first `rowsDone`. */
export function rowsToLoad(file: BackupFile, { tables, deletesOldMails }: State, rowsDone = 0): number {
  let written = WRITTEN_PER_UNFINISHED_MAIL * file.count("outbox WHERE relay_at IS NOT NULL OR status = 'dead_letter'");
  let rowsSoFar = 0;
  for (const [table] of tables) {
    const rows = file.count(table);
    rowsSoFar += rows;
    const rowsLeft = Math.min(rows, rowsSoFar - rowsDone);
    const deletionIndexes = deletesOldMails && table === 'intent_keys' ? 1 : 0;
    // A restore that goes on does not count the present rows again, and may still have to delete their copies.
    const copies = rowsDone > 0 && COPIED_TABLES.includes(table) ? 1 : 0;
    if (rowsLeft > 0) written += rowsLeft * (1 + deletionIndexes + copies + indexEntries(file, table) / rows);
  }
  return Math.ceil(WRITTEN_FIXED + written * (1 + OVERHEAD));
}

/** The rows that it takes to replace the present ones. Counting reads them too, so it stops at `rowsMax`. */
async function rowsToDelete(worker: Worker, state: State, file: BackupFile, rowsMax: number): Promise<number> {
  const kept = state.awaits ? [] : KEPT_TABLES;
  let rows = 0;
  for (const [table] of state.tables) {
    if (rows >= rowsMax || kept.includes(table)) continue;
    const present = await worker.step<number>('count', { table, limit: rowsMax - rows });
    rows += present;
    if (!state.awaits && COPIED_TABLES.includes(table))
      rows += WRITTEN_PER_COPY * present + WRITTEN_PER_LATER_ROW * Math.max(present - file.count(table), 0);
  }
  return rows;
}

/** Returns the line to print about a restore that writes these rows, or throws if it must not begin. */
export function judgeRestore(written: number, day: DayRows, phase: Phase, commands: Commands): string {
  const need: RowCount = { written, read: written * READS_PER_WRITTEN };
  // Where only a restore can open the database, keeping rows for the day's mail would not help that mail.
  const takesMailOtherwise = ['empty', 'in_use', 'closed'].includes(phase);
  const room = (kind: keyof RowCount) =>
    Math.max(Math.min(day.restoreCeiling[kind] - day.used[kind], takesMailOtherwise ? day.spare[kind] : Infinity), 0);
  const short = (['written', 'read'] as const).find((kind) => need[kind] > room(kind));
  const kind = short ?? 'written';
  const exceedsAnyDay = written > day.restoreCeiling.written;
  const figures = `${exceedsAnyDay ? 'at least' : 'about'} ${counted(need[kind], `${kind} row`)}, and Cloudflare's free plan can spare ${room(kind).toLocaleString('en')} today`;
  if (!short) return `the restore takes ${figures}`;

  const cure = paidPlanAdvice(commands.deploy());
  // After an unfinished restore, the next one is never refused. It stops at 90 % of the day's rows.
  if (phase === 'restoring')
    return `the restore takes ${figures}. There is no way back from an unfinished one, so it gets as far as it can. Run it again after each 00:00 UTC; no email is taken until it ends. ${cure}`;
  const outlook = exceedsAnyDay
    ? 'No day on that plan is enough, and the database takes no email during a restore.'
    : "It may fit on another day: the count starts anew at 00:00 UTC, and rows are kept for the day's email.";
  const waysOut: Partial<Record<Phase, string>> = {
    awaits_move: `To give up the move instead, put wrangler.toml back, and run ${commands.deploy()} and ${commands.command('restore --reopen')}.`,
    needs_backup: 'To start without the backup instead, see "A lost database" in docs/backups.md.',
  };
  throw new Refusal(
    `The restore does not fit: it takes ${figures}. ${outlook}\n${cure} ${waysOut[phase] ?? ''}`.trim(),
  );
}

/** On the free plan, says whether the rest of the restore fits, or refuses it. */
export async function checkBudget(worker: Worker, state: State, file: BackupFile, rowsDone: number): Promise<void> {
  const { dayRows } = state;
  if (!dayRows) return;
  const loaded = rowsToLoad(file, state, rowsDone);
  const deleted =
    rowsDone > 0 ? 0 : await rowsToDelete(worker, state, file, dayRows.restoreCeiling.written + 1 - loaded);
  sayPart('rows', judgeRestore(loaded + deleted, dayRows, state.phase, worker.commands));
}

/** Tells whoever takes a backup that restoring it will need the paid plan, long before that is urgent. */
export function noteRestoreCost(state: State, file: BackupFile): void {
  if (!state.dayRows) return;
  const written = rowsToLoad(file, state);
  if (written > state.dayRows.restoreCeiling.written)
    sayPart(
      'rows',
      `restoring it takes about ${counted(written, 'written row')}, more than a day of the free plan can spare. So a restore or move needs Workers Paid, for $5 a month`,
    );
}
