// Makes an app's linters and formatters skip the Sealpost project, during `sealpost init --in-app`. The project has
// generated code, and Jinja templates that a formatter would garble.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { firstIn } from '../lib/folders.mjs';
import type { Changes } from './changes.ts';
import { formatJsonMember, withItem } from './config-edit.ts';
import { BIOME } from './format.ts';
import { dependsOn, foldersToRoot, installedFor, manifestIn, scriptsIn } from './packages.ts';
import { withIgnored } from './source.ts';
import { pathFrom, textOf } from './text.ts';

const ESLINT_CONFIGS = ['js', 'mjs', 'cjs', 'ts', 'mts', 'cts'].map((extension) => `eslint.config.${extension}`);
const ESLINT_8_CONFIGS = ['', '.js', '.cjs', '.json', '.yaml', '.yml'].map((extension) => `.eslintrc${extension}`);

/** `app` and `project` are folders. In a workspace, the tools may also be configured in a folder above the app. */
export function excludeProject(app: string, project: string, changes: Changes): void {
  // Biome 2 and oxlint obey a configuration inside the project. Biome 1 needs an entry in the app's own.
  const biome = installedFor(app, BIOME);
  const isBiome1 = biome && manifestIn(biome).version?.startsWith('1.');
  if (dependsOn(app, BIOME) && !isBiome1)
    addSkipFile(join(project, 'biome.json'), '{ "root": false, "files": { "includes": ["!**"] } }\n', changes);
  if (dependsOn(app, 'oxlint')) addSkipFile(join(project, '.oxlintrc.json'), '{ "ignorePatterns": ["**"] }\n', changes);
  for (const folder of foldersToRoot(app)) {
    excludeFromEslint(folder, project, changes);
    if (isBiome1) excludeFromBiome1(folder, project, changes);
    excludeFromPrettier(folder, project, changes);
  }
}

function excludeFromEslint(folder: string, project: string, changes: Changes): void {
  const pattern = `${pathFrom(folder, project)}/`;
  const path = firstIn(folder, ESLINT_CONFIGS);
  if (path && !hasQuotedString(path, pattern))
    changes.add(path, `an exception for ${pattern}`, `{ ignores: ['${pattern}'] },`, (text) =>
      withIgnored(text, pattern),
    );
  if (firstIn(folder, ESLINT_8_CONFIGS))
    addSkipFile(join(project, '.eslintrc.json'), '{ "root": true, "ignorePatterns": ["*"] }\n', changes);
}

function excludeFromBiome1(folder: string, project: string, changes: Changes): void {
  const pattern = `${pathFrom(folder, project)}/`;
  const path = firstIn(folder, ['biome.json', 'biome.jsonc']);
  const keys = ['files', 'ignore'];
  if (path && !hasQuotedString(path, pattern))
    changes.add(path, `an exception for ${pattern}`, formatJsonMember(keys, pattern), (text) =>
      withItem(path, text, keys, pattern),
    );
}

/** This covers oxfmt too, which reads .prettierignore. */
function excludeFromPrettier(folder: string, project: string, changes: Changes): void {
  const scripts = Object.values(scriptsIn(folder)).join('\n');
  const hasFormatter =
    dependsOn(folder, 'prettier', 'oxfmt') || /\bprettier\b/.test(scripts) || firstIn(folder, ['.prettierrc']);
  if (hasFormatter && firstIn(folder, ['package.json'])) changes.ignore(join(folder, '.prettierignore'), project);
  // With `--ignore-path`, Prettier does not read .prettierignore, so require a pragma that no file has. The YAML
  // parser is forced because the JSON parser would ignore `requirePragma`.
  if (/prettier .*--ignore-path/.test(scripts))
    addSkipFile(join(project, '.prettierrc'), 'requirePragma: true\nparser: yaml\n', changes);
}

function addSkipFile(path: string, text: string, changes: Changes): void {
  if (!existsSync(path)) changes.add(path, 'skips this folder', text, () => text);
}

const hasQuotedString = (path: string, string: string) => textOf(path).split(/['"]/).includes(string);
