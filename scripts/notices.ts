// Collects the licence texts of all third-party crates that are linked into the package's two Wasm files, and writes
// them to one file: `node scripts/notices.ts OUTPUT`. Crates with the same text share a section.
import { execFileSync } from 'node:child_process';
import { globSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { WASM_PACKAGES } from './lib/wasm.mjs';
import { WASM_TARGET } from './lib/wasm-target.mjs';

const OUTPUT_BYTES_MAX = 100_000_000;

interface Crate {
  name: string;
  version: string;
  license: string;
  authors: string[];
  /** Null for the crates of this repository. */
  source: string | null;
  manifest_path: string;
}

const cargo = (commandLine: string): string =>
  execFileSync('cargo', [...commandLine.split(' '), '--locked'], { encoding: 'utf8', maxBuffer: OUTPUT_BYTES_MAX });

function noticesOf({ manifest_path, license, authors }: Crate): string[] {
  const cwd = dirname(manifest_path);
  const paths = globSync('{LICEN,licen,COPY,NOTICE}*{,/*}', { cwd }).map((name) => join(cwd, name));
  const files = paths.filter((path) => statSync(path).isFile()).sort();
  return files.length > 0
    ? files.map((path) => readFileSync(path, 'utf8').trim())
    : [`Licensed under ${license} by ${authors.join(', ') || 'its authors'}.`];
}

const tree = cargo(`tree --edges normal,no-proc-macro --prefix none ${WASM_PACKAGES.join(' ')}`);
// Each line of the tree begins with "name vVERSION".
const linkedCrates = new Set(tree.match(/^\S+ \S+/gm));
const crates: Crate[] = JSON.parse(cargo(`metadata --format-version 1 --filter-platform ${WASM_TARGET}`)).packages;
const notices = crates.flatMap((crate) => {
  const title = `${crate.name} v${crate.version}`;
  return crate.source && linkedCrates.has(title) ? noticesOf(crate).map((text) => ({ title, text })) : [];
});
const sections = [...Map.groupBy(notices, ({ text }) => text)].map(
  ([text, sharingCrates]) => `=== ${sharingCrates.map(({ title }) => title).join(', ')}\n\n${text}\n`,
);
writeFileSync(process.argv[2] ?? '', sections.join('\n'));
