// Keeps a file with personal data out of the folders that an app's dev server hands out to whoever can reach it:
//
// - Vite serves every file of its app, and of that app's workspace. Sealpost's plugin denies a backup, which it knows by
//   its bytes, but it cannot know an export or an attachment.
// - Every framework, and wrangler, serves the app's folder of static files, which is also deployed.
import { existsSync, realpathSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { readLeniently } from '../init/config.ts';
import { globIn, scriptsIn, workspaceAround } from '../init/packages.ts';
import { lacksPlugin, runsVite } from '../init/served.ts';
import { firstIn, foldersAbove, isApp, WRANGLER_CONFIGS } from '../lib/folders.mjs';
import { WrongArguments } from '../lib/say.mjs';
import { shellWord } from '../lib/shell.mjs';

const STATIC_FOLDERS = ['public', 'static'];

/** What a wrangler file, or one of its environments, says about static files. */
interface StaticFiles {
  assets?: { directory?: string };
  site?: { bucket?: string };
  pages_build_output_dir?: string;
  env?: Record<string, StaticFiles>;
}

/** Throws if a dev server would serve a file at `path`. `option` is the one that has named it. */
export function requireUnserved(path: string, option: string, { isBackup = false } = {}): void {
  const folder = resolve(dirname(path));
  // A symbolic link may lead into a served folder, or out of one.
  const above = [...new Set([folder, realPath(folder)].flatMap(foldersAbove))];
  const app =
    above.find((each) => staticFoldersOf(each).some((served) => above.includes(served))) ??
    above.flatMap(appsRootedIn).find(isBackup ? lacksPlugin : runsVite);
  if (app)
    throw new WrongArguments(
      `The dev server of the app in ${relative('', app) || 'this folder'} would hand out ${path}, which holds personal data. Nothing was written. Name a file outside the app, such as ${option} ${shellWord(join(homedir(), basename(path)))}`,
    );
}

const realPath = (path: string): string => (existsSync(path) ? realpathSync.native(path) : path);

const isPackage = (folder: string): boolean => existsSync(join(folder, 'package.json'));

function staticFoldersOf(folder: string): string[] {
  if (!isPackage(folder) && !isApp(folder)) return [];
  const path = firstIn(folder, WRANGLER_CONFIGS);
  const config = path ? readLeniently<StaticFiles>(path) : {};
  const named = [config, ...Object.values(config.env ?? {})].flatMap((table) => [
    table?.assets?.directory,
    table?.site?.bucket,
    table?.pages_build_output_dir,
  ]);
  return [...STATIC_FOLDERS, ...named]
    .filter((name) => typeof name === 'string')
    .map((name) => realPath(resolve(folder, name)));
}

/** The apps whose Vite, if they run it, would serve all of this folder. */
function appsRootedIn(folder: string): string[] {
  const below = (name: string) => globIn(folder, `{!(node_modules),!(node_modules)/*}/${name}`).map(dirname);
  if (workspaceAround(folder) === folder) {
    // A library has no dev server, although Vite may build it.
    const hasServer = (each: string) => ['dev', 'start'].some((script) => script in scriptsIn(each));
    const apps = [...below('package.json').filter(hasServer), ...below('{wrangler.*,cloudflare.config.ts,index.html}')];
    return [folder, ...apps];
  }
  // Outside a workspace, Vite serves the nearest package.
  return isPackage(folder) ? [folder, ...below('vite.config.*').filter((each) => !isPackage(each))] : [folder];
}
