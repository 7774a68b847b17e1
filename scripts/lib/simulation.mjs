// The simulation's test binary: built with the dependencies of every other test, run with the words of whoever asked.
import { spawn } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../../npm/lib/paths.mjs';
import { nativeTargetDir } from './folders.mjs';
import { looksOffline, mustRun } from './programs.mjs';
import { ensureRust } from './rust.mjs';
import { Failure, sayPart } from '../../npm/lib/say.mjs';

/** Output of cargo's build messages: one line of JSON for each crate. */
const MESSAGES_CHARS_MAX = 50_000_000;

/** What the binary is told: the words as they are; without any, a thousand seeds. */
export function simulationWords(words) {
  return words.length === 0 || words[0].startsWith('--') && words[0] !== '--help' ? ['seeds', ...words] : words;
}

/** Builds the binary where anything changed, as the other tests are built or optimised: `{ program, ms, compiled }`. */
export async function buildSimulation({ optimised = false } = {}) {
  await ensureRust();
  // The database engine is most of the first build.
  const libraries = join(nativeTargetDir, optimised ? 'long' : 'debug', 'deps');
  const first = !existsSync(libraries) || !readdirSync(libraries).some((name) => name.startsWith('librusqlite'));
  if (first) sayPart('build', 'compiling the simulation (about 4 min, most of it the embedded database engine)');
  const args = ['test', '--locked', '--bin', 'simulation', '--no-run', '--message-format=json-render-diagnostics'];
  // Without a test of the main crate, cargo builds that crate another way, and it and the other tests undo each other's build.
  args.push(...(optimised ? ['--profile', 'long'] : ['--test', 'layout']));
  const { stdout, stderr, ms } = await mustRun('cargo test --no-run', 'cargo', args, {
    label: 'cargo build',
    about: first ? '4 min' : optimised ? '3 min' : '30 s',
    outputCharsMax: MESSAGES_CHARS_MAX,
    explain: (said) =>
      looksOffline(said) ? 'The crates registry cannot be reached, and some crates are not on this machine yet: check the network and try again.' : undefined,
  });
  const program = testProgram(stdout);
  if (!program) throw new Failure('cargo built no simulation: is crates/simulation gone from the workspace?');
  return { program, ms, compiled: /^\s*Compiling /m.test(stderr) };
}

/** The executable that cargo's messages name for the test target. */
export function testProgram(messages) {
  const lines = messages.split('\n').filter((line) => line.startsWith('{'));
  const built = lines.map((line) => JSON.parse(line)).filter((message) => message.target?.name === 'simulation' && message.executable);
  return built.at(-1)?.executable;
}

/**
 * Runs the binary with this terminal as its own, and returns its code. It is asked to stop, and says what it did until then.
 */
export function runSimulation(program, words, stop) {
  const child = spawn(program, words, { cwd: root, stdio: 'inherit' });
  stop.promise.then(() => child.kill('SIGTERM'));
  return new Promise((resolve, reject) => {
    child.on('error', reject);
    child.on('close', (code) => resolve(code ?? 1));
  });
}
