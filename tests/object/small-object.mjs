// Helpers for tests that run the Worker on a Durable Object of 3 MB, which a few hundred mails can fill.
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { buildDir, pinnedNode, root, sealpostCommand } from '../../npm/lib/paths.mjs';
import { mustRun } from '../../scripts/lib/programs.mjs';
import { STEADY } from '../e2e/checks.mjs';
import { startStack } from '../e2e/harness.mjs';

/** The most pages that SQLite may use, just over 3 MB. It imitates the size limit of a Cloudflare plan. */
export const TEST_PAGES = 733;
const PAGE_BYTES = 4_096;

/** Starts a stack. `asOperator` and `asApp` use their token for a POST if given a body, otherwise a GET. */
export async function startObjectStack(vars, more) {
  // `STEADY` turns off rate limits, and `isGated: false` omits the proxy that injects database faults.
  const stack = await startStack({ vars: { ...STEADY, ...vars }, isObject: true, isGated: false, ...more });
  const requestWith = (token) => (path, body) => stack.fetch(path, { method: body ? 'POST' : 'GET', token, body });
  const asOperator = requestWith(stack.secrets.operatorToken);
  const asApp = requestWith(stack.secrets.producerToken);
  const isFull = async () => (await asOperator('/health')).body.troubles.includes('database_full');
  return { stack, asOperator, asApp, isFull };
}

/** Runs the command `sealpost` against the stack. */
export function runCommand(stack, line) {
  const target = ['--url', stack.settings.workerUrl, '--token', stack.secrets.operatorToken];
  return mustRun(line, pinnedNode, [sealpostCommand, ...line.split(' '), ...target], { cwd: stack.home });
}

/** Fills the database with a table `weight`, until about `freeBytes` are left. */
export async function fillFreeSpace(stack, freeBytes = 0) {
  const { bytes } = (await stack.fetch('/health', { token: stack.secrets.operatorToken })).body.database;
  // The table itself needs two pages.
  await stack.sql(`CREATE TABLE weight AS SELECT zeroblob(${(TEST_PAGES - 2) * PAGE_BYTES - bytes - freeBytes})`);
}

export const readRecording = (name) => gunzipSync(readFileSync(join(root, 'tests', 'stored', name)));

/**
 * Restarts the stack on the same data, with the object that the module `source` exports. That module can import
 * today's object from ./worker.js, and the previous release's, with its `callObject`, from ./previous.js.
 */
export async function deployObject(stack, source) {
  const build = join(stack.home, 'build');
  cpSync(buildDir, build, { recursive: true });
  writeFileSync(join(build, 'previous.js'), readRecording('object-35-0.11.0.js.gz'));
  const worker = "import './project.js'; export { default, SealpostBinding } from './worker.js';";
  writeFileSync(join(build, 'index.js'), worker + source);
  await stack.stopWorker();
  await stack.startWorker(undefined, { build });
}
