// The first stage of `deploy`: reads all that its plan depends on from Cloudflare, the running Worker and this machine,
// and leaves no change. A fact that cannot be read stops the command or stays undefined; it never counts as absent.
//
// `Facts` and `WorkerVersion` describe the result, and `readFacts` collects it. Below that, `findRunning` finds the
// deployed version and asks it for its reports.
import type { State } from '../backup/state.ts';
import { endpointsOf } from '../lib/webhook.mjs';
import type { Account } from './account.ts';
import { customDomainOf, fillInAddress, lacksAddress } from './address.ts';
import { type Api, type Binding, isSealpost, type Queue, type Reply } from './api.ts';
import { type AppFacts, readAppFacts } from './app/facts.ts';
import { isCi } from './ci.ts';
import { type CloudflarePlan, type PlanLine, readCloudflarePlan } from './cloudflare-plan.ts';
import type { Turso } from './database.ts';
import { type DeployedFile, type OthersFile, readDeployedFile, readOthersFiles } from './deployed-file.ts';
import { databaseName, type Environment, filesAt } from './environment.ts';
import { findLoweredLimits } from './plan-limits.ts';
import type { Listing } from './tokens/token.ts';
import { hostOf, trimUrl } from './url.ts';
import { adminTokens, type Health, type JsonResponse, readHealth, requestWithTokens } from './worker.ts';

export interface Facts {
  /** The environment of wrangler.toml that is being deployed, such as staging. */
  environment: Environment;
  /** Whether PUBLIC_URL is still a placeholder in wrangler.toml. In `environment` it is already filled in. */
  isAddressNew: boolean;
  /**
   * The flag with which the user lets the Worker start without the mails of its earlier database. `--leave-mails` gives
   * them up, and `--await-backup` refuses new mail until a backup is restored.
   */
  abandonFlag: 'leave-mails' | 'await-backup' | undefined;
  /** The command's environment variables, and the secrets that the user has typed at a prompt. */
  shell: Record<string, string | undefined>;
  /** This machine's `.sealpost/deployed.json`, which may be outdated or empty. */
  saved: DeployedFile;
  othersFiles: OthersFile[];
  now: number;
  /** The account's workers.dev subdomain. */
  subdomain: string | undefined;
  /**
   * The host of PUBLIC_URL, if it is a custom domain that no Worker has yet. It must not be looked up before the upload
   * creates it, because resolvers remember a missing name for up to 30 minutes.
   */
  newDomain?: string;
  /** The Worker that has that custom domain now, unless it is a Sealpost. */
  domainOwner?: string;
  /** The project's queues that exist already. */
  queues: string[];
  /**
   * The account's plan. If Cloudflare did not say, or was not asked, it is the one that was found last, and `planDoubt`
   * tells the user so. A first deployment learns it only when it creates the queues.
   */
  cloudflarePlan: CloudflarePlan | undefined;
  planDoubt?: PlanLine;
  /** The keys in wrangler.toml that an earlier deployment has lowered for the free plan. */
  loweredLimits: string[];
  /**
   * Whether an R2 bucket exists that only this environment uses. Such a bucket without a Worker is evidence that the
   * Worker was deleted, while a shared one proves nothing. Undefined if unreadable; `bucketFault` has the reason.
   */
  hasOwnBucket: boolean | undefined;
  bucketFault?: string;
  /** The response of `/health` at the deployed Worker's address, or at PUBLIC_URL if none is known. */
  health: JsonResponse<Health>;
  /** The bindings of the Worker with the project's name; undefined if there is no such Worker. */
  bindings: Binding[] | undefined;
  secretNames: string[];
  /**
   * The deployed version of the project's Worker, if any. The user may have changed its name in wrangler.toml, so it is
   * sought first as the consumer of the queues, then by that name, then by the name last deployed from this machine.
   */
  running: WorkerVersion | undefined;
  /** That Worker's last upload. It is not the deployed version after a rollback or `wrangler versions upload`. */
  newest: WorkerVersion | undefined;
  /** The facts about the user's app that contains this Sealpost project. */
  app: AppFacts;
  /** The database in wrangler.toml, if the service Turso hosts it. A later stage sets this and `tursoFault`. */
  turso?: Turso;
  /** Why that database cannot be used. */
  tursoFault?: string;
}

