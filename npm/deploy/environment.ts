// Reads one environment of wrangler.toml, such as production or staging, and formats commands for it. The class
// `Environment` comes first; `findEnvironment` selects one by name, and `loadEnvFiles` loads its .env files.
import { join, relative } from 'node:path';
import type { Unstable_Config } from 'wrangler';
import { isProductionName, productionAmong } from '../init/production.ts';
import { findProject } from '../lib/folders.mjs';
import { Failure } from '../lib/say.mjs';
import { OF_WRANGLER, unreadFiles } from '../lib/unread.mjs';
import { type Endpoint, endpointsOf } from '../lib/webhook.mjs';
import { envFiles, readConfig, readEnvFiles, readRawConfig, usesObject } from '../lib/wrangler.mjs';

/** The class of the database's Durable Object. */
export const OBJECT_CLASS = 'SealpostDatabase';

/** What commands and messages call the top level of a wrangler.toml whose production is elsewhere. */
const TOP_LEVEL = 'top-level';

/** The path of Sealpost's wrangler.toml from the working directory, where an app may have a file of that name too. */
export const configFile = (): string => relative('', join(findProject(), 'wrangler.toml'));

/** A binding of an R2 bucket. Without a name, wrangler makes one up. */
export interface Bucket {
  binding: string;
  bucket_name?: string;
  jurisdiction?: string;
}

/** A binding to another Worker. */
export interface Service {
  binding: string;
  service: string;
  entrypoint?: string;
  remote?: boolean;
  props?: { app?: unknown };
}

/** Whether a service binding of this name is one through which Sealpost calls an app's event handler, `onEvent`. */
export const isHandler = (binding: string): boolean => /^APP_EVENTS(_|$)/.test(binding);

/** wrangler's own type of a configuration, narrowed to the forms in which Sealpost reads some of its members. */
export type Config = Unstable_Config & {
  name: string;
  vars: Record<string, unknown>;
  queues: Required<Unstable_Config['queues']>;
  exports: Record<string, { state?: string }>;
};

export class Environment {
  /** Its name in wrangler.toml; '' is the file's top level. */
  readonly name: string;
  readonly config: Config;
  /** Whether this is the top level of a file that has `[env.production]`, or has only an `[env.prod]` for production. */
  readonly isBesideProduction: boolean;

  constructor(name: string) {
    this.name = name;
    this.config = readConfig(name);
    const named = name ? '' : productionAmong(environmentNames());
    this.isBesideProduction = named === 'production' || (named !== '' && !this.runsAsProduction);
  }

  /** Its name in messages and for `--env`. */
  get title(): string {
    return this.argument || 'production';
  }

  /** Its name after `deploy` and `check`, which is empty where none is needed. */
  private get argument(): string {
    return this.isBesideProduction ? TOP_LEVEL : this.name;
  }

  get workerName(): string {
    return this.config.name;
  }

  /** Production is `[env.production]` if the file has one, and otherwise the top level, unless that is beside production. */
  get isProduction(): boolean {
    return this.title === 'production';
  }

  /** Whether it may serve real users. Such an environment goes first where a provider has events for only one. */
  get servesUsers(): boolean {
    return this.isProduction || isProductionName(this.name) || this.trimmedVariable('ALLOWED_RECIPIENTS') === '*';
  }

  /** Whether its Worker takes itself for a production, and so marks and sweeps production's outbox. */
  get runsAsProduction(): boolean {
    const label = this.trimmedVariable('ENVIRONMENT') ?? (this.name || 'production');
    return isProductionName(label) || this.trimmedVariable('ALLOWED_RECIPIENTS') === '*';
  }

  /** The binding of the Durable Object that holds the database. Undefined if the database is at Turso. */
  get durableObjectBinding(): Config['durable_objects']['bindings'][number] | undefined {
    return usesObject(this.config)
      ? this.config.durable_objects.bindings.find(({ name }) => name === 'DATABASE')
      : undefined;
  }

  get database(): string {
    return databaseName(this.config.vars, this.durableObjectBinding?.script_name ?? this.config.name);
  }

  /** The bucket for large attachments. */
  get bucket(): Bucket | undefined {
    return this.config.r2_buckets.find(({ binding }) => binding === 'FILES');
  }

  /** Where its personal data has to stay. With Turso, only the bucket has that setting. */
  get jurisdiction(): string | undefined {
    const named = this.trimmedVariable('DATABASE_JURISDICTION') || this.bucket?.jurisdiction;
    return named === 'default' ? undefined : named;
  }

  get filesAt(): string | undefined {
    return this.bucket && filesAt(this.bucket, this.config.name, this.config.vars);
  }

  /** The webhooks through which apps receive events. */
  get webhooks(): Endpoint[] {
    return endpointsOf(this.config);
  }

  /** The service bindings through which apps receive events. */
  get handlers(): Service[] {
    return this.config.services?.filter(({ binding }) => isHandler(binding)) ?? [];
  }

  /** Whether an app sends mail or receives events over a service binding. */
  get usesBindings(): boolean {
    return this.handlers.length > 0 || Boolean(this.trimmedVariable('BINDING_APPS'));
  }

