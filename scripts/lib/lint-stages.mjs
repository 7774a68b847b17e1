// @ts-check
// The stages of `npm run lint`. This is JavaScript, because it is loaded before npm has installed the pinned Node.js,
// which can run TypeScript. `piece` runs one command of a stage, and throws if the command fails.
import { nodeModule, pinnedNode, wasmTargetDir } from '../../npm/lib/paths.mjs';
import { run } from '../../npm/lib/run.mjs';
import { piece } from './gate.mjs';
import { checkLicences } from './licences.mjs';
import { WASM_PACKAGES } from './wasm.mjs';
import { ensureWasmTarget } from './wasm-target.mjs';

const STRICT = ['--', '-D', 'warnings'];

/** The folders with a tsconfig.json. */
const TYPED = ['npm', 'benches', 'scripts', 'crates/worker'];

/** Stages of one `lane` run in order, and lanes run in parallel. `npm run check` runs the `fast` stages. */
export const lintStages = [
  { name: 'lints', run: () => cargo('lints', ['clippy', '--locked', '--all-targets', ...STRICT]) },
  {
    name: 'docs',
    run: () => cargo('docs', ['doc', '--locked', '--no-deps', '--lib'], { RUSTDOCFLAGS: '-D warnings' }),
  },

  { name: 'format', lane: 'lint', fast: true, run: () => cargo('format', ['fmt', '--all', '--check']) },
  { name: 'types', lane: 'lint', fast: true, run: types },
  { name: 'biome', lane: 'lint', fast: true, run: biome },
  { name: 'licences', lane: 'lint', run: checkLicences },
  { name: 'lints-wasm', lane: 'lint', fast: true, run: lintWasm },
].map((stage) => ({ needs: ['tools'], ...stage }));

/**
 * @param {string} name
 * @param {string[]} args
 * @param {object} env
 */
async function cargo(name, args, env = {}) {
  await piece(name, 'cargo', args, { env });
}

/**
 * Lints the crates of the Wasm build. It uses that build's profiles, to reuse its compiled macros and build scripts.
 */
async function lintWasm() {
  const folder = { CARGO_TARGET_DIR: wasmTargetDir };
  await cargo(
    'lints-bindgen',
    ['clippy', '--locked', '--profile', 'tool', '--package', 'sealpost-bindgen', ...STRICT],
    folder,
  );
  const env = { ...(await ensureWasmTarget()), ...folder };
  const crates = ['--locked', '--profile', 'wasm-dev', ...WASM_PACKAGES];
  if ((await run('cargo', ['clippy', '--version'], { env })).code === 0)
    return cargo('lints-wasm', ['clippy', ...crates, ...STRICT], env);
  await cargo('lints-wasm', ['check', ...crates], env);
  return { passed: 1, failed: 0, skipped: 'the compiler for Wasm has no clippy; the Worker was only type-checked' };
}

async function biome() {
  await piece('biome', pinnedNode, [nodeModule('@biomejs', 'biome', 'bin', 'biome'), 'check', '--error-on-warnings']);
}

async function types() {
  for (const project of TYPED)
    await piece(`types-${project.replace('/', '-')}`, pinnedNode, [
      nodeModule('typescript', 'bin', 'tsc'),
      '--project',
      project,
    ]);
}
