// Builds the Worker for release, strips it, measures it, and does nothing where nothing changed. What a family or a template says is
// no part of it: that is compiled apart, in milliseconds.
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { mustRun, looksOffline } from '../../npm/lib/run.mjs';
import { Failure, kilobytes, sayPart, seconds } from '../../npm/lib/say.mjs';
import { hashOf } from './inputs.mjs';
import { ensureRust } from './rust.mjs';
import { WORKER_BUILD_VERSION, ensureWorkerTools } from './tools.mjs';
import { WASM_TARGET, ensureWasmTarget } from './wasm-target.mjs';
import { buildDir, nodeModule, programDir, root, wasmTargetDir } from '../../npm/lib/paths.mjs';
import { compileProject, writeProject } from '../../npm/lib/project.mjs';

/** Wasm and JavaScript together, gzipped: every isolate that starts downloads them. The platform's own limit is far higher. */
export const SIZE_GZIPPED_BYTES_MAX = 2_000_000;

/** Everything that the compiled Worker depends on. */
const INPUTS = ['src', 'crates/command', 'crates/in-memory', 'crates/languages', 'crates/node', 'crates/provider-model', 'crates/templates', 'migrations', 'Cargo.toml', 'Cargo.lock', 'build.rs', 'scripts/lib/worker-build.mjs', 'package-lock.json'];

/** What is deployed, of the build folder. */
const OUTPUTS = ['index.js', 'project.js', 'worker.js', 'index_bg.wasm'];

/** The first module: the project is there when the Worker starts. */
const ENTRY = "import './project.js';\nexport { default, SealpostBinding, SealpostDatabase } from './worker.js';\n";

/**
 * Largest function, in wasm-opt's unit, that it moves into the one place that calls it. Without a limit it makes
 * functions of 150 kB with thousands of locals, which are a little smaller and compress far worse: 37 kB gzipped.
 */
const ONE_CALLER_INLINE_SIZE_MAX = 15;

/** Remembers which inputs the outputs were made from, and whether they were shrunk. */
const STAMP = join(buildDir, '.inputs');

/**
 * Builds the Worker unless the outputs belong to the inputs, and compiles the project; returns whether there was anything to do.
 * With `small` false the Worker may be as large as the compiler leaves it: for a stack on this machine, which is up sooner then.
 */
export async function buildWorker({ small = true } = {}) {
  const inputs = hashOf(INPUTS.map((input) => join(root, input)));
  const compiled = [join(buildDir, 'worker.js'), join(buildDir, 'index_bg.wasm'), join(programDir, 'index.js')].every((path) => existsSync(path));
  const [known, shrunk] = existsSync(STAMP) ? readFileSync(STAMP, 'utf8').split(' ') : [];
  const current = compiled && known === inputs;
  if (!current) {
    const ms = await compile();
    await bundleEntry();
    writeFileSync(join(buildDir, 'index.js'), ENTRY);
    // It says that no module but one has an effect of its own, and the project would be left out.
    rmSync(join(buildDir, 'package.json'), { force: true });
    writeFileSync(STAMP, inputs);
    sayPart('build', `built in ${seconds(ms)}`);
  }
  const shrinks = small && !(current && shrunk);
  if (shrinks) {
    await shrink();
    writeFileSync(STAMP, `${inputs} shrunk`);
  }
  return writeProject(compileProject()) || !current || shrinks;
}

