// Plans the edits with which `sealpost init --in-app` connects two Workers: the user's own (the app), and a Sealpost
// Worker in one of its subfolders (the project). The app gets a Vite plugin, service bindings, an event handler, types,
// and exceptions for linters. Nothing is written here: the edits are collected in `changes`.
//
// Start at `connect`, which lists the edits. The smaller ones follow it, and the others have files of their own.
import { existsSync, readdirSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { MAIL_FOLDER } from '../lib/folders.mjs';
import type { WorkerApp } from './app.ts';
import { addBindings, type Project } from './binding.ts';
import type { Changes } from './changes.ts';
import { bindingIn, environmentsOf, type RawConfig, readLeniently, workerOf } from './config.ts';
import { missingHandler } from './events.ts';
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
  addBindings(app, project, changes);
  // The project reports events to the app through its binding APP_EVENTS. If that names the default handler class, the
  // app's entry file (`main`) has to export that class.
  if (app.main && bindingIn(project.config, 'APP_EVENTS')?.entrypoint === HANDLER_CLASS)
    addHandler(app.folder, app.main, changes);
  exportFromOtherModes(app, project, changes);
  addMissingHandlers(app, project, changes);
  includeTypes(app, relativeProject, changes);
  // BINDING_APPS lists the apps that may send through a binding. Their tests need an in-memory Sealpost behind it.
  if (project.config.vars?.BINDING_APPS) bindInTests(app.folder, relativeProject, changes);
  excludeProject(app.folder, project.folder, changes);
  excludeFromAssets(app, project.folder, changes);
}

/** Sends an environment's events to the app, if that has got its Worker for the environment only later. */
function addMissingHandlers(app: WorkerApp, { folder, config }: Project, changes: Changes): void {
  for (const env of Object.keys(app.config.env ?? {})) {
    const handler = missingHandler(config, env, workerOf(app.config, env));
    if (!handler) continue;
    const what = `the binding APP_EVENTS in env.${env} to ${handler.service}`;
    changes.addItem(join(folder, 'wrangler.toml'), what, ['env', env, 'services'], handler);
  }
}

/** A mode of cloudflare.config.ts may have a main module of its own, which needs the handler too. */
function exportFromOtherModes({ folder, main, cfFile }: WorkerApp, { config }: Project, changes: Changes): void {
  if (!main || !cfFile) return;
  const handlers = environmentsOf(config).map(([, table]) => bindingIn(table, 'APP_EVENTS'));
  const bound = cfFile.workers.filter(({ name }) =>
    handlers.some((each) => each?.service === name && each.entrypoint === HANDLER_CLASS),
  );
  for (const other of new Set(bound.map((worker) => resolve(folder, worker.main ?? main)))) {
    if (other === main || textOf(other).includes(HANDLER_CLASS)) continue;
    changes.addManualStep(
      `Another mode runs ${relative('', other)}, which gets the emails' events too. Add this line to it:`,
      `export { ${HANDLER_CLASS} } from './${pathFrom(dirname(other), join(dirname(main), 'mail-events'))}';`,
    );
  }
}

/**
 * Adds sealpost.d.ts, the generated types of the project's families, to each tsconfig that covers the app's server
 * code. Excludes the built Worker from a tsconfig that includes all files. If none covers that code, as with Nuxt's
 * generated ones, the user is asked to import the types.
 */
function includeTypes({ folder, main }: WorkerApp, relativeProject: string, changes: Changes): void {
  const serverFolders = main ? pathFrom(folder, main).split('/', 1) : ['src', 'app', 'functions'];
  const types = `${relativeProject}/sealpost.d.ts`;
  const names = readdirSync(folder).filter((each) => /^tsconfig(\..+)?\.json$/.test(each));
  let isCovered = false;
  for (const name of names) {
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
    const hasServerCode = inherits || includedFolders.some((start) => serverFolders.includes(start));
    if (hasServerCode) add(inherits ? 'files' : 'include', "your families' types", types);
    const hasProject = includedFolders.some((start) => ['**', '.', '', relativeProject].includes(start));
    isCovered ||= hasServerCode || hasProject || !(config.include || config.files) || textOf(path).includes(types);
    if (config.exclude && config.include?.includes('**/*'))
      add('exclude', `an exception for ${relativeProject}/build/`, `${relativeProject}/build`);
  }
  const serverFolder = ['server', ...serverFolders].find((each) => existsSync(join(folder, each))) ?? 'src';
  const importer = main ?? join(folder, serverFolder, 'sealpost.d.ts');
  // A tsconfig beside the server's code takes precedence over those above it.
  const nearer = dirname(importer) === folder ? '' : textOf(join(dirname(importer), 'tsconfig.json'));
  const isMissed = nearer ? !nearer.includes(types) : names.length > 0 && !isCovered;
  if (!isMissed || !/\.[cm]?tsx?$/.test(importer) || textOf(importer).includes(types)) return;
  changes.addManualStep(
    `No tsconfig gives the server's code your families' types, so an email's data is not checked. ${existsSync(importer) ? 'Add this line to' : 'Put this line into a new file'} ${relative('', importer)}:`,
    `import type {} from '${pathFrom(dirname(importer), join(folder, types)).replace(/^(?!\.\.)/, './')}';`,
  );
}

function inheritsInclude(tsconfig: RawConfig, folder: string): boolean {
  if (tsconfig.include) return false;
  // A base in a hidden folder is generated and may not exist yet, so it is assumed to have an `include`.
  return [tsconfig.extends ?? []]
    .flat()
    .some((base) => /^\.\/\./.test(base) || (base.endsWith('.json') && readLeniently(resolve(folder, base)).include));
}

/**
 * Adds `testBinding()`, an in-memory Sealpost, to each Vitest configuration that loads the app's bindings, by
 * `wrangler`, `config` or `newConfig`.
 *
 * Without it the new binding SEALPOST would break the app's tests: Cloudflare's Vitest integration does
 * not start if a service binding names a Worker that it does not run. `app` is the app's folder, and `dir` the
 * project's, relative to it.
 */
function bindInTests(app: string, dir: string, changes: Changes): void {
  const call = `testBinding(${dir === MAIL_FOLDER ? '' : `{ project: '${dir}' }`})`;
  // The user is asked to add these lines by hand if a file cannot be edited safely.
  const lines = `${TEST_IMPORT}\nminiflare: { serviceBindings: { SEALPOST: ${call} } }, // Beside \`wrangler\` or \`config\`.`;
  for (const path of poolConfigsIn(app)) {
    if (!/\b(wrangler|newConfig)\b|\bconfig\s*[:,}]/.test(textOf(path)) || textOf(path).includes('SEALPOST')) continue;
    changes.add(path, 'the binding SEALPOST for tests', lines, (text) => withTestBinding(text, call));
  }
}

/** Wrangler serves and uploads everything in the static assets folder, so a project inside it must be excluded. */
function excludeFromAssets(
  { config, wranglerConfig, cfConfig, usesCf }: WorkerApp,
  projectFolder: string,
  changes: Changes,
): void {
  const path = usesCf ? cfConfig : wranglerConfig;
  if (!path) return;
  const directories = environmentsOf(config).flatMap(([, { assets }]) => assets?.directory ?? []);
  for (const assets of new Set(directories.map((each) => resolve(dirname(path), each)))) {
    const containsProject = !pathFrom(assets, projectFolder).startsWith('..');
    if (containsProject) changes.ignore(join(assets, '.assetsignore'), projectFolder);
  }
}
