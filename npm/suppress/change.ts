// What an import of suppressions and its undo share: the import's id, the dry run, the question, and the output.
import { hash } from 'node:crypto';
import { ask } from '../lib/machine.mjs';
import { say } from '../lib/say.mjs';
import { EXIT, type Options, printNotice } from './job.ts';
import { keyOf, type List } from './list.ts';

/** The length of an import's id. It is short because each imported suppression stores it. */
const ID_CHARS = 16;

/** A command's result: `report` is printed with `--json`, `lines` without it, and `code` is the exit code. */
export interface Outcome {
  report: object;
  lines: string[];
  code: number;
}

/** Hashes the parsed entries, so that the undo finds the import even if the file has been sorted or reformatted. */
export function importIdOf({ entries }: List, { family = '' }: Options): string {
  return hash('sha256', `${family}\n${entries.map(keyOf).sort().join('\n')}`).slice(0, ID_CHARS);
}

/** Runs `send` as a dry run, or for real once that is confirmed. Prints the result, and returns the exit code. */
export async function change(options: Options, send: (dryRun: boolean) => Promise<Outcome>): Promise<number> {
  const dryRun = options['dry-run'] === 'true';
  if (!dryRun && options.yes !== 'true' && !(await isConfirmed(() => send(true)))) {
    printNotice('sealpost: nothing was changed. Say --yes to do it, or --dry-run to see what it would do.');
    return EXIT.notConfirmed;
  }
  const { report, lines, code } = await send(dryRun);
  if (dryRun) lines.push('This was a dry run: nothing was changed.');
  say(options.json === 'true' ? JSON.stringify(report) : lines.join('\n'));
  return code;
}

async function isConfirmed(dryRun: () => Promise<Outcome>): Promise<boolean> {
  if (!process.stdin.isTTY) return false;
  const response = await ask(`${(await dryRun()).lines.join('\n')}\nDo it? [y/N] `);
  return /^y(es)?$/i.test(response?.trim() ?? '');
}
