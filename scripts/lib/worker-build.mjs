// @ts-check
// Builds the Worker and the Wasm program for Node.js, unless their inputs are unchanged. A project's families and
// templates are not part of either: they are compiled separately into project.js, in milliseconds.
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { buildDir, nodeModule, pinnedNode, programDir, root } from '../../npm/lib/paths.mjs';
import { compileProject, writeProject } from '../../npm/lib/project.mjs';
import { Failure, sayPart, seconds } from '../../npm/lib/say.mjs';
import { wasmTargetDir } from './folders.mjs';
import { hashOf } from './inputs.mjs';
import { ensureNodeModules } from './npm.mjs';
import { mustRun } from './programs.mjs';
import { ensureRust } from './rust.mjs';
import { compileBindgen, compileWasm } from './wasm.mjs';

/**
 * What a build is for. `development` is not optimised. `profiling` is `release` without wasm-opt,
 * which would drop the names of functions.
 * @typedef {'development' | 'profiling' | 'release'} Purpose
 */

/** The budget for Wasm and JavaScript together, which every cold start loads. Cloudflare's own limit is far higher. */
export const SIZE_GZIPPED_BYTES_MAX = 2_500_000;

/** Everything that the compiled Worker depends on. */
const INPUTS = [
  ...['src', 'migrations', 'Cargo.toml', 'Cargo.lock', 'build.rs', 'package-lock.json'],
  ...['command', 'in-memory', 'languages', 'node', 'provider-model', 'templates', 'worker'].map(
    (name) => `crates/${name}`,
  ),
  ...['bindgen', 'lib/wasm.mjs', 'lib/worker-build.mjs'].map((name) => `scripts/${name}`),
];

/** The files of the build folder that are deployed. */
const OUTPUTS = ['index.js', 'project.js', 'worker.js', 'index_bg.wasm'];

/** The entry module. It imports the project first, so that families and templates are loaded when the Worker starts. */
const ENTRY = "import './project.js';\nexport { default, SealpostBinding, SealpostDatabase } from './worker.js';\n";

/**
 * The largest function, in wasm-opt's unit, that is inlined into its only caller. Without a limit, wasm-opt creates
 * functions of 150 kB with thousands of locals, which are slightly smaller but add 37 kB after gzip.
 */
const ONE_CALLER_INLINE_SIZE_MAX = 15;

/** Remembers which inputs the outputs were made from, and for which purpose. */
const STAMP = join(buildDir, '.inputs');

/**
 * Whether the build with this stamp can be reused. An optimised build also serves development, but not vice versa.
 * @param {string} stamp
 * @param {string} inputs
 * @param {Purpose} purpose
 * @returns {boolean}
 */
export function serves(stamp, inputs, purpose) {
  const [builtFrom, builtFor] = stamp.split(' ');
  return builtFrom === inputs && (builtFor === purpose || purpose === 'development');
}

/**
 * Installs the npm packages, builds the Worker and compiles the project, each only if needed. Returns whether the build
 * has changed.
 * @param {Purpose} purpose
 * @returns {Promise<boolean>}
 */
