// The stages of `npm test` and `npm run test:release`.
import { mkdirSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { buildApp } from './app.mjs';
import { whyNoChromium } from './chromium.mjs';
import { removeStaleTypegenLock } from './typegen-lock.mjs';
import { buildClient } from './client-build.mjs';
import { countCargo, countNode, piece, shown, skippedNode } from './gate.mjs';
import { ensureAppModules, ensureModulesOf, ensureNodeModules } from './npm.mjs';
import { pinnedNode, root } from '../../npm/lib/paths.mjs';
import { exampleApp, nativeTargetDir } from './folders.mjs';
import { postgresPrograms } from './postgres.mjs';
import { mustRun } from './programs.mjs';
import { ensureRust } from './rust.mjs';
import { Failure } from '../../npm/lib/say.mjs';
import { simulationStage } from './simulation-stage.mjs';
import { buildWorker, checkWorkerSize } from './worker-build.mjs';
import { wranglerEnv, wranglerProgram } from '../../npm/lib/wrangler.mjs';

/** The Rust tests that `npm run check` runs beside the unit tests. */
const FAST_TESTS = ['paths', 'docs', 'layout'];

/** Parts of the names of the tests that `npm run check` leaves to `npm test`. They send thousands of mails, and take a fifth of the time. */
const LONG_TESTS = ['ten_minute_outage', 'over_200_days', 'five_hundred_mails', 'two_thousand_bulk_mails'];

/** The files of tests/package/ and tests/browser/ that are stages of their own. */
const DEPLOYMENTS = ['advice', 'alarms', 'deploy', 'deploy-first', 'deploy-more', 'in-use', 'init', 'live', 'one-account', 'placement', 'removal', 'settings', 'team', 'tokens', 'upgrade'].map((name) => `${name}.test.mjs`);
const GUIDE = 'guide.test.mjs';

/** The files of tests/e2e/ that change their process, and so get one each. */
const APART = /^(check\.|cut-off|deploy-)/;

/** The file of tests/e2e/ with the largest uploads, which gets a process of its own. */
const LARGE_FILES = 'large-files.test.mjs';

/** The file of tests/providers/ that is a deep stage. */
export const POSTFIX = 'postfix.test.mjs';

/** `npm test`, which compiles no Wasm. `fast` marks what `npm run check` runs: the whole stage, or that function. */
export const stages = [
  { name: 'tools', fast: true, run: tools },
  ...[
    { name: 'compile', run: compile },
    { name: 'native', fast: () => native(LONG_TESTS), run: () => native([]) },
    { name: 'native-more', run: async () => nativeTests('native-more', asTargets(await otherTests())) },

    { name: 'scripts', lane: 'stacks', fast: true, run: () => nodeTests('scripts') },
    { name: 'client', lane: 'stacks', fast: true, run: () => nodeTests('client') },
  ].map((stage) => ({ needs: ['tools'], ...stage })),
];

/** The stages of `npm run test:release` that need no release build. */
export const longStages = [
  // It has its own lane, because parts of it use only one core.
  { name: 'simulation', lane: 'simulation', needs: ['compile'], run: simulationStage },

  // They share their lane with the release build, which replaces the files that they use.
  { name: 'build-dev', lane: 'worker', needs: ['tools'], run: async () => void (await buildWorker('development')) },
  { name: 'contract', lane: 'worker', needs: ['build-dev'], run: () => contract('contract', 'turso', 'queue') },
];

/** The rest of `npm run test:release`. These tests wait for much, so they run in five lanes of similar length. */
export const releaseStages = [
  { name: 'build', lane: 'worker', needs: ['tools'], run: build },
  { name: 'pack', lane: 'worker', needs: ['build'], run: pack },

  { name: 'install', lane: 'package', needs: ['pack'], run: install },
  { name: 'package', lane: 'package', needs: ['install'], run: packageTests },
  { name: 'contract-release', lane: 'package', needs: ['build'], run: () => contract('contract-release', 'turso', 'inline') },
  { name: 'contract-object', lane: 'package', needs: ['build'], run: () => contract('contract-object', 'object', 'inline') },

  { name: 'browser', lane: 'browser', needs: ['pack'], run: browser },
  { name: 'guide', lane: 'browser', needs: ['pack'], run: guide },
  { name: 'vite', lane: 'browser', needs: ['pack'], run: vitePlugin },

  { name: 'e2e', lane: 'worker', needs: ['build'], run: () => nodeTests('e2e', ONE_PROCESS, (name) => !APART.test(name) && name !== LARGE_FILES) },
  { name: 'e2e-apart', lane: 'worker', needs: ['build'], run: () => nodeTests('e2e-apart', [], (name) => APART.test(name), 'e2e') },
  { name: 'providers', lane: 'worker', needs: ['build'], run: () => nodeTests('providers', ONE_PROCESS, (name) => name !== POSTFIX) },
  { name: 'clients', lane: 'worker', needs: ['build'], run: () => nodeTests('clients') },
  { name: 'deploy', lane: 'worker', needs: ['build'], run: deployDryRun },
  { name: 'e2e-large', lane: 'worker', needs: ['build'], run: () => nodeTests('e2e-large', [], (name) => name === LARGE_FILES, 'e2e') },

  { name: 'deployments', lane: 'deployments', needs: ['install'], run: deployments },

  { name: 'object', lane: 'stacks', needs: ['build'], run: () => nodeTests('object', ONE_PROCESS) },
  { name: 'outbox', lane: 'stacks', needs: ['install'], run: outbox },
];

async function tools() {
  await ensureRust();
  await ensureNodeModules();
  // Here, or several lanes would write it at once.
  await buildClient();
}

async function compile() {
  await piece('compile', 'cargo', ['test', '--locked', '--no-run', '--timings']);
}

const asTargets = (names) => names.flatMap((name) => ['--test', name]);

const native = (leftOut) => nativeTests('native', ['--lib', ...asTargets(FAST_TESTS), '--', ...leftOut.flatMap((name) => ['--skip', name])]);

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
  return { ...countCargo(output), skipped: /NOT CHECKED: (.+)/.exec(output)?.[1] };
}

