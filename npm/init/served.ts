// A Vite dev server hands out every file below its app, unless a plugin denies it.
import { existsSync, globSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { appAround, firstIn, MAIL_FOLDER } from '../lib/folders.mjs';
import { project, stackHome } from '../lib/paths.mjs';
import { readApp } from './app.ts';
import { textOf } from './changes.ts';
import { PLUGIN_IMPORT } from './source.ts';

/** The call that gives the app in one folder the project in another. */
export function pluginCall(app: string, folder: string): string {
  const dir = relative(app, folder).replaceAll(sep, '/') || '.';
  return `sealpost(${dir === MAIL_FOLDER ? '' : `{ dir: '${dir}' }`})`;
}

/** A warning with its cure for each Vite app that serves the project or its secrets, and lacks the plugin. */
export function servedWarnings(folder: string = project, home: string = stackHome): string[] {
  const servingHome = appsServing(home);
  return [...new Set([...servingHome, ...appsServing(folder)])].flatMap((each) => {
    const app = readApp(each);
    if (!app || app.hasPlugin) return [];
    const served = servingHome.includes(each)
      ? `the secrets in ${join(relative('', home), sep)}, production's too, and your backups`
      : 'the backups in its folder';
    const isInstalled = foldersAbove(each).some((above) => existsSync(join(above, 'node_modules', 'sealpost')));
    const first = isInstalled ? 'Add' : 'Install the package sealpost in that app too, and add';
    return `your app's dev server hands out ${served} to whoever can reach it. ${first} Sealpost's plugin, which denies them, to ${relative('', app.viteConfig)}:

  ${PLUGIN_IMPORT}
  plugins: [${pluginCall(each, folder)}, /* those that you have */],

The app's dev server then runs Sealpost too. Tokens and addresses stay as they are.`;
  });
}

/** The app around a folder, and the others of its workspace, all of which Vite serves. One without a wrangler file may be a library. */
function appsServing(folder: string): string[] {
  const isWorkspace = (each: string) => firstIn(each, ['pnpm-workspace.yaml', 'lerna.json']) || /"workspaces"\s*:/.test(textOf(join(each, 'package.json')));
  const cwd = foldersAbove(folder).find(isWorkspace);
  const configs = cwd ? globSync('{!(node_modules),!(node_modules)/*}/wrangler.*', { cwd }).map((path) => join(cwd, path)) : [];
  return [appAround(folder)?.folder ?? [], configs.map((path) => dirname(path))].flat();
}

const foldersAbove = (folder: string): string[] => (dirname(folder) === folder ? [folder] : [folder, ...foldersAbove(dirname(folder))]);
