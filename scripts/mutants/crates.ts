// Generates a small Cargo workspace for mutation testing, because cargo-mutants recompiles a crate for each mutant. The
// base crate `sealpost` has only the modules that need no database. Two crates depend on it: `decisions` with the queue
// consumer's decision logic, and `smtp` with the SMTP provider. All are patched copies of src/.
import { cpSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../../npm/lib/paths.mjs';

/** The modules of src/ that need no database. */
export const PURE = ['config', 'mail', 'ports', 'provider', 'render'];

/** The modules of src/pipeline/consume/ that depend only on `PURE` and on each other. */
export const DECISIONS = ['breaker', 'comeback', 'decide'];

/** The other files that these modules and their tests need. */
const INPUTS = [
  'crates/languages',
  'crates/templates',
  'build.rs',
  'src/db/splice.rs',
  'src/db/fragments',
  'src/db/queries',
  'families.toml',
  'templates',
  'migrations',
  'docs',
  'wrangler.toml',
  'Cargo.lock',
];

const ALLOW_LINTS = '#![allow(dead_code, unused_imports, missing_docs)]\n';

/** The module `provider` of the crate `smtp`. `ALL` makes the tests for all providers run on SMTP alone. */
const SMTP_PROVIDER_MODULE = `mod provider {
    pub use sealpost::provider::*;
    static ALL: [&dyn Provider; 1] = [&smtp::Smtp];
    mod smtp;
    #[cfg(test)]
    mod tests;
}`;

/** Writes the crates into a folder, as one workspace. */
export function writeCrates(folder: string): void {
  copyAndPatchSources(folder);
  writeManifestsAndCrateRoots(folder);
}

function copyAndPatchSources(folder: string): void {
  const copy = (from: string, to: string) => {
    rmSync(join(folder, to), { recursive: true, force: true });
    cpSync(join(root, from), join(folder, to), { recursive: true, preserveTimestamps: true });
  };
  const replaceInFiles = (glob: string, pattern: RegExp, text: string) => {
    for (const path of globSync(glob, { cwd: folder }).map((name) => join(folder, name))) {
      writeFileSync(path, readFileSync(path, 'utf8').replace(pattern, text));
    }
  };
  mkdirSync(folder, { recursive: true });
  for (const path of [...INPUTS, ...PURE.map((name) => `src/${name}`)]) copy(path, path);
  for (const name of DECISIONS) copy(`src/pipeline/consume/${name}`, `decisions/${name}`);
  // The tests of `route` use the fixtures of `next_step`.
  for (const name of ['route', 'next_step']) copy(`src/mail/${name}`, `decisions/${name}`);
  replaceInFiles('decisions/route/tests/mod.rs', /mail::next_step/, 'next_step');
  for (const name of ['smtp', 'tests.rs']) copy(`src/provider/${name}`, `smtp/provider/${name}`);
  // Make items public that are used across the new crate boundaries. A macro's `use` cannot be public.
  replaceInFiles('src/**/*.rs', /pub\(crate\)(?! use )/g, 'pub');
  replaceInFiles(
    'src/provider/{blame/*,keywords,mime/mod,smtp/server}.rs',
    /pub\((super|in crate::provider)\)/g,
    'pub',
  );
  replaceInFiles('src/provider/mod.rs', /^(?=use |mod )/gm, 'pub ');
  // `Call` is defined in the base crate, so it needs that crate's `Server` and not the copy.
  replaceInFiles('smtp/provider/smtp/mod.rs', /(?<=Call::Smtp\(\s*)Server/, 'sealpost::provider::smtp::Server');
}

function writeManifestsAndCrateRoots(folder: string): void {
  // Assemble the manifests from sections of the real Cargo.toml, without the test dependencies that need a database.
  const sections = readFileSync(join(root, 'Cargo.toml'), 'utf8').split(/^(?=\[)/m);
  const section = (name: string) => sections.find((text) => text.startsWith(`[${name}]`)) ?? '';
  const testDependencies = section('dev-dependencies').replace(/^(libsql-rusqlite|sealpost(?!-templates)).*\n/gm, '');
  const dependentManifest = (name: string) => [
    section('package').replace('"sealpost"', `"${name}"`),
    '[lib]\npath = "lib.rs"',
    `${section('dependencies')}sealpost = { path = ".." }`,
    testDependencies,
  ];
  const files = {
    'src/lib.rs': [ALLOW_LINTS, ...PURE.map((name) => `pub mod ${name};`)],
    'decisions/lib.rs': [
      ALLOW_LINTS,
      `use sealpost::{${PURE}, mail::*};`,
      'mod route;\n#[cfg(test)]\nmod next_step;',
      ...DECISIONS.map((name) => `mod ${name};`),
    ],
    'smtp/lib.rs': [
      ALLOW_LINTS,
      `use sealpost::{${PURE.filter((name) => name !== 'provider')}};`,
      SMTP_PROVIDER_MODULE,
    ],
    'Cargo.toml': [
      ...['package', 'features', 'dependencies', 'build-dependencies'].map(section),
      testDependencies,
      '[profile.dev]\ndebug = false\ndebug-assertions = false\noverflow-checks = true',
      '[workspace]\nmembers = ["decisions", "smtp"]',
      ...sections.filter((text) => text.startsWith('[workspace.')),
    ],
    'decisions/Cargo.toml': dependentManifest('decisions'),
    'smtp/Cargo.toml': dependentManifest('smtp'),
  };
  // Rewriting each lib.rs also forces a rebuild, or cargo could reuse the previous run's last mutant.
  for (const [path, parts] of Object.entries(files)) writeFileSync(join(folder, path), `${parts.join('\n')}\n`);
}
