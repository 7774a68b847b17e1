// A dev server may hand out every file below its app, unless a plugin denies it.
import { globSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { appAround, MAIL_FOLDER } from '../lib/folders.mjs';
import { hasOuterHome, homeOf } from '../lib/home.mjs';
import { project, stackHome } from '../lib/paths.mjs';
import { readApp } from './app.ts';
import { textOf } from './changes.ts';
import { appsBelow, dependenciesIn, installedFor, manifestIn, workspaceAround } from './packages.ts';
import { hasPlugin, PLUGIN_IMPORT } from './source.ts';
import { pathFrom } from './text.ts';

/** The call that gives the app in one folder the project in another. */
export function pluginCall(app: string, folder: string): string {
  const dir = pathFrom(app, folder) || '.';
  return `sealpost(${dir === MAIL_FOLDER ? '' : `{ dir: '${dir}' }`})`;
}

/** A warning with its cure for each app that serves the project or its secrets, and lacks the plugin. */
export function servedWarnings(folder: string = project, home: string = stackHome): string[] {
  if (hasOuterHome(folder) && home === homeOf(folder)) {
    const inside = globSync('{.sealpost/deployed*.json,*.db}', { cwd: folder }).map((path) =>
      relative('', join(folder, path)),
    );
    return inside.map((path) => `your app's dev server may hand out ${path}. Move it to ${home}.`);
  }
  const servingHome = appsServing(home);
  return [...new Set([...servingHome, ...appsServing(folder)])].flatMap((each) => {
    const config = configLackingPlugin(each);
    if (!config) return [];
    const served = servingHome.includes(each)
      ? `the secrets in ${join(relative('', home), sep)}, production's too, and your backups`
      : 'the backups in its folder';
    const first = installedFor(each, 'sealpost') ? 'Add' : 'Install the package sealpost in that app too, and add';
    return `your app's dev server hands out ${served} to whoever can reach it. ${first} Sealpost's plugin, which denies them, to ${config}:

  ${PLUGIN_IMPORT}
  plugins: [${pluginCall(each, folder)}, /* those that you have */],

The app's dev server then runs Sealpost too. Tokens and addresses stay as they are.`;
  });
}

/** Where an app that runs Vite should have the plugin. A framework such as Astro has Vite's options in a file of its own. */
function configLackingPlugin(folder: string): string | undefined {
  const app = readApp(folder);
  if (app?.viteConfig) return app.hasPlugin ? undefined : relative('', app.viteConfig);
  const configs = globSync('*.config.*', { cwd: folder }).map((name) => join(folder, name));
  const bringsVite = (name: string) =>
    name !== 'vitest' && manifestIn(installedFor(folder, name) ?? folder).dependencies?.vite;
  if (!dependenciesIn(folder).some(bringsVite) || configs.some((path) => hasPlugin(textOf(path)))) return undefined;
  return `the option \`vite\` of the framework in ${relative('', folder) || 'this folder'}`;
}

/** The app around a folder, and the others of its workspace, all of which Vite serves. One without a wrangler file may be a library. */
function appsServing(folder: string): string[] {
  const workspace = workspaceAround(folder);
  return [appAround(dirname(folder))?.folder ?? [], workspace ? appsBelow(workspace) : []].flat();
}
