// Gives an app the service binding SEALPOST during `sealpost init --in-app`. For example, env.staging of the app `shop`
// is bound to the Worker `shop-mail-staging`. The binding has `props: { app: "shop" }` in place of a token, and
// Sealpost accepts the names that its variable BINDING_APPS lists.
import { join, relative } from 'node:path';
import type { Service } from '../deploy/environment.ts';
import type { WorkerApp } from './app.ts';
import {
  bindingCode,
  splitByPreview,
  type Wanted,
  withBindings,
  withOwnSealpost,
  withoutLiveInPreviews,
} from './cf/edit.ts';
import type { CfFile } from './cf/modes.ts';
import type { Changes } from './changes.ts';
import { bindingIn, environmentsOf, type RawConfig, readWrangler, workerOf } from './config.ts';
import { formatList } from './config-edit.ts';
import { SHARED_DATABASE, sharesProductionDatabase } from './databases.ts';
import { leadsToProduction, PREVIEW_ENV, previewWarning } from './previews.ts';
import { mayBeProduction } from './production.ts';
import { textOf } from './text.ts';

/** The Sealpost project inside the app. */
export interface Project {
  folder: string;
  /** Its wrangler.toml. */
  config: RawConfig;
}

// `env` names an environment of a wrangler file, or is '' for the file's top level.
const tableOf = (config: RawConfig, env: string) => (env ? config.env?.[env] : config);
const keysOf = (env: string, key: string) => (env ? ['env', env, key] : [key]);

/** One environment in one of the app's files. */
interface Place {
  path: string | undefined;
  /** What that file calls it, such as "env.staging" or "mode staging"; '' for the top level. */
  label: string;
  /** The environment of Sealpost that it should send through. */
  env: string;
  existingBinding: Service | undefined;
  /** Set for Previews. */
  hasProductionDatabase?: boolean;
  /** Writes a binding in the file's syntax. */
  format(binding: Service): string;
}

/** Plans the bindings of all environments. An app with both kinds of file gets them in both. */
export function addBindings(app: WorkerApp, project: Project, changes: Changes): void {
  if (app.cfFile) bindCfFile(app, app.cfFile, project, changes);
  if (app.cfFault)
    changes.addManualStep(`${app.cfFault} If you use it, run \`npx sealpost init --in-app\` again then.`);
  for (const [env, table] of environmentsOf(app.config)) {
    if (!mayBeProduction(env) && tableOf(project.config, env) && sharesProductionDatabase(app.config, table))
      changes.addManualStep(`Before the app uses an outbox, give ${env} a database of its own. ${SHARED_DATABASE}`);
  }
  const path = app.wranglerConfig;
  if (app.usesCf && !path) return;
  const config = app.usesCf && path ? readWrangler(path) : app.config;
  for (const [env, table] of environmentsOf(config)) {
    const keys = keysOf(env, 'services');
    const place: Place = {
      path,
      label: env && `env.${env}`,
      env: deployedEnvironment(app, config, env),
      existingBinding: bindingIn(table, 'SEALPOST'),
      format: (binding) => formatList(path, keys, binding),
    };
    const ownBinding = inPlaceOfProduction(place, project);
    if (ownBinding) askToRebind(place, ownBinding, changes);
    const binding = chooseBinding(app, place, project, changes);
    if (path && binding) changes.addItem(path, describe(place, binding), keys, binding);
    if (!table.previews) continue;
    const previewKeys = [...keysOf(env, 'previews'), 'services'];
    const previews: Place = {
      path,
      label: keysOf(env, 'previews').join('.'),
      env: PREVIEW_ENV,
      existingBinding: bindingIn(table.previews, 'SEALPOST'),
      hasProductionDatabase: sharesProductionDatabase(config, table.previews),
      format: (binding) => formatList(path, previewKeys, binding),
    };
    const forPreviews = choosePreviewBinding(app, previews, project, changes);
    if (path && forPreviews) changes.addItem(path, describe(previews, forPreviews), previewKeys, forPreviews);
  }
}

/** The binding for an environment that has a Sealpost of its own, and still sends through production's. */
function inPlaceOfProduction({ env, existingBinding }: Place, { config }: Project): Service | undefined {
  const service = env && tableOf(config, env) && workerOf(config, env);
  const isWrong = existingBinding && existingBinding.service !== service && leadsToProduction(existingBinding, config);
  return service && isWrong ? { ...existingBinding, service } : undefined;
}

function askToRebind({ path, label, existingBinding, format }: Place, binding: Service, changes: Changes): void {
  changes.addManualStep(
    `In ${label}, the app still sends through ${existingBinding?.service}. Give it this binding there in ${relative('', path ?? '')}:`,
    format(binding),
  );
}

