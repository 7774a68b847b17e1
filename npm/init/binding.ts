// Gives an app the service binding SEALPOST during `sealpost init --in-app`. For example, env.staging of the app `shop`
// is bound to the Worker `shop-mail-staging`. The binding has `props: { app: "shop" }` in place of a token, and
// Sealpost accepts the names that its variable BINDING_APPS lists.
import { join, relative } from 'node:path';
import type { WorkerApp } from './app.ts';
import type { Changes } from './changes.ts';
import { bindingIn, type RawConfig, workerOf } from './config.ts';
import { formatList } from './config-edit.ts';

/** The Sealpost project inside the app. */
export interface Project {
  folder: string;
  /** Its wrangler.toml. */
  config: RawConfig;
}

// `env` names an environment of a wrangler file, or is '' for the file's top level.
const tableOf = (config: RawConfig, env: string) => (env ? config.env?.[env] : config);
const keysOf = (env: string, key: string) => (env ? ['env', env, key] : [key]);

/**
 * Plans the binding for one environment of the app. The first case that applies decides:
 *
 * - The app has the binding already: nothing is planned.
 * - The project has no Worker for this environment: the user is told how to add one.
 * - The app has a wrangler file without SEALPOST, and the project's same environment allows exactly one app: that file
 *   is edited.
 * - The project allows some app, but the user has to decide, for example between several apps, or whether to replace a
 *   binding that uses a token: the user is shown the binding to add.
 * - The project allows no app: the user is told to set BINDING_APPS first, and then to add the binding.
 */
export function addBinding(app: WorkerApp, env: string, project: Project, changes: Changes): void {
  const existingBinding = bindingIn(tableOf(app.config, env), 'SEALPOST');
  // A binding with an entrypoint is complete. One without it calls Sealpost's HTTP API, with a token.
  if (existingBinding?.entrypoint) return;

  // The project may lack this environment. Its top level is its production Worker, so it stands in for production. It
  // also does if an existing binding already names the Worker to use.
  const projectEnv = tableOf(project.config, env) ? env : '';
  const hasWorker = projectEnv === env || env === 'production' || Boolean(existingBinding);
  if (!hasWorker) {
    changes.addManualStep(
      `The app's env.${env} has no binding SEALPOST. If it sends mail, give it a Sealpost of its own:`,
      `npx sealpost init --env ${env}`,
    );
    return;
  }

  const allowedApps = String(tableOf(project.config, projectEnv)?.vars?.BINDING_APPS ?? '').match(/[\w-]+/g) ?? [];
  // Unless exactly one app is allowed, the app's name is a placeholder for the user.
  const name = allowedApps.length > 1 ? `one of ${allowedApps.join(', ')}` : (allowedApps[0] ?? 'app');
  const service = existingBinding?.service ?? workerOf(project.config, projectEnv);
  const binding = { binding: 'SEALPOST', service, entrypoint: 'SealpostBinding', props: { app: name } };
  const inEnv = env && ` in env.${env}`;
  const path = app.wranglerConfig;
  const keys = keysOf(env, 'services');
  const isUnambiguous = !existingBinding && projectEnv === env && allowedApps.length === 1;
  if (path && isUnambiguous) {
    changes.addItem(path, `the binding SEALPOST${inEnv} to ${service}`, keys, binding);
    return;
  }

  const lines = formatList(path, keys, binding);
  const file = path ? relative('', path) : "the app's wrangler file";
  if (allowedApps.length > 0) {
    changes.addManualStep(
      `To send through ${service} without a token, ${file} needs this binding${inEnv}${existingBinding ? ', in place of its SEALPOST' : ''}:`,
      lines,
    );
    return;
  }

  // Without BINDING_APPS, Sealpost accepts only tokens, so it has to change before the app does.
  changes.addManualStep(
    `The app${inEnv} needs its token, as before. To do without, add this to ${relative('', join(project.folder, 'wrangler.toml'))}. "app" must be the token's name in \`npx sealpost token list --env ${env || 'production'}\`, or a repeated request could be a second mail:`,
    `# under [${keysOf(projectEnv, 'vars').join('.')}]\nBINDING_APPS = "app"`,
  );
  changes.addManualStep(
    `Deploy Sealpost. Then give ${file} this binding${inEnv}${existingBinding ? ' in place of its SEALPOST' : ''}, and use createClient({ fetcher: env.SEALPOST }). A webhook keeps working:`,
    lines,
  );
}