/**
 * What the deployed Worker says about its database. `deploy` upgrades a Worker of any release, so it counts on few
 * members. One that is missing is not known.
 */
export type DatabaseReport = Pick<State, 'holdsData' | 'migrations'> & Partial<State>;

/** A version of Sealpost's Worker at Cloudflare, usually the deployed one. */
export interface WorkerVersion {
  name: string;
  vars: Record<string, string>;
  /** A normalised name of its database, for comparisons. */
  database: string;
  /** False if that database is hosted at Turso. */
  usesDurableObject: boolean;
  /** The bucket and prefix of its large attachments. */
  filesAt: string | undefined;
  webhookNames: string[];
  /** Set by `versionWithMails` if this version's database has the mails, although an older version is deployed. */
  isRolledBack?: true;
  /** The last of wrangler.toml's `[[migrations]]` that Cloudflare has applied. */
  migrationTag?: string;
  /** Where this exact version has responded to an admin's token. If it has not, this and all below are unset. */
  url?: string;
  /** What the Worker says about its database, such as whether it has mails or waits for a restore. */
  databaseReport?: DatabaseReport;
  /** The Worker's list of its tokens. */
  listing?: Listing;
  /** Whether no version has been uploaded after this one. */
  isNewest?: boolean;
}

export async function readFacts(
  environment: Environment,
  account: Account,
  abandonFlag: Facts['abandonFlag'],
  isDryRun: boolean,
): Promise<Facts> {
  await account.checkLogin(process.stdin.isTTY && !isCi(process.env));
  // This precedes the API calls, because it runs wrangler, whose error explains a login that reaches several accounts.
  const secretNames = await account.secretNames();
  const api = await account.api();
  const saved = readDeployedFile(environment);
  const isAddressNew = lacksAddress(environment);
  const subdomain = await api.subdomain();
  if (isAddressNew) fillInAddress(environment, subdomain);
  const queues = await api.queues(environment.queueNames);
  const bindings = await api.bindings(environment.workerName);
  const domain = customDomainOf(environment);
  const owner: Reply<string> = domain ? await api.workerAt(domain) : {};
  const newDomain = owner.isAbsent && domain;
  const running = await findRunning(api, queues, { environment, saved, bindings, newDomain });
  const newest = running && describeVersion(running.name, (await api.bindings(running.name, 'newest')) ?? []);
  // The main queue holds only ids, so its retention concerns no personal data.
  const loweredLimits = findLoweredLimits(environment);
  const probedQueue = queues.find((queue) => queue.queue_name === environment.trimmedVariable('QUEUE_NAME'));
  const runningUrl = running && (running.url ?? running.vars.PUBLIC_URL ?? saved.workerUrl);
  const url = trimUrl(runningUrl ?? environment.variable('PUBLIC_URL') ?? '');
  const mayNotExist = hostOf(url) === newDomain || (owner.fault && !running);
  return {
    environment,
    isAddressNew,
    abandonFlag,
    saved,
    othersFiles: readOthersFiles(environment),
    subdomain: subdomain.result,
    newDomain,
    domainOwner: owner.result && !isSealpost((await api.bindings(owner.result)) ?? []) ? owner.result : undefined,
    queues: queues.map((queue) => queue.queue_name),
    bindings,
    secretNames,
    running,
    newest,
    ...(await readCloudflarePlan(api, probedQueue, { environment, running, newest, loweredLimits }, isDryRun)),
    loweredLimits,
    health: mayNotExist ? { status: 0, body: {}, error: owner.fault?.why ?? 'ENOTFOUND' } : await readHealth(url),
    shell: Object.fromEntries(Object.entries(process.env).map(([name, value]) => [name, value?.trim() || undefined])),
    ...(await readBucket(environment, api)),
    app: await readAppFacts(environment, api),
    now: Date.now(),
  };
}

async function readBucket(environment: Environment, api: Api) {
  const { bucket_name: name, jurisdiction } = environment.bucket ?? {};
  if (!name || environment.others().some((other) => other.bucket?.bucket_name === name)) return { hasOwnBucket: false };
  const { isAbsent, fault } = await api.bucket(name, jurisdiction);
  return { hasOwnBucket: fault ? undefined : !isAbsent, bucketFault: fault?.why };
}

