// Changes what decides about mails, one place at a time, and looks whether the unit tests notice.
//
// cargo-mutants compiles the crate once for each change. So it gets a crate that has the pure modules alone and no
// database engine: it compiles in seconds, and each day tries its share of all changes.
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { nativeTargetDir, root } from '../../npm/lib/paths.mjs';
import { run, withoutProgress } from '../../npm/lib/run.mjs';
import { Failure, say } from '../../npm/lib/say.mjs';
import { ensureCargoTool } from './tools.mjs';

const VERSION = '27.1.0';

/** Days after which every change was tried. */
const DAYS = 14;

/** The crate with the pure modules alone, and what was found in it. */
const FOLDER = join(nativeTargetDir, 'mutants');

/** What the pure modules and their tests read. */
const INPUTS = ['src', 'crates/languages', 'crates/templates', 'build.rs', 'families.toml', 'templates', 'migrations', 'docs', 'wrangler.toml', 'Cargo.lock'];

const MODULES = `#![allow(dead_code, unused_imports, missing_docs)]
pub mod config;
pub mod mail;
pub mod ports;
pub mod provider;
pub mod render;
`;

/** The modules whose changes are tried; the others are there because these use them. */
const TRIED = ['src/mail/**', 'src/provider/**', 'src/render/**', 'src/config/policy.rs'];

/** How cargo-mutants ends where it found what no test notices, and where a test never ended. */
const MISSED = [2, 3];

/** Generated cases of a property: a change that matters shows in a few, and every change waits for all tests. */
const CASES = 32;

/** Tries today's share of the changes. */
export async function mutantsStage() {
  const program = await ensureCargoTool('cargo-mutants', VERSION, 'cargo-mutants', '2 min');
  writeCrate();
  const day = Math.floor(Date.now() / 86_400_000) % DAYS;
  const args = ['mutants', '--dir', FOLDER, '--output', FOLDER, '--shard', `${day}/${DAYS}`, '--jobs', '2', '--colors', 'never', '--no-times'];
  const { code, stdout, stderr } = await run(program, [...args, ...TRIED.flatMap((path) => ['--file', path]), '--', '--lib'], { label: 'mutants', env: { PROPTEST_CASES: CASES } });
  const found = (name) => readFileSync(join(FOLDER, 'mutants.out', `${name}.txt`), 'utf8').split('\n').filter(Boolean);
  if (code !== 0 && !MISSED.includes(code)) throw new Failure(`cargo-mutants ended with ${code}\n${withoutProgress(`${stdout}\n${stderr}`).slice(-4_000)}`);
  const [caught, survivors] = [found('caught').length, [...found('missed'), ...found('timeout')]];
  say(`  mutants, share ${day + 1} of ${DAYS}: ${caught} caught, ${survivors.length} survived, ${found('unviable').length} do not compile`);
  // Not every change makes a difference: a person looks at the rest.
  return { passed: caught, failed: 0, skipped: survivors.length > 0 ? `no test notices\n${survivors.join('\n')}` : undefined };
}

function writeCrate() {
  mkdirSync(FOLDER, { recursive: true });
  for (const path of INPUTS) {
    rmSync(join(FOLDER, path), { recursive: true, force: true });
    cpSync(join(root, path), join(FOLDER, path), { recursive: true });
  }
  writeFileSync(join(FOLDER, 'src', 'lib.rs'), MODULES);
  writeFileSync(join(FOLDER, 'Cargo.toml'), manifest(readFileSync(join(root, 'Cargo.toml'), 'utf8')));
}

/** The project's manifest without targets, features and profiles, and without the database engine. */
export function manifest(whole) {
  const sections = whole.split(/^(?=\[)/m);
  const section = (name) => sections.find((text) => text.startsWith(`[${name}]`)) ?? '';
  return [
    section('package'),
    section('dependencies'),
    section('build-dependencies'),
    section('dev-dependencies').replace(/^(libsql-rusqlite|mimalloc|sealpost-(?!templates)).*\n/gm, ''),
    '[profile.dev]\ndebug = false\n\n[workspace]\n',
    ...sections.filter((text) => text.startsWith('[workspace.')),
  ].join('\n');
}
