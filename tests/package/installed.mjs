// The package, packed and installed into an empty folder outside the checkout; once for all tests of this folder.
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { pinnedNode } from '../../npm/lib/paths.mjs';
import { mustRun } from '../../npm/lib/run.mjs';

export const folder = mkdtempSync(join(tmpdir(), 'sealpost-package-'));
process.once('exit', () => rmSync(folder, { recursive: true, force: true }));

export const command = join(folder, 'node_modules', '.bin', 'sealpost');

// What runs Workers inside tests has turned wrangler's own words off.
export const env = { PATH: `${dirname(pinnedNode)}${delimiter}${process.env.PATH}`, WRANGLER_LOG: 'log' };

await mustRun('npm pack', 'npm', ['pack', '--pack-destination', folder]);
const tarball = readdirSync(folder).find((name) => name.endsWith('.tgz'));
writeFileSync(join(folder, 'package.json'), '{ "private": true, "type": "module" }\n');
await mustRun('npm install', 'npm', ['install', join(folder, tarball), '--no-audit', '--no-fund'], { cwd: folder, env });
