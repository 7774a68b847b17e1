// Turns the code blocks of a page into apps that have the packed package installed.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { builtinModules, createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import { wranglerToml } from '../../npm/init/template.ts';
import { nodeModule, pinnedNode, root } from '../../npm/lib/paths.mjs';
import { run } from '../../npm/lib/run.mjs';
import { convertV4MiniflareOptions, Miniflare } from '../e2e/miniflare.ts';
import { command, folder } from '../package/installed.mjs';

/** A path in the packages that only these tests need. */
export const extraModule = (...names) => join(import.meta.dirname, 'prisma', 'node_modules', ...names);

const home = join(folder, 'recipes');
mkdirSync(join(home, 'node_modules'), { recursive: true });
for (const name of ['pg', 'postgres', 'drizzle-orm', '@libsql', '@types'])
  symlinkSync(nodeModule(name), join(home, 'node_modules', name));
for (const name of ['@prisma', '@cloudflare', 'mysql2', 'react', 'react-router'])
  symlinkSync(extraModule(name), join(home, 'node_modules', name));

const project = join(folder, 'mail');
cpSync(join(folder, 'node_modules', 'sealpost', 'dist', 'starter'), project, { recursive: true });
writeFileSync(join(project, 'wrangler.toml'), wranglerToml({}));

const load = (name) => import(pathToFileURL(createRequire(join(folder, 'package.json')).resolve(name)));
export const { createSqlOutbox, handOver, outboxRow, OUTBOX_SCHEMA, OUTBOX_SCHEMA_POSTGRES } = await load('sealpost');
const { createTestClient } = await load('sealpost/testing');

export const newSealpost = () => createTestClient({ project, vars: { BINDING_APPS: 'shop' } });
export const subjects = ({ mails }) => mails.map(({ subject }) => subject);
export const notice = (subject, overrides) => ({
  family: 'notice',
  to: 'ada@example.com',
  content: { subject, text: 'Hello.' },
  ...overrides,
});

/** The code blocks of a page, as a list for each heading. */
export function blocksOf(page) {
  const sections = readFileSync(join(root, 'docs', page), 'utf8').split(/^#+ /m);
  const blocks = (section) => [...section.matchAll(/```\w+\n(.*?)```/gs)].map(([, code]) => code);
  return Object.fromEntries(sections.map((section) => [section.split('\n')[0], blocks(section)]));
}

/** Writes the files into a new folder, and returns its path. */
export function writeApp(files) {
  const app = mkdtempSync(join(home, 'app-'));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(app, name)), { recursive: true });
    writeFileSync(join(app, name), text);
  }
  return app;
}

export async function runNode(args, options) {
  const { code, stdout, stderr } = await run(pinnedNode, args, options);
  assert.equal(code, 0, stdout + stderr);
}

/** Checks the TypeScript files of all apps that were written, with the types of the starter's families. */
export async function checkTypes(moreOptions) {
  await runNode([command, 'build'], { cwd: project });
  cpSync(join(project, 'sealpost.d.ts'), join(home, 'sealpost.d.ts'));
  const types = ['node', '@cloudflare/workers-types'];
  const compilerOptions = {
    strict: true,
    noEmit: true,
    skipLibCheck: true,
    module: 'nodenext',
    lib: ['esnext'],
    types,
    ...moreOptions,
  };
  writeFileSync(join(home, 'env.d.ts'), 'interface Env { SEALPOST: Fetcher; HYPERDRIVE: Hyperdrive }');
  writeFileSync(join(home, 'tsconfig.json'), JSON.stringify({ compilerOptions }));
  await runNode([nodeModule('typescript', 'bin', 'tsc'), '--project', home]);
}

/** Returns the path of a file that Node.js can run. */
export async function compile(entry) {
  const outfile = `${entry}.mjs`;
  await build({ entryPoints: [entry], outfile, bundle: true, format: 'esm', platform: 'node', packages: 'external' });
  return outfile;
}

export const importApp = async (entry) => import(pathToFileURL(await compile(entry)));

/** The value of a request's header `Sealpost-Sweep`: "done" in a sweep's report, and "expected" in a hand-over. */
export const sweepHeader = ({ headers }) => new Headers(headers).get('sealpost-sweep');

/** A monitor that counts the calls of its `url`. */
export async function startMonitor() {
  const server = createServer((_, response) => {
    monitor.calls += 1;
    response.end();
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  const monitor = { url: `http://127.0.0.1:${server.address().port}/`, calls: 0 };
  return monitor;
}

/** Runs a Worker in workerd. `fetch` answers its binding `SEALPOST`, and `call` posts JSON to the Worker. */
export async function startWorker(entry, fetch, bindings) {
  const { outputFiles } = await build({
    entryPoints: [entry],
    write: false,
    bundle: true,
    format: 'esm',
    platform: 'node',
    conditions: ['workerd'],
    external: ['cloudflare:*', ...builtinModules],
    // What Vite gives a React Router app.
    alias: { 'virtual:react-router/server-build': join(dirname(entry), 'server-build.js') },
    define: { 'import.meta.env.MODE': '"production"' },
    jsx: 'automatic',
    // pg requires Node's modules, which wrangler's bundler would turn into imports.
    banner: { js: "import { createRequire } from 'node:module'; const require = createRequire('/');" },
  });
  const forward = async (request) =>
    fetch(request.url, { method: request.method, headers: [...request.headers], body: await request.text() });
  const runtime = new Miniflare(
    convertV4MiniflareOptions({
      host: '127.0.0.1',
      cf: false,
      compatibilityDate: '2026-01-01',
      compatibilityFlags: ['nodejs_compat'],
      modulesRoot: dirname(entry),
      modules: [{ type: 'ESModule', path: entry, contents: outputFiles[0].text }],
      serviceBindings: { SEALPOST: forward },
      ...bindings,
    }),
  );
  await runtime.ready;
  async function call(path, body) {
    const response = await runtime.dispatchFetch(`http://app/${path}`, { method: 'POST', body: JSON.stringify(body) });
    if (!response.ok) throw new Error(await response.text());
    return response.json();
  }
  return { call, close: () => runtime.dispose() };
}
