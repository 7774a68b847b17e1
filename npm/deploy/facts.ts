// The first stage of `deploy`: reads all that its plan depends on from Cloudflare, the running Worker and this machine,
// and changes nothing. A fact that cannot be read stops the command or stays undefined; it never counts as absent.
import type { State } from '../backup/state.ts';
import { endpointsOf } from '../lib/webhook.mjs';
import type { Account } from './account.ts';
import { addressOf, customDomainOf, lacksAddress } from './address.ts';
import { type Api, type Binding, isSealpost } from './api.ts';
import { type AppFacts, readAppFacts } from './app/facts.ts';
import { isCi } from './ci.ts';
import type { Turso } from './database.ts';
import { databaseName, type Environment, filesAt } from './environment.ts';
import { adminTokens, type DeployedFile, readDeployedFile } from './secrets.ts';
import type { Listing } from './tokens/token.ts';
import { trimUrl } from './url.ts';
import { type Health, type JsonResponse, requestJson, requestWithTokens } from './worker.ts';

/** A version of Sealpost's Worker at Cloudflare, usually the deployed one. */
export interface Running {
  name: string;
  vars: Record<string, string>;
  /** A normalised name of its database, for comparisons. */
  database: string;
  /** Whether that database is the Durable Object, rather than Turso. */
  isObject: boolean;
  /** The bucket and prefix of its large attachments. */
  filesAt: string | undefined;
  /** The names of the apps' webhooks. */
  endpoints: string[];
  /** Set by rollback.ts if this version's database has the mails, although an older version is deployed. */
  isRolledBack?: true;
  /** Whether no version has been uploaded after this one. */
  isNewest?: boolean;
  /** The last of wrangler.toml's `[[migrations]]` that Cloudflare has applied. */
  migrationTag?: string;
  /**
   * The Worker's URL, the `state` of its database and the `listing` of its tokens. They are set only if this exact
   * version has responded to an admin's token.
   */
  url?: string;
  state?: State;
  listing?: Listing;
}

export interface Facts {
  /** Its PUBLIC_URL is already filled in if wrangler.toml has a placeholder there; `isAddressNew` is then true. */
  environment: Environment;
  isAddressNew: boolean;
  /** The user's choice to abandon the mails in the earlier database, or to refuse mail until a backup is restored. */
  flag: 'leave-mails' | 'await-backup' | undefined;
  /** The command's environment variables, and the secrets that the user has typed at a prompt. */
  shell: Record<string, string | undefined>;
  /** This machine's `.sealpost/deployed.json`, which may be outdated or empty. */
  saved: DeployedFile;
  now: number;
  /** The account's workers.dev subdomain. */
  subdomain: string | undefined;
  /** The project's queues that exist already. */
  queues: string[];
  /**
   * Whether the environment's R2 bucket exists; always false if another environment shares it. Undefined if that could
   * not be read; `bucketFault` has the reason.
   */
  hasBucket: boolean | undefined;
  bucketFault: string | undefined;
  /** The response of `/health` at the address of `running`, or else at the project's. */
  health: JsonResponse<Health>;
  /** The bindings of the Worker with the project's name; undefined if there is no such Worker. */
  bindings: Binding[] | undefined;
  secretNames: string[];
  /** The Sealpost that reads the project's queues, has its name, or was last deployed from this machine, if any. */
  running: Running | undefined;
  /** That Worker's last upload. It is not the deployed version after a rollback or `wrangler versions upload`. */
  newest: Running | undefined;
  /** The facts about the user's app that contains this Sealpost project. */
  app: AppFacts;
  /** The database in wrangler.toml, if that is at Turso. */
  turso?: Turso;
  /** Why that database cannot be used. */
  tursoFault?: string;
}

