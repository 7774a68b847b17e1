// `sealpost suppressions --file` writes those of a file's addresses that are suppressed, as CSV. Nothing is written
// until all of them are looked up, so an interrupted export leaves no list that seems whole.
import { accessSync, constants, existsSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { requireUnserved } from '../backup/served.ts';
import { Failure, say, WrongArguments } from '../lib/say.mjs';
import { linesWithout, readAddresses } from './addresses.ts';
import { bytesOf, EXIT, formatCount, type Options, postBatch, printNotice, workerFor } from './job.ts';
import { csvOf, type Exported } from './limits.ts';

/** The Worker's response to one batch. Positions are indexes into the batch's addresses. */
interface BatchResponse {
  items: (Omit<Exported, 'address'> & { position: number })[];
  invalid: number[];
}

const codeOf = (error: unknown) => (error as NodeJS.ErrnoException).code;

export async function exportSuppressions(options: Options): Promise<number> {
  const { file = '', output } = options;
  const addresses = readAddresses(bytesOf(file));
  if (addresses.distinct.length === 0)
    throw new WrongArguments('The file has no email address. Export your users again, with their addresses.');
  if (output !== undefined) requireNewFile(output);

  const { items, invalid } = await lookUp(addresses.distinct, options);
  const leftOut = linesWithout(addresses, invalid);
  const checked = addresses.distinct.length - invalid.size;
  const suppressed = new Set(items.map(({ address }) => address)).size;

  if (output !== undefined) save(output, csvOf(items));
  const lines = [
    ...leftOut.map(({ at, why }) => `line ${at} is left out: ${why}`),
    `${formatCount(checked)} checked: ${formatCount(suppressed)} suppressed, ${formatCount(leftOut.length)} left out`,
  ];
  if (options.json === 'true') {
    say(JSON.stringify({ checked, suppressed, leftOut, ...(output === undefined && { items }) }));
  } else if (output === undefined) {
    process.stdout.write(csvOf(items));
    printNotice(lines.join('\n'));
  } else {
    say([...lines, `Saved as ${output}, which has personal data.`].join('\n'));
  }
  return leftOut.length > 0 ? EXIT.linesLeftOut : EXIT.done;
}

async function lookUp(all: string[], options: Options): Promise<{ items: Exported[]; invalid: Set<string> }> {
  const worker = workerFor(options);
  const waiting = [...all];
  const items: Exported[] = [];
  const invalid = new Set<string>();
  while (waiting.length > 0) {
    const { sent, ...response } = await postBatch<string, BatchResponse>(
      worker,
      'suppressions/export',
      waiting,
      (addresses) => ({ addresses }),
      { note: options.note },
    );
    for (const { position, ...item } of response.items) items.push({ address: sent[position] ?? '', ...item });
    for (const position of response.invalid) invalid.add(sent[position] ?? '');
    worker.progress('checked', `${formatCount(all.length - waiting.length)} of ${formatCount(all.length)} addresses`);
  }
  return { items, invalid };
}

function requireNewFile(path: string): void {
  if (path === '' || existsSync(path))
    throw new WrongArguments(`"${path}" is no new file. Give --output another name.`);
  try {
    accessSync(dirname(path), constants.W_OK);
  } catch (error) {
    throw new WrongArguments(`${path} cannot be written (${codeOf(error)}). Give --output a file in another folder.`);
  }
  requireUnserved(path, '--output');
}

/** The file gets its name only when it is whole, in case the disk fills up. */
function save(path: string, text: string): void {
  const partial = `${path}.${process.pid}.incomplete`;
  try {
    writeFileSync(partial, text, { mode: 0o600, flush: true });
    renameSync(partial, path);
  } catch (error) {
    rmSync(partial, { force: true });
    throw new Failure(`${path} cannot be written (${codeOf(error)}), so nothing was saved. Try another folder.`);
  }
}
