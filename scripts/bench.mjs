// `npm run bench`: builds what the bench needs, and runs it (docs/performance.md).
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { pinnedNode, root } from '../npm/lib/paths.mjs';
import { overlay } from '../npm/lib/run.mjs';
import { Failure, main } from '../npm/lib/say.mjs';
import { buildWorker } from './lib/worker-build.mjs';

await main(async () => {
  const words = process.argv.slice(2).flatMap((argument) => argument.split(/[=,]/));
  // Another checkout's Worker still needs this one's local servers, and they must be optimised too.
  await buildWorker(words.includes('--profile') ? 'profiling' : 'release');
  if (words.includes('growth')) await shown('cargo', ['bench', '--locked', '--profile', 'long', '--bench', 'growth']);
  await shown(pinnedNode, ['--disable-warning=ExperimentalWarning', join(root, 'benches', 'main.ts'), ...process.argv.slice(2)]);
});

/** Runs a program with this terminal as its own; fails where it does. */
async function shown(program, args) {
  const child = spawn(program, args, { cwd: root, env: overlay({}), stdio: 'inherit' });
  const code = await new Promise((resolve, reject) => {
    child.on('error', reject);
    child.on('close', resolve);
  });
  if (code !== 0) throw new Failure('The bench did not come to its end; the reason is above.');
}
