// `sealpost lift-suppression --file` takes back the import of a file. Each batch of addresses is one idempotent
// transaction, so after a crash the user simply runs the command again.
import { basename } from 'node:path';
import type { Worker } from '../backup/worker.ts';
import { shellWord } from '../lib/shell.mjs';
import { readAddresses } from './addresses.ts';
import { change, importIdOf, type Outcome } from './change.ts';
import { bytesOf, EXIT, formatCount, type Options, postBatch, withResumeAdvice, workerFor } from './job.ts';
import { readList } from './list.ts';
import type { Reason } from './words.ts';

/** How many other imports are named if the file finds none. */
const OTHER_IMPORTS_MAX = 5;

interface Undo {
  importId: string;
  addresses: string[];
}

interface BatchResponse {
  /** For how many addresses the import was reverted. */
  undone?: number;
  /** How many are still suppressed. */
  unchanged: number;
  otherImports?: { importId: string; addresses: number }[];
}

export function undoImport(options: Options): Promise<number> {
  const undo = undoOf(options);
  const worker = workerFor(options);
  return change(options, (dryRun) => sendUndo(undo, worker, options, dryRun));
}

/**
 * A stored import's id follows from the entries that were read then, which may not be those that the file gives now. So
 * the id can be given instead. The undo then covers all addresses of the file, also those that an import leaves out.
 */
function undoOf(options: Options): Undo {
  const { file = '', 'import-id': givenId } = options;
  const bytes = bytesOf(file);
  if (givenId !== undefined) return { importId: givenId, addresses: readAddresses(bytes).distinct };
  const list = readList(bytes, basename(file), options.reason as Reason | undefined);
  const listed = [...new Set(list.entries.map(({ address }) => address))];
  return { importId: importIdOf(list, options), addresses: listed.length > 0 ? listed : readAddresses(bytes).distinct };
}

async function sendUndo(
  { importId, addresses }: Undo,
  worker: Worker,
  options: Options,
  dryRun: boolean,
): Promise<Outcome> {
  const waiting = [...addresses];
  const report = { dryRun, addresses: waiting.length, undone: 0, stillSuppressed: 0 };
  const others = new Map<string, number>();
  // The Worker requires a reason, and ignores it in an undo.
  const rest = { reason: 'manual', note: options.note, importId, undo: true, dryRun };
  try {
    while (waiting.length > 0) {
      const response = await postBatch<string, BatchResponse>(
        worker,
        'suppressions/import',
        waiting,
        (addresses) => ({ addresses }),
        rest,
      );
      report.undone += response.undone ?? 0;
      report.stillSuppressed += response.unchanged;
      for (const other of response.otherImports ?? [])
        others.set(other.importId, (others.get(other.importId) ?? 0) + other.addresses);
      worker.progress(
        'checked',
        `${formatCount(report.addresses - waiting.length)} of ${formatCount(report.addresses)} addresses`,
      );
    }
  } catch (error) {
    throw withResumeAdvice(error, report.undone, dryRun);
  }
  const largest = [...others].sort(([, one], [, other]) => other - one).slice(0, OTHER_IMPORTS_MAX);
  const otherImports = report.undone > 0 ? [] : largest.map(([importId, addresses]) => ({ importId, addresses }));
  const lines = [
    `${formatCount(report.addresses)} in the file: ${formatCount(report.undone)} ${dryRun ? 'would be ' : ''}taken back, ${formatCount(report.stillSuppressed)} still suppressed for another reason`,
    report.undone > 0
      ? `Emails that the import has stopped stay unsent. Find them with ${worker.commands.command('find suppressed')}, and use send-again.`
      : 'No such import was found. If you have not taken it back before, use the file as it was imported, with the same name, --reason and --family.\nAn import without an id, such as a list that was pasted into the dashboard, cannot be taken back: check each address with `explain ADDRESS`, and lift only those that it alone has suppressed.',
    ...otherImports.map(({ importId, addresses }) => {
      const command = `lift-suppression --file ${shellWord(options.file ?? '')} --import-id ${importId}`;
      return `The import ${importId} has ${formatCount(addresses)} of these addresses. If it was of this file, run ${worker.commands.command(command)}.`;
    }),
  ];
  return { report: { ...report, otherImports }, lines, code: EXIT.done };
}
