// Finds the configuration files, the name and the main module of the user's app. Of its code, only
// cloudflare.config.ts is run.
import { spawnSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { existsSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { cfConfigIn, firstIn, isApp, viteConfigIn, WRANGLER_CONFIGS } from '../lib/folders.mjs';
import { Failure } from '../lib/say.mjs';
import { shellWord } from '../lib/shell.mjs';
import { type CfFile, readCfFile } from './cf/modes.ts';
import { type RawConfig, readWrangler } from './config.ts';
import { appsBelow, dependenciesIn, installedFor, manifestIn, scriptsIn } from './packages.ts';
import { CLOUDFLARE_PLUGIN, configPathIn, hasPlugin } from './source.ts';
import { pathFrom, textOf } from './text.ts';

interface App {
  folder: string;
  viteConfig: string | undefined;
  /** Undefined if the app has no wrangler file, or if its Vite configuration computes the path at run time. */
  wranglerConfig: string | undefined;
  /** Set if the path is computed: says so, and what to do. */
  wranglerFault?: string;
  /** The app's cloudflare.config.ts. An app may have both files. */
  cfConfig?: string;
  /** Whether that file describes the deployed app, rather than a wrangler file. */
  usesCf?: boolean;
  hasCloudflarePlugin: boolean;
  hasSealpostPlugin: boolean;
}

/** Returns undefined if the folder has no configuration of wrangler, `cf` or Vite. */
export function readApp(folder: string): App | undefined {
  if (!isApp(folder)) return undefined;
  const viteConfig = viteConfigIn(folder);
  const text = viteConfig ? textOf(viteConfig) : '';
  const path = wranglerPathOf(folder, text);
  const hasCloudflarePlugin =
    Boolean(viteConfig) && (text.includes(CLOUDFLARE_PLUGIN) || dependenciesIn(folder).includes(CLOUDFLARE_PLUGIN));
  const wranglerConfig = path && existsSync(path) ? path : undefined;
  const cfConfig = cfConfigIn(folder);
  const isComputed = !cfConfig && text.includes(CLOUDFLARE_PLUGIN) && configPathIn(text) === undefined;
  return {
    folder,
    viteConfig,
    wranglerConfig,
    wranglerFault: isComputed
      ? `${relative('', viteConfig ?? '')} does not show which wrangler file the app uses. If that is always the same, and Vite has no \`root\`, end the options of cloudflare() with \`configPath\` as a plain string`
      : undefined,
    cfConfig,
    usesCf: Boolean(cfConfig) && (!wranglerConfig || prefersCf(folder, text)),
    hasCloudflarePlugin,
    hasSealpostPlugin: hasPlugin(text),
  };
}

/** From version 2, Cloudflare's Vite plugin reads only cloudflare.config.ts. */
function hasPlugin2(folder: string, viteSource: string): boolean {
  const plugin = viteSource.includes(CLOUDFLARE_PLUGIN) && installedFor(folder, CLOUDFLARE_PLUGIN);
  return Number.parseInt((plugin && manifestIn(plugin).version) || '', 10) >= 2;
}

/** For an app with both kinds of file: whether it is deployed from cloudflare.config.ts. */
function prefersCf(folder: string, viteSource: string): boolean {
  if (hasPlugin2(folder, viteSource) || /\bnewConfig\b/.test(viteSource)) return true;
  const scripts = scriptsIn(folder);
  for (const lines of [scripts.deploy ?? '', Object.values(scripts).join('\n')]) {
    if (/\bcf(@\S+)? deploy\b|-new-config\b/.test(lines)) return true;
    if (/\b(wrangler|pages|opennextjs-cloudflare) deploy\b/.test(lines)) return false;
  }
  return /\bcf(@\S+)? (dev|build)\b/.test(Object.values(scripts).join('\n'));
}

/** Whether Vite builds the app, which decides the default modes. A framework such as Astro has no file for Vite. */
export const buildsWithVite = ({ folder, hasCloudflarePlugin }: App): boolean =>
  hasCloudflarePlugin || dependenciesIn(folder).includes('@astrojs/cloudflare');

/** Runs the app's cloudflare.config.ts, if it has one. `modes` are the environments that Sealpost has or gets. */
export function cfFileOf(app: App, modes: string[]): { cfFile?: CfFile; cfFault?: string } {
  try {
    return app.cfConfig ? { cfFile: readCfFile(app.cfConfig, buildsWithVite(app), modes) } : {};
  } catch (error) {
    if (error instanceof Failure) return { cfFault: error.message };
    throw error;
  }
}

/** Returns the wrangler file that the Vite configuration names or, if it names none, the one with a default name. */
function wranglerPathOf(folder: string, viteSource: string): string | undefined {
  if (viteSource.includes(CLOUDFLARE_PLUGIN)) {
    const configPath = configPathIn(viteSource);
    const isComputed = configPath === undefined;
    if (isComputed) return undefined;
    if (configPath) return resolve(folder, configPath);
  }
  return firstIn(folder, WRANGLER_CONFIGS);
}

/** The maximum length of an app's name in Sealpost's settings. */
const NAME_CHARS_MAX = 32;
const HASH_CHARS = 6;

export interface WorkerApp extends App {
  config: RawConfig & { name: string };
  /** What its cloudflare.config.ts defines, or why that is unknown. */
  cfFile?: CfFile;
  cfFault?: string;
  /** Whether `config.name` comes from the file that the app is known to use. Otherwise it is a guess. */
  isNamed: boolean;
  /** The app's main module, unless that belongs to a package or is a build output. */
  main: string | undefined;
}

/** Reads the app for `init --in-app`. Throws unless it is a Cloudflare Worker. */
export function openApp(folder: string, modes: string[] = []): WorkerApp {
  const app = readApp(folder);
  if (!app?.wranglerConfig && !app?.cfConfig && !app?.hasCloudflarePlugin) {
    const appLines = appsBelow(folder).map((each) => `\n  ${relative('', each)}`);
    const next =
      appLines.length > 0
        ? `Install the package and run this command in the one that sends email:${appLines.join('')}`
        : 'If yours has only an example of that file, copy it first. For an app that another tool configures, or one outside Cloudflare, run `npx sealpost init` in an empty folder.';
    throw new Failure(
      `--in-app needs the folder of an app with a wrangler file or cloudflare.config.ts. Nothing was written. ${next}`,
    );
  }
  if (!app.cfConfig && hasPlugin2(folder, textOf(app.viteConfig ?? ''))) {
    throw new Failure(
      `This version of ${CLOUDFLARE_PLUGIN} takes its bindings from cloudflare.config.ts, which the app lacks. Nothing was written. ${howToGetCfConfig(app)}`,
    );
  }
  const { cfFile, cfFault } = cfFileOf(app, modes);
  if (app.usesCf && cfFault) throw new Failure(`${cfFault} Nothing was written.`);
  const path = app.usesCf ? undefined : (app.wranglerConfig ?? firstIn(folder, WRANGLER_CONFIGS));
  const config = path ? readWrangler(path) : (cfFile?.config ?? {});
  const main = resolve(path ? dirname(path) : folder, String(config.main));
  const name = String(config.name || appName(basename(folder)));
  return {
    ...app,
    config: { ...config, name },
    cfFile,
    cfFault,
    isNamed: Boolean((app.wranglerConfig || app.usesCf) && config.name),
    main: isSource(folder, main) ? main : undefined,
  };
}

/** `cf migrate` refuses uncommitted changes without `--force`, and installing Sealpost has just made some. */
function howToGetCfConfig({ folder, wranglerConfig }: App): string {
  if (!wranglerConfig) return 'Write that file first, and run this command again.';
  const file = shellWord(relative('', wranglerConfig));
  const goToApp = folder === process.cwd() ? '' : ` in ${relative('', folder)}`;
  return `Run this${goToApp}, which writes that file from ${file}, also if you have uncommitted changes:
  npx cf migrate ${shellWord(pathFrom(folder, wranglerConfig))} --bundler vite --force
Resolve any TODO that it leaves there, and change \`wrangler deploy\` to \`cf deploy\` in the scripts of package.json. Then run this command again, which also keeps Previews from sending through production.`;
}

/** Makes a Worker's name valid for an app, a queue and a bucket. A changed name gets a hash, to stay unique. */
export function appName(worker: string): string {
  const slug = (worker.toLowerCase().match(/[a-z0-9]+/g) ?? ['app']).join('-');
  if (slug === worker && slug.length <= NAME_CHARS_MAX) return slug;
  return `${slug.slice(0, NAME_CHARS_MAX - HASH_CHARS - 1)}-${hash('sha256', worker).slice(0, HASH_CHARS)}`;
}

/** The usual folders of packages and build outputs. This also works for an app without a Git repository. */
export const GENERATED = /(^|\/)(\.[^./][^/]*|node_modules|dist|build|out|_worker\.js)(\/|$)/;

/** Whether a file is hand-written source. An edit of a build output would be lost with the next build. */
function isSource(app: string, path: string): boolean {
  if (!statSync(path, { throwIfNoEntry: false })?.isFile() || GENERATED.test(pathFrom(app, path))) return false;
  const isIgnored = (each: string): boolean => spawnSync('git', ['check-ignore', each], { cwd: app }).status === 0;
  // If Git ignores the whole app, being ignored does not mark a file as generated.
  return !isIgnored(path) || isIgnored(join(app, 'package.json'));
}