async function build() {
  await buildWorker();
  checkWorkerSize();
}

/** Packs the package once, for all tests: see tests/package/tarball.ts. */
async function pack() {
  mkdirSync(nativeTargetDir, { recursive: true });
  const { stdout } = await piece('pack', 'npm', ['pack', '--pack-destination', nativeTargetDir]);
  process.env.SEALPOST_TARBALL = join(nativeTargetDir, stdout.trim().split('\n').at(-1));
}

/** Installs the package's dependencies into the cache. Otherwise two lanes would each do that at the same time. */
async function install() {
  await piece('install', pinnedNode, [join('tests', 'package', 'installed.mjs')]);
}

/** Files that share one process, and with it one running stack. */
const ONE_PROCESS = ['--experimental-test-isolation=none', 'tests/loaded.mjs'];

/** The tests start sixty Workers. V8 would spend a third of their time on optimising Wasm that runs only for a moment. */
const NODE_TESTS_ENV = {
  MINIFLARE_WORKERD_V8_FLAGS: '--wasm-tiering-budget=1000000000',
  NODE_COMPILE_CACHE: join(nativeTargetDir, 'node-cache'),
};

/** Runs the test files of a folder that `belongs` chooses. */
export async function nodeTests(stage, options = [], belongs = () => true, folder = stage, env = {}) {
  const files = readdirSync(join(root, 'tests', folder)).filter((name) => name.endsWith('.test.mjs') && belongs(name)).sort();
  // One file at a time: they bring servers of their own, and two cores are all there may be.
  const args = ['--test', '--test-concurrency=1', '--test-reporter=tap', ...options, ...files.map((name) => join('tests', folder, name))];
  const { output } = await piece(stage, pinnedNode, args, { count: countNode, env: { ...NODE_TESTS_ENV, ...env } });
  const counts = countNode(output);
  // Node's exit code leaves out a top-level `after` that throws.
  if (/^not ok /m.test(output)) throw new Failure(`tests/${folder}: a hook failed\n${shown(output)}`);
  if (counts.passed <= (options === ONE_PROCESS ? 1 : 0)) throw new Failure(`tests/${folder}: no test ran`);
  const skipped = skippedNode(output);
  return skipped.length > 0 ? { ...counts, skipped: skipped.join('; ') } : counts;
}

async function contract(stage, database, sends) {
  await ensureModulesOf(join(root, 'tests', 'contract', 'generated'), 'the generated client');
  return nodeTests(stage, ONE_PROCESS, undefined, 'contract', { SEALPOST_TEST_DATABASE: database, SEALPOST_TEST_SENDS: sends });
}

/** What is asked of the example app without a browser. */
const NEEDS_NO_BROWSER = 'production.test.mjs';

/** The example app in a real browser. */
async function browser() {
  await ensureAppModules();
  removeStaleTypegenLock(exampleApp);
  await piece('browser-types', pinnedNode, [join(exampleApp, 'node_modules', '@react-router', 'dev', 'bin.cjs'), 'typegen', exampleApp]);
  await piece('browser-types', pinnedNode, [join(exampleApp, 'node_modules', 'typescript', 'bin', 'tsc'), '--noEmit', '--project', exampleApp]);
  await buildApp();
  const missing = whyNoChromium();
  if (!missing) return nodeTests('browser', ONE_PROCESS, (name) => name !== GUIDE);
  return { ...(await nodeTests('browser', ONE_PROCESS, (name) => name === NEEDS_NO_BROWSER)), skipped: missing };
}

async function guide() {
  const missing = whyNoChromium();
  return missing ? { skipped: missing } : nodeTests('guide', ONE_PROCESS, (name) => name === GUIDE, 'browser');
}

async function vitePlugin() {
  await ensureAppModules();
  await ensureModulesOf(join(root, 'tests', 'vite', 'cf'), "Cloudflare's cf and Vite plugin 2");
  return nodeTests('vite');
}

/** The outbox in an app's own database. Without PostgreSQL, it fails before it installs anything. */
async function outbox() {
  postgresPrograms();
  await ensureModulesOf(join(root, 'tests', 'outbox', 'prisma'), 'the app with Prisma');
  return nodeTests('outbox');
}

function packageTests() {
  return nodeTests('package', ONE_PROCESS, (name) => !DEPLOYMENTS.includes(name));
}

/** These files share the processes of tests/package/quick/pool.ts. */
function deployments() {
  return nodeTests('deployments', ONE_PROCESS, (name) => DEPLOYMENTS.includes(name), 'package');
}

/** The checkout's own build command and bundle. The package's deployments cover the bindings of both environments. */
async function deployDryRun() {
  const home = join(nativeTargetDir, 'deploy');
  rmSync(home, { recursive: true, force: true });
  const { output } = await piece('deploy', pinnedNode, [wranglerProgram, 'deploy', '--dry-run', '--env=', '--outdir', join(home, 'out')], { env: wranglerEnv(home) });
  if (!output.includes('env.OUTBOX_QUEUE (sealpost-outbox)')) throw new Failure(`OUTBOX_QUEUE is not bound to sealpost-outbox:\n${output}`);
}
