// `sealpost suppress --file` imports a list of addresses that must not get mail. They go to the Worker in batches. Each
// batch is one idempotent transaction, so after a crash the user simply runs the command again.
import { statSync } from 'node:fs';
import { basename } from 'node:path';
import type { Worker } from '../backup/worker.ts';
import { WrongArguments } from '../lib/say.mjs';
import { shellWord } from '../lib/shell.mjs';
import { change, importIdOf, type Outcome } from './change.ts';
import { bytesOf, EXIT, formatCount, hasCode, type Options, postBatch, withResumeAdvice, workerFor } from './job.ts';
import { ALL_FAMILIES, endOfPassingBounce, WITH_UNSUBSCRIBE } from './limits.ts';
import { type Entry, type List, readList } from './list.ts';
import type { LeftOut } from './rows.ts';
import { REASONS, type Reason } from './words.ts';

const BOUNCE_HAS_PASSED = 'its reply does not prove that the address is dead, and its seven days have passed';

interface Job {
  list: List;
  /** When the file was saved, in Unix ms. */
  savedAt: number;
  options: Options;
  /** The HTTP client for Sealpost's Worker. Its `commands` formats commands to suggest to the user. */
  worker: Worker;
  /** Stored with each suppression, so that an undo can find it. */
  importId: string;
  dryRun: boolean;
}

/** The entries that can share a request: they differ only in their address, and in the time of their end. */
interface Group {
  reason: Reason;
  family?: string;
  stopsRequested?: true;
  hasEnds: boolean;
  waiting: Entry[];
}

interface Counts {
  /** The families that the suppressions stop, or `*` if they are not tied to a family. */
  families: string[];
  /** How many addresses were newly suppressed. */
  suppressed: number;
  /** How many were suppressed already. */
  unchanged: number;
}

/**
 * The Worker's response to one batch. Its lists have indexes into the batch's addresses. A lifted suppression is one
 * that was removed in Sealpost earlier; an import does not restore it.
 */
interface BatchResponse extends Counts {
  lifted: number[];
  invalid: number[];
  ended?: number[];
}

interface Report {
  dryRun: boolean;
  reasons: Partial<Record<Reason, Counts>>;
  /** How many addresses the file repeats with the same reason. */
  repeated: number;
  /** "line" or "entry": what the positions in `lifted` and `leftOut` count. */
  unit: string;
  lifted: number[];
  leftOut: LeftOut[];
}

export function suppress(options: Options): Promise<number> {
  const { file = '' } = options;
  const list = readList(bytesOf(file), basename(file), options.reason as Reason | undefined);
  const { mtimeMs: savedAt } = statSync(file);
  if (list.doubtfulColumn)
    throw new WrongArguments(
      `The column "${list.doubtfulColumn}" seems to say who subscribes, and Sealpost does not know how to read it. Nothing was changed.\nRename it to "subscribed" if its yes means that a person wants email, to "unsubscribed" if it means the opposite, or to "status" if it has words such as "unsubscribed". If everybody in the file should be suppressed, delete the column.`,
    );
  const job = { list, savedAt, options, worker: workerFor(options), importId: importIdOf(list, options) };
  return change(options, (dryRun) => sendImport({ ...job, dryRun }));
}

function groupsOf(entries: Entry[], savedAt: number): Group[] {
  const byKind = Map.groupBy(
    entries.map((entry): Entry => ({ ...entry, until: entry.until ?? endOfPassingBounce(entry, savedAt) })),
    (entry) => `${entry.reason} ${entry.family} ${entry.stopsRequested} ${!entry.until}`,
  );
  const groups = [...byKind.values()].map((waiting) => {
    const [{ reason, family, stopsRequested, until }] = waiting as [Entry];
    // If an address has several ends, the Worker remembers the last one that it gets, for the undo of another import.
    if (until) waiting.sort((one, other) => Date.parse(one.until ?? '') - Date.parse(other.until ?? ''));
    return { reason, family, stopsRequested, hasEnds: until !== undefined, waiting };
  });
  // Those without a family come first, so that a wrong `--family` is refused before anything is written.
  const rank = ({ reason, family }: Group) => (family ? REASONS.length : 0) + REASONS.indexOf(reason);
  return groups.sort((one, other) => rank(one) - rank(other));
}

/** Takes a batch out of the group, and posts it. */
function sendNextBatch(job: Job, group: Group): Promise<BatchResponse & { sent: Entry[] }> {
  const { worker, options, importId, dryRun } = job;
  const { reason, family = options.family, stopsRequested, hasEnds, waiting } = group;
  const lists = (entries: Entry[]) => ({
    addresses: entries.map(({ address }) => address),
    until: hasEnds ? entries.map(({ until }) => until) : undefined,
  });
  const rest = { reason, family, stopsRequested, note: options.note, importId, dryRun };
  return postBatch<Entry, BatchResponse>(worker, 'suppressions/import', waiting, lists, rest);
}

