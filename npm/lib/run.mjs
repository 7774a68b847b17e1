// Runs other programs to their end, and shows that something happens while they run.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { Failure, say, seconds } from './say.mjs';
import { root } from './paths.mjs';

/** How often a long step says that it is still at it. Shorter would be noise, longer would look like a hang. */
const HEARTBEAT_MS = 15_000;

/** How much of a program's output is kept, from its end, unless the caller needs more. */
const OUTPUT_CHARS_MAX = 400_000;

/** The programs that run at this moment, so that whoever is asked to stop can end them. */
const running = new Set();

/** Ends every program that `run` started and that has not ended yet. */
export function endRunning() {
  for (const child of running) child.kill('SIGTERM');
}

/**
 * Runs a program to its end and returns `{ code, stdout, stderr, ms }`; it does not judge the code.
 * `env` is laid over the environment; a value of undefined removes the variable. `timeoutMs` ends the program (code -1).
 * `label` turns on the heartbeat, `formatTime` words its milliseconds so far; `input` goes to the program's input.
 */
export async function run(program, args, options = {}) {
  const { env = {}, cwd = root, label, formatTime = seconds, timeoutMs, input, outputCharsMax = OUTPUT_CHARS_MAX } = options;
  const started = Date.now();
  const child = spawn(program, args, {
    cwd,
    env: overlay(env),
    windowsHide: true,
    stdio: [input === undefined ? 'ignore' : 'pipe', 'pipe', 'pipe'],
  });
  running.add(child);
  child.stdin?.end(input);
  const output = { stdout: '', stderr: '' };
  let last = '';
  for (const name of Object.keys(output)) {
    child[name].setEncoding('utf8').on('data', (text) => {
      output[name] = (output[name] + text).slice(-outputCharsMax);
      last = text.split('\n').findLast((line) => line.trim() && !isMessage(line))?.trim() ?? last;
    });
  }
  const sayProgress = () => {
    const now = last.length > 70 ? `${last.slice(0, 67)}...` : last;
    say(`  ${label}: ${formatTime(Date.now() - started)}${now && ` (${now})`}`);
  };
  const heartbeat = label && setInterval(sayProgress, HEARTBEAT_MS);
  let timedOut = false;
  const limit = timeoutMs && setTimeout(() => {
    timedOut = true;
    child.kill('SIGKILL');
  }, timeoutMs);
  try {
    const [code] = await once(child, 'close');
    return { code: timedOut ? -1 : (code ?? -1), ...output, ms: Date.now() - started };
  } catch (error) {
    throw error.code === 'ENOENT' ? new Failure(`The program "${program}" is not there: install it and try again.`) : error;
  } finally {
    running.delete(child);
    clearInterval(heartbeat);
    clearTimeout(limit);
  }
}

/** Whether a line is one of cargo's messages for programs. */
export const isMessage = (line) => line.startsWith('{"reason":');

/** The environment with changes laid over it, for `spawn`, which leaves out a variable whose value is undefined. */
export function overlay(changes) {
  return { ...process.env, ...changes };
}
