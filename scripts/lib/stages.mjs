// The stages of `npm test`.
import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buildApp } from './app.mjs';
import { ensureChromium } from './chromium.mjs';
import { countCargo, countNode, piece, skippedNode } from './gate.mjs';
import { checkLicences } from './licences.mjs';
import { ensureAppModules, ensureModulesOf, ensureNodeModules } from './npm.mjs';
import { exampleApp, nodeModule, pinnedNode, root, wasmTargetDir } from '../../npm/lib/paths.mjs';
import { mustRun, run } from '../../npm/lib/run.mjs';
import { ensureRust } from './rust.mjs';
import { Failure } from '../../npm/lib/say.mjs';
import { simulationStage } from './simulation-stage.mjs';
import { WASM_TARGET, ensureWasmTarget } from './wasm-target.mjs';
import { buildWorker, checkWorkerSize } from './worker-build.mjs';
import { wranglerEnv, wranglerProgram } from '../../npm/lib/wrangler.mjs';

/** What `wrangler deploy` must find in each environment; a binding that is missing there is missing in production. */
const ENVIRONMENTS = { '': 'sealpost-outbox', staging: 'sealpost-staging-outbox' };

/** The Rust tests that `npm run check` runs beside the unit tests. */
const FAST_TESTS = ['paths', 'docs', 'layout'];

/**
 * The gate. What needs little of the machine runs beside the rest, in lanes of its own; the browser, which waits for much
 * and would wait too long for it beside a compiler, once everything is compiled. `fast: true` marks what
 * `npm run check` runs.
 */
export const stages = [
  { name: 'tools', fast: true, run: tools },
  { name: 'format', fast: true, needs: ['tools'], run: () => cargo('format', ['fmt', '--all', '--check']) },
  { name: 'build', needs: ['tools'], run: build },
  { name: 'native', fast: true, needs: ['tools'], run: () => nativeTests('native', ['--lib', ...asTargets(FAST_TESTS)]) },
  { name: 'native-more', needs: ['tools'], run: async () => nativeTests('native-more', asTargets(await otherTests())) },
  { name: 'lints', fast: true, needs: ['tools'], run: () => lints('lints', '--lib') },
  { name: 'lints-more', needs: ['tools'], run: () => lints('lints-more', '--all-targets') },
  { name: 'lints-wasm', needs: ['tools'], run: lintWasm },
  { name: 'docs', needs: ['tools'], run: () => cargo('docs', ['doc', '--locked', '--no-deps', '--lib'], { RUSTDOCFLAGS: '-D warnings' }) },
  { name: 'types', lane: 'light', fast: true, needs: ['tools'], run: types },
  { name: 'biome', lane: 'light', fast: true, needs: ['tools'], run: biome },
  { name: 'licences', needs: ['tools'], run: checkLicences },
  { name: 'simulation', needs: ['tools'], run: simulationStage },
  { name: 'contract', needs: ['build'], run: contract },
  { name: 'browser', lane: 'pages', needs: ['build'], after: 'licences', run: browser },
  { name: 'scripts', lane: 'light', fast: true, needs: ['tools'], run: () => nodeTests('scripts') },
  { name: 'client', lane: 'light', fast: true, needs: ['tools'], run: () => nodeTests('client') },
  { name: 'clients', lane: 'light', needs: ['build'], run: () => nodeTests('clients') },
  { name: 'e2e', lane: 'light', needs: ['build'], run: () => nodeTests('e2e') },
  { name: 'package', lane: 'light', needs: ['build'], run: () => nodeTests('package', ONE_PROCESS) },
  { name: 'deploy', lane: 'light', needs: ['build'], run: deployDryRun },
];

async function tools() {
  await ensureRust();
  await ensureNodeModules();
}

async function cargo(name, args, env = {}) {
  await piece(name, 'cargo', args, { env });
}

async function lints(name, targets) {
  await cargo(name, ['clippy', '--locked', targets, '--', '-D', 'warnings']);
}

/** What only the Worker has, and what only the tools on Node take, exist on the Wasm target alone: the native lints never see it. */
async function lintWasm() {
  const compiler = await ensureWasmTarget();
  const env = { ...compiler, CARGO_TARGET_DIR: wasmTargetDir };
  const hasClippy = (await run('cargo', ['clippy', '--version'], { env })).code === 0;
  const verb = hasClippy ? ['clippy'] : ['check'];
  const strict = hasClippy ? ['--', '-D', 'warnings'] : [];
  for (const name of ['sealpost', 'sealpost-node']) {
    await piece('lints-wasm', 'cargo', [...verb, '--locked', '--lib', '--target', WASM_TARGET, '--package', name, ...strict], { env });
  }
  return hasClippy ? undefined : { passed: 1, failed: 0, skipped: 'the compiler for Wasm has no clippy; the Worker was only type-checked' };
}