/** Why the group's entries are left out after this error. Undefined if the error ends the import. */
function whyLeftOut(error: unknown, group: Group, { options }: Job): string | undefined {
  if (!hasCode(error, 'family_unknown')) return undefined;
  if (group.family) return `the Worker has no family ${group.family}: deploy it, or change the line's family`;
  // Without `--family`, an unsubscription applies to the families that allow unsubscribing.
  return options.family === undefined
    ? 'it is an unsubscription, and no family has unsubscribe = true: import it with --family'
    : undefined;
}

async function sendImport(job: Job): Promise<Outcome> {
  const { list, options, worker, dryRun } = job;
  const { entries, leftOut, repeated, unit } = list;
  const report: Report = { dryRun, reasons: {}, repeated, unit, lifted: [], leftOut: [...leftOut] };
  const results: string[] = [];
  let done = 0;
  for (const group of groupsOf(entries, job.savedAt)) {
    let counts: Counts | undefined;
    try {
      while (group.waiting.length > 0) {
        const response = await sendNextBatch(job, group);
        counts = sumOf(counts, response);
        addToReport(report, group.reason, response);
        done += response.sent.length;
        worker.progress(
          dryRun ? 'checked' : 'imported',
          `${formatCount(done)} of ${formatCount(entries.length)} addresses`,
        );
      }
    } catch (error) {
      const why = whyLeftOut(error, group, job);
      if (!why) throw withResumeAdvice(error, done, dryRun);
      for (const { at } of group.waiting) report.leftOut.push({ at, why });
    }
    if (counts) results.push(resultLine(group, counts, dryRun));
  }
  report.leftOut.sort((one, other) => one.at - other.at);
  report.lifted.sort((one, other) => one - other);
  const lines = reportLines(report, results);
  if (options.family !== undefined && entries.some(({ family }) => family))
    lines.push('--family applies only to lines that have no family of their own.');
  if (!dryRun && done > 0) lines.push(`To take it back, keep the file and run ${undoCommand(job)}.`);
  return { report, lines, code: report.leftOut.length > 0 ? EXIT.linesLeftOut : EXIT.done };
}

const sumOf = (before: Counts | undefined, more: Counts): Counts => ({
  families: [...new Set([...(before?.families ?? []), ...more.families])],
  suppressed: (before?.suppressed ?? 0) + more.suppressed,
  unchanged: (before?.unchanged ?? 0) + more.unchanged,
});

function addToReport(report: Report, reason: Reason, response: BatchResponse & { sent: Entry[] }): void {
  report.reasons[reason] = sumOf(report.reasons[reason], response);
  for (const [position, { at, passingSince }] of response.sent.entries()) {
    if (response.invalid.includes(position)) report.leftOut.push({ at, why: 'its address is not valid' });
    else if (response.ended?.includes(position))
      report.leftOut.push({ at, why: passingSince ? BOUNCE_HAS_PASSED : 'its end has passed' });
    else if (response.lifted.includes(position)) report.lifted.push(at);
  }
}

function resultLine(
  { reason, stopsRequested, hasEnds }: Group,
  { families, suppressed, unchanged }: Counts,
  dryRun: boolean,
): string {
  // A complaint does not stop mail that the recipient asks for, such as a sign-in code.
  const all = reason === 'complained' && !stopsRequested ? 'all but requested families' : 'all email';
  const named = families.map((name) => (name === WITH_UNSUBSCRIBE ? 'every family with an unsubscribe link' : name));
  const stopped = `${families.includes(ALL_FAMILIES) ? all : named.join(', ')}${hasEnds ? ', each until its end' : ''}`;
  return `${reason}: ${formatCount(suppressed)} ${dryRun ? 'would be ' : ''}suppressed, ${formatCount(unchanged)} suppressed before; stops ${stopped}`;
}

const reportLines = ({ repeated, unit, lifted, leftOut }: Report, results: string[]): string[] => [
  ...leftOut.map(({ at, why }) => `${unit} ${at} is left out: ${why}`),
  ...lifted.map((at) => `${unit} ${at}: a suppression of this address was lifted in Sealpost, and stays lifted`),
  ...(results.length > 0 ? results : ['There is no address to suppress.']),
  `${formatCount(leftOut.length)} left out, ${formatCount(lifted.length)} lifted before, ${formatCount(repeated)} repeated in the file`,
];

function undoCommand({ options, worker }: Job): string {
  const flags = ['file', 'reason', 'family'].flatMap((name) =>
    options[name] ? [`--${name}`, shellWord(options[name])] : [],
  );
  return worker.commands.command(`lift-suppression ${flags.join(' ')}`);
}
