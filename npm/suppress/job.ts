// What the commands that read a file of addresses share: the file, the requests that carry its addresses, and the
// output.
import { readFileSync, statSync } from 'node:fs';
import { Worker } from '../backup/worker.ts';
import { Failure, WrongArguments } from '../lib/say.mjs';

const FILE_BYTES_MAX = 200_000_000;
/** The Worker accepts a body of 64 KiB, which must also hold the text of `--note`. */
const LISTS_BYTES_MAX = 56_000;
/** Codes of `crates/command/src/exit.rs`. */
export const EXIT = { done: 0, notConfirmed: 4, linesLeftOut: 7 };

export type Options = Record<string, string>;

export const printNotice = (text: string): boolean => process.stderr.write(`${text}\n`);
export const formatCount = (count: number): string => count.toLocaleString('en');
export const hasCode = (error: unknown, code: string) => error instanceof Failure && error.cause === code;

/** The HTTP client for Sealpost's Worker. It prints its progress to standard error. */
export const workerFor = (options: Options) => new Worker(options, (part, text) => printNotice(`${part} ${text}`));

export function bytesOf(file: string): Buffer {
  try {
    if (statSync(file).size <= FILE_BYTES_MAX) return readFileSync(file);
  } catch (error) {
    throw new WrongArguments(`${file} cannot be read (${(error as NodeJS.ErrnoException).code}).`);
  }
  throw new WrongArguments(`The file has more than ${FILE_BYTES_MAX / 1e6} MB. Split it.`);
}

/**
 * Posts as many of the first items as one request holds, and takes them out of `waiting`. `lists` makes the members of
 * the body that grow with the items, and `rest` has the others. The response gets the items as `sent`.
 */
export async function postBatch<Item, Result>(
  worker: Worker,
  path: string,
  waiting: Item[],
  lists: (items: Item[]) => object,
  rest: object,
): Promise<Result & { sent: Item[] }> {
  let items: Item[] = [];
  // The body is built anew for each attempt, because the client lowers `batchSize` after repeated failures.
  const response = await worker.post<Result>(path, () => {
    items = waiting.slice(0, worker.batchSize.rows);
    while (items.length > 1 && Buffer.byteLength(JSON.stringify(lists(items))) > LISTS_BYTES_MAX)
      items = items.slice(0, items.length / 2);
    return { ...lists(items), ...rest };
  });
  // `items` are now those of the attempt that succeeded.
  return { ...response, sent: waiting.splice(0, items.length) };
}

/** Adds to a failure how far the command has come. */
export const withResumeAdvice = (error: unknown, done: number, dryRun: boolean): unknown =>
  error instanceof Failure && !dryRun && done > 0
    ? new Failure(`${error.message}\n${formatCount(done)} addresses are done. Run the command again for the rest.`)
    : error;
