// Reads the facts about the user's app for `deploy`. A Sealpost project may be a folder inside an app, and the two
// Workers then bind each other, so the plan needs the app's configuration and its deployed state.
import { relative } from 'node:path';
import { buildsWithVite, readApp } from '../../init/app.ts';
import { type Build, type CfCommands, deployCommands } from '../../init/cf/commands.ts';
import { readCfFile } from '../../init/cf/modes.ts';
import { missingHandler } from '../../init/events.ts';
import { dependenciesIn, scriptsIn } from '../../init/packages.ts';
import { appAround } from '../../lib/folders.mjs';
import { project } from '../../lib/paths.mjs';
import { loadWrangler, readRawConfig } from '../../lib/wrangler.mjs';
import type { Api, Deployed } from '../api.ts';
import { type Config, configFile, type Environment } from '../environment.ts';
import { describeSharedDatabase } from './shared-database.ts';

/** One environment of the app; `env` is '' for its top level. */
export type AppConfig = Config & {
  env: string;
  /** Set for an app with cloudflare.config.ts, of whose settings only those of `Worker` in init/cf/ are read. */
  cf?: CfCommands;
};

export interface LocalApp {
  /** Both paths are relative to the working directory. */
  folder: string;
  file: string;
  configs: AppConfig[];
  /** The modes in which its cloudflare.config.ts throws. */
  unreadModes?: string[];
  scripts: Record<string, string>;
  /** Whether the app uses Cloudflare's Vite plugin. */
  hasCloudflarePlugin: boolean;
}

export interface AppFacts {
  /** The app around the project, if there is one and it could be read. */
  local?: LocalApp;
  /** Why that app could not be read. */
  localFault?: string;
  /** The app's Worker and all Workers that receive events, by name. Null means that Cloudflare has no such Worker. */
  workers: Record<string, Deployed | null>;
  accountId: string | undefined;
  /**
   * The Workers that receive production's events, so that `deploy` notices if staging would send its events there too.
   * Empty when production itself is being deployed.
   */
  productionWorkers: string[];
  /** Set if the app's Worker for this environment would get no events: says so, and what to run. */
  unheardApp?: string;
  /** Set if the app would keep this environment's mails in production's outbox: says so, and what to do. */
  sharedDatabase?: string;
}

export async function readAppFacts(environment: Environment, api: Api): Promise<AppFacts> {
  const { local, localFault } = readLocalApp();
  const config = local && environment.usesBindings ? configFor(environment, local) : undefined;
  // `handlers` are Sealpost's bindings to the Workers that receive its events.
  const workerNames = new Set(environment.handlers.map(({ service }) => service));
  if (config?.name) workerNames.add(config.name);
  const workers: AppFacts['workers'] = {};
  for (const name of workerNames) workers[name] = await api.deployed(name);
  const productions = environment
    .others()
    .filter((other) => other.isProduction || (other.servesUsers && !environment.servesUsers));
  return {
    local,
    localFault,
    workers,
    accountId: (await api.accountId()).result,
    productionWorkers: productions.flatMap(({ handlers }) => handlers.map(({ service }) => service)),
    unheardApp: describeUnheardApp(environment, local),
    sharedDatabase: describeSharedDatabase(environment, local),
  };
}

/** `sharedDatabase`, for `check`. */
export function readSharedDatabase(environment: Environment): string | undefined {
  return environment.runsAsProduction ? undefined : describeSharedDatabase(environment, readLocalApp().local);
}

/** `unheardApp`, for `check`. Reading the app may run its configuration, so that is done only where it can matter. */
export function readUnheardApp(environment: Environment): string | undefined {
  if (environment.servesUsers || environment.handlers.length > 0 || !environment.usesBindings) return undefined;
  return describeUnheardApp(environment, readLocalApp().local);
}

function describeUnheardApp({ name, servesUsers }: Environment, local: LocalApp | undefined): string | undefined {
  const worker = local?.configs.find(({ env }) => env === name)?.name;
  if (servesUsers || !missingHandler(readRawConfig(), name, worker)) return undefined;
  return `The app ${worker} would get no events, because [env.${name}] of ${configFile()} lacks production's binding APP_EVENTS. Run \`npx sealpost init --env ${name}\``;
}

/**
 * Finds the app's environment that belongs to Sealpost's: the one that receives its events, or else sends through it,
 * or else has the same name.
 */
export function configFor(
  { name, handlers, config: sealpostConfig }: Environment,
  { configs }: LocalApp,
): AppConfig | undefined {
  const receiving = configs.filter((config) => handlers.some(({ service }) => service === config.name));
  const sending = configs.filter(({ services }) => services?.some(({ service }) => service === sealpostConfig.name));
  const candidates = receiving.length > 0 ? receiving : sending;
  return candidates.find(({ env }) => env === name) ?? candidates[0] ?? configs.find(({ env }) => env === name);
}

function readLocalApp(): Pick<AppFacts, 'local' | 'localFault'> {
  const folder = appAround(project);
  if (!folder || folder === project) return {};
  try {
    const app = readApp(folder);
    const path = app?.usesCf ? app.cfConfig : app?.wranglerConfig;
    if (!app || !path) return { localFault: app?.wranglerFault ?? 'its wrangler file was not found' };
    const scripts = scriptsIn(folder);
    const build = { scripts, usesVite: buildsWithVite(app), dependencies: dependenciesIn(folder) };
    const read = app.usesCf ? cfConfigs(path, build) : { configs: wranglerConfigs(path) };
    const { hasCloudflarePlugin } = app;
    return { local: { folder: relative('', folder), file: relative('', path), ...read, scripts, hasCloudflarePlugin } };
  } catch (error) {
    return { localFault: (error as Error).message };
  }
}

function wranglerConfigs(config: string): AppConfig[] {
  const wrangler = loadWrangler();
  // The path is given explicitly. Otherwise wrangler could follow `.wrangler/deploy/config.json`, and read the
  // configuration of the app's last build instead of the file that the user edits.
  const names = ['', ...Object.keys(wrangler.experimental_readRawConfig({ config }).rawConfig.env ?? {})];
  return names.map((env) => ({ ...wrangler.unstable_readConfig({ config, env }, { hideWarnings: true }), env }));
}

function cfConfigs(path: string, build: Build): Pick<LocalApp, 'configs' | 'unreadModes'> {
  // `isProductionUnclear`: without Vite, the mode `production` may fail or have other settings although neither the
  // file nor a script names it. `init` then guesses from the Workers' names whether it is used, and `deploy` does not
  // deploy the app.
  const { environments, failed, isProductionUnclear } = readCfFile(
    path,
    build.usesVite,
    Object.keys(readRawConfig().env ?? {}),
  );
  const configs = environments.map(({ env, modes: [mode = ''], worker }) => {
    // A mode that could not be read may be the real production, so no script deploys the top level then.
    const isUnclear = (!env && failed.length > 0) || (isProductionUnclear && ['', 'production'].includes(env));
    const cf = deployCommands(isUnclear ? { ...build, scripts: {} } : build, mode);
    if (isUnclear) cf.byHand = 'npx cf deploy --mode YOUR_MODE';
    const config: Partial<AppConfig> = { ...worker, env, cf };
    return config as AppConfig;
  });
  return { configs, unreadModes: failed.map(({ mode }) => mode) };
}
