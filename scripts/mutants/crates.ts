// cargo-mutants compiles a crate once for each mutant, so it gets two small ones: `sealpost` with the pure modules alone, and on top
// of it `decisions` with nothing but the consumer's decisions.
import { cpSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../../npm/lib/paths.mjs';

/** The modules of src/ that need no database. */
export const PURE = ['config', 'mail', 'ports', 'provider', 'render'];

/** The modules of src/pipeline/consume/ that use only those and each other. */
export const DECISIONS = ['breaker', 'decide', 'route'];

/** What the pure modules and their tests read. */
const INPUTS = ['crates/languages', 'crates/templates', 'build.rs', 'families.toml', 'templates', 'migrations', 'docs', 'wrangler.toml', 'Cargo.lock'];

const ALLOW = '#![allow(dead_code, unused_imports, missing_docs)]\n';

/** Writes both crates into a folder, as one workspace. */
export function writeCrates(folder: string): void {
  const copy = (from: string, to: string) => {
    rmSync(join(folder, to), { recursive: true, force: true });
    cpSync(join(root, from), join(folder, to), { recursive: true, preserveTimestamps: true });
  };
  mkdirSync(folder, { recursive: true });
  for (const path of [...INPUTS, ...PURE.map((name) => `src/${name}`)]) copy(path, path);
  for (const name of DECISIONS) copy(`src/pipeline/consume/${name}`, `decisions/${name}`);
  // The decisions are in another crate here, and must see what they see in the real one. A macro's `use` cannot be public.
  for (const path of globSync('src/**/*.rs', { cwd: folder }).map((name) => join(folder, name))) {
    writeFileSync(path, readFileSync(path, 'utf8').replace(/pub\(crate\)(?! use )/g, 'pub'));
  }

  const sections = readFileSync(join(root, 'Cargo.toml'), 'utf8').split(/^(?=\[)/m);
  const section = (name: string) => sections.find((text) => text.startsWith(`[${name}]`)) ?? '';
  const forTests = section('dev-dependencies').replace(/^(libsql-rusqlite|sealpost(?!-templates)).*\n/gm, '');
  const files = {
    'src/lib.rs': [ALLOW, ...PURE.map((name) => `pub mod ${name};`)],
    'decisions/lib.rs': [ALLOW, `use sealpost::{${PURE}};`, ...DECISIONS.map((name) => `mod ${name};`)],
    'Cargo.toml': [
      ...['package', 'features', 'dependencies', 'build-dependencies'].map(section),
      forTests,
      '[profile.dev]\ndebug = false',
      '[workspace]\nmembers = ["decisions"]',
      ...sections.filter((text) => text.startsWith('[workspace.')),
    ],
    'decisions/Cargo.toml': [
      section('package').replace('"sealpost"', '"decisions"'),
      '[lib]\npath = "lib.rs"',
      `${section('dependencies')}sealpost = { path = ".." }`,
      forTests,
    ],
  };
  // Writing both roots anew also keeps cargo from taking the last run's last mutant for up to date.
  for (const [path, parts] of Object.entries(files)) writeFileSync(join(folder, path), `${parts.join('\n')}\n`);
}
