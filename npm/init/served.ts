// Warns if an app's dev server would serve Sealpost's secrets or backups. Vite serves any file in an app or its
// workspace, unless Sealpost's plugin denies it.
//
// The project is the folder with Sealpost's configuration, often inside the app. Its "home" is the folder with its
// secrets: `.sealpost` in the project, or an "outer home" under ~/.local/state, which no dev server reaches.
import { dirname, join, relative, sep } from 'node:path';
import { appAround, MAIL_FOLDER, viteConfigIn } from '../lib/folders.mjs';
import { hasOuterHome, homeOf } from '../lib/home.mjs';
import { project, stackHome } from '../lib/paths.mjs';
import { appsBelow, dependenciesIn, globIn, installedFor, manifestIn, scriptsIn, workspaceAround } from './packages.ts';
import { hasPlugin, PLUGIN_IMPORT } from './source.ts';
import { pathFrom, textOf } from './text.ts';

/** Returns the plugin call for the app's Vite configuration, such as `sealpost({ dir: 'outbox' })`. */
export function pluginCall(app: string, projectFolder: string): string {
  const dir = pathFrom(app, projectFolder) || '.';
  return `sealpost(${dir === MAIL_FOLDER ? '' : `{ dir: '${dir}' }`})`;
}

/**
 * With the secrets in an outer home, warns only of secrets and backups that were left in the project. Otherwise warns
 * of each app that needs the plugin. Both parameters default to those of the current project.
 */
export function servedWarnings(projectFolder = project, secretsFolder = stackHome): string[] {
  // `SEALPOST_HOME` can put the secrets elsewhere, even if the project has an outer home.
  const areSecretsOutsideApp = hasOuterHome(projectFolder) && secretsFolder === homeOf(projectFolder);
  if (!areSecretsOutsideApp) return missingPluginWarnings(projectFolder, secretsFolder);
  const strayFiles = globIn(projectFolder, '{.sealpost/deployed*.json,*.db}');
  return strayFiles.map(
    (path) => `your app's dev server may hand out ${relative('', path)}. Move it to ${secretsFolder}.`,
  );
}

/** Returns a warning, with the fix, for each app that lacks the plugin and serves either folder. */
function missingPluginWarnings(projectFolder: string, secretsFolder: string): string[] {
  const appsServingSecrets = appsServing(secretsFolder);
  return [...new Set([...appsServingSecrets, ...appsServing(projectFolder)])].flatMap((app) => {
    if (!lacksPlugin(app)) return [];
    // A framework such as Astro keeps Vite's options in a file of its own.
    const viteConfig = viteConfigIn(app);
    const config = viteConfig
      ? relative('', viteConfig)
      : `the option \`vite\` of the framework in ${relative('', app) || 'this folder'}`;
    const served = appsServingSecrets.includes(app)
      ? `the secrets in ${join(relative('', secretsFolder), sep)}, production's too, and your backups`
      : 'the backups in its folder';
    const instruction = installedFor(app, 'sealpost') ? 'Add' : 'Install the package sealpost in that app too, and add';
    return `your app's dev server hands out ${served} to whoever can reach it. ${instruction} Sealpost's plugin, which denies them, to ${config}:

  ${PLUGIN_IMPORT}
  plugins: [${pluginCall(app, projectFolder)}, /* those that you have */],

The app's dev server then runs Sealpost too. Tokens and addresses stay as they are.`;
  });
}

/** Whether an app runs Vite: with a configuration, from a script, or through its framework. */
export function runsVite(app: string): boolean {
  // A framework is a dependency, other than Vitest, that depends on Vite. For one that is not installed, the app's own
  // package.json decides.
  const bringsVite = (name: string) =>
    name !== 'vitest' && manifestIn(installedFor(app, name) ?? app).dependencies?.vite;
  const startsVite = (script: string) => /(^|\s)vite( dev| serve)?( --|\s*($|[&;|]))/.test(script);
  return (
    Boolean(viteConfigIn(app)) || Object.values(scriptsIn(app)).some(startsVite) || dependenciesIn(app).some(bringsVite)
  );
}

/** Whether an app runs Vite without Sealpost's plugin. */
export function lacksPlugin(app: string): boolean {
  if (!runsVite(app)) return false;
  const viteConfig = viteConfigIn(app);
  return !(viteConfig ? [viteConfig] : globIn(app, '*.config.*')).some((path) => hasPlugin(textOf(path)));
}

/**
 * Returns the apps whose Vite server would serve `folder`: the enclosing app, and the other apps of its workspace. A
 * workspace package without a wrangler file is skipped, because it may be a library.
 */
function appsServing(folder: string): string[] {
  const workspace = workspaceAround(folder);
  return [appAround(dirname(folder)) ?? [], workspace ? appsBelow(workspace) : []].flat();
}
