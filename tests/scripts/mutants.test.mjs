// Mutation testing copies some Rust modules into small generated crates. It runs only in `npm run test:deep`, so these
// quick tests catch changes that would break those crates. A survivor is a mutant that no unit test detects.
import assert from 'node:assert/strict';
import { existsSync, globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { mustRun } from '../../scripts/lib/programs.mjs';
import { DECISIONS, PURE, writeCrates } from '../../scripts/mutants/crates.ts';
import { faultsOf } from '../../scripts/mutants/survivors.ts';

const cwd = mkdtempSync(join(tmpdir(), 'sealpost-mutants-'));
after(() => rmSync(cwd, { recursive: true }));
writeCrates(cwd);

test('cargo resolves the crates, without the database engine', async () => {
  const { stdout } = await mustRun('cargo tree', 'cargo', ['tree', '--workspace', '--prefix', 'none'], { cwd });
  assert.match(stdout, /^decisions v/m);
  assert.match(stdout, /^smtp v/m);
  assert.doesNotMatch(stdout, /^libsql-ffi/m);
});

const captures = (code, pattern) => [...code.matchAll(pattern)].map(([, name]) => name);

function missingModules(path, code) {
  const used = [...captures(code, /\bcrate::(\w+)::/g), ...captures(code, /\b(sealpost_testkit)::/g)];
  const copied = [...PURE, ...DECISIONS];
  if (path.startsWith('decisions')) {
    for (const [, supers, name] of code.matchAll(/\b((?:super::)+)(?!super)([a-z_]+)::/g)) {
      const parent = join(cwd, path.replace(/(\/mod)?\.rs$/, ''), supers.replaceAll('super::', '../'));
      if (!existsSync(join(parent, `${name}.rs`))) used.push(name);
    }
    // The crate `decisions` also exposes the submodules of src/mail at its root.
    copied.push(...globSync('*', { cwd: join(cwd, 'src/mail') }).map((name) => name.replace('.rs', '')));
  }
  return used.filter((name) => !copied.includes(name));
}

function missingFiles(path, code) {
  const included = captures(code, /include_(?:str|bytes)!\("(.*?)"/g);
  return included.filter((file) => !existsSync(join(cwd, path, '..', file)));
}

test('the copied code refers only to modules and files that the generated crates contain', () => {
  const missing = globSync('{src,decisions,smtp}/**/*.rs', { cwd }).flatMap((path) => {
    const code = readFileSync(join(cwd, path), 'utf8').replace(/^\s*\/\/.*/gm, '');
    return [...missingModules(path, code), ...missingFiles(path, code)].map((name) => `${path}: ${name}`);
  });
  assert.deepEqual(missing, []);
});

test('an allowlist entry excuses one survivor on any line, and an unused entry is reported', () => {
  const survivors = ['a.rs:1:2: replace < with <= in f', 'a.rs:7:2: replace < with <= in f'];
  // An entry is a mutant without its position, and why it is harmless. `faultsOf` lists what fails the run.
  const allowlist = [['a.rs: replace < with <= in f', 'Both give the same.']];
  assert.deepEqual(faultsOf(survivors, allowlist), [`no unit test notices ${survivors[1]}`]);
  assert.deepEqual(faultsOf([], allowlist), [`listed, but no survivor: ${allowlist[0][0]}`]);
});
