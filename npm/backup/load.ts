// Uploads a backup into the closed database of a Worker, as the last stage of `sealpost restore`. `worker.step(NAME)`
// posts to `/v1/backup/NAME`, with retries.
import { sayPart } from '../lib/say.mjs';
import { counted } from './advice.ts';
import { FREE_BATCH_ROWS_MAX } from './budget.ts';
import { erasedAddresses } from './erasures.ts';
import type { BackupFile } from './file.ts';
import { formatPosition, type Position } from './position.ts';
import type { State } from './state.ts';
import type { Cell, Worker } from './worker.ts';

/** Characters of the texts in one request, unless a single row has more. */
const REQUEST_CHARS_MAX = 500_000;

/**
 * Replaces all rows from `start` on, uploads the attachments and reopens the database. Returns whether the Worker has
 * paused sending.
 */
export async function load(worker: Worker, state: State, file: BackupFile, start: Position): Promise<boolean> {
  if (start.rows === 0) await clearTables(worker, state);
  const counts = Object.fromEntries(state.tables.map(([table]) => [table, file.count(table)]));
  const total = Object.values(counts).reduce((sum, count) => sum + count, 0);
  const rowsMax = () => Math.min(worker.batchSize.rows, state.dayRows ? FREE_BATCH_ROWS_MAX : Infinity);
  let rowsDone = start.rows;
  let tableStart = 0;
  const positionAfter = (count: number) => formatPosition({ ...start, rows: rowsDone + count });
  for (const [table, count] of Object.entries(counts)) {
    const columns = file.columnNames(table);
    for (const batch of batchesOf(file.rows(table, columns, rowsDone - tableStart), rowsMax)) {
      // `batchSize` shrinks when a request fails, so one batch may take several requests.
      while (batch.length > 0) {
        const inserted = await worker.insert(table, columns, batch, positionAfter);
        batch.splice(0, inserted);
        rowsDone += inserted;
      }
      worker.progress('restore', `${Math.floor((rowsDone * 100) / total)} % of ${counted(total, 'row')}`);
    }
    tableStart += count;
  }
  const settling = {
    // True if the database was closed for this backup, so that the backup lacks no later change.
    isFinal: file.info()?.isFinal ?? false,
    counts,
    sequences: Object.fromEntries(file.all('SELECT name, seq FROM sqlite_sequence')),
    words: await erasedAddresses(worker, file),
  };
  await settle(worker, settling);
  const keys = file.attachmentKeys();
  for (const [index, key] of keys.entries()) {
    if (!(await worker.file('HEAD', key))) await worker.file('PUT', key, file.readFile(key));
    worker.progress('restore', `file ${index + 1} of ${keys.length}`);
  }
  // A scheduled mail may have become due meanwhile, and is then set aside first.
  for (;;) {
    const { isOpen, isPaused = false } = await worker.step<{ isOpen?: true; isPaused?: boolean }>('finish', settling);
    if (isOpen) return isPaused;
  }
}

/**
 * If the backup is outdated, each step puts back a batch of later mails, sets waiting ones aside in the state `unknown`,
 * or repeats an erasure.
 */
async function settle(worker: Worker, settling: object): Promise<void> {
  for (;;) {
    const { isSettled, partlyErased } = await worker.step<{ isSettled?: true; partlyErased?: string | null }>(
      'settle',
      settling,
    );
    if (isSettled) return;
    if (partlyErased)
      sayPart(
        'warning',
        `an erased person is still named in unfinished emails. Once those have ended or have your verdict, run ${worker.commands.command(`forget --recipient-hash ${partlyErased}`)}`,
      );
    worker.progress('restore', 'adding what happened after the backup');
  }
}

async function clearTables(worker: Worker, { tables }: State): Promise<void> {
  // In reverse order, rows are deleted before those that they refer to.
  for (const [table] of tables.toReversed()) {
    while ((await worker.step<{ deleted: number }>('clear', { table })).deleted > 0)
      worker.progress('restore', `emptying ${table}`);
  }
}

/** Groups rows into batches that fit into one request. */
function* batchesOf(rows: Iterable<Cell[]>, rowsMax: () => number): Generator<Cell[][]> {
  let batch: Cell[][] = [];
  let chars = 0;
  for (const row of rows) {
    const rowChars = row.reduce<number>((sum, cell) => sum + (typeof cell === 'string' ? cell.length : 0), 0);
    if (batch.length >= rowsMax() || (batch.length > 0 && chars + rowChars > REQUEST_CHARS_MAX)) {
      yield batch;
      batch = [];
      chars = 0;
    }
    batch.push(row);
    chars += rowChars;
  }
  yield batch;
}
