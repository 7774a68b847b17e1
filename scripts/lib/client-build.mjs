// Builds the client for TypeScript: `client/src` to `client/dist`, where the tests and the apps that link to it find it.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { mustRun } from './programs.mjs';
import { nodeModule, pinnedNode, root } from '../../npm/lib/paths.mjs';
import { sayPart, seconds } from '../../npm/lib/say.mjs';

const folder = join(root, 'client');

/** What an app imports. */
export const clientModule = join(folder, 'dist', 'index.js');
export const flowsModule = join(folder, 'dist', 'flows.js');

/** Remembers which sources `dist` was made from. It is written last: a broken build is made again. */
const STAMP = join(folder, 'dist', '.inputs');

/** Builds the client unless `dist` belongs to the sources. */
export async function buildClient() {
  const inputs = hashInputs();
  if (existsSync(STAMP) && readFileSync(STAMP, 'utf8') === inputs) return;
  const { ms } = await mustRun('tsc', pinnedNode, [nodeModule('typescript', 'bin', 'tsc'), '--project', folder]);
  writeFileSync(STAMP, inputs);
  sayPart('client', `built in ${seconds(ms)}`);
}

function hashInputs() {
  const sources = readdirSync(join(folder, 'src')).sort().map((name) => join('src', name));
  const hash = createHash('sha256');
  for (const name of ['package.json', 'tsconfig.json', ...sources]) {
    const bytes = readFileSync(join(folder, name));
    hash.update(`${name}\0${bytes.length}\0`).update(bytes);
  }
  return hash.digest('hex');
}
