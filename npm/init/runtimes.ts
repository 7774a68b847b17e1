// Finds the copies of wrangler and of Cloudflare's Vite plugin that run an app locally. If one is too old for the local
// stack, the user gets instructions for upgrading it.
import { createRequire } from 'node:module';
import { join, relative } from 'node:path';
import { dependenciesIn, installedFor, manifestIn, packageManager, TEST_POOLS, workspaceAround } from './packages.ts';
import { CLOUDFLARE_PLUGIN } from './source.ts';

/**
 * The oldest versions that fire a cron trigger at /cdn-cgi/local/scheduled, as the manual's sweeps need. The plugin
 * comes first, because it depends on its own wrangler.
 */
const OLDEST_VERSIONS = { [CLOUDFLARE_PLUGIN]: '1.49.1', wrangler: '4.117.0' };

interface Runtime {
  name: string;
  folder: string;
  version: string;
  minimumVersion: string;
  /** For a transitive dependency: the package that depends on it, such as a framework's adapter. */
  parent?: string;
}

/** Returns the app's own copy, and the copies that its dependencies bring along. */
export function runtimesOf(app: string): Runtime[] {
  const dependencies = dependenciesIn(app);
  const runtimes = [findRuntime([...dependencies, 'wrangler'], app)];
  for (const name of dependencies) {
    if (['sealpost', CLOUDFLARE_PLUGIN, ...TEST_POOLS].includes(name)) continue;
    const folder = installedFor(app, name);
    if (folder) runtimes.push(findRuntime(Object.keys(manifestIn(folder).dependencies ?? {}), folder, name));
  }
  return runtimes.filter((each) => each !== undefined);
}

/** Finds the first package of `OLDEST_VERSIONS` that is among `dependencies`, as installed for the folder `from`. */
function findRuntime(dependencies: string[], from: string, parent?: string): Runtime | undefined {
  const match = Object.entries(OLDEST_VERSIONS).find(([name]) => dependencies.includes(name));
  if (!match) return undefined;
  const [name, minimumVersion] = match;
  const folder = installedFor(from, name);
  if (!folder) return undefined;
  return { name, folder, version: manifestIn(folder).version ?? minimumVersion, minimumVersion, parent };
}

/** A numeric comparison sorts 4.98.0 before 4.100.0. */
const isTooOld = ({ version, minimumVersion }: Runtime) =>
  version.localeCompare(minimumVersion, 'en', { numeric: true }) < 0;

/**
 * Returns the dev registry (the folder in which local Workers find each other) of the Miniflare that the package in
 * `folder` uses. Miniflare 3 has none.
 */
export function defaultRegistryOf(folder: string): string | undefined {
  if (!installedFor(folder, 'miniflare')) return undefined;
  return createRequire(join(folder, 'package.json'))('miniflare').getDefaultDevRegistryPath?.();
}

/** Returns upgrade instructions for each copy that is too old. */
export function upgradesFor(app: string): string[] {
  return runtimesOf(app)
    .filter(isTooOld)
    .map((old) => {
      const problem = `needs ${old.name} ${old.minimumVersion} or later, and ${old.parent ?? 'the app'} has ${old.version}`;
      return `On this machine, Sealpost ${problem}. ${upgradeAdvice(old, app)}`;
    });
}

function upgradeAdvice({ name, minimumVersion, parent }: Runtime, app: string): string {
  const manager = packageManager(app);
  if (!parent) {
    // Stay within the major version: the plugin's next one reads no wrangler file.
    const packages = Object.entries(OLDEST_VERSIONS)
      .filter(([each]) => each === name || each === 'wrangler')
      .map(([each, version]) => `"${each}@^${version}"`);
    return `Upgrade it:\n  ${manager} add -D ${packages.join(' ')}`;
  }
  const root = workspaceAround(app) ?? app;
  // The key in package.json with which each package manager overrides a transitive dependency.
  const keys: Record<string, string> = {
    npm: `overrides.${parent}.${name}`,
    pnpm: `pnpm.overrides.${parent}>${name}`,
    yarn: `resolutions.${parent}/${name}`,
    bun: `overrides.${name}`,
  };
  const flag = manifestIn(app).devDependencies?.[parent] ? ' -D' : '';
  const { version } = manifestIn(installedFor(app, parent) ?? app);
  // npm applies a new override only to a package that it installs anew.
  const install =
    manager === 'npm' ? [`npm remove ${parent}`, `npm add${flag} ${parent}@${version}`] : [`${manager} install`];
  const prefix = relative('', root) && ` --prefix "${relative('', root)}"`;
  const lines = [`npm pkg set "${keys[manager]}=^${minimumVersion}"${prefix}`, ...install];
  return `Upgrade that package, or override its ${name}:\n  ${lines.join('\n  ')}`;
}