function bindCfFile(app: WorkerApp, file: CfFile, project: Project, changes: Changes): void {
  const { path, config, environments, failed } = file;
  const isRemoved = unbindMigratedPreviews(app, file, project, changes);
  const wanted: Wanted = new Map();
  const added: string[] = [];
  const lines: string[] = [];
  for (const { env, modes, worker } of environments) {
    const label = env && `mode ${env}`;
    const existingBinding = bindingIn(worker, 'SEALPOST');
    const format = (binding: Service) => formatForMode(file, env, binding);
    const place = { path, label, env: deployedEnvironment(app, config, env), existingBinding, format };
    // Unlike an environment of wrangler, a new mode inherits the binding that was written for production.
    const ownBinding = inPlaceOfProduction(place, project);
    // A live app leaves its keys and suppressions behind with its Sealpost, so that change is the user's.
    if (ownBinding && mayBeProduction(place.env)) askToRebind(place, ownBinding, changes);
    else if (ownBinding)
      changes.add(path, describe(place, ownBinding), format(ownBinding), (text) =>
        withOwnSealpost(file, text, env, ownBinding.service),
      );
    const binding = chooseBinding(app, place, project, changes);
    if (!binding) continue;
    for (const mode of modes) wanted.set(mode, binding);
    added.push(describe(place, binding));
    lines.push(format(binding));
  }
  const previews = environments.map(
    ({ worker }): Place => ({
      path,
      label: 'Previews',
      env: PREVIEW_ENV,
      existingBinding: (worker.previews ?? worker).services.find(
        (each) => each.binding === 'SEALPOST' && !isRemoved(each),
      ),
      hasProductionDatabase: environments.some((each) =>
        sharesProductionDatabase(config, each.worker.previews ?? each.worker),
      ),
      format: formatForPreviews,
    }),
  );
  const forPreviews = previews.map((place) => choosePreviewBinding(app, place, project, changes)).find(Boolean);
  if (forPreviews) {
    added.push(describe({ label: 'Previews' }, forPreviews));
    lines.push(formatForPreviews(forPreviews));
  }
  if (added.length > 0)
    changes.add(path, added.join(', '), lines.join('\n'), (text) => withBindings(file, text, wanted, forPreviews));
  for (const { mode, fault } of failed) {
    changes.addManualStep(
      `${relative('', path)} cannot be read in the mode ${mode}: ${fault}\nIf that mode sends email, set the variables that it needs, and run:`,
      `npx sealpost init --env ${mode}`,
    );
  }
}

/**
 * In a wrangler file, Previews inherit no binding, but `cf migrate` gives them all, unless the file has a block for
 * them. This plans to take production's away again. Returns a test for the bindings that Previews lose.
 */
function unbindMigratedPreviews({ wranglerConfig }: WorkerApp, file: CfFile, project: Project, changes: Changes) {
  const isLive = (binding: Service): boolean => leadsToProduction(binding, project.config);
  const hasLivePreviews = (config: RawConfig): boolean =>
    environmentsOf(config)
      .flatMap(([, { previews }]) => bindingIn(previews, 'SEALPOST') ?? [])
      .some(isLive);
  const isMigrated = wranglerConfig && hasLivePreviews(file.config) && !hasLivePreviews(readWrangler(wranglerConfig));
  const text = isMigrated && withoutLiveInPreviews(file, textOf(file.path), isLive);
  const lines = splitByPreview('isPreview', undefined, 'SEALPOST: …');
  const isPlanned =
    text && changes.add(file.path, "a condition that keeps production's binding from Previews", lines, () => text);
  return isPlanned ? isLive : () => false;
}

/** Writes a binding that only this environment's mode gets, wherever the user pastes it. `env` is '' for the top level. */
function formatForMode({ environments }: CfFile, env: string, binding: Service): string {
  const otherModes = env
    ? [`mode !== '${env}'`]
    : environments.flatMap((each) => (each.env ? `mode === '${each.env}'` : []));
  const context = otherModes.length > 0 ? 'isPreview, mode' : 'isPreview';
  const member = splitByPreview(['isPreview', ...otherModes].join(' || '), undefined, bindingCode(binding, ''));
  return `// At the end of the Worker's \`env\`, within defineConfig(({ ${context} }) => ({ … })):\n${member},`;
}

const formatForPreviews = (binding: Service): string =>
  `// For Previews, in the Worker's \`env\`, within defineConfig(({ isPreview }) => ({ … })):\n${splitByPreview('isPreview', bindingCode(binding, ''), undefined)},`;

