// Importing this module packs the npm package and installs it into an empty folder outside the checkout, so that the
// tests in tests/package/ run what a user would install. They all share this one installation.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { nodeModule, pinnedNode, root } from '../../npm/lib/paths.mjs';
import { toolsCache } from '../../scripts/lib/folders.mjs';
import { mustRun } from '../../scripts/lib/programs.mjs';
import { pack, unpack } from './tarball.ts';

/** Pin wrangler to the checkout's version. The package allows a range, but a new release must not affect the tests. */
const wrangler = `wrangler@${JSON.parse(readFileSync(nodeModule('wrangler', 'package.json'), 'utf8')).version}`;

/**
 * Dependencies are cached under a hash of package.json and wrangler's version. The tests' folder is inside the cache
 * folder, so Node's module resolution finds them.
 */
const inputs = createHash('sha256').update(wrangler + readFileSync(join(root, 'package.json')));
const cache = join(toolsCache, `package-${inputs.digest('hex').slice(0, 16)}`);
mkdirSync(cache, { recursive: true });

export const folder = mkdtempSync(join(cache, 'run-'));
process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
const modules = join(folder, 'node_modules');

export const command = join(modules, '.bin', 'sealpost');

const path = [
  // This folder has a faster stand-in for `npx`.
  join(import.meta.dirname, 'quick'),
  dirname(pinnedNode),
  dirname(command),
  join(cache, 'node_modules', '.bin'),
  process.env.PATH,
];
// The helpers that run Workers in tests silence wrangler's output, so turn it back on for commands.
export const env = { PATH: path.join(delimiter), WRANGLER_LOG: 'log' };

const tarball = await pack(folder);
// Many apps set `sideEffects: false`, which lets a bundler drop imports. The Worker must still work in such an app.
writeFileSync(join(folder, 'package.json'), '{ "private": true, "type": "module", "sideEffects": false }\n');
// Fill the cache with a real installation, and keep only the dependencies.
if (!existsSync(join(cache, 'node_modules'))) {
  await mustRun('npm install', 'npm', ['install', tarball, wrangler, '--no-audit', '--no-fund'], { cwd: folder, env });
  await mustRun('the installed command', command, ['--help'], { cwd: folder, env });
  for (const path of [command, join(modules, 'sealpost')]) rmSync(path, { recursive: true });
  // A test run in another clone may have filled the cache in the meantime.
  if (!existsSync(join(cache, 'node_modules'))) renameSync(modules, join(cache, 'node_modules'));
}
await unpack(tarball, modules);