export async function readFacts(environment: Environment, account: Account, flag: Facts['flag']): Promise<Facts> {
  await account.checkLogin(process.stdin.isTTY && !isCi(process.env));
  // This goes first, because wrangler's error explains a login that reaches several accounts.
  const secretNames = await account.secretNames();
  const api = await account.api();
  const saved = readDeployedFile(environment);
  const { config } = environment;
  const isAddressNew = lacksAddress(environment);
  const subdomain = await api.subdomain();
  // `api.fault` is the error of the latest request, and `failUnread` stops the command with it.
  if (isAddressNew && api.fault && !customDomainOf(environment)) api.failUnread("the account's workers.dev subdomain");
  if (isAddressNew) config.vars.PUBLIC_URL = addressOf(environment, subdomain);

  // Find the running Sealpost. It may have been renamed in wrangler.toml, so three candidates are tried in order: the
  // consumer of the project's queues, the configured name, and the name that this machine last deployed.
  const queues = await api.queues(environment.queueNames);
  const bindings = await api.bindings(config.name);
  const consumerWorkers = queues.flatMap(({ consumers = [] }) =>
    consumers.map((consumer) => consumer.script ?? consumer.script_name),
  );
  // An older deployed.json has the Worker's name only within its description of the database.
  const lastDeployedName = saved.worker ?? /^the Durable Object of (\S+)/.exec(saved.database ?? '')?.[1];
  let running: Running | undefined;
  for (const name of new Set([...consumerWorkers, config.name, lastDeployedName].flatMap((each) => each ?? []))) {
    const workerBindings = name === config.name ? bindings : await api.bindings(name);
    if (workerBindings && isSealpost(workerBindings))
      running ??= await withAdminState(runningOf(name, workerBindings), environment, api, saved);
  }
  const newest = running && runningOf(running.name, (await api.bindings(running.name, 'newest')) ?? []);
  const url = (running && (running.vars.PUBLIC_URL ?? saved.workerUrl)) ?? environment.variable('PUBLIC_URL') ?? '';
  const health = await requestJson<Health>(`${trimUrl(url)}/health`);

  const shell = Object.fromEntries(
    Object.entries(process.env).map(([name, value]) => [name, value?.trim() || undefined]),
  );
  const { bucket_name: bucket, jurisdiction } = environment.bucket ?? {};
  // A leftover bucket is evidence of a deleted Worker, unless another environment uses it too.
  const isBucketExclusive = bucket && environment.others().every((other) => other.bucket?.bucket_name !== bucket);
  const hasBucket = isBucketExclusive ? await api.hasBucket(bucket, jurisdiction) : false;
  const bucketFault = api.fault;
  const app = await readAppFacts(environment, api);
  return {
    environment,
    isAddressNew,
    flag,
    shell,
    saved,
    now: Date.now(),
    subdomain,
    queues: queues.map((queue) => queue.queue_name),
    hasBucket,
    bucketFault,
    health,
    bindings,
    secretNames,
    running,
    newest,
    app,
  };
}

/** Describes a version from its bindings, which at Cloudflare include its variables. */
export function runningOf(name: string, bindings: Binding[]): Running {
  const texts = bindings.filter(({ type }) => type === 'plain_text' || type === 'json');
  const vars = Object.fromEntries(texts.map((binding) => [binding.name, String(binding.text ?? binding.json).trim()]));
  const [object, bucket] = ['DATABASE', 'FILES'].map((wanted) => bindings.find((binding) => binding.name === wanted));
  const services = bindings.filter(({ type }) => type === 'service').map((binding) => ({ binding: binding.name }));
  return {
    name,
    vars,
    database: databaseName(vars, object?.script_name ?? name),
    isObject: !vars.DATABASE_URL,
    filesAt: bucket && filesAt(bucket, name, vars),
    endpoints: endpointsOf({ vars, services }).map((endpoint) => endpoint.name),
  };
}

/** Adds the state of the database and the list of tokens, if the Worker accepts an admin token of this machine. */
async function withAdminState(
  running: Running,
  environment: Environment,
  api: Api,
  saved: DeployedFile,
): Promise<Running> {
  const tokens = adminTokens(saved);
  running.migrationTag = await api.migrationTag(running.name);
  const urls = [running.vars.PUBLIC_URL ?? saved.workerUrl, environment.variable('PUBLIC_URL')].flatMap(
    (url) => trimUrl(url) || [],
  );
  for (const url of tokens.length > 0 ? new Set(urls) : []) {
    const { status, body } = await requestWithTokens<State>(`${url}/v1/backup/state`, tokens, {});
    // A response from the previous version, or from another Worker, could describe another database.
    const isThisVersion = (body.deployment ?? undefined) === running.vars.DEPLOYMENT_ID;
    if (status !== 200 || body.isClosed === undefined || !isThisVersion) continue;
    const listed = (await requestWithTokens<Listing>(`${url}/v1/tokens`, tokens)).body;
    return {
      ...running,
      isNewest: await api.runsNewest(running.name),
      url,
      state: body as State,
      listing: listed.items && (listed as Listing),
    };
  }
  return running;
}