/** Compiles the Worker, and what the tools on Node take; returns how long it took, in ms. */
async function compile() {
  await ensureRust();
  const compiler = await ensureWasmTarget();
  const { workerBuild, wasmBindgen } = await ensureWorkerTools();
  const about = existsSync(wasmTargetDir) ? '3 min' : '5 min';
  sayPart('build', `compiling the Worker in release mode (about ${about})`);
  const env = { ...compiler, CARGO_TARGET_DIR: wasmTargetDir };
  const explain = (said) =>
    looksOffline(said) ? 'The crates registry cannot be reached, and some crates are not on this machine yet: check the network and try again.' : undefined;
  const worker = await mustRun(`worker-build ${WORKER_BUILD_VERSION}`, workerBuild, ['--release', '--no-opt', '.', '--package', 'sealpost'], {
    label: 'worker-build',
    about,
    env: {
      ...env,
      PATH: `${nodeModule('.bin')}${delimiter}${process.env.PATH}`,
      WASM_BINDGEN_BIN: wasmBindgen,
      ESBUILD_BIN: nodeModule('esbuild', 'bin', 'esbuild'),
    },
    explain,
  });
  const build = ['build', '--locked', '--release', '--lib', '--target', WASM_TARGET, '--package', 'sealpost-node'];
  const tools = await mustRun('cargo build', 'cargo', build, { label: 'tools', about: '1 min', env, explain });
  const wasm = join(wasmTargetDir, WASM_TARGET, 'release', 'sealpost_node.wasm');
  mkdirSync(programDir, { recursive: true });
  await mustRun('wasm-bindgen', wasmBindgen, ['--target', 'nodejs', '--out-dir', programDir, '--out-name', 'index', '--no-typescript', wasm]);
  // The folder above may say that its files are modules; this one is none.
  writeFileSync(join(programDir, 'package.json'), '{ "type": "commonjs" }\n');
  return worker.ms + tools.ms;
}

/** Writes worker.js: our handlers around what worker-build wrote. */
async function bundleEntry() {
  const source = (name) => join(root, 'src', 'cloudflare', name);
  await mustRun('esbuild', nodeModule('esbuild', 'bin', 'esbuild'), [
    ...[source('entry.ts'), `--inject:${source('recovery.ts')}`, `--alias:worker-build-shim=${join(buildDir, 'index.js')}`],
    ...['--bundle', '--minify', '--format=esm', '--ignore-annotations', '--external:cloudflare:*', '--external:*.wasm', '--log-level=warning'],
    `--outfile=${join(buildDir, 'worker.js')}`,
  ]);
}

/**
 * worker-build's own pass of wasm-opt keeps the functions' names, which help nobody in a release and weigh 50 kB
 * gzipped; so the pass is ours. The features are those that worker-build allows, and workerd has.
 */
async function shrink() {
  const wasm = join(buildDir, 'index_bg.wasm');
  const features = ['mutable-globals', 'sign-ext', 'nontrapping-float-to-int', 'bulk-memory', 'multivalue', 'reference-types', 'exception-handling'];
  const inline = `--one-caller-inline-max-function-size=${ONE_CALLER_INLINE_SIZE_MAX}`;
  // The copies of a generic function then lie side by side, where gzip finds what they share: about 100 kB.
  const flags = ['-Oz', inline, '--reorder-functions-by-name', '--strip-debug', '--strip-producers', ...features.map((feature) => `--enable-${feature}`)];
  await mustRun('wasm-opt', process.execPath, [nodeModule('binaryen', 'bin', 'wasm-opt'), ...flags, wasm, '-o', wasm], {
    label: 'wasm-opt',
    about: '1 min',
    env: { PATH: `${nodeModule('.bin')}${delimiter}${process.env.PATH}` },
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
export function checkWorkerSize() {
  const sizes = measureWorker();
  for (const { name, raw, gzipped } of sizes) {
    sayPart('size', `${name.padEnd(14)} ${kilobytes(raw).padStart(10)}   gzipped ${kilobytes(gzipped).padStart(9)}`);
  }
  const raw = sizes.reduce((sum, size) => sum + size.raw, 0);
  const gzipped = sizes.reduce((sum, size) => sum + size.gzipped, 0);
  sayPart('size', `${'together'.padEnd(14)} ${kilobytes(raw).padStart(10)}   gzipped ${kilobytes(gzipped).padStart(9)} (limit ${kilobytes(SIZE_GZIPPED_BYTES_MAX)})`);
  if (gzipped >= SIZE_GZIPPED_BYTES_MAX) {
    throw new Failure(`The Worker is ${kilobytes(gzipped)} gzipped and must stay under ${kilobytes(SIZE_GZIPPED_BYTES_MAX)}: find out what was added (docs of the library, features, tables) and take it out.`);
  }
}
