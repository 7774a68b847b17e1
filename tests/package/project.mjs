// A project beside the installed package, with an account at the mock of Cloudflare's API, as the deployment tests need it.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { overlay } from '../../npm/lib/run.mjs';
import { startDatabase } from '../../npm/lib/stack.mjs';
import { startSqld, Unavailable } from '../clients/sqld-server.mjs';
import { accountEnv, startAccount } from './cloudflare-api.mjs';
import { startEdge } from './edge.mjs';
import { env, folder } from './installed.mjs';
import { pooled } from './quick/pool.ts';

/** A new project. `init` is what follows that verb, or false for an empty folder; without it, the project is a copy of the folder `released`. All ends with the test. */
export async function newProject(context, { init, released = 'released', ...accountOptions }) {
  const home = mkdtempSync(join(folder, 'project-'));
  const ending = async (starting) => {
    const part = await starting;
    context.after(() => part.stop());
    return part;
  };
  const account = await ending(startAccount(accountOptions));
  const path = join(home, 'wrangler.toml');
  const project = {
    home,
    account,
    ending,
    /** With false, each command has a process of its own, and not one of quick/pool.ts. */
    isQuick: true,
    /** For each host that a command may call, the address on this machine that answers in its place. */
    hosts: {},

    /** Runs a line as a shell does; resolves with `{ code, said }`. `hear` gets what was said so far. */
    async sh(line, hear) {
      const variables = { ...env, ...accountEnv(account, home, project.hosts) };
      const child = spawn('sh', ['-c', `exec 2>&1; ${line}`], {
        cwd: home,
        env: overlay(project.isQuick ? pooled(variables) : variables),
        stdio: ['ignore', 'pipe', 'inherit'],
      });
      let said = '';
      child.stdout.setEncoding('utf8').on('data', (text) => {
        said += text;
        hear?.(said);
      });
      const [code] = await once(child, 'close');
      return { code, said };
    },

    /** Runs a line that must end with this code and say all of `patterns`; resolves with what it said. */
    async says(line, code, ...patterns) {
      const result = await project.sh(line);
      assert.equal(result.code, code, result.said);
      for (const pattern of patterns) assert.match(result.said, pattern);
      return result.said;
    },

    config: () => readFileSync(path, 'utf8'),

    /** Replaces a text of wrangler.toml. */
    edit: (text, replacement) => writeFileSync(path, project.config().replace(text, replacement)),

    /** Sets variables of the first table of variables, or of staging's. */
    set(vars, table = 'vars') {
      const [before, after] = project.config().split(`\n[${table}]`);
      const change = (text, [name, value]) => text.replace(new RegExp(`^${name} = .*$`, 'm'), `${name} = "${value}"`);
      writeFileSync(path, `${before}\n[${table}]${Object.entries(vars).reduce(change, after)}`);
    },

    kept: (name = 'deployed') => JSON.parse(readFileSync(join(home, '.sealpost', `${name}.json`), 'utf8')),

    async edge(name, resendUrl, { isDirect = false } = {}) {
      const edge = await ending(startEdge({ account, name, home, resendUrl, hosts: project.hosts, isDirect }));
      project.hosts[`${name}.${account.subdomain}.workers.dev`] = edge.url;
      return edge;
    },

    /** A real sqld; where none can be had, the development database, and a skipped test that says so. */
    async database() {
      try {
        return await ending(startSqld());
      } catch (error) {
        if (!(error instanceof Unavailable)) throw error;
        await context.test('the database is a real sqld', { skip: error.message });
        return ending(startDatabase({ home: mkdtempSync(join(home, 'database-')) }));
      }
    },
  };
  if (init === undefined) cpSync(join(import.meta.dirname, released), home, { recursive: true });
  else if (init !== false) await project.says(`npx sealpost init ${init}`, 0);
  return project;
}

/** The line that a command printed for a person to run, which has this text. */
export function printed(said, text) {
  const line = said.split('\n').find((each) => each.startsWith('  ') && each.includes(text));
  assert.ok(line, `no command with "${text}" in:\n${said}`);
  return line.trim();
}
