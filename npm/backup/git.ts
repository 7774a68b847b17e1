// Keeps a backup file, which holds personal data, from being committed to the Git repository that it is written into.
import { spawnSync } from 'node:child_process';
import { appendFileSync, mkdirSync, realpathSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { textOf } from '../init/text.ts';
import { firstIn, foldersAbove } from '../lib/folders.mjs';
import { WrongArguments } from '../lib/say.mjs';
import { writing } from './scratch.ts';

// Exit codes of `git check-ignore`. Any other means that there is no Git or no repository.
const IGNORED = 0;
const NOT_IGNORED = 1;

/** Escapes a name for a Git ignore pattern. A line break cannot be escaped, so it becomes the wildcard `?`. */
const escapePattern = (name: string): string => name.replace(/[\\*?[ ]/g, '\\$&').replace(/[\r\n]/g, '?');

/**
 * Makes Git ignore a file that is yet to be written. `pattern` is the rule to add: the file's name, or a wildcard that
 * matches it, such as one for all temporary files. The cases are:
 *
 * - Git tracks a file of this name: the name is refused.
 * - Git ignores it already: nothing changes.
 * - Git does not ignore it: a rule goes into `info/exclude`. If a rule such as `!*.db` in a .gitignore overrides that,
 *   another goes into the folder's own .gitignore. If even that does not help, the name is refused.
 * - There is no Git or no repository: the folder's .gitignore gets the rule, but only inside a project.
 */
export function ignore(path: string, pattern = escapePattern(basename(path))): void {
  const folder = realpathSync(dirname(path));
  const git = (...words: string[]) => spawnSync('git', words, { cwd: folder, encoding: 'utf8' });
  const revParse = (...words: string[]): string => git('rev-parse', ...words).stdout.replace(/\n$/, '');
  const checkIgnore = () => git('check-ignore', '--quiet', '--no-index', `./${basename(path)}`).status;

  const refusal = new WrongArguments(
    `Git would commit ${path}, and a backup holds personal data. Choose another name.`,
  );
  // Ignore rules do not apply to a file that is already tracked.
  if (git('--literal-pathspecs', 'ls-files', '--', basename(path)).stdout) throw refusal;
  // `info/exclude` is tried first, because it is local to the clone and leaves nothing to commit.
  if (checkIgnore() === NOT_IGNORED)
    appendRule(
      resolve(folder, revParse('--git-path', 'info/exclude')),
      `/${escapePattern(revParse('--show-prefix'))}${pattern}`,
    );

  const statusAfterExclude = checkIgnore();
  if (statusAfterExclude === IGNORED) return;
  // If Git cannot be asked, a rule is needed only inside a project, which may be committed later.
  const isInProject = foldersAbove(folder).some((each) => firstIn(each, ['.git', 'wrangler.toml', 'package.json']));
  const needsRule = statusAfterExclude === NOT_IGNORED || isInProject;
  if (!needsRule) return;
  // A .gitignore in the same folder overrides all other rules, and also applies to a repository created later.
  appendRule(join(folder, '.gitignore'), `/${pattern}`);
  if (checkIgnore() === NOT_IGNORED) throw refusal;
}

/** Appends a line unless the file has it. `writing` turns a file error into a message for the user. */
function appendRule(ignoreFile: string, line: string): void {
  writing(ignoreFile, () => {
    const lines = textOf(ignoreFile).split(/\r?\n/);
    mkdirSync(dirname(ignoreFile), { recursive: true });
    if (!lines.includes(line)) appendFileSync(ignoreFile, `${lines.at(-1) ? '\n' : ''}${line}\n`);
  });
}