  /** A variable as the Worker reads it. */
  variable(name: string): string | undefined {
    return this.config.vars[name]?.toString();
  }

  trimmedVariable(name: string): string | undefined {
    return this.variable(name)?.trim();
  }

  /** The queues that the Worker reads. */
  get queueNames(): string[] {
    return this.config.queues.consumers.map(({ queue }) => queue);
  }

  /** The queue that receives the events of Cloudflare Email Service. */
  get eventsQueue(): string | undefined {
    return this.trimmedVariable('EVENTS_QUEUE_NAME');
  }

  /** The keys that lead to one of its tables or values in wrangler.toml. */
  pathTo(...keys: string[]): string[] {
    return this.name ? ['env', this.name, ...keys] : keys;
  }

  /** The name of one of its tables in wrangler.toml, such as `env.staging.vars`. */
  table(name: string): string {
    return this.pathTo(name).join('.');
  }

  get varsTable(): string {
    return this.table('vars');
  }

  /** The phrase with which a message says where to set a variable. */
  get underVars(): string {
    return `under [${this.varsTable}] in wrangler.toml`;
  }

  get deployCommand(): string {
    return `npx sealpost deploy ${this.argument}`.trimEnd();
  }

  /** The phrase with which a message asks for another run. */
  get deployAgain(): string {
    return `run \`${this.deployCommand}\` again`;
  }

  get checkCommand(): string {
    return `npx sealpost check ${this.argument}`.trimEnd();
  }

  /**
   * Formats a wrangler command for this environment. Without `--config` and `--env`, wrangler could pick up the
   * configuration of an app in a parent folder, and act on that app's Worker.
   */
  wrangler(words: string): string {
    return `npx wrangler ${words} --config ${configFile()} --env=${this.name || '""'}`;
  }

  /** The other environments of the file. */
  others(): Environment[] {
    return environmentNames()
      .filter((name) => name !== this.name)
      .map((name) => new Environment(name));
  }
}

/**
 * Returns a name that is equal for two environments if they use the same database. If DATABASE_URL is set, the name is
 * that URL without what may vary: the scheme, the case, a trailing slash and Turso's region. Otherwise it describes the
 * Durable Object of the Worker named `worker`.
 */
export function databaseName(vars: Config['vars'], worker: string): string {
  const [address, place] = [vars.DATABASE_URL, vars.DATABASE_JURISDICTION].map((value) =>
    `${value ?? ''}`.trim().toLowerCase(),
  );
  return (
    address?.replace(/^\w+:\/\/|\/+$/g, '').replace(/\.[^/]*\.turso\.io$/, '.turso.io') ||
    `the Durable Object of ${worker}${place && ` in ${place}`}`
  );
}

/** The location of a Worker's large attachments, as `[jurisdiction:]bucket/ENVIRONMENT/`. */
export function filesAt(
  { bucket_name: name, jurisdiction }: Omit<Bucket, 'binding'>,
  worker: string,
  vars: Config['vars'],
): string {
  const prefix = jurisdiction && jurisdiction !== 'default' ? `${jurisdiction}:` : '';
  return `${prefix}${name ?? `${worker}-files`}/${String(vars.ENVIRONMENT).trim()}/`;
}

/**
 * Finds an environment by name. '' and `top-level` mean the file's top level, and so does `production` if that is
 * the production.
 */
export function findEnvironment(name: string): Environment {
  const knownNames = environmentNames();
  if (knownNames.includes(name)) return new Environment(name);
  const topLevel = new Environment('');
  if (name === TOP_LEVEL || name === topLevel.title) return topLevel;
  if (name === 'production')
    throw new Failure(
      `${whereProductionIs()}. Nothing was changed. Name ${productionAmong(knownNames)} in place of production.`,
    );
  const titles = knownNames.map((each) => each || topLevel.title).join(', ');
  throw new Failure(
    `wrangler.toml has no environment "${name}". It has: ${titles}. \`npx sealpost init --env ${name}\` adds one.`,
  );
}

/** Stops a command without an environment's name, which would take a top level that is not production. */
export function refuseUnnamed(command: 'deploy' | 'check'): never {
  throw new Failure(`${whereProductionIs()}, and you have named no environment. Nothing was changed. Run:
  npx sealpost ${command} ${productionAmong(environmentNames())}
If you do mean the file's top level, run \`npx sealpost ${command} ${TOP_LEVEL}\`.`);
}

const whereProductionIs = (): string => `Production is [env.${productionAmong(environmentNames())}] of ${configFile()}`;

function environmentNames(): string[] {
  return ['', ...Object.keys(readRawConfig().env ?? {})];
}

/**
 * Loads wrangler's own variables from the .env files, so that `deploy` uses the same Cloudflare account as wrangler.
 * Returns warnings about the files' other contents.
 */
export function loadEnvFiles(environmentName: string): string[] {
  const { name } = findEnvironment(environmentName);
  // With `true`, the process's own variables take precedence over the files.
  for (const [variable, value] of Object.entries(readEnvFiles(envFiles(name), true)))
    if (OF_WRANGLER.test(variable)) process.env[variable] = value;
  return unreadFiles(name);
}
