// Installs the packed package and sends a mail as a new user does, on any system. Then checks that `sealpost dev` (the
// "stack") leaves nothing running. It needs only Node.js and npm:
// node scripts/try-package.ts sealpost-X.Y.Z.tgz [WRANGLER_VERSION]
import assert from 'node:assert/strict';
import { type ChildProcess, execSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, existsSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { groupLives } from '../npm/lib/part.mjs';
import { isWindows } from '../npm/lib/processes.mjs';
import { readRecord } from '../npm/lib/record.mjs';
import { listens } from '../npm/lib/stack.mjs';
import { wranglerEnv } from '../npm/lib/wrangler.mjs';
import { freePort } from '../tests/e2e/ports.mjs';

const WAIT_MS_MAX = 180_000;
const POLL_MS = 100;
/** Windows frees the files of a process a little after its end. */
const REMOVAL_RETRIES = 10;

const APP_SOURCE = `import { createClient } from 'sealpost';
import stack from './.sealpost/dev.json' with { type: 'json' };
const name = process.argv[2];
const data = { name, company: 'Acme', startUrl: 'https://example.com/' };
const sealpost = createClient({ url: stack.workerUrl, token: stack.producerToken });
await sealpost.send({ family: 'welcome', key: { userId: name }, to: 'ada@example.com', data });
`;

const [tarball, wranglerVersion] = process.argv.slice(2);
assert.ok(tarball, 'Name the tarball that `npm pack` has made.');

// Many home folders have a space or an umlaut.
const cwd = mkdtempSync(join(realpathSync.native(tmpdir()), 'sealpost ü-'));
const home = join(cwd, '.sealpost');
const ports = {
  SEALPOST_PORT: await freePort(),
  SEALPOST_DB_PORT: await freePort(),
  SEALPOST_PROVIDER_PORT: await freePort(),
};
const env = { ...process.env, ...wranglerEnv(home), ...ports };

/** Runs a line in the system's shell, since npm and npx are batch files on Windows. */
function sh(line: string): void {
  console.log(`$ ${line}`);
  execSync(line, { cwd, env, stdio: ['ignore', 'inherit', 'inherit'] });
}

async function until(what: string, condition: () => boolean | Promise<boolean>): Promise<void> {
  const deadline = Date.now() + WAIT_MS_MAX;
  while (!(await condition())) {
    assert.ok(Date.now() < deadline, `Timed out before ${what}. The logs are in ${home}.`);
    await sleep(POLL_MS);
  }
  console.log(`ok: ${what}`);
}

/** Starts the stack, sends a mail to this name, and ends the stack. Resolves with its exit code. */
async function sendMailAndStop(name: string, stop: (dev: ChildProcess) => void): Promise<number | null> {
  const command = join(cwd, 'node_modules', 'sealpost', 'npm', 'sealpost.mjs');
  // The stack ends when its channel closes, and so also when this script fails.
  const dev = spawn(process.execPath, [command, 'dev'], { cwd, env, stdio: ['ignore', 'ignore', 'inherit', 'ipc'] });
  const exited = once(dev, 'exit');
  await until('the stack is up', () => {
    assert.equal(dev.exitCode, null, 'The stack did not start.');
    // Once it is ready, the stack writes a record (dev.json) with its process ids and addresses.
    return readRecord(home)?.pids.supervisor === dev.pid;
  });
  const { pids, providerUrl } = readRecord(home);
  sh(`node app.mjs ${name}`);
  const inbox = async () => (await fetch(`${providerUrl}/_/mails`)).text();
  await until('the mail is in the inbox', async () => (await inbox()).includes(`Welcome to Acme, ${name}`));
  sh('npx sealpost stats');

  stop(dev);
  const [code] = await exited;
  await until('no process is left', () => !Object.values(pids).some(groupLives));
  await until('the ports are free', async () => {
    const inUse = await Promise.all(Object.values(ports).map(listens));
    return !inUse.includes(true);
  });
  return code;
}

copyFileSync(tarball, join(cwd, 'sealpost.tgz'));
// `sideEffects: false` lets a bundler drop imports. The last check below shows that the project's code survives it.
writeFileSync(
  join(cwd, 'package.json'),
  JSON.stringify({ private: true, sideEffects: false, dependencies: { wrangler: wranglerVersion } }),
);
writeFileSync(join(cwd, 'app.mjs'), APP_SOURCE);
sh('npm install --no-audit --no-fund ./sealpost.tgz');
assert.ok(
  !existsSync(join(cwd, 'node_modules', 'sealpost', 'node_modules', 'wrangler')),
  'There is a second wrangler.',
);
sh('npx sealpost init');

// First kill the stack. Then check that it starts again, and that an orderly stop removes its record.
await sendMailAndStop('Ada', (dev) => dev.kill('SIGKILL'));
// On Windows, any signal from another process kills at once. So close the IPC channel there, as the Vite plugin does.
assert.equal(await sendMailAndStop('Grace', (dev) => (isWindows ? dev.disconnect() : dev.kill('SIGINT'))), 0);
assert.equal(readRecord(home), undefined);

sh('npx wrangler deploy --dry-run --env= --outdir bundle');
assert.ok(
  readFileSync(join(cwd, 'bundle', 'index.js'), 'utf8').includes('sign_in_code'),
  'The bundle has no families.',
);
rmSync(cwd, { recursive: true, maxRetries: REMOVAL_RETRIES });
console.log(`The package works on ${process.platform} ${process.arch}.`);
