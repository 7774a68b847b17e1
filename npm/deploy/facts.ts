// Reads all that the plan of a deployment depends on, and changes nothing. What cannot be read is never taken for "nothing there".
import type { State } from '../backup/state.ts';
import { endpointsOf } from '../lib/webhook.mjs';
import type { Account } from './account.ts';
import { addressOf, lacksAddress, ownDomainOf } from './address.ts';
import { type Api, type Binding, isSealpost } from './api.ts';
import { type AppFacts, readAppFacts } from './app/facts.ts';
import type { Turso } from './database.ts';
import { databaseName, type Environment, filesAt } from './environment.ts';
import { isCi } from './secret-plan.ts';
import { adminTokens, type DeployedFile, readDeployedFile } from './secrets.ts';
import type { Listing } from './tokens/token.ts';
import { type Health, type JsonResponse, requestJson, requestWithTokens } from './worker.ts';

/** The version of a Worker that Cloudflare has deployed. */
export interface Running {
  name: string;
  vars: Record<string, string>;
  /** Its `databaseName`. */
  database: string;
  isObject: boolean;
  filesAt: string | undefined;
  /** The names of the apps' endpoints. */
  endpoints: string[];
  /** Whether an earlier version with another database runs in its place. */
  isRolledBack?: true;
  isNewest?: boolean;
  migrationTag?: string | undefined;
  /** Where this very version has answered an admin, and what. Without them, nothing is known of its mails and tokens. */
  url?: string;
  state?: State;
  listing?: Listing | undefined;
}

export interface Facts {
  /** With the address that takes the place of a placeholder. */
  environment: Environment;
  isAddressNew: boolean;
  flag: 'leave-mails' | 'await-backup' | undefined;
  /** The command's environment variables, and what a person has typed. */
  shell: Record<string, string | undefined>;
  /** This machine's file, which may be old or empty. */
  kept: DeployedFile;
  now: number;
  subdomain: string | undefined;
  /** Those of its queues that exist. */
  queues: string[];
  /** Whether a bucket that no other environment names exists; nothing if Cloudflare did not say, and `bucketFault` then has the reason. */
  hasBucket: boolean | undefined;
  bucketFault: string | undefined;
  /** What `/health` has answered at the address of `running`, or else at the project's. */
  health: JsonResponse<Health>;
  /** Those of the Worker with its name; nothing if there is no such Worker. */
  bindings: Binding[] | undefined;
  secretNames: string[];
  /** Nothing if no Sealpost has its name, reads its queue, or has the name that this machine last deployed. */
  running: Running | undefined;
  /** That Worker's last upload. It is not the deployed version after a rollback or `wrangler versions upload`. */
  newest: Running | undefined;
  app: AppFacts;
  /** Its database at Turso, or why that could not be read. */
  turso?: Turso | string | undefined;
}

export async function readFacts(environment: Environment, account: Account, flag: Facts['flag']): Promise<Facts> {
  await account.checkLogin(process.stdin.isTTY && !isCi(process.env));
  // wrangler also has the advice for a login that reaches several accounts.
  const secretNames = await account.secretNames();
  const [api, kept, { config }, isAddressNew] = [
    await account.api(),
    readDeployedFile(environment),
    environment,
    lacksAddress(environment),
  ];
  const subdomain = await api.subdomain();
  if (isAddressNew && api.fault && !ownDomainOf(environment)) api.failUnread("the account's workers.dev subdomain");
  if (isAddressNew) config.vars.PUBLIC_URL = addressOf(environment, subdomain);
  const queues = await api.queues(config.queues.consumers.map(({ queue }) => queue));
  const bindings = await api.bindings(config.name);
  const readers = queues.flatMap(({ consumers = [] }) =>
    consumers.map((consumer) => consumer.script ?? consumer.script_name),
  );
  const remembered = kept.worker ?? /^the Durable Object of (\S+)/.exec(kept.database ?? '')?.[1];
  let running: Running | undefined;
  for (const name of new Set([...readers, config.name, remembered].flatMap((each) => each ?? []))) {
    const bound = name === config.name ? bindings : await api.bindings(name);
    if (bound && isSealpost(bound)) running ??= await withAdminState(runningOf(name, bound), environment, api, kept);
  }
  const newest = running && runningOf(running.name, (await api.bindings(running.name, 'newest')) ?? []);
  const url = (running && (running.vars.PUBLIC_URL ?? kept.workerUrl)) ?? environment.variable('PUBLIC_URL') ?? '';
  const health = await requestJson<Health>(`${url.trim().replace(/\/+$/, '')}/health`);
  const shell = Object.fromEntries(
    Object.entries(process.env).map(([name, value]) => [name, value?.trim() || undefined]),
  );
  const names = queues.map((queue) => queue.queue_name);
  const { bucket_name: bucket, jurisdiction } = environment.bucket ?? {};
  const isOwn = bucket && environment.others().every((other) => other.bucket?.bucket_name !== bucket);
  const ofBucket = { hasBucket: isOwn ? await api.hasBucket(bucket, jurisdiction) : false, bucketFault: api.fault };
  const [app, now] = [await readAppFacts(environment, api), Date.now()];
  return {
    environment,
    isAddressNew,
    flag,
    shell,
    kept,
    now,
    subdomain,
    queues: names,
    ...ofBucket,
    health,
    bindings,
    secretNames,
    running,
    newest,
    app,
  };
}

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

async function withAdminState(
  running: Running,
  environment: Environment,
  api: Api,
  kept: DeployedFile,
): Promise<Running> {
  const [tokens, migrationTag] = [adminTokens(kept), await api.migrationTag(running.name)];
  const urls = [running.vars.PUBLIC_URL ?? kept.workerUrl, environment.variable('PUBLIC_URL')].flatMap(
    (url) => url?.trim().replace(/\/+$/, '') || [],
  );
  for (const url of tokens.length > 0 ? new Set(urls) : []) {
    const { status, body } = await requestWithTokens<State>(`${url}/v1/backup/state`, tokens, {});
    // The version before, or another Worker, would tell of another database.
    if (status !== 200 || body.isClosed === undefined || (body.deployment ?? undefined) !== running.vars.DEPLOYMENT_ID)
      continue;
    const listed = (await requestWithTokens<Listing>(`${url}/v1/tokens`, tokens)).body;
    return {
      ...running,
      migrationTag,
      isNewest: await api.runsNewest(running.name),
      url,
      state: body as State,
      listing: listed.items && (listed as Listing),
    };
  }
  return { ...running, migrationTag };
}
