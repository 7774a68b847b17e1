// Adapters that give Resend's official SDKs one interface for the tests. `connect(baseUrl, key)` returns a function
// that is called like `sdk('emails.get', id)` and resolves with `{ data, error }`. Each adapter sets the base URL in
// the way that docs/from-resend.md recommends.
import { execFile, spawn } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import { build } from 'esbuild';
import { Resend } from 'resend';
import { Unavailable } from '../../clients/sqld-server.mjs';
import { request } from '../../e2e/control.mjs';
import { freePort } from '../../e2e/ports.mjs';
import { startRuntime } from '../../e2e/runtime.mjs';
import { call } from './call.mjs';

const PYTHON_PACKAGE = 'resend==2.60.0';
const CACHE = process.env.SEALPOST_CACHE ?? join(homedir(), '.cache', 'sealpost');

const run = promisify(execFile);

/** Builds an `sdk` function from a transport, which receives each call as JSON. */
const sdkOf =
  (send) =>
  (method, ...args) =>
    send(JSON.stringify({ method, args }));

const inNode = (resend) => sdkOf((json) => call(resend, json, Buffer.from));

/** `connect` for the newest Node SDK. */
export const connectNewest = (baseUrl, key) => inNode(new Resend(key, { baseUrl }));

/** Version 6.6 reads `RESEND_BASE_URL` only while it loads, so each base URL needs its own copy of the module. */
export async function connectVersion66(baseUrl, key) {
  process.env.RESEND_BASE_URL = baseUrl;
  const { Resend } = await import(`${import.meta.resolve('resend-6.6')}?${baseUrl}`);
  delete process.env.RESEND_BASE_URL;
  return inNode(new Resend(key));
}

/**
 * Returns `connect` for the Python SDK, whose processes end with the test. Throws `Unavailable` without Python or pip.
 */
export async function pythonConnector(context) {
  const PYTHONPATH = await pythonPackages();
  return (baseUrl, key) => {
    const env = { ...process.env, PYTHONPATH, RESEND_API_URL: baseUrl, RESEND_API_KEY: key, no_proxy: '127.0.0.1' };
    const child = spawn('python3', [join(import.meta.dirname, 'call.py')], { env, stdio: ['pipe', 'pipe', 'inherit'] });
    context.after(() => child.stdin.end());
    const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
    return sdkOf(async (json) => {
      child.stdin.write(`${json}\n`);
      return JSON.parse((await lines.next()).value);
    });
  };
}

/** Returns the cache folder with the SDK for this version of Python, and installs the SDK there if needed. */
async function pythonPackages() {
  mkdirSync(CACHE, { recursive: true });
  const work = mkdtempSync(join(CACHE, 'download-'));
  try {
    const { stdout } = await run('python3', ['--version']);
    const folder = join(CACHE, `${PYTHON_PACKAGE} ${stdout.trim()}`.replace(/[= ]+/g, '-'));
    if (existsSync(folder)) return folder;
    await run('python3', [
      '-m',
      'pip',
      'install',
      '--only-binary=:all:',
      '--disable-pip-version-check',
      '--quiet',
      '--target',
      work,
      PYTHON_PACKAGE,
    ]);
    renameSync(work, folder);
    return folder;
  } catch (error) {
    throw new Unavailable(
      `pip could not install ${PYTHON_PACKAGE}: ${(error.stderr || error.message).trim().split('\n').at(-1)}`,
    );
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}

/** Runs app.mjs in workerd next to the stack in `home`. With an empty base URL, `connect` uses the service binding. */
export async function startApp(home) {
  const folder = join(home, 'app');
  const main = join(folder, 'index.js');
  const config = join(folder, 'wrangler.json');
  await build({
    entryPoints: [join(import.meta.dirname, 'app.mjs')],
    outfile: main,
    bundle: true,
    format: 'esm',
    external: ['@react-email/render'],
  });
  writeFileSync(
    config,
    JSON.stringify({
      name: 'app',
      compatibility_date: '2026-11-01',
      services: [{ binding: 'SEALPOST', service: 'sealpost' }],
    }),
  );
  const port = await freePort();
  const { stop } = await startRuntime({ home, name: 'app', config, main, port });
  const connect = (baseUrl, key) =>
    sdkOf(
      async (body) =>
        (await request(`http://127.0.0.1:${port}/?${new URLSearchParams({ baseUrl, key })}`, { method: 'POST', body }))
          .body,
    );
  return { connect, stop };
}
