// Keeps an app's linters and formatters passing: they skip the project, and lay out what `init` adds to the app.
import { existsSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { firstIn } from '../lib/folders.mjs';
import { run } from '../lib/run.mjs';
import { sayPart } from '../lib/say.mjs';
import { type Changes, textOf } from './changes.ts';
import { listLines, withItem } from './config.ts';
import { dependsOn, foldersToRoot, installedFor, manifestIn } from './packages.ts';
import { withIgnored } from './source.ts';
import { pathFrom } from './text.ts';

/** How long one run of a tool may take. ESLint may compile the whole app for one file. */
const TOOL_MS_MAX = 60_000;

const BIOME = '@biomejs/biome';
const ESLINT_CONFIGS = ['js', 'mjs', 'cjs', 'ts', 'mts', 'cts'].map((ending) => `eslint.config.${ending}`);
const ESLINT_8_CONFIGS = ['', '.js', '.cjs', '.json', '.yaml', '.yml'].map((ending) => `.eslintrc${ending}`);

/** `mute` turns a tool off for a file. The formatters come last, to lay out what a linter has fixed. */
const TOOLS = [
  { name: 'eslint', check: ['--max-warnings=0'], fix: ['--fix', '--max-warnings=0'], mute: '/* eslint-disable */' },
  {
    name: BIOME,
    check: ['check'],
    fix: ['check', '--write', '--no-errors-on-unmatched'],
    mute: '// biome-ignore-all lint: This is a sample.',
  },
  { name: 'prettier', check: ['--check'], fix: ['--write'] },
  { name: 'oxfmt', check: ['--check'], fix: [] },
];

/** The commands that lay out a file which wrangler has generated. It turns ESLint off there itself. */
export function formatCommands(app: string, file: string): string[] {
  const used = TOOLS.filter(({ name }) => name !== 'eslint' && dependsOn(app, name));
  return used.map(({ name, fix }) => ['npx', name, ...fix, file].join(' '));
}

/** The project has Jinja templates, which a formatter would garble, and generated code. */
export function excludeProject(app: string, project: string, changes: Changes): void {
  const addOwn = (name: string, text: string): void => {
    if (!existsSync(join(project, name))) changes.add(join(project, name), 'skips this folder', text, () => text);
  };
  const biome = installedFor(app, BIOME);
  const isBiome1 = biome && manifestIn(biome).version?.startsWith('1.');
  if (dependsOn(app, BIOME) && !isBiome1) addOwn('biome.json', '{ "root": false, "files": { "includes": ["!**"] } }\n');
  if (dependsOn(app, 'oxlint')) addOwn('.oxlintrc.json', '{ "ignorePatterns": ["**"] }\n');

  for (const folder of foldersToRoot(app)) {
    const dir = `${pathFrom(folder, project)}/`;
    const edit = (names: string[], lines: string, change: (text: string) => string | undefined): void => {
      const path = firstIn(folder, names);
      if (path && !textOf(path).split(/['"]/).includes(dir))
        changes.add(path, `an exception for ${dir}`, lines, change);
    };
    edit(ESLINT_CONFIGS, `{ ignores: ['${dir}'] },`, (text) => withIgnored(text, dir));
    if (firstIn(folder, ESLINT_8_CONFIGS)) addOwn('.eslintrc.json', '{ "root": true, "ignorePatterns": ["*"] }\n');
    if (isBiome1) {
      const keys = ['files', 'ignore'];
      edit(['biome.json', 'biome.jsonc'], `"files": { ${listLines('', keys, dir)} }`, (text) =>
        withItem('', text, keys, dir),
      );
    }

    const scripts = Object.values(manifestIn(folder).scripts ?? {}).join('\n');
    const formats =
      dependsOn(folder, 'prettier', 'oxfmt') || /\bprettier\b/.test(scripts) || firstIn(folder, ['.prettierrc']);
    if (formats && firstIn(folder, ['package.json'])) changes.ignore(join(folder, '.prettierignore'), project);
    // With that option, Prettier reads no .prettierignore. Its JSON parser would not ask for the pragma.
    if (/prettier .*--ignore-path/.test(scripts)) addOwn('.prettierrc', 'requirePragma: true\nparser: yaml\n');
  }
}

/** Writes the changes. A tool fixes only files that are new or have passed it before, so that only the new lines move. */
export async function writeInStyle(app: string, project: string, changes: Changes): Promise<void> {
  const paths = [...changes.files.keys()].filter(
    (path) => dirname(path) !== project && /\.([cm]?[jt]sx?|jsonc?)$/.test(path),
  );
  const fixes: (() => Promise<void>)[] = [];
  for (const { name, check, fix, mute } of TOOLS) {
    const folder = dependsOn(app, name) && installedFor(app, name);
    if (!folder) continue;
    const { bin } = manifestIn(folder);
    const program = join(folder, (typeof bin === 'string' ? bin : bin?.[basename(name)]) ?? '');
    const exitCode = async (words: string[], path: string): Promise<number> => {
      const cwd = pathFrom(app, path).startsWith('../') ? dirname(path) : app;
      return (
        (await run(process.execPath, [program, ...words, path], { cwd, timeoutMs: TOOL_MS_MAX })) as { code: number }
      ).code;
    };
    // ESLint takes seconds for each run, and seldom reads JSON.
    const own = paths.filter((path) => name !== 'eslint' || !/\.jsonc?$/.test(path));
    if (own.length > 0) sayPart('style', `running the app's ${basename(name)} on the files that change`);
    for (const path of own) {
      const isNew = !existsSync(path);
      if (!isNew && (await exitCode(check, path)) !== 0) continue;
      fixes.push(async () => {
        if ((await exitCode(fix, path)) === 1 && isNew && mute) writeFileSync(path, `${mute}\n${textOf(path)}`);
      });
    }
  }
  changes.write();
  for (const fix of fixes) await fix();
}
