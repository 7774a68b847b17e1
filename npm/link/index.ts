// Connects the local stack with an app in any dev server. Whoever starts the stack does this: `sealpost dev`, or the Vite plugin.
import { existsSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, relative, resolve } from 'node:path';
import { readApp } from '../init/app.ts';
import { textOf } from '../init/changes.ts';
import { parseConfig, readWrangler, type Service, type Written } from '../init/config.ts';
import { environmentsOf } from '../init/connect.ts';
import { devScriptOf } from '../init/dev-script.ts';
import { defaultRegistryOf, runtimesOf, upgradesFor } from '../init/runtimes.ts';
import { appAround, firstIn, WRANGLER_CONFIGS } from '../lib/folders.mjs';
import { root } from '../lib/paths.mjs';
import { sayPart } from '../lib/say.mjs';
import { registryOf } from '../lib/wrangler.mjs';
import { Registries, workersOf } from './registry.ts';

/** How often the registries are looked at. */
export const POLL_MS = 100;

/** Which of these a dev server reads depends on its tool and version. */
const REGISTRY_VARIABLES = ['CLOUDFLARE_DEV_REGISTRY_PATH', 'WRANGLER_REGISTRY_PATH', 'MINIFLARE_REGISTRY_PATH'];

export function stampOf(path: string): string {
  const stats = statSync(path, { throwIfNoEntry: false });
  return `${path} ${stats?.ctimeMs} ${stats?.size}`;
}

let lastRead = { stamp: '', config: {} as Written };

/** The project's wrangler.toml, or the stack's copy of it, with which its Worker runs. */
export function configIn(folder: string): Written {
  const path = join(folder, 'wrangler.toml');
  const stamp = stampOf(path);
  try {
    if (stamp !== lastRead.stamp) lastRead = { stamp, config: readWrangler(path) };
  } catch {
    // The stack names the mistake, and its Worker stays as it is.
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

/** The registries in which an app may look for Workers. Cloudflare's Vite plugin takes Miniflare's, which has moved between versions. */
export function registriesOf(app: string): Registries[] {
  const given = REGISTRY_VARIABLES.flatMap((name) => process.env[name] || []);
  const ofMiniflare = (from: string): string[] =>
    runtimesOf(from).flatMap(({ folder }) => defaultRegistryOf(folder) ?? []);
  const paths = given.length > 0 ? given : [wranglerRegistry(), ...ofMiniflare(root), ...ofMiniflare(app)];
  return [...new Set(paths.map((path) => resolve(path)))].map((path) => new Registries(path));
}

/** An app's bindings to the project in all environments, since a preview runs whichever was built. */
function bindingsTo(project: string, app: string): (Service & { file: string })[] {
  const path = readApp(app)?.wranglerConfig ?? firstIn(app, WRANGLER_CONFIGS);
  if (!path) return [];
  const workers = workersOf(configIn(project));
  return environmentsOf(Object(parseConfig(path, textOf(path))))
    .flatMap(([, table]) => table.services ?? [])
    .filter(({ service, entrypoint }) => workers.includes(service) || entrypoint === 'SealpostBinding')
    .map((service) => ({ ...service, file: relative('', path) }));
}

/** Says what to do where the app would call the deployed Sealpost. */
export function remoteBinding(project: string, app: string): string | undefined {
  const found = bindingsTo(project, app).find(({ remote }) => remote);
  return (
    found &&
    `${found.file}: remove \`remote\` from the binding ${found.binding}. With it, the dev server would send real mail.`
  );
}

/** The last words of a start. They say "ready" only if nothing is known to keep the app's binding from this stack. */
export function readiness(project: string, app: string, taken: string[] = []): string {
  const isBound = bindingsTo(project, app).length > 0;
  const obstacles = new Set(
    isBound ? [upgradesFor(app), remoteBinding(project, app) ?? devScriptOf(app).remote ?? [], taken].flat() : [],
  );
  return obstacles.size === 0
    ? 'sealpost ready'
    : ['Sealpost runs, but the app cannot send through it.', ...obstacles].join('\n');
}

/** Keeps the stack of `sealpost dev` connected until this process ends. Returns its `readiness`. */
export function linkStack(project: string, home: string): string {
  const around = appAround(dirname(project))?.folder;
  const app = around ?? project;
  const registries = around || configIn(project).vars?.BINDING_APPS ? registriesOf(app) : [];
  const joinAll = (): string[] => registries.flatMap((each) => each.join(registryOf(home), configIn(home)));
  let taken = joinAll();
  if (!around) for (const warning of new Set(taken)) sayPart('warning', warning);
  setInterval(() => {
    const before = taken;
    taken = joinAll();
    if (taken[0] !== before[0])
      sayPart('binding', taken[0] ?? 'the other stack has ended, and the app now reaches this one');
  }, POLL_MS).unref();
  process.once('exit', () => {
    for (const each of registries) each.part();
  });
  return readiness(project, app, taken);
}
