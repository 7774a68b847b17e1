// The package, packed and installed into an empty folder outside the checkout; once for all tests of this folder.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { nodeModule, pinnedNode, root, toolsCache } from '../../npm/lib/paths.mjs';
import { mustRun } from '../../npm/lib/run.mjs';
import { pack, unpack } from './tarball.ts';

/** The package takes a range of versions, and a new release must not change what the tests run. */
const wrangler = `wrangler@${JSON.parse(readFileSync(nodeModule('wrangler', 'package.json'), 'utf8')).version}`;

/** Keeps the dependencies that `npm install` brought for this package.json. The tests' folder is below it, so Node finds them. */
const inputs = createHash('sha256').update(wrangler + readFileSync(join(root, 'package.json')));
const cache = join(toolsCache, `package-${inputs.digest('hex').slice(0, 16)}`);
mkdirSync(cache, { recursive: true });

export const folder = mkdtempSync(join(cache, 'run-'));
process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
const modules = join(folder, 'node_modules');

export const command = join(modules, '.bin', 'sealpost');

const path = [
  join(import.meta.dirname, 'quick'),
  dirname(pinnedNode),
  dirname(command),
  join(cache, 'node_modules', '.bin'),
  process.env.PATH,
];
// What runs Workers inside tests has turned wrangler's own words off.
export const env = { PATH: path.join(delimiter), WRANGLER_LOG: 'log' };

const tarball = await pack(folder);
// Many apps declare that they have no side effects. Each Worker that the tests start or deploy must survive that.
writeFileSync(join(folder, 'package.json'), '{ "private": true, "type": "module", "sideEffects": false }\n');
if (!existsSync(join(cache, 'node_modules'))) {
  await mustRun('npm install', 'npm', ['install', tarball, wrangler, '--no-audit', '--no-fund'], { cwd: folder, env });
  await mustRun('the installed command', command, ['--help'], { cwd: folder, env });
  for (const path of [command, join(modules, 'sealpost')]) rmSync(path, { recursive: true });
  // Another clone may have been faster.
  if (!existsSync(join(cache, 'node_modules'))) renameSync(modules, join(cache, 'node_modules'));
}
await unpack(tarball, modules);
