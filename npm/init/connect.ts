// Plans the edits with which `sealpost init --in-app` connects an app to the Sealpost project inside it: the Vite
// plugin, service bindings, an event handler, types, and exceptions for linters. The names of Workers and apps come
// from the project's wrangler.toml.
import { readdirSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import type { WorkerApp } from './app.ts';
import type { Changes } from './changes.ts';
import { bindingIn, environmentsOf, listLines, type RawConfig, readLeniently, withItem, workerOf } from './config.ts';
import { addHandler } from './handler.ts';
import { excludeProject } from './linters.ts';
import { pluginCall } from './served.ts';
import { PLUGIN_IMPORT, withPlugin } from './source.ts';
import { HANDLER_CLASS } from './template.ts';
import { bindInTests } from './test-pool.ts';
import { pathFrom } from './text.ts';

/** Plans everything that the app lacks to use the project in `folder`, whose wrangler.toml is `project`. */
export function connect(app: WorkerApp, folder: string, project: RawConfig, changes: Changes): void {
  const dir = pathFrom(app.folder, folder);
  const call = pluginCall(app.folder, folder);
  const lines = `${PLUGIN_IMPORT}\nplugins: [${call}, cloudflare(…), …]`;
  if (app.viteConfig && app.hasCloudflarePlugin && !app.hasPlugin)
    changes.add(app.viteConfig, `the plugin ${call}`, lines, (text) => withPlugin(text, call));
  for (const environment of environmentsOf(app.config)) addBinding(app, environment, folder, project, changes);
  // APP_EVENTS is the binding in the other direction, through which Sealpost calls the app's event handler.
  if (app.main && bindingIn(project, 'APP_EVENTS')?.entrypoint === HANDLER_CLASS)
    addHandler(app.folder, app.main, changes);
  includeTypes(app, dir, changes);
  // BINDING_APPS lists the apps that may send through a binding. Their tests need an in-memory Sealpost behind it.
  if (project.vars?.BINDING_APPS) bindInTests(app.folder, dir, changes);
  excludeProject(app.folder, folder, changes);
  excludeFromAssets(app, folder, changes);
}

/** Wrangler serves and uploads everything in the static assets folder, so a project inside it must be excluded. */
function excludeFromAssets({ config, wranglerConfig }: WorkerApp, project: string, changes: Changes): void {
  if (!wranglerConfig) return;
  const directories = environmentsOf(config).flatMap(([, { assets }]) => assets?.directory ?? []);
  for (const assets of new Set(directories.map((each) => resolve(dirname(wranglerConfig), each)))) {
    if (!pathFrom(assets, project).startsWith('..')) changes.ignore(join(assets, '.assetsignore'), project);
  }
}

/**
 * Adds the binding SEALPOST to one environment of the app; `env` is '' for the top level. For example, env.staging of
 * the app `shop` is bound to the Worker `shop-mail-staging`, with `props: { app: "shop" }` in place of a token.
 *
 * The file is edited only if there is no such binding yet, and the project has the same environment with exactly one
 * name in BINDING_APPS. Otherwise the user gets instructions.
 */
function addBinding(
  app: WorkerApp,
  [env, appEnv]: [string, RawConfig],
  folder: string,
  project: RawConfig,
  changes: Changes,
): void {
  const existingBinding = bindingIn(appEnv, 'SEALPOST');
  // A binding with an entrypoint is complete. One without it calls Sealpost's HTTP API, with a token.
  if (existingBinding?.entrypoint) return;
  const projectEnv = env ? project.env?.[env] : project;
  const prefix = env ? ['env', env] : [];
  const where = env && ` in env.${env}`;
  const allowedApps: string[] = String((projectEnv ?? project).vars?.BINDING_APPS ?? '').match(/[\w-]+/g) ?? [];
  const name = allowedApps.length > 1 ? `one of ${allowedApps.join(', ')}` : (allowedApps[0] ?? 'app');
  const binding = {
    binding: 'SEALPOST',
    service: existingBinding?.service ?? workerOf(project, projectEnv ? env : ''),
    entrypoint: 'SealpostBinding',
    props: { app: name },
  };
  const path = app.wranglerConfig;
  const file = path ? relative('', path) : "the app's wrangler file";
  const keys = [...prefix, 'services'];
  const lines = listLines(path ?? '', keys, binding);

  if (!projectEnv && !existingBinding && env !== 'production') {
    // Only production may fall back to the project's top level.
    changes.addManualStep(
      `The app's env.${env} has no binding SEALPOST. If it sends mail, give it a Sealpost of its own:`,
      `npx sealpost init --env ${env}`,
    );
  } else if (allowedApps.length === 0) {
    // Without BINDING_APPS, Sealpost accepts only tokens.
    const table = projectEnv ? prefix : [];
    changes.addManualStep(
      `The app${where} needs its token, as before. To do without, add this to ${relative('', join(folder, 'wrangler.toml'))}. "app" must be the token's name in \`npx sealpost token list --env ${env || 'production'}\`, or a repeated request could be a second mail:`,
      `# under [${[...table, 'vars'].join('.')}]\nBINDING_APPS = "app"`,
    );
    changes.addManualStep(
      `Deploy Sealpost. Then give ${file} this binding${where}${existingBinding ? ' in place of its SEALPOST' : ''}, and use createClient({ fetcher: env.SEALPOST }). A webhook keeps working:`,
      lines,
    );
  } else if (existingBinding || !projectEnv || !path || allowedApps.length > 1) {
    // The user has to decide: a binding would be replaced, or the environment, file or app name is uncertain.
    changes.addManualStep(
      `To send through ${binding.service} without a token, ${file} needs this binding${where}${existingBinding ? ', in place of its SEALPOST' : ''}:`,
      lines,
    );
  } else {
    changes.add(path, `the binding SEALPOST${where} to ${binding.service}`, lines, (text) =>
      withItem(path, text, keys, binding),
    );
  }
}

/**
 * Adds the generated sealpost.d.ts to each tsconfig that covers the app's server code, and excludes the built Worker
 * from a tsconfig that includes all files.
 */
function includeTypes({ folder, main }: WorkerApp, dir: string, changes: Changes): void {
  const serverFolders = main ? pathFrom(folder, main).split('/', 1) : ['src', 'app', 'functions'];
  for (const name of readdirSync(folder).filter((each) => /^tsconfig(\..+)?\.json$/.test(each))) {
    const path = join(folder, name);
    const config = readLeniently(path);
    const add = (key: 'files' | 'include' | 'exclude', what: string, item: string): void => {
      if ([config[key]].flat().some((each) => each === item || each === `./${item}`)) return;
      changes.add(path, what, listLines(path, [key], item), (text) => withItem(path, text, [key], item));
    };
    const includedFolders = [config.include ?? []]
      .flat()
      .map((pattern) => String(pattern).replace(/^\.\//, '').split('/')[0] ?? '');
    // A new `include` would replace an inherited one, so `files` is used then.
    const inherits = inheritsInclude(config, folder);
    if (inherits || includedFolders.some((start) => serverFolders.includes(start)))
      add(inherits ? 'files' : 'include', "your families' types", `${dir}/sealpost.d.ts`);
    if (config.exclude && config.include?.includes('**/*'))
      add('exclude', `an exception for ${dir}/build/`, `${dir}/build`);
  }
}

function inheritsInclude(tsconfig: RawConfig, folder: string): boolean {
  if (tsconfig.include) return false;
  // A base in a hidden folder is generated and may not exist yet, so it is assumed to have an `include`.
  return [tsconfig.extends ?? []]
    .flat()
    .some((base) => /^\.\/\./.test(base) || (base.endsWith('.json') && readLeniently(resolve(folder, base)).include));
}
