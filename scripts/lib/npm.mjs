// The JavaScript side: node_modules exactly as each package-lock.json says, checked before anything is run.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { looksOffline, mustRun, run, which } from './programs.mjs';
import { Failure, sayPart, seconds } from '../../npm/lib/say.mjs';
import { pinnedNode, root } from '../../npm/lib/paths.mjs';
import { exampleApp } from './folders.mjs';

/** Remembers which lock a node_modules was made from. It is written last: a broken install is made again. */
const STAMP = join('node_modules', '.sealpost-lock');

/** Installs node_modules unless they already match the lock. */
export async function ensureNodeModules() {
  const lock = hashOfLock(root);
  if (installedFrom(root) === lock && existsSync(pinnedNode)) return;
  const ms = await install(root, 'package-lock.json');
  const version = existsSync(pinnedNode) ? await run(pinnedNode, ['--version']) : { code: -1 };
  if (version.code !== 0) {
    throw new Failure(
      'The npm package "node" brought no working binary: allow its install script (`npm install-scripts approve node`) and try again.',
    );
  }
  writeFileSync(join(root, STAMP), lock);
  sayPart('packages', `installed in ${seconds(ms)}; Node ${version.stdout.trim()} runs wrangler`);
}

/** The same for the example app, which has a lock of its own. */
export const ensureAppModules = () => ensureModulesOf(exampleApp, 'the example app');

/** The same for another folder with a lock of its own. */
export async function ensureModulesOf(folder, whose) {
  const lock = hashOfLock(folder);
  if (installedFrom(folder) === lock) return;
  const ms = await install(folder, whose);
  writeFileSync(join(folder, STAMP), lock);
  sayPart('packages', `installed in ${seconds(ms)}`);
}

function hashOfLock(folder) {
  return createHash('sha256').update(readFileSync(join(folder, 'package-lock.json'))).digest('hex');
}

function installedFrom(folder) {
  const path = join(folder, STAMP);
  return existsSync(path) ? readFileSync(path, 'utf8') : undefined;
}

async function install(folder, whose) {
  if (!which('npm')) throw new Failure('npm is missing: install Node.js 22.22 or later, which brings it, and try again.');
  sayPart('packages', `installing the npm packages of ${whose} (about 20 s)`);
  const { ms } = await mustRun('npm ci', 'npm', ['ci', '--no-audit', '--no-fund', '--loglevel=error'], {
    cwd: folder,
    label: 'npm ci',
    about: '20 s',
    // The wrong Node is expected here: the packages that want a newer one run on the one this installs. And where npm makes a
    // package, this installation is none.
    env: { npm_config_engine_strict: 'false', npm_config_ignore_scripts: 'false', npm_package_resolved: undefined },
    explain: (said) =>
      looksOffline(said)
        ? 'The npm registry cannot be reached: check the network (or `npm config get registry`) and try again.'
        : undefined,
  });
  return ms;
}