export async function buildWorker(purpose = 'release') {
  const inputs = hashOf(INPUTS.map((input) => join(root, input)));
  const files = [STAMP, join(buildDir, 'worker.js'), join(buildDir, 'index_bg.wasm'), join(programDir, 'index.js')];
  const isCurrent = () =>
    files.every((path) => existsSync(path)) && serves(readFileSync(STAMP, 'utf8'), inputs, purpose);
  if (isCurrent()) {
    await ensureNodeModules();
    return writeProject(compileProject());
  }
  const started = Date.now();
  await ensureRust();
  sayPart('build', `compiling the Worker for ${purpose} (up to 8 min the first time)`);
  const [wasm, bindgen] = await waitForAll([
    compileWasm(purpose !== 'development'),
    compileBindgen(),
    ensureNodeModules(),
  ]);
  const folder = mkdtempSync(join(wasmTargetDir, 'bindings-'));
  try {
    const [worker, node] = [join(folder, 'worker'), join(folder, 'node')];
    await waitForAll([
      mustRun('wasm-bindgen', bindgen, ['worker', wasm.worker, worker]),
      mustRun('wasm-bindgen', bindgen, ['node', wasm.node, node]),
    ]);
    await bundleEntry(worker);
    if (purpose === 'release') await shrink(join(worker, 'index_bg.wasm'));
    // Another command may have finished a release build meanwhile, and be packing it.
    if (!isCurrent()) replaceOutputs(worker, node, `${inputs} ${purpose}`);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
  sayPart('build', `built in ${seconds(Date.now() - started)}`);
  writeProject(compileProject());
  return true;
}

/**
 * Like `Promise.all`, but it fails only when no step is still writing files or printing.
 * @template {unknown[] | []} T
 * @param {T} steps
 */
async function waitForAll(steps) {
  await Promise.allSettled(steps);
  return Promise.all(steps);
}

/**
 * Copies a finished build into place. A crash midway leaves no stamp, so the next command builds again.
 * @param {string} worker
 * @param {string} node
 * @param {string} stamp
 */
function replaceOutputs(worker, node, stamp) {
  rmSync(STAMP, { force: true });
  cpSync(node, programDir, { recursive: true });
  // The bindings are CommonJS, whereas a package.json further up may declare ES modules.
  writeFileSync(join(programDir, 'package.json'), '{ "type": "commonjs" }\n');
  for (const name of ['worker.js', 'index_bg.wasm']) cpSync(join(worker, name), join(buildDir, name));
  writeFileSync(join(buildDir, 'index.js'), ENTRY);
  writeFileSync(STAMP, stamp);
}

/**
 * Writes worker.js, which is our handlers around the bindings in this folder.
 * @param {string} folder
 */
async function bundleEntry(folder) {
  const [bindings, sources] = [join(folder, 'index.js'), join(root, 'crates', 'worker', 'src')];
  // Replace the source phase import: in a Worker, a plain import of a Wasm file already gives the compiled module.
  writeFileSync(bindings, readFileSync(bindings, 'utf8').replace('import source ', 'import '));
  await mustRun('esbuild', nodeModule('esbuild', 'bin', 'esbuild'), [
    ...[join(sources, 'entry.ts'), `--inject:${join(sources, 'recovery.ts')}`, `--alias:wasm-bindings=${bindings}`],
    ...['--bundle', '--minify', '--format=esm', '--external:cloudflare:*', '--external:*.wasm', '--log-level=warning'],
    `--outfile=${join(folder, 'worker.js')}`,
  ]);
}

/**
 * Runs wasm-opt with the features that workerd has. It also drops the names of functions, which weigh 50 kB gzipped.
 * @param {string} wasm
 */
async function shrink(wasm) {
  const features = [
    'mutable-globals',
    'sign-ext',
    'nontrapping-float-to-int',
    'bulk-memory',
    'multivalue',
    'reference-types',
    'exception-handling',
  ];
  const inline = `--one-caller-inline-max-function-size=${ONE_CALLER_INLINE_SIZE_MAX}`;
  // Sorting by name puts the copies of a generic function side by side, which saves about 100 kB after gzip.
  const flags = [
    '-Oz',
    inline,
    '--reorder-functions-by-name',
    '--strip-debug',
    '--strip-producers',
    ...features.map((feature) => `--enable-${feature}`),
  ];
  await mustRun('wasm-opt', pinnedNode, [nodeModule('binaryen', 'bin', 'wasm-opt'), ...flags, wasm, '-o', wasm], {
    label: 'wasm-opt',
    about: '1 min',
  });
}

/** The sizes of the outputs in bytes: `[{ name, raw, gzipped }]`. */
export function measureWorker() {
  return OUTPUTS.map((name) => {
    const bytes = readFileSync(join(buildDir, name));
    return { name, raw: bytes.length, gzipped: gzipSync(bytes, { level: 9 }).length };
  });
}

/** Prints the sizes and fails where the Worker has outgrown its limit. */
export function checkWorkerSize(print = sayPart) {
  const sizes = measureWorker();
  for (const { name, raw, gzipped } of sizes) {
    print('size', `${name.padEnd(14)} ${kilobytes(raw).padStart(10)}   gzipped ${kilobytes(gzipped).padStart(9)}`);
  }
  const raw = sizes.reduce((sum, size) => sum + size.raw, 0);
  const gzipped = sizes.reduce((sum, size) => sum + size.gzipped, 0);
  print(
    'size',
    `${'together'.padEnd(14)} ${kilobytes(raw).padStart(10)}   gzipped ${kilobytes(gzipped).padStart(9)} (limit ${kilobytes(SIZE_GZIPPED_BYTES_MAX)})`,
  );
  if (gzipped >= SIZE_GZIPPED_BYTES_MAX) {
    throw new Failure(
      `The Worker is ${kilobytes(gzipped)} gzipped and must stay under ${kilobytes(SIZE_GZIPPED_BYTES_MAX)}: find out what was added (docs of the library, features, tables) and take it out.`,
    );
  }
}

/** The unit is 1000 bytes, as in Cloudflare's limits. @param {number} bytes */
function kilobytes(bytes) {
  return `${(bytes / 1000).toFixed(1)} kB`;
}
