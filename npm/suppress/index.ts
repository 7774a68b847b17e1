// `sealpost suppress --file`. Each request is one transaction that may be repeated, so after a death the command is run again.
import { readFileSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import { Worker } from '../backup/worker.ts';
import { ask } from '../lib/machine.mjs';
import { Failure, say, WrongArguments } from '../lib/say.mjs';
import { type Entry, type List, readList } from './list.ts';
import type { LeftOut } from './rows.ts';
import { REASONS, type Reason } from './words.ts';

const FILE_BYTES_MAX = 200_000_000;
/** The Worker takes a body of 64 KiB, which also holds the note. */
const ADDRESSES_BYTES_MAX = 56_000;
/** Codes of `crates/command/src/exit.rs`. */
const EXIT = { done: 0, notConfirmed: 4, linesLeftOut: 7 };

type Options = Record<string, string>;

interface Counts {
  families: string[];
  suppressed: number;
  unchanged: number;
}

interface Answer extends Counts {
  lifted: number[];
  invalid: number[];
}

interface Report {
  dryRun: boolean;
  reasons: Partial<Record<Reason, Counts>>;
  repeated: number;
  unit: string;
  lifted: number[];
  leftOut: LeftOut[];
}

const tell = (text: string): boolean => process.stderr.write(`${text}\n`);
const figure = (count: number): string => count.toLocaleString('en');

export async function suppress(options: Options): Promise<number> {
  const { file = '' } = options;
  const list = readList(bytesOf(file), basename(file), options.reason as Reason | undefined);
  const isDryRun = options['dry-run'] === 'true';
  if (!isDryRun && options.yes !== 'true' && !(await isConfirmed(list, options))) {
    tell('sealpost: nothing was changed. Say --yes to do it, or --dry-run to see what it would do.');
    return EXIT.notConfirmed;
  }
  const report = await send(list, options, isDryRun);
  say(options.json === 'true' ? JSON.stringify(report) : shown(report));
  return report.leftOut.length > 0 ? EXIT.linesLeftOut : EXIT.done;
}

function bytesOf(file: string): Buffer {
  try {
    if (statSync(file).size <= FILE_BYTES_MAX) return readFileSync(file);
  } catch (error) {
    throw new WrongArguments(`${file} cannot be read (${(error as NodeJS.ErrnoException).code}).`);
  }
  throw new WrongArguments(`The file has more than ${FILE_BYTES_MAX / 1e6} MB. Split it.`);
}

async function isConfirmed(list: List, options: Options): Promise<boolean> {
  if (!process.stdin.isTTY) return false;
  const answer = await ask(`${shown(await send(list, options, true))}\nDo it? [y/N] `);
  return /^y(es)?$/i.test(answer?.trim() ?? '');
}

async function send({ entries, leftOut, repeated, unit }: List, options: Options, dryRun: boolean): Promise<Report> {
  const { family, note } = options;
  const worker = new Worker(options, (part, text) => tell(`${part} ${text}`));
  const report: Report = { dryRun, reasons: {}, repeated, unit, lifted: [], leftOut: [...leftOut] };
  let done = 0;
  for (const reason of REASONS) {
    const waiting = entries.filter((entry) => entry.reason === reason);
    try {
      while (waiting.length > 0) {
        let addresses: string[] = [];
        const answer = await worker.post<Answer>('suppressions/import', () => {
          addresses = fitting(waiting.slice(0, worker.rowsMax));
          return { addresses, reason, family, note, dryRun };
        });
        add(report, reason, waiting.splice(0, addresses.length), answer);
        done += addresses.length;
        worker.progress(dryRun ? 'checked' : 'imported', `${figure(done)} of ${figure(entries.length)} addresses`);
      }
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      if (error.cause !== 'family_unknown' || family !== undefined)
        throw dryRun || done === 0 ? error : new Failure(`${error.message}\n${figure(done)} addresses are done. Run the command again for the rest.`);
      for (const { at } of waiting) report.leftOut.push({ at, why: 'it is an unsubscription, and no family has unsubscribe = true: import it with --family' });
    }
  }
  report.leftOut.sort((one, other) => one.at - other.at);
  report.lifted.sort((one, other) => one - other);
  return report;
}

/** As many of the first addresses as one request holds. */
function fitting(entries: Entry[]): string[] {
  const addresses = entries.map(({ address }) => address);
  return Buffer.byteLength(JSON.stringify(addresses)) <= ADDRESSES_BYTES_MAX ? addresses : fitting(entries.slice(0, entries.length / 2));
}

function add(report: Report, reason: Reason, sent: Entry[], answer: Answer): void {
  const { suppressed = 0, unchanged = 0 } = report.reasons[reason] ?? {};
  report.reasons[reason] = { families: answer.families, suppressed: suppressed + answer.suppressed, unchanged: unchanged + answer.unchanged };
  for (const [position, { at }] of sent.entries()) {
    if (answer.lifted.includes(position)) report.lifted.push(at);
    if (answer.invalid.includes(position)) report.leftOut.push({ at, why: 'its address is not valid' });
  }
}

function shown({ dryRun, reasons, repeated, unit, lifted, leftOut }: Report): string {
  const counts = Object.entries(reasons).map(([reason, { families, suppressed, unchanged }]) => {
    const all = reason === 'complained' ? 'all but requested families' : 'all mail';
    const stopped = families.includes('*') ? all : families.join(', ');
    return `${reason}: ${figure(suppressed)} ${dryRun ? 'would be ' : ''}suppressed, ${figure(unchanged)} suppressed before; stops ${stopped}`;
  });
  return [
    ...leftOut.map(({ at, why }) => `${unit} ${at} is left out: ${why}`),
    ...lifted.map((at) => `${unit} ${at}: this suppression was lifted in Sealpost, and stays lifted`),
    ...(counts.length > 0 ? counts : ['There is no address to suppress.']),
    `${figure(leftOut.length)} left out, ${figure(lifted.length)} lifted before, ${figure(repeated)} repeated in the file`,
    ...(dryRun ? ['This was a dry run: nothing was changed.'] : []),
  ].join('\n');
}
