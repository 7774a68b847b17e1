// Installs the packed package for the live test and runs its commands, so that Ctrl-C still allows a full clean-up.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { untilAskedToStop } from '../../npm/lib/stop.mjs';
import { NotTried, print, redactSecretsInOutput } from './report.ts';

/** A command is killed after this time. */
const COMMAND_MS_MAX = 600_000;

/** These variables would lead a command to another project or Worker, or give it another deployment's secrets. */
const FOREIGN_VARIABLES = [
  /^(SEALPOST_(?!TEST_|AWS_)|WRANGLER_CI_|WORKERS_CI|CLOUDFLARE_ENV$|DATABASE_)/,
  /^((APP_WEBHOOK|WEBHOOK|KEY)_SECRETS|RECIPIENT_SECRET|RESEND_ACCOUNT_KEY)$/,
];

/** wrangler would copy the token that it prints into its log file. */
const QUIET_ENV = { WRANGLER_WRITE_LOGS: 'false', WRANGLER_SEND_METRICS: 'false', NO_COLOR: '1', FORCE_COLOR: '0' };

const stop = new AbortController();

/** Aborts on Ctrl-C, on SIGTERM, and when the terminal closes. Its reason marks the running trial as "not tried". */
export const stopped: AbortSignal = stop.signal;

export function listenForStop(): void {
  // Ignore write errors, so that the clean-up continues after the terminal has closed.
  process.stdout.removeAllListeners('error').on('error', () => {});
  (untilAskedToStop() as unknown as { promise: Promise<void> }).promise.then(() => {
    stop.abort(new NotTried('interrupted'));
    print('\nStopping. A running command ends first, and then the test removes what it made.');
  });
}

export interface Shell {
  /** The folder with the installed package. It is deleted when this process ends. */
  folder: string;
  /** Returns the standard output. If the command fails, the error has its message. */
  run(program: 'sealpost' | 'wrangler', args: string[], cwd: string): Promise<string>;
}

export async function install(): Promise<Shell> {
  redactSecretsInOutput(process.env);
  print('\nPacking and installing Sealpost. A first build takes some minutes.');
  // Importing this module performs the installation.
  const { command, env, folder } = await import('../package/installed.mjs');
  for (const name of Object.keys(process.env))
    if (FOREIGN_VARIABLES.some((pattern) => pattern.test(name))) delete process.env[name];
  // The projects' secrets go into the temporary folder instead of the user's home.
  Object.assign(process.env, env, QUIET_ENV, { XDG_STATE_HOME: join(folder, 'state') });
  // The test's deployments must not post to the user's chat.
  process.env.ALARM_URL = 'none';
  const wrangler = join(createRequire(command).resolve('wrangler/package.json'), '..', 'bin', 'wrangler.js');
  const scripts = { sealpost: command, wrangler };
  return { folder, run: (program, args, cwd) => runNode([scripts[program], ...args], cwd) };
}

async function runNode(args: string[], cwd: string): Promise<string> {
  // The command is detached so that Ctrl-C lets it finish: an aborted upload could still arrive after the clean-up. It
  // has no standard input, so `deploy` can never get consent to change DNS records.
  const child = spawn(process.execPath, args, {
    cwd,
    env: process.env,
    detached: true,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const output = { stdout: '', stderr: '' };
  for (const stream of ['stdout', 'stderr'] as const) {
    child[stream].setEncoding('utf8').on('data', (text) => {
      output[stream] += text;
    });
  }
  // The negative id kills the whole process group.
  const killTimer = setTimeout(() => child.pid && process.kill(-child.pid, 'SIGKILL'), COMMAND_MS_MAX);
  const [code, signal] = await once(child, 'close').finally(() => clearTimeout(killTimer));
  if (code !== 0) throw new Error(`${output.stderr || output.stdout} (\`${args[1]}\` ended with ${code ?? signal})`);
  return output.stdout;
}