const asTargets = (names) => names.flatMap((name) => ['--test', name]);

/** The workspace's test targets that `npm run check` leaves out. */
async function otherTests() {
  const { stdout } = await mustRun('cargo metadata', 'cargo', ['metadata', '--no-deps', '--format-version', '1']);
  const targets = JSON.parse(stdout).packages.flatMap((each) => each.targets);
  return targets.filter(({ kind, name }) => kind.includes('test') && !FAST_TESTS.includes(name)).map(({ name }) => name);
}

async function nativeTests(name, targets) {
  // Backtraces would fill what is shown of a failure.
  const options = { count: countCargo, env: { RUST_BACKTRACE: '0' } };
  const { output } = await piece(name, 'cargo', ['test', '--locked', '--no-fail-fast', ...targets], options);
  return countCargo(output);
}

async function build() {
  await buildWorker();
  checkWorkerSize();
}

/** Files that share one process, and with it one running stack. */
const ONE_PROCESS = ['--experimental-test-isolation=none'];

async function nodeTests(folder, options = [], belongs = (name) => name.endsWith('.test.mjs')) {
  const files = readdirSync(join(root, 'tests', folder)).filter(belongs).sort();
  // One file at a time: they bring servers of their own, and two cores are all there may be.
  const args = ['--test', '--test-concurrency=1', '--test-reporter=tap', ...options, ...files.map((name) => join('tests', folder, name))];
  const { output } = await piece(folder, pinnedNode, args, { count: countNode });
  const counts = countNode(output);
  if (counts.passed === 0) throw new Failure(`tests/${folder}: no test ran`);
  const skipped = skippedNode(output);
  return skipped.length > 0 ? { ...counts, skipped: skipped.join('; ') } : counts;
}

async function contract() {
  await ensureModulesOf(join(root, 'tests', 'contract', 'generated'), 'the generated client');
  return nodeTests('contract', ONE_PROCESS);
}

/** What is asked of the example app without a browser. */
const NEEDS_NO_BROWSER = 'production.test.mjs';

async function biome() {
  await piece('biome', pinnedNode, [nodeModule('@biomejs', 'biome', 'bin', 'biome'), 'check', '--error-on-warnings']);
}

async function types() {
  for (const project of ['npm', 'benches', 'src/cloudflare']) await piece(`types-${project.replace('/', '-')}`, pinnedNode, [nodeModule('typescript', 'bin', 'tsc'), '--project', project]);
}

/** The example app in a real browser. */
async function browser() {
  await ensureAppModules();
  await piece('browser-types', pinnedNode, [join(exampleApp, 'node_modules', '@react-router', 'dev', 'bin.cjs'), 'typegen', exampleApp]);
  await piece('browser-types', pinnedNode, [join(exampleApp, 'node_modules', 'typescript', 'bin', 'tsc'), '--noEmit', '--project', exampleApp]);
  await buildApp();
  const missing = await ensureChromium();
  if (!missing) return nodeTests('browser', ONE_PROCESS);
  return { ...(await nodeTests('browser', ONE_PROCESS, (name) => name === NEEDS_NO_BROWSER)), skipped: missing };
}

async function deployDryRun() {
  const home = mkdtempSync(join(tmpdir(), 'sealpost-deploy-'));
  try {
    mkdirSync(join(home, 'logs'));
    for (const [environment, queue] of Object.entries(ENVIRONMENTS)) {
      const args = [wranglerProgram, 'deploy', '--dry-run', `--env=${environment}`, '--outdir', join(home, 'out')];
      const { output } = await piece(`deploy${environment && `-${environment}`}`, pinnedNode, args, { env: wranglerEnv(home) });
      if (!output.includes(`env.OUTBOX_QUEUE (${queue})`)) throw new Failure(`The environment "${environment}" binds no OUTBOX_QUEUE to ${queue}:\n${output}`);
    }
    return { passed: Object.keys(ENVIRONMENTS).length, failed: 0 };
  } finally {
    rmSync(home, { recursive: true, force: true });
  }
}
