// Tests `sealpost dev` (the "stack") next to an app that runs under plain `wrangler dev`. The two find each other
// through wrangler's registry, a folder with one file for each Worker that runs on this machine.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { Part } from '../../npm/lib/part.mjs';
import { pinnedNode } from '../../npm/lib/paths.mjs';
import { wranglerEnv, wranglerProgram } from '../../npm/lib/wrangler.mjs';
import { RegistryLink } from '../../npm/link/registry.ts';
import { mustRun } from '../../scripts/lib/programs.mjs';
import { freePort } from '../e2e/ports.mjs';
import { newApp } from './app.mjs';

const WAIT_MS_MAX = 120_000;

const app = await newApp({
  'wrangler.toml': 'name = "shop"\nmain = "main.js"\ncompatibility_date = "2026-03-01"\n',
  'main.js': `import { createClient } from 'sealpost';
const mail = { family: 'notice', idempotencyKey: 'a', to: 'bounced@resend.dev', content: { subject: 'a', text: 'a' } };
export default { fetch: async (_, env) => Response.json(await createClient({ fetcher: env.SEALPOST }).send(mail)) };`,
});

test('a plain Worker sends and gets events, with no secret in its folder', async (context) => {
  const env = {
    ...wranglerEnv(app.parentFolder),
    // Sealpost and the app must both use wrangler's default registry, but under a temporary home folder.
    WRANGLER_REGISTRY_PATH: undefined,
    CLOUDFLARE_DEV_REGISTRY_PATH: undefined,
    HOME: app.parentFolder,
    XDG_CONFIG_HOME: undefined,
    XDG_STATE_HOME: join(app.parentFolder, 'state'),
    SEALPOST_PORT: await freePort(),
    SEALPOST_PROVIDER_PORT: await freePort(),
  };
  const sealpost = app.path('node_modules/.bin/sealpost');
  const runCommand = (...args) => mustRun('sealpost', pinnedNode, [sealpost, ...args], { cwd: app.folder, env });
  // A `Part` is a child process. `tail` is its recent output, and `ready` polls a condition.
  const waitForOutput = (part, text) => part.ready(() => part.tail.includes(text), WAIT_MS_MAX);
  const start = (name, ...nodeArgs) => {
    const args = ['-c', 'cd "$0" && exec "$@"', app.folder, pinnedNode, ...nodeArgs];
    const part = new Part({ name, program: 'sh', args, env, logPath: join(app.parentFolder, `${name}.log`) });
    context.after(() => part.stop());
    return part;
  };
  await runCommand('init', '--in-app');
  const port = String(await freePort());
  const worker = start('app', wranglerProgram, 'dev', '--ip', '127.0.0.1', '--port', port, '--inspector-port', '0');
  await waitForOutput(start('stack', sealpost, 'dev'), 'sealpost ready');
  await waitForOutput(worker, 'Ready on');

  const { id } = await (await fetch(`http://127.0.0.1:${port}/`)).json();
  // The event handler that `init` added to the app prints this line.
  await waitForOutput(worker, 'An email bounced:');
  assert.match((await runCommand('explain', id, '--record')).stdout, /bounced/);
  assert.deepEqual(['mail/.sealpost', 'mail/.dev.vars'].map(app.path).filter(existsSync), []);
});

test("a second stack warns that its Worker's name is in use, and takes it over once the first has ended", () => {
  // Each stack has a private registry. `sync` copies its entry into the machine's registry.
  const first = new RegistryLink(app.path('../machine'));
  const second = new RegistryLink(app.path('../machine'));
  /** Registers a stack's Worker as "mail". Returns the stack that then owns this name, followed by any warnings. */
  const link = (registries, stack) => {
    app.write(`../${stack}/mail`, JSON.stringify({ address: stack }));
    const warnings = registries.sync(app.path(`../${stack}`), { name: 'mail' });
    return [JSON.parse(app.read('../machine/mail')).address, ...warnings];
  };
  assert.deepEqual(link(first, 'one'), ['one']);
  assert.match(link(second, 'two').join(), /^one,Another mail runs/);
  first.removeCopies();
  assert.deepEqual(link(second, 'two'), ['two']);
  // Simulate a killed stack by giving its entry the id of a process that has exited.
  app.edit('../machine/mail', `"pid":${process.pid}`, `"pid":${spawnSync(pinnedNode, ['--version']).pid}`);
  assert.deepEqual(link(first, 'one'), ['one']);
});
