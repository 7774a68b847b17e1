// Simulates a user who follows a guide in docs/, for guide.test.mjs. `stepsOf` extracts the guide's code blocks, and
// `Reader` runs the commands and writes the files.
import assert from 'node:assert/strict';
import { cpSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { Part } from '../../../npm/lib/part.mjs';
import { run } from '../../../npm/lib/run.mjs';
import { nativeTargetDir } from '../../../scripts/lib/folders.mjs';
import { ensureModulesOf } from '../../../scripts/lib/npm.mjs';

/** How long a program may take to print what is expected of it. */
const OUTPUT_TIMEOUT_MS = 180_000;

/** How an app is configured: with `cloudflare.config.ts`, or with a wrangler file. */
export type Way = 'cf' | 'wrangler';

/**
 * The parts of React Router's template that remain in use. They replace what the generator would download from GitHub.
 * Each lockfile also lists the packages that the guides install.
 */
export const templateOf = (way: Way): string => join(import.meta.dirname, `${way}-app`);

/** Runs a command with the programs of offline/, which download nothing. */
const offline = (command: string): string =>
  `export REAL_NPM="$(command -v npm)" PATH="${join(import.meta.dirname, 'offline')}:$PATH"; ${command}`;

/** One shell command, or one code block to write to `file`. `kind` is the language of the Markdown block. */
export interface Step {
  kind: string;
  text: string;
  file?: string;
  /** Set if only one kind of app takes this step. */
  only?: Way;
}

/**
 * Parses a guide. The line before each non-shell block must end with a file name in backticks and a colon. That line
 * also says if a block is for one kind of app, by ending with `cloudflare.config.ts` or by naming a "wrangler file"
 * in its first sentence.
 */
export function stepsOf(page: URL): Step[] {
  const blocks = [...readFileSync(page, 'utf8').matchAll(/([^\n]*)\n\n```(\w+)\n(.*?)```/gs)];
  return blocks.flatMap(([, precedingLine, kind, text]): Step[] => {
    const only = wayOf(precedingLine);
    if (kind === 'sh') return (text.match(/.+/g) ?? []).map((line) => ({ kind, text: line, only }));
    const file = /`([^`]+)`:$/.exec(precedingLine)?.[1];
    assert.ok(file, `the page says where this belongs:\n${text}`);
    return [{ kind, text, file, only }];
  });
}

function wayOf(line: string): Way | undefined {
  if (line.endsWith('`cloudflare.config.ts`:')) return 'cf';
  return /^[^.]*wrangler file/.test(line) ? 'wrangler' : undefined;
}

export class Reader {
  /** The app's folder. */
  readonly app: string;
  readonly env: Record<string, string>;
  /** The running commands. A `Part` is a child process whose output goes to a log file. */
  readonly #running: Part[] = [];

  constructor(app: string, env: Record<string, string>) {
    this.app = app;
    this.env = env;
  }

  read(file: string): string {
    return readFileSync(join(this.app, file), 'utf8');
  }

  edit(file: string, pattern: string | RegExp, text: string): void {
    const edited = this.read(file).replace(pattern, () => text);
    assert.notEqual(edited, this.read(file), `${file} has ${pattern}`);
    writeFileSync(join(this.app, file), edited);
  }

  /** Writes a code block to its file. A JSONC block goes after the first brace, and any other replaces the file. */
  write({ kind, text, file = '' }: Step): void {
    mkdirSync(dirname(join(this.app, file)), { recursive: true });
    if (kind === 'jsonc') this.edit(file, '{', `{\n${text}`);
    else writeFileSync(join(this.app, file), text);
  }

  /** Runs the guide's `npx create-react-router@…` on the template, and gives the app the template's packages. */
  async generate(command: string): Promise<void> {
    const local = `${command} --template "${templateOf('cf')}" --no-install`;
    await this.#runGenerator(command.split(' ')[1], local);
    await this.#install('cf');
  }

  /** Runs the guide's `npx cf@… init`, which would otherwise update the template's locked packages. */
  async setUpWithCf(command: string): Promise<void> {
    await this.run(offline(command));
  }

  /** Makes an app with a wrangler file, as the last `create-cloudflare` that makes apps does. */
  async createWithWranglerFile(): Promise<void> {
    cpSync(templateOf('wrangler'), this.app, { recursive: true });
    await this.#install('wrangler');
    renameSync(this.app, `${this.app}-template`);
    const options = '--framework=react-router --git --no-deploy --no-auto-update';
    const command = `npm create cloudflare@2.74.0 -- ${basename(this.app)} ${options}`;
    await this.#runGenerator('create-cloudflare@2.74.0', offline(command));
  }

  async #runGenerator(tool: string, command: string): Promise<void> {
    const parent = dirname(this.app);
    // A user answers npm's question whether to install the tool. Without a terminal, that depends on npm's settings.
    await this.run(`npm install --prefix . --no-save --no-audit --no-fund ${tool}`, parent);
    await this.run(command, parent);
    rmSync(join(parent, 'node_modules'), { recursive: true });
  }

  /** Installs the template's packages once into a cache, and hard-links them into the app, or else copies them. */
  async #install(way: Way): Promise<void> {
    const cache = join(nativeTargetDir, `guide-${way}-app`);
    cpSync(templateOf(way), cache, { recursive: true });
    await ensureModulesOf(cache, "the guide's app");
    const [from, to] = [cache, this.app].map((folder) => join(folder, 'node_modules'));
    if ((await run('cp', ['-al', from, to])).code !== 0) {
      rmSync(to, { recursive: true, force: true });
      cpSync(from, to, { recursive: true, verbatimSymlinks: true });
    }
    // npm overwrites this file in place, so a hard link would let it change the cache.
    rmSync(join(to, '.package-lock.json'));
    cpSync(join(from, '.package-lock.json'), join(to, '.package-lock.json'));
  }

  async run(command: string, cwd = this.app): Promise<string> {
    const { code, stdout } = await run('sh', ['-c', `exec 2>&1; ${command}`], { cwd, env: this.env });
    assert.equal(code, 0, `${command}\n${stdout}`);
    return stdout;
  }

  /** Starts a long-running command. Returns a function that waits until the output matches a pattern. */
  start(command: string): (pattern: RegExp) => Promise<string[]> {
    const logPath = `${this.app}-${this.#running.length}.log`;
    // Remove the log of an earlier program, whose output could match too.
    rmSync(logPath, { force: true });
    const child = new Part({
      name: command,
      program: 'sh',
      args: ['-c', `cd "$0" && exec ${command}`, this.app],
      env: this.env,
      logPath,
    });
    this.#running.push(child);
    return async (pattern) => {
      const matchInLog = () => (existsSync(logPath) ? pattern.exec(readFileSync(logPath, 'utf8')) : null);
      await child.ready(matchInLog, OUTPUT_TIMEOUT_MS);
      return matchInLog() ?? [];
    };
  }

  /** Presses Ctrl-C in each terminal, and returns their last lines. */
  async stop(): Promise<string> {
    const children = this.#running.splice(0);
    for (const child of children) {
      child.signal('SIGINT');
      await child.ended;
      await child.stop();
    }
    return children.map(({ tail }) => tail).join('\n');
  }
}