/** Returns the binding to staging for Previews that have none. Warns if there is no staging, or if they use production. */
function choosePreviewBinding(app: WorkerApp, place: Place, project: Project, changes: Changes): Service | undefined {
  const { path, existingBinding } = place;
  if (existingBinding) {
    if (leadsToProduction(existingBinding, project.config))
      changes.addManualStep(`${previewWarning(path ? relative('', path) : 'the app', existingBinding.service)}.`);
    return;
  }
  if (tableOf(project.config, PREVIEW_ENV)) {
    const binding = chooseBinding(app, place, project, changes);
    if (!binding || !place.hasProductionDatabase) return binding;
    changes.addManualStep(
      `The app's Previews have production's database, so they got no binding SEALPOST. ${SHARED_DATABASE} Give them a database of their own, unless the app has no outbox there, and then this binding:`,
      place.format(binding),
    );
    return;
  }
  changes.addManualStep(
    "The app's Previews have no binding SEALPOST, so createClient throws there. Do not give them production's. If they send email, run:",
    `npx sealpost init --env ${PREVIEW_ENV}`,
  );
}

/** An app's two files may name one Worker's environment differently. The name in the deployed file counts. */
function deployedEnvironment(app: WorkerApp, config: RawConfig, env: string): string {
  const names = [env, 'production', ...environmentsOf(app.config).map(([name]) => name)];
  return names.find((name) => tableOf(app.config, name) && workerOf(app.config, name) === workerOf(config, env)) ?? env;
}

const describe = ({ label }: Pick<Place, 'label'>, { service }: Service) =>
  `the binding SEALPOST${label && ` in ${label}`} to ${service}`;

/**
 * Returns the binding to add in one place, unless that is left to the user. The first case that applies decides:
 *
 * - The app has the binding already: nothing is planned.
 * - The project has no Worker for this environment: the user is told how to add one.
 * - The app has a file without SEALPOST, and the project's same environment allows exactly one app: the binding is
 *   returned.
 * - The project allows some app, but the user has to decide, for example between several apps, or whether to replace a
 *   binding that uses a token: the user is shown the binding to add.
 * - The project allows no app: the user is told to set BINDING_APPS first, and then to add the binding.
 */
function chooseBinding(app: WorkerApp, place: Place, project: Project, changes: Changes): Service | undefined {
  const { path, label, env, existingBinding } = place;
  // A binding with an entrypoint is complete. One without it calls Sealpost's HTTP API, with a token.
  if (existingBinding?.entrypoint) return;

  // The project may lack this environment. Its top level is its production Worker, so it stands in for production. It
  // also does if an existing binding already names the Worker to use.
  const projectEnv = tableOf(project.config, env) ? env : '';
  const hasWorker = projectEnv === env || env === 'production' || Boolean(existingBinding);
  if (!hasWorker) {
    // Of two files, the deployed one says which environments the app has.
    if (path !== (app.usesCf ? app.cfConfig : app.wranglerConfig)) return;
    changes.addManualStep(
      `The app's ${label} has no binding SEALPOST. If it sends email, give it a Sealpost of its own:`,
      `npx sealpost init --env ${env}`,
    );
    return;
  }

  const allowedApps = String(tableOf(project.config, projectEnv)?.vars?.BINDING_APPS ?? '').match(/[\w-]+/g) ?? [];
  // Unless exactly one app is allowed, the app's name is a placeholder for the user.
  const name = allowedApps.length > 1 ? `one of ${allowedApps.join(', ')}` : (allowedApps[0] ?? 'app');
  const service = existingBinding?.service ?? workerOf(project.config, projectEnv);
  const binding = { binding: 'SEALPOST', service, entrypoint: 'SealpostBinding', props: { app: name } };
  const inEnv = label && ` in ${label}`;
  const isUnambiguous = !existingBinding && projectEnv === env && allowedApps.length === 1;
  if (path && isUnambiguous) return binding;

  const lines = place.format(binding);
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
    `The app${inEnv} needs its token, as before. To do without, add this to ${relative('', join(project.folder, 'wrangler.toml'))}. "app" must be the token's name in \`npx sealpost token list --env ${env || 'production'}\`, or a repeated request could be a second email:`,
    `# under [${keysOf(projectEnv, 'vars').join('.')}]\nBINDING_APPS = "app"`,
  );
  changes.addManualStep(
    `Deploy Sealpost. Then give ${file} this binding${inEnv}${existingBinding ? ' in place of its SEALPOST' : ''}, and use createClient({ fetcher: env.SEALPOST }). A webhook keeps working:`,
    lines,
  );
}
