// @ts-check
// Starts child processes that exit with this process, even if it is killed. A later run therefore never has to kill
// leftovers by a recorded process id, which the system may have reused for another program.
import { spawn } from 'node:child_process';

export const isWindows = process.platform === 'win32';

/**
 * A shell script that starts a background watchdog in its process group, and then replaces itself with the program. The
 * watchdog reads the stdin pipe (as descriptor 3), which closes when this process or the program exits. It then kills
 * the whole group.
 */
const WATCHDOG = 'exec 3<&0 </dev/null; ( (read -r _ <&3; kill -s KILL 0) >/dev/null 2>&1 & ); exec "$@" 3<&-';

/**
 * Starts a program whose children end with it. Except on Windows, it leads a process group.
 * @param {string} program
 * @param {string[]} args
 * @param {{ cwd: string, env: NodeJS.ProcessEnv }} options
 */
export function spawnGroup(program, args, options) {
  // Each Node.js puts its children into a job object, and Windows ends them when that Node.js ends.
  if (isWindows) return spawn(program, args, { ...options, windowsHide: true, stdio: ['ignore', 'pipe', 'pipe'] });
  return spawn('/bin/sh', ['-c', WATCHDOG, 'sh', program, ...args], { ...options, detached: true });
}

/**
 * Sends a signal to a process, or with a negative id to a group. Returns whether the target exists and belongs to this
 * user.
 * @param {number} pid
 * @param {NodeJS.Signals | 0} signal 0 only checks that the target exists.
 * @returns {boolean}
 */
export function sendSignal(pid, signal) {
  try {
    return process.kill(pid, signal);
  } catch (error) {
    const { code } = /** @type {NodeJS.ErrnoException} */ (error);
    // macOS also gives EPERM for a group whose processes have ended and are not yet reaped.
    if (code === 'ESRCH' || code === 'EPERM') return false;
    throw error;
  }
}
