// Lets an app's dev server and the local Sealpost (the "stack") call each other through service bindings.
//
// A local Worker finds only the Workers in its dev registry, a folder with one file for each. The stack has a private
// registry, so the app would not find it. This file locates the folders in which the app may look, and registry.ts
// copies the files between them. Both `sealpost dev` and the Vite plugin use it.
//
// Three folders recur as parameters: `app` (shop/), `project` with Sealpost's wrangler.toml (shop/mail/), and
// `dataFolder` with the stack's data (usually shop/mail/.sealpost/).
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, relative, resolve } from 'node:path';
import { cfFileOf, readApp } from '../init/app.ts';
import { environmentsOf, type RawConfig, readLeniently, readWrangler } from '../init/config.ts';
import { devScriptOf } from '../init/dev-script.ts';
import { defaultRegistryOf, runtimesOf, upgradesFor } from '../init/runtimes.ts';
import { appAround, firstIn, WRANGLER_CONFIGS } from '../lib/folders.mjs';
import { root } from '../lib/paths.mjs';
import { sayPart } from '../lib/say.mjs';
import { registryOf } from '../lib/wrangler.mjs';
import { stampOf } from '../local/stamp.ts';
import { RegistryLink, workersOf } from './registry.ts';

/** How often the registries are synchronised. */
export const POLL_MS = 100;

const READY = 'sealpost ready';

/** Which of these a dev server reads depends on its tool and version. */
const REGISTRY_VARIABLES = ['CLOUDFLARE_DEV_REGISTRY_PATH', 'WRANGLER_REGISTRY_PATH', 'MINIFLARE_REGISTRY_PATH'];

/**
 * Keeps the stack of `sealpost dev` linked until this process ends, and returns the final message of the start-up. A
 * *conflict* is a warning that a binding misses its target, as when another checkout's stack holds the Worker's name.
 *
 * - If the project lies in an app's folder, it is linked, and the final message reports the conflicts.
 * - If it stands alone, it is linked only if `BINDING_APPS` lets some app call it through a service binding. That app's
 *   folder is unknown, so the project's stands in for it, and conflicts are printed as separate warnings.
 */
export function linkStack(project: string, dataFolder: string): string {
  const enclosingApp = appAround(dirname(project));
  const app = enclosingApp ?? project;
  const needsLinking = enclosingApp || configIn(project).vars?.BINDING_APPS;
  const registries = needsLinking ? registriesOf(app) : [];
  const conflicts = syncAll(registries, dataFolder);
  if (!enclosingApp) for (const warning of new Set(conflicts)) sayPart('warning', warning);
  keepInSync(registries, dataFolder, conflicts[0]);
  return readiness(project, app, conflicts);
}

/** Synchronises until this process ends, and tells the user when a conflict begins, changes or ends. */
function keepInSync(registries: RegistryLink[], dataFolder: string, reportedConflict?: string): void {
  setInterval(() => {
    const [conflict] = syncAll(registries, dataFolder);
    if (conflict !== reportedConflict)
      sayPart('binding', conflict ?? 'the other stack has ended, and the app now reaches this one');
    reportedConflict = conflict;
  }, POLL_MS).unref();
  process.once('exit', () => {
    for (const each of registries) each.removeCopies();
  });
}

/** The wrangler.toml that was read last, so that a poll need not parse it again. `stamp` changes with the file. */
let lastRead = { stamp: '', config: {} as RawConfig };

/** Reads the wrangler.toml in `folder`: the project's own, or the copy with which the stack runs its Worker. */
export function configIn(folder: string): RawConfig {
  const path = join(folder, 'wrangler.toml');
  const stamp = stampOf(path);
  try {
    if (stamp !== lastRead.stamp) lastRead = { stamp, config: readWrangler(path) };
  } catch {
    // Keep the last valid configuration, as the running Worker does. The stack reports the error.
  }
  return lastRead.config;
}

/** The registry of `wrangler dev` and `getPlatformProxy`, whose path wrangler does not export. */
function wranglerRegistry(): string {
  const home = homedir();
  const bySystem: Record<string, string> = {
    darwin: join(home, 'Library', 'Preferences'),
    win32: join(process.env.APPDATA || join(home, 'AppData', 'Roaming'), 'xdg.config'),
  };
  const config = process.env.XDG_CONFIG_HOME || (bySystem[process.platform] ?? join(home, '.config'));
  return join(existsSync(join(home, '.wrangler')) ? home : config, '.wrangler', 'registry');
}

/**
 * Returns the registries in which an app may look for Workers. Cloudflare's Vite plugin uses Miniflare's default, whose
 * path differs between versions.
 */
export function registriesOf(app: string): RegistryLink[] {
  const configuredPaths = REGISTRY_VARIABLES.flatMap((name) => process.env[name] || []);
  const miniflareRegistries = (from: string): string[] =>
    runtimesOf(from).flatMap(({ folder }) => defaultRegistryOf(folder) ?? []);
  // `root` is Sealpost's own package, which may have another Miniflare than the app.
  const paths =
    configuredPaths.length > 0
      ? configuredPaths
      : [wranglerRegistry(), ...miniflareRegistries(root), ...miniflareRegistries(app)];
  return [...new Set(paths.map((path) => resolve(path)))].map((path) => new RegistryLink(path));
}

/** Copies the files between the stack's registry and each of `registries` once. Returns the conflicts. */
export function syncAll(registries: RegistryLink[], dataFolder: string): string[] {
  return registries.flatMap((each) => each.sync(registryOf(dataFolder), configIn(dataFolder)));
}

/** Returns the app's bindings to Sealpost in all environments, since `vite preview` runs whichever was built. */
function bindingsTo(project: string, app: string) {
  const found = readApp(app);
  const path = found?.wranglerConfig ?? firstIn(app, WRANGLER_CONFIGS);
  const projectConfig = configIn(project);
  const workers = workersOf(projectConfig);
  // The app's dev server reports a file that cannot be read.
  const cfFile = found && cfFileOf(found, Object.keys(projectConfig.env ?? {})).cfFile;
  const tables = [
    ...(path ? environmentsOf(readLeniently(path)).map(([, table]) => ({ path, table })) : []),
    ...(cfFile?.workers.map((table) => ({ path: cfFile.path, table })) ?? []),
  ];
  return tables
    .flatMap(({ path, table }) => (table.services ?? []).map((service) => ({ ...service, file: relative('', path) })))
    .filter(({ service, entrypoint }) => workers.includes(service) || entrypoint === 'SealpostBinding');
}

/** Returns an error message if a binding has `remote`, with which the local app would call the deployed Sealpost. */
export function remoteBinding(project: string, app: string, bindings = bindingsTo(project, app)): string | undefined {
  const found = bindings.find(({ remote }) => remote);
  return (
    found &&
    `${found.file}: remove \`remote\` from the binding ${found.binding}. With it, the dev server would send real email.`
  );
}

/**
 * Returns the final message of the start-up: "sealpost ready", or the reasons why the app cannot work with this
 * stack. `conflicts` are the warnings of `syncAll`.
 */
export function readiness(project: string, app: string, conflicts: string[] = []): string {
  const bindings = bindingsTo(project, app);
  if (bindings.length === 0) return READY;
  const remoteWarning = remoteBinding(project, app, bindings) ?? devScriptOf(app).remoteWarning;
  const obstacles = new Set([upgradesFor(app), remoteWarning ?? [], conflicts].flat());
  return obstacles.size === 0 ? READY : ['Sealpost runs, but the app is not ready for it.', ...obstacles].join('\n');
}
