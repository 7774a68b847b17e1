// `npm run bench`: builds what the bench needs, and runs it (docs/performance.md).
import { spawn } from 'node:child_process';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { ensureNodeModules } from './lib/npm.mjs';
import { buildDir, pinnedNode, programDir, root } from '../npm/lib/paths.mjs';
import { overlay } from '../npm/lib/run.mjs';
import { Failure, main } from '../npm/lib/say.mjs';
import { buildWorker } from './lib/worker-build.mjs';

await main(async () => {
  await ensureNodeModules();
  const words = process.argv.slice(2).flatMap((argument) => argument.split(/[=,]/));
  // Another checkout's Worker still needs this one's local servers.
  if (!words.includes('--build') || !existsSync(programDir)) await (words.includes('--profile') ? buildWithNames() : buildWorker());
  if (words.includes('growth')) await shown('cargo', ['bench', '--locked', '--profile', 'long', '--bench', 'growth']);
  await shown(pinnedNode, ['--disable-warning=ExperimentalWarning', join(root, 'benches', 'main.ts'), ...process.argv.slice(2)]);
});

/** The release build drops the names of functions, so a profile takes the Worker as the compiler leaves it. */
async function buildWithNames() {
  const wasm = join(buildDir, 'index_bg.wasm');
  if (existsSync(wasm) && WebAssembly.Module.customSections(new WebAssembly.Module(readFileSync(wasm)), 'name').length === 0) rmSync(wasm);
  await buildWorker({ small: false });
}

/** Runs a program with this terminal as its own; fails where it does. */
async function shown(program, args) {
  const child = spawn(program, args, { cwd: root, env: overlay({}), stdio: 'inherit' });
  const code = await new Promise((resolve, reject) => {
    child.on('error', reject);
    child.on('close', resolve);
  });
  if (code !== 0) throw new Failure('The bench did not come to its end; the reason is above.');
}
