// The tests of the database against libSQL's server sqld, where it can be had.
import { join } from 'node:path';
import { countNode } from './gate.mjs';
import { pinnedNode } from '../../npm/lib/paths.mjs';
import { run, withoutProgress } from './programs.mjs';
import { Failure } from '../../npm/lib/say.mjs';

/** How tests/clients/sqld.mjs ends where no real server can be had. */
const UNAVAILABLE = 75;

/** A real server, used by the official client and by the Worker. */
export async function realServer() {
  const { code, stdout, stderr } = await run(pinnedNode, [join('tests', 'clients', 'sqld.mjs')], { label: 'sqld' });
  const output = `${stdout}\n${stderr}`;
  if (code === UNAVAILABLE) return { skipped: stderr.trim().split('\n').at(-1) };
  const counts = countNode(output);
  if (code === 0 && counts.passed > 0) return counts;
  const error = new Failure(`tests/clients/sqld.mjs ended with ${code}\n${withoutProgress(output).slice(-12_000)}`);
  error.counts = { ...counts, failed: counts.failed || 1 };
  throw error;
}