/**
 * Returns the deployed version. The Worker may have been renamed in wrangler.toml, so the first Sealpost among these is
 * taken: the consumers of the project's queues, the configured name, and the name that this machine last deployed.
 *
 * `saved` is deployed.json, this machine's record of that deployment. `bindings` were fetched for the configured name.
 */
async function findRunning(
  api: Api,
  queues: Queue[],
  { environment, saved, bindings, newDomain }: Pick<Facts, 'environment' | 'saved' | 'bindings' | 'newDomain'>,
): Promise<WorkerVersion | undefined> {
  const consumerWorkers = queues.flatMap(({ consumers = [] }) =>
    consumers.map((consumer) => consumer.script ?? consumer.script_name),
  );
  // A deployed.json without `worker` has the Worker's name only within its description of the database.
  const lastDeployedName = saved.worker ?? /^the Durable Object of (\S+)/.exec(saved.database ?? '')?.[1];
  const candidates = [...consumerWorkers, environment.workerName, lastDeployedName].flatMap((name) => name ?? []);
  let running: WorkerVersion | undefined;
  for (const name of new Set(candidates)) {
    // Even after a match, a candidate that cannot be read throws, and so stops the deployment.
    const workerBindings = name === environment.workerName ? bindings : await api.bindings(name);
    if (workerBindings && isSealpost(workerBindings) && !running) {
      const version = { ...describeVersion(name, workerBindings), migrationTag: await api.migrationTag(name) };
      running = await withAdminReports(version, api, { environment, saved, newDomain });
    }
  }
  return running;
}

/** Describes a version from its bindings, which at Cloudflare include its variables. */
export function describeVersion(name: string, bindings: Binding[]): WorkerVersion {
  const texts = bindings.filter(({ type }) => type === 'plain_text' || type === 'json');
  const vars = Object.fromEntries(texts.map((binding) => [binding.name, String(binding.text ?? binding.json).trim()]));
  const [object, bucket] = ['DATABASE', 'FILES'].map((wanted) => bindings.find((binding) => binding.name === wanted));
  const services = bindings.filter(({ type }) => type === 'service').map((binding) => ({ binding: binding.name }));
  return {
    name,
    vars,
    database: databaseName(vars, object?.script_name ?? name),
    usesDurableObject: !vars.DATABASE_URL,
    filesAt: bucket && filesAt(bucket, name, vars),
    webhookNames: endpointsOf({ vars, services }).map((endpoint) => endpoint.name),
  };
}

/**
 * Returns `running` with its `url`, `databaseReport`, `listing` and `isNewest`, if it accepts an admin token of this
 * machine. It is asked at the URL with which it was deployed, and then at the one that is configured now.
 */
async function withAdminReports(
  running: WorkerVersion,
  api: Api,
  { environment, saved, newDomain }: Pick<Facts, 'environment' | 'saved' | 'newDomain'>,
): Promise<WorkerVersion> {
  const tokens = adminTokens(saved);
  if (tokens.length === 0) return running;
  const urls = [running.vars.PUBLIC_URL ?? saved.workerUrl, environment.variable('PUBLIC_URL')].flatMap(
    (url) => trimUrl(url) || [],
  );
  for (const url of new Set(urls)) {
    if (hostOf(url) === newDomain) continue;
    const { status, body } = await requestWithTokens<State & { isClosed: boolean }>(
      `${url}/v1/backup/state`,
      tokens,
      {},
    );
    // A response from the previous version, or from another Worker, could describe another database.
    const isThisVersion = (body.deployment ?? undefined) === running.vars.DEPLOYMENT_ID;
    const hasDatabaseReport = status === 200 && body.isClosed !== undefined;
    if (!hasDatabaseReport || !isThisVersion) continue;
    const listed = (await requestWithTokens<Listing>(`${url}/v1/tokens`, tokens)).body;
    // A list without the tokens' own rules would make them look unrestricted, so it counts as unread.
    const hasListing = listed.items?.every(({ ownRules }) => ownRules !== undefined);
    return {
      ...running,
      isNewest: await api.runsNewest(running.name),
      url,
      databaseReport: body as DatabaseReport,
      listing: hasListing ? (listed as Listing) : undefined,
    };
  }
  return running;
}
