// @ts-check
// Compiles Rust to two Wasm files: the Worker, and the program that the npm package runs in Node.js. This is
// JavaScript, because it runs while npm installs the pinned Node.js, which can run TypeScript.
import { dirname, join } from 'node:path';
import { root } from '../../npm/lib/paths.mjs';
import { wasmTargetDir } from './folders.mjs';
import { looksOffline, mustRun } from './programs.mjs';
import { ensureWasmTarget, WASM_TARGET } from './wasm-target.mjs';

/** Selects both Wasm files for one run of cargo, so that the core and its dependencies are compiled once. */
export const WASM_PACKAGES = ['--target', WASM_TARGET, '--package', 'sealpost-worker', '--package', 'sealpost-node'];

const METADATA_CHARS_MAX = 100_000_000;

/**
 * @param {string[]} args
 * @param {object} options as for `run`
 * @returns {Promise<{ stdout: string }>}
 */
function cargo(args, options) {
  const offline =
    'The crates registry cannot be reached, and some crates are not on this machine yet: check the network and try again.';
  const explain = (/** @type {string} */ output) => (looksOffline(output) ? offline : undefined);
  return mustRun(`cargo ${args[0]}`, 'cargo', [...args, '--locked'], { explain, ...options });
}

/**
 * Compiles the Worker and the program for Node, and returns the paths of their Wasm files.
 * @param {boolean} isOptimised
 * @returns {Promise<{ worker: string, node: string }>}
 */
export async function compileWasm(isOptimised) {
  const compiler = await ensureWasmTarget();
  const profile = isOptimised ? 'release' : 'wasm-dev';
  // The default feature is `sealpost/testing`, which a development build leaves out to compile faster.
  const features = isOptimised ? [] : ['--no-default-features'];
  // This variable overrides the developer's own RUSTFLAGS, which must not affect a release. Cargo splits it at 0x1f.
  const flags = isOptimised ? { CARGO_ENCODED_RUSTFLAGS: (await hidePaths(compiler)).join('\x1f') } : {};
  const env = { ...compiler, ...flags, CARGO_TARGET_DIR: wasmTargetDir };
  await cargo(['build', '--timings', '--profile', profile, ...WASM_PACKAGES, ...features], { label: 'cargo', env });
  const folder = join(wasmTargetDir, WASM_TARGET, profile);
  return { worker: join(folder, 'sealpost_worker.wasm'), node: join(folder, 'sealpost_node.wasm') };
}

/**
 * The flags that keep this machine's folders out of the Wasm, which names the source file of each possible panic.
 * @param {object} env chooses the compiler
 * @returns {Promise<string[]>}
 */
async function hidePaths(env) {
  const metadata = await cargo(['metadata', '--format-version', '1', '--filter-platform', WASM_TARGET], {
    env,
    outputCharsMax: METADATA_CHARS_MAX,
  });
  /** @type {{ source: string | null, manifest_path: string }[]} */
  const crates = JSON.parse(metadata.stdout).packages;
  // The folders into which cargo has unpacked third-party crates. Only those crates have a `source`.
  const downloads = new Set(
    crates.filter(({ source }) => source).map(({ manifest_path }) => dirname(dirname(manifest_path))),
  );
  const sysroot = await mustRun('rustc', 'rustc', ['--print', 'sysroot'], { env });
  // If a path has several of these prefixes, the last one counts.
  return [sysroot.stdout.trim(), root, ...downloads].map((folder) => `--remap-path-prefix=${folder}=`);
}

/**
 * Compiles scripts/bindgen, and returns the path of that program.
 * @returns {Promise<string>}
 */
export async function compileBindgen() {
  const env = { CARGO_TARGET_DIR: wasmTargetDir, CARGO_BUILD_TARGET: undefined };
  await cargo(['build', '--profile', 'tool', '--package', 'sealpost-bindgen'], { label: 'bindgen', env });
  return join(wasmTargetDir, 'tool', 'sealpost-bindgen');
}
