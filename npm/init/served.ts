// A Vite dev server hands out every file below its app, unless a plugin denies it.
import { join, relative, sep } from 'node:path';
import { appAround, MAIL_FOLDER } from '../lib/folders.mjs';
import { project, stackHome } from '../lib/paths.mjs';
import { readApp } from './app.ts';
import { PLUGIN_IMPORT } from './source.ts';

/** The call that gives the app in one folder the project in another. */
export function pluginCall(app: string, folder: string): string {
  const dir = relative(app, folder).replaceAll(sep, '/') || '.';
  return `sealpost(${dir === MAIL_FOLDER ? '' : `{ dir: '${dir}' }`})`;
}

/** A warning with its cure, where the project or its secrets lie in a Vite app that lacks the plugin. */
export function servedWarnings(): string[] {
  const aroundHome = appAround(stackHome);
  const around = aroundHome ?? appAround(project);
  if (!around || readApp(around.folder)?.hasPlugin) return [];
  const served = aroundHome ? `the secrets in ${join(relative('', stackHome), sep)}, production's too, and your backups` : 'the backups in its folder';
  return [
    `your app's dev server hands out ${served} to whoever can reach it. Add Sealpost's plugin, which denies them, to ${relative('', around.viteConfig)}:

  ${PLUGIN_IMPORT}
  plugins: [${pluginCall(around.folder, project)}, /* those that you have */],

The app's dev server then runs Sealpost too. Tokens and addresses stay as they are.`,
  ];
}
