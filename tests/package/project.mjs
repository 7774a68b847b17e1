// The fixture of the deployment tests: a temporary Sealpost project that uses the installed package and has its own
// account at a mock of Cloudflare's API.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { overlay } from '../../npm/lib/run.mjs';
import { startDatabase } from '../../npm/lib/stack.mjs';
import { startSqld, Unavailable } from '../clients/sqld-server.mjs';
import { accountEnv, startAccount } from './cloudflare-api.mjs';
import { startEdge } from './edge.mjs';
import { env, folder } from './installed.mjs';
import { pooled } from './quick/pool.ts';

/**
 * Creates a project, whose servers stop when the test ends. `init` holds the arguments for `sealpost init`, or is false
 * for an empty folder.
 */
export async function newProject(context, { init, ...accountOptions }) {
  const home = mkdtempSync(join(folder, 'project-'));
  /** Waits for a server to start, and stops it when the test ends. */
  const stopAfterTest = async (starting) => {
    const server = await starting;
    context.after(() => server.stop());
    return server;
  };
  const account = await stopAfterTest(startAccount(accountOptions));
  const path = join(home, 'wrangler.toml');
  const project = {
    home,
    account,
    stopAfterTest,
    /** Whether commands run in the preloaded processes of quick/pool.ts. If false, each starts its own process. */
    usesPool: true,
    /** Maps each host that a command may call to the local URL that responds in its place. */
    hosts: {},

    /** Runs a shell command, and returns its exit `code` and `output`. The callback gets the output so far. */
    async sh(line, onOutput) {
      const variables = { ...env, ...accountEnv(account, home, project.hosts) };
      const child = spawn('sh', ['-c', `exec 2>&1; ${line}`], {
        cwd: home,
        // `overlay` adds the variables to this process's environment.
        env: overlay(project.usesPool ? pooled(variables) : variables),
        stdio: ['ignore', 'pipe', 'inherit'],
      });
      let output = '';
      child.stdout.setEncoding('utf8').on('data', (text) => {
        output += text;
        onOutput?.(output);
      });
      const [code] = await once(child, 'close');
      return { code, output };
    },

    /**
     * Runs a shell command, asserts its exit code and that its output matches all `patterns`, and returns the output.
     */
    async assertCommand(line, code, ...patterns) {
      const result = await project.sh(line);
      assert.equal(result.code, code, result.output);
      for (const pattern of patterns) assert.match(result.output, pattern);
      return result.output;
    },

    config: () => readFileSync(path, 'utf8'),

    /** Replaces a text of wrangler.toml. */
    editConfig: (text, replacement) => writeFileSync(path, project.config().replace(text, replacement)),

    /** Changes existing variables in a table of wrangler.toml, such as `vars` or `env.staging.vars`. */
    setVars(vars, table = 'vars') {
      const [before, after] = project.config().split(`\n[${table}]`);
      const change = (text, [name, value]) => text.replace(new RegExp(`^${name} = .*$`, 'm'), `${name} = "${value}"`);
      writeFileSync(path, `${before}\n[${table}]${Object.entries(vars).reduce(change, after)}`);
    },

    /** Reads a JSON file that the command has saved in .sealpost/. */
    readSaved: (name = 'deployed') => JSON.parse(readFileSync(join(home, '.sealpost', `${name}.json`), 'utf8')),

    /**
     * Starts a local server that runs the uploaded Worker `name`, and routes its workers.dev host there. Requests to
     * Resend are redirected to `resendUrl`. `isDirect` turns all redirection off, so that sockets work. `app` names
     * an app's Worker that runs beside it.
     */
    async startEdge(name, resendUrl, { isDirect = false, app } = {}) {
      const edge = await stopAfterTest(
        startEdge({ account, name, app, home, resendUrl, hosts: project.hosts, isDirect }),
      );
      project.hosts[`${name}.${account.subdomain}.workers.dev`] = edge.url;
      return edge;
    },

    /** Starts a real sqld. If none is available, reports a skipped test and starts the development database. */
    async startDatabase() {
      try {
        return await stopAfterTest(startSqld());
      } catch (error) {
        if (!(error instanceof Unavailable)) throw error;
        await context.test('the database is a real sqld', { skip: error.message });
        return stopAfterTest(startDatabase({ home: mkdtempSync(join(home, 'database-')) }));
      }
    },
  };
  if (init !== false) await project.assertCommand(`npx sealpost init ${init}`, 0);
  return project;
}

/** Finds the suggested command (an indented line) that contains `text` in a command's output. */
export function suggestedCommand(output, text) {
  const line = output.split('\n').find((candidate) => candidate.startsWith('  ') && candidate.includes(text));
  assert.ok(line, `no command with "${text}" in:\n${output}`);
  return line.trim();
}
