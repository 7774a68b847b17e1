#!/usr/bin/env node
// The command `sealpost`, in a project that has the npm package and in a clone. Its words and the operators' verbs are in
// `crates/command`; what concerns this machine is here.
import { spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { secretsLeftBehind } from './lib/home.mjs';
import { Machine, sealpost } from './lib/machine.mjs';
import { buildDir, dist, importBundle, installed, pinnedNode, programDir, project, root } from './lib/paths.mjs';
import { compileProject, writeChanged, writeProject } from './lib/project.mjs';
import { Failure, main, say } from './lib/say.mjs';

const verbs = {
  init: verbOf('init', 'init'),
  build: async () => {
    await build();
    if (installed && !existsSync(join(project, '.dev.vars'))) await verbOf('init', 'completeClone')();
  },
  dev: async () => (await import('./lib/dev.mjs')).runStack({ build: () => build({ isWatched: true }) }),
  deploy: async (options) => {
    await build();
    if (options.environment === 'staging' && options['dry-run'] !== 'true') await verbOf('init', 'addStaging')();
    await verbOf('deploy', 'deploy')(options);
  },
  check: verbOf('deploy', 'check'),
  'token add': verbOf('deploy', 'addToken'),
  'token list': verbOf('deploy', 'listTokens'),
  'token remove': verbOf('deploy', 'removeToken'),
  backup: verbOf('backup', 'backup'),
  restore: verbOf('backup', 'restore'),
  suppress: verbOf('suppress', 'suppress'),
  suppressions: verbOf('suppress', 'exportSuppressions'),
  'lift-suppression': verbOf('suppress', 'undoImport'),
  'dev database': verbOf('local', 'runDatabase'),
  'dev provider': verbOf('local', 'runProvider'),
};

await main(() => {
  // Every Node.js that runs TypeScript by itself has all that wrangler and the local servers need.
  const tooOld = !process.features.typescript;
  if (tooOld && installed) {
    const { engines } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
    throw new Failure(`Node.js ${engines.node.replace('>=', '')} or later is needed, and this is ${process.version}: install a newer one (https://nodejs.org).`);
  }
  for (const warning of secretsLeftBehind(project)) console.error(`warning    ${warning}`);
  const words = process.argv.slice(2);
  // A clone has never been built, and brings the Node that it needs.
  if (!existsSync(programDir)) buildClone(2, true);
  return tooOld ? onPinnedNode(words) : sealpost(new Machine(carryOut), words);
});

// The provider model has timers that never end.
process.stdout.write('', () => process.exit());

function verbOf(part, name) {
  return async (options) => (await importBundle(part))[name](options);
}

async function carryOut(verb, options) {
  await main(() => verbs[verb](options));
  return process.exitCode;
}

function onPinnedNode(words) {
  const child = spawn(pinnedNode, [process.argv[1], ...words], { stdio: 'inherit' });
  // The terminal sends Ctrl-C to both.
  process.on('SIGINT', () => {});
  process.on('SIGTERM', () => child.kill());
  return new Promise((resolve) => child.on('exit', (code) => resolve(code ?? 1)));
}

/** Compiles what has changed in a clone; what that says goes to this file descriptor. */
function buildClone(output, isForDevelopment) {
  const { status } = spawnSync(process.execPath, [join(root, 'scripts', 'build.mjs'), ...(isForDevelopment ? ['--development'] : [])], { stdio: ['ignore', output, 2] });
  if (status !== 0) throw new Failure('The build failed; the reason is above.');
}

/** Whoever watches the project prints its warnings. */
async function build({ isWatched = false } = {}) {
  if (!installed) return buildClone(1, isWatched);
  if (!existsSync(join(project, 'families.toml'))) throw new Failure('There is no families.toml in this folder: run `npx sealpost init` first, or go to the folder that has it.');
  const compiled = compileProject();
  mkdirSync(buildDir, { recursive: true });
  for (const name of ['index.js', 'worker.js', 'index_bg.wasm']) writeChanged(join(buildDir, name), readFileSync(join(dist, 'worker', name)));
  writeProject(compiled);
  if (!isWatched) for (const warning of compiled.warnings) say(`warning    ${warning}`);
  const samples = compiled.previews.filter(({ isPlaceholder }) => !isPlaceholder).length;
  return say(`build      ${compiled.families.length} families, and their types in sealpost.d.ts${samples > 0 ? `; emails rendered from samples: ${samples}` : ''}`);
}
