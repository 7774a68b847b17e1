// Does what a page of the guide says: runs its commands and writes its files.
import assert from 'node:assert/strict';
import { cpSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Part } from '../../../npm/lib/part.mjs';
import { nativeTargetDir } from '../../../npm/lib/paths.mjs';
import { run } from '../../../npm/lib/run.mjs';
import { ensureModulesOf } from '../../../scripts/lib/npm.mjs';

/** How long a program may take to print what is expected of it. */
const PRINTED_MS_MAX = 180_000;

export const TEMPLATE = join(import.meta.dirname, 'template');

/** A command, or a block with the file that the text before it names last. */
export interface Step {
  kind: string;
  text: string;
  file?: string;
}

export function stepsOf(page: URL): Step[] {
  return [...readFileSync(page, 'utf8').matchAll(/([^\n]*)\n\n```(\w+)\n(.*?)```/gs)].flatMap(
    ([, before, kind, text]) => {
      if (kind === 'sh') return (text.match(/.+/g) ?? []).map((line) => ({ kind, text: line }));
      const file = /`([^`]+)`:$/.exec(before)?.[1];
      assert.ok(file, `the page says where this belongs:\n${text}`);
      return [{ kind, text, file }];
    },
  );
}

export class Reader {
  /** The app's folder. */
  readonly app: string;
  readonly env: Record<string, string>;
  readonly #running: Part[] = [];

  constructor(app: string, env: Record<string, string>) {
    [this.app, this.env] = [app, env];
  }

  read(file: string): string {
    return readFileSync(join(this.app, file), 'utf8');
  }

  edit(file: string, old: string | RegExp, text: string): void {
    const edited = this.read(file).replace(old, () => text);
    assert.notEqual(edited, this.read(file), `${file} has ${old}`);
    writeFileSync(join(this.app, file), edited);
  }

  /** TOML replaces the table of its name, JSON goes after the first brace, and anything else is the whole file. */
  write({ kind, text, file = '' }: Step): void {
    mkdirSync(dirname(join(this.app, file)), { recursive: true });
    if (kind === 'toml') this.edit(file, new RegExp(`\\${text.split('\n')[0]}\n(.+\n)+`), text);
    else if (kind === 'jsonc') this.edit(file, '{', `{\n${text}`);
    else writeFileSync(join(this.app, file), text);
  }

  /**
   * Stands for `npm create cloudflare`, which lays its own files over a template from GitHub. Those files are the real ones. Of the template,
   * `TEMPLATE` has what they and the guide leave in use, with a lock that also has the packages which the guide installs.
   */
  async create(): Promise<void> {
    cpSync(TEMPLATE, this.app, { recursive: true });
    if (!existsSync(join(this.app, 'node_modules'))) await this.#install();
    cpSync(join(this.app, 'node_modules/create-cloudflare/templates/react-router/ts'), this.app, { recursive: true });
    renameSync(join(this.app, '__dot__gitignore'), join(this.app, '.gitignore'));
    this.edit('wrangler.jsonc', '<WORKER_NAME>', 'my-app');
    this.edit('wrangler.jsonc', '<COMPATIBILITY_DATE>', '2026-11-01');
  }

  /** The lock's packages are installed once, like the example app's, and the app gets hard links to them where it can. */
  async #install(): Promise<void> {
    const kept = join(nativeTargetDir, 'guide-template');
    cpSync(TEMPLATE, kept, { recursive: true });
    await ensureModulesOf(kept, "the guide's app");
    const [from, to] = [kept, this.app].map((folder) => join(folder, 'node_modules'));
    if ((await run('cp', ['-al', from, to])).code !== 0) {
      rmSync(to, { recursive: true, force: true });
      cpSync(from, to, { recursive: true, verbatimSymlinks: true });
    }
    // npm writes this file in place.
    rmSync(join(to, '.package-lock.json'));
    cpSync(join(from, '.package-lock.json'), join(to, '.package-lock.json'));
  }

  async run(command: string): Promise<string> {
    const { code, stdout } = await run('sh', ['-c', `exec 2>&1; ${command}`], { cwd: this.app, env: this.env });
    assert.equal(code, 0, `${command}\n${stdout}`);
    return stdout;
  }

  /** Starts what runs until Ctrl-C. Returns a function that waits until it has printed something. */
  start(command: string, folder = ''): (pattern: RegExp) => Promise<string[]> {
    const logPath = `${this.app}-${this.#running.length}.log`;
    // What an earlier program has printed there must not count.
    rmSync(logPath, { force: true });
    const part = new Part({
      name: command,
      program: 'sh',
      args: ['-c', `cd "$0" && exec ${command}`, join(this.app, folder)],
      env: this.env,
      logPath,
    });
    this.#running.push(part);
    return async (pattern) => {
      const found = () => (existsSync(logPath) ? pattern.exec(readFileSync(logPath, 'utf8')) : null);
      await part.ready(found, PRINTED_MS_MAX);
      return found() ?? [];
    };
  }

  /** Presses Ctrl-C in each terminal, and returns their last lines. */
  async stop(): Promise<string> {
    const parts = this.#running.splice(0);
    for (const part of parts) {
      part.signal('SIGINT');
      await part.ended;
      await part.stop();
    }
    return parts.map(({ tail }) => tail).join('\n');
  }
}
