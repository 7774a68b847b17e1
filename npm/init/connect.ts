// Plans the edits with which `sealpost init --in-app` connects two Workers: the user's own (the app), and a Sealpost
// Worker in one of its subfolders (the project). The app gets a Vite plugin, service bindings, an event handler, types,
// and exceptions for linters. Nothing is written here: the edits are collected in `changes`.
import { dirname, join, resolve } from 'node:path';
import type { WorkerApp } from './app.ts';
import { addBinding, type Project } from './binding.ts';
import type { Changes } from './changes.ts';
import { bindingIn, environmentsOf } from './config.ts';
import { addHandler } from './handler.ts';
import { excludeProject } from './linters.ts';
import { pluginCall } from './served.ts';
import { PLUGIN_IMPORT, withPlugin } from './source.ts';
import { HANDLER_CLASS } from './template.ts';
import { bindInTests } from './test-pool.ts';
import { pathFrom } from './text.ts';
import { includeTypes } from './tsconfig.ts';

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

/** Wrangler serves and uploads everything in the static assets folder, so a project inside it must be excluded. */
function excludeFromAssets({ config, wranglerConfig }: WorkerApp, projectFolder: string, changes: Changes): void {
  if (!wranglerConfig) return;
  const directories = environmentsOf(config).flatMap(([, { assets }]) => assets?.directory ?? []);
  for (const assets of new Set(directories.map((each) => resolve(dirname(wranglerConfig), each)))) {
    const containsProject = !pathFrom(assets, projectFolder).startsWith('..');
    if (containsProject) changes.ignore(join(assets, '.assetsignore'), projectFolder);
  }
}
