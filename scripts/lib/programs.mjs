// @ts-check
// Finds and runs the programs that the build and the tests need, such as cargo and npm, and explains their failures.
import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';
import { isMessage, run as runPlainly } from '../../npm/lib/run.mjs';
import { Failure, seconds } from '../../npm/lib/say.mjs';

/**
 * @typedef {object} StepOptions
 * @property {string} [about] How long the step usually takes, such as '3 min' or '40 s'.
 * @property {(output: string) => string | undefined} [explain] Returns the cause of a failure, if it is a known one.
 * @typedef {StepOptions & Record<string, unknown>} Options The other options are those of the package's `run`.
 */

const CARGO_PROGRESS = /^\s*(Compiling|Checking|Downloading|Downloaded|Updating|Locking|Adding|Fresh|Running) /;

const OFFLINE =
  /Could not resolve host|ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ETIMEDOUT|ENETUNREACH|failed to connect|Connection timed out|network is unreachable|Temporary failure resolving|spurious network error|download of .* failed|error sending request/i;

/** The path of a program on PATH, or undefined. @param {string} program */
export function which(program) {
  for (const folder of (process.env.PATH || '').split(delimiter)) {
    if (!folder) continue;
    const path = join(folder, program);
    try {
      accessSync(path, constants.X_OK);
      return path;
    } catch {
      // Not here; the next folder may have it.
    }
  }
  return undefined;
}

/**
 * Like the package's `run`, but its progress lines also say how long the step usually takes.
 * @param {string} program @param {string[]} args @param {Options} options
 */
export function run(program, args, options = {}) {
  return runPlainly(program, args, {
    ...options,
    formatTime: (/** @type {number} */ ms) => progress(ms, options.about),
  });
}

/**
 * Like `run`, but a code other than 0 is a `Failure` that names the step and ends with the program's output.
 * @param {string} step @param {string} program @param {string[]} args @param {Options} options
 */
export async function mustRun(step, program, args, options = {}) {
  const result = await run(program, args, options);
  if (result.code !== 0) {
    const said = withoutProgress(`${result.stdout}\n${result.stderr}`);
    const reason = options.explain?.(said);
    if (reason) throw new Failure(reason);
    throw new Failure(`${step} failed (${program} ended with ${result.code}).${said ? `\n${said.slice(-4000)}` : ''}`);
  }
  return result;
}

/** Removes cargo's progress lines, which leaves its errors. @param {string} output */
export function withoutProgress(output) {
  const lines = output.split('\n').filter((line) => !isMessage(line) && !CARGO_PROGRESS.test(line));
  return lines.join('\n').trim();
}

/** Whether a program's output means that a registry could not be reached. @param {string} output */
export function looksOffline(output) {
  return OFFLINE.test(output);
}

/**
 * Formats the time so far beside the usual time. A busy machine takes longer, which should not look like a hang.
 * @param {number} ms @param {string} [about]
 */
function progress(ms, about) {
  if (!about) return seconds(ms);
  const [, number, unit] = about.match(/^(\d+) (min|s)$/) ?? [];
  const usual = Number(number) * (unit === 'min' ? 60_000 : 1_000);
  return ms <= usual ? `${seconds(ms)} of about ${about}` : `${seconds(ms)}, usually ${about}: still at work`;
}
