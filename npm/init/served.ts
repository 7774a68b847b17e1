// Warns if an app's dev server would serve Sealpost's secrets or backups. Vite serves any file in an app or its
// workspace, unless Sealpost's plugin denies it.
//
// The project is the folder with Sealpost's configuration, often inside the app. Its "home" is the folder with its
// secrets: `.sealpost` in the project, or an "outer home" under ~/.local/state, which no dev server reaches.
import { dirname, join, relative, sep } from 'node:path';
import { appAround, MAIL_FOLDER } from '../lib/folders.mjs';
import { hasOuterHome, homeOf } from '../lib/home.mjs';
import { project, stackHome } from '../lib/paths.mjs';
import { readApp } from './app.ts';
import { appsBelow, dependenciesIn, globIn, installedFor, manifestIn, workspaceAround } from './packages.ts';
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
    const config = configLackingPlugin(app);
    if (!config) return [];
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

/**
 * Describes where the plugin has to be added, if the app runs Vite without it. A framework such as Astro keeps Vite's
 * options in a file of its own.
 */
function configLackingPlugin(appFolder: string): string | undefined {
  const app = readApp(appFolder);
  if (app?.viteConfig) return app.hasSealpostPlugin ? undefined : relative('', app.viteConfig);
  const configs = globIn(appFolder, '*.config.*');
  // Without a Vite configuration, look for a framework: a dependency, other than Vitest, that depends on Vite. For one
  // that is not installed, the app's own package.json decides.
  const bringsVite = (name: string) =>
    name !== 'vitest' && manifestIn(installedFor(appFolder, name) ?? appFolder).dependencies?.vite;
  if (!dependenciesIn(appFolder).some(bringsVite) || configs.some((path) => hasPlugin(textOf(path)))) return undefined;
  return `the option \`vite\` of the framework in ${relative('', appFolder) || 'this folder'}`;
}

/**
 * Returns the apps whose Vite server would serve `folder`: the enclosing app, and the other apps of its workspace. A
 * workspace package without a wrangler file is skipped, because it may be a library.
 */
function appsServing(folder: string): string[] {
  const workspace = workspaceAround(folder);
  return [appAround(dirname(folder)) ?? [], workspace ? appsBelow(workspace) : []].flat();
}
