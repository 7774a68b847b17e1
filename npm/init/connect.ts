// Plans the edits with which `sealpost init --in-app` connects two Workers: the user's own (the app), and a Sealpost
// Worker in one of its subfolders (the project). The app gets a Vite plugin, service bindings, an event handler, types,
// and exceptions for linters. Nothing is written here: the edits are collected in `changes`.
//
// Start at `connect`, which lists the edits. The smaller ones follow it, and the others have files of their own.
import { readdirSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { MAIL_FOLDER } from '../lib/folders.mjs';
import type { WorkerApp } from './app.ts';
import { addBinding, type Project } from './binding.ts';
import type { Changes } from './changes.ts';
import { bindingIn, environmentsOf, type RawConfig, readLeniently } from './config.ts';
import { addHandler } from './handler.ts';
import { excludeProject } from './linters.ts';
import { poolConfigsIn } from './packages.ts';
import { pluginCall } from './served.ts';
import { PLUGIN_IMPORT, TEST_IMPORT, withPlugin, withTestBinding } from './source.ts';
import { HANDLER_CLASS } from './template.ts';
import { pathFrom, textOf } from './text.ts';

/** Plans everything that the app lacks to use the project. */
export function connect(app: WorkerApp, project: Project, changes: Changes): void {
  const relativeProject = pathFrom(app.folder, project.folder);
  const call = pluginCall(app.folder, project.folder);
  // The user is asked to add these lines if the Vite config cannot be edited safely.
  const manualEdit = `${PLUGIN_IMPORT}\nplugins: [${call}, cloudflare(…), …]`;
  if (app.viteConfig && app.hasCloudflarePlugin && !app.hasSealpostPlugin)
    changes.add(app.viteConfig, `the plugin ${call}`, manualEdit, (text) => withPlugin(text, call));
  for (const [env] of environmentsOf(app.config)) addBinding(app, env, project, changes);
  // The project reports events to the app through its binding APP_EVENTS. If that names the default handler class, the
  // app's entry file (`main`) has to export that class.
  if (app.main && bindingIn(project.config, 'APP_EVENTS')?.entrypoint === HANDLER_CLASS)
    addHandler(app.folder, app.main, changes);
  includeTypes(app, relativeProject, changes);
  // BINDING_APPS lists the apps that may send through a binding. Their tests need an in-memory Sealpost behind it.
  if (project.config.vars?.BINDING_APPS) bindInTests(app.folder, relativeProject, changes);
  excludeProject(app.folder, project.folder, changes);
  excludeFromAssets(app, project.folder, changes);
}

/**
 * Adds sealpost.d.ts, the generated types of the project's families (kinds of mail), to each tsconfig that covers the
 * app's server code. Excludes the built Worker from a tsconfig that includes all files.
 */
function includeTypes({ folder, main }: WorkerApp, relativeProject: string, changes: Changes): void {
  const serverFolders = main ? pathFrom(folder, main).split('/', 1) : ['src', 'app', 'functions'];
  for (const name of readdirSync(folder).filter((each) => /^tsconfig(\..+)?\.json$/.test(each))) {
    const path = join(folder, name);
    const config = readLeniently(path);
    const add = (key: 'files' | 'include' | 'exclude', what: string, item: string): void => {
      if ([config[key]].flat().some((each) => each === item || each === `./${item}`)) return;
      changes.addItem(path, what, [key], item);
    };
    const includedFolders = [config.include ?? []]
      .flat()
      .map((pattern) => String(pattern).replace(/^\.\//, '').split('/')[0] ?? '');
    // A new `include` would replace an inherited one, so `files` is used then.
    const inherits = inheritsInclude(config, folder);
    if (inherits || includedFolders.some((start) => serverFolders.includes(start)))
      add(inherits ? 'files' : 'include', "your families' types", `${relativeProject}/sealpost.d.ts`);
    if (config.exclude && config.include?.includes('**/*'))
      add('exclude', `an exception for ${relativeProject}/build/`, `${relativeProject}/build`);
  }
}

function inheritsInclude(tsconfig: RawConfig, folder: string): boolean {
  if (tsconfig.include) return false;
  // A base in a hidden folder is generated and may not exist yet, so it is assumed to have an `include`.
  return [tsconfig.extends ?? []]
    .flat()
    .some((base) => /^\.\/\./.test(base) || (base.endsWith('.json') && readLeniently(resolve(folder, base)).include));
}

/**
 * Adds `testBinding()`, an in-memory Sealpost, to each Vitest configuration that mentions `wrangler`, and so loads the
 * app's bindings. Without it the new binding SEALPOST would break the app's tests: Cloudflare's Vitest integration does
 * not start if a service binding names a Worker that it does not run. `app` is the app's folder, and `dir` the
 * project's, relative to it.
 */
function bindInTests(app: string, dir: string, changes: Changes): void {
  const call = `testBinding(${dir === MAIL_FOLDER ? '' : `{ project: '${dir}' }`})`;
  // The user is asked to add these lines by hand if a file cannot be edited safely.
  const lines = `${TEST_IMPORT}\nminiflare: { serviceBindings: { SEALPOST: ${call} } }, // Beside \`wrangler\`.`;
  for (const path of poolConfigsIn(app)) {
    if (!/\bwrangler\b/.test(textOf(path)) || textOf(path).includes('SEALPOST')) continue;
    changes.add(path, 'the binding SEALPOST for tests', lines, (text) => withTestBinding(text, call));
  }
}

/** Wrangler serves and uploads everything in the static assets folder, so a project inside it must be excluded. */
function excludeFromAssets({ config, wranglerConfig }: WorkerApp, projectFolder: string, changes: Changes): void {
  if (!wranglerConfig) return;
  const directories = environmentsOf(config).flatMap(([, { assets }]) => assets?.directory ?? []);
  for (const assets of new Set(directories.map((each) => resolve(dirname(wranglerConfig), each)))) {
    const containsProject = !pathFrom(assets, projectFolder).startsWith('..');
    if (containsProject) changes.ignore(join(assets, '.assetsignore'), projectFolder);
  }
}
