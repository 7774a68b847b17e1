// Finds the Sealpost Worker that `deploy` is about to replace, and describes a version of it.
import type { State } from '../backup/state.ts';
import { endpointsOf } from '../lib/webhook.mjs';
import { type Api, type Binding, isSealpost, type Queue } from './api.ts';
import { databaseName, type Environment, filesAt } from './environment.ts';
import type { Facts } from './facts.ts';
import { adminTokens, type DeployedFile } from './secrets.ts';
import type { Listing } from './tokens/token.ts';
import { trimUrl } from './url.ts';
import { requestWithTokens } from './worker.ts';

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
  /** Set by rollback.ts if this version's database has the mails, although an older version is deployed. */
  isRolledBack?: true;
  /** The last of wrangler.toml's `[[migrations]]` that Cloudflare has applied. */
  migrationTag?: string;
  /** Where this exact version has responded to an admin's token. If it has not, this and all below are unset. */
  url?: string;
  /** What the Worker says about its database, such as whether it has mails or waits for a restore. */
  databaseReport?: State;
  /** The Worker's list of its tokens. */
  listing?: Listing;
  /** Whether no version has been uploaded after this one. */
  isNewest?: boolean;
}

/**
 * Returns the deployed version. The Worker may have been renamed in wrangler.toml, so the first Sealpost among these is
 * taken: the consumers of the project's queues, the configured name, and the name that this machine last deployed.
 *
 * `saved` is deployed.json, this machine's record of that deployment. `bindings` were fetched for the configured name.
 */
export async function findRunning(
  api: Api,
  queues: Queue[],
  { environment, saved, bindings }: Pick<Facts, 'environment' | 'saved' | 'bindings'>,
): Promise<WorkerVersion | undefined> {
  const consumerWorkers = queues.flatMap(({ consumers = [] }) =>
    consumers.map((consumer) => consumer.script ?? consumer.script_name),
  );
  // An older deployed.json has the Worker's name only within its description of the database.
  const lastDeployedName = saved.worker ?? /^the Durable Object of (\S+)/.exec(saved.database ?? '')?.[1];
  const candidates = [...consumerWorkers, environment.workerName, lastDeployedName].flatMap((name) => name ?? []);
  let running: WorkerVersion | undefined;
  for (const name of new Set(candidates)) {
    // Even after a match, a candidate that cannot be read throws, and so stops the deployment.
    const workerBindings = name === environment.workerName ? bindings : await api.bindings(name);
    if (workerBindings && isSealpost(workerBindings) && !running) {
      const version = { ...describeVersion(name, workerBindings), migrationTag: await api.migrationTag(name) };
      running = await withAdminReports(version, environment, api, saved);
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
  environment: Environment,
  api: Api,
  saved: DeployedFile,
): Promise<WorkerVersion> {
  const tokens = adminTokens(saved);
  if (tokens.length === 0) return running;
  const urls = [running.vars.PUBLIC_URL ?? saved.workerUrl, environment.variable('PUBLIC_URL')].flatMap(
    (url) => trimUrl(url) || [],
  );
  for (const url of new Set(urls)) {
    const { status, body } = await requestWithTokens<State>(`${url}/v1/backup/state`, tokens, {});
    // A response from the previous version, or from another Worker, could describe another database.
    const isThisVersion = (body.deployment ?? undefined) === running.vars.DEPLOYMENT_ID;
    const hasDatabaseReport = status === 200 && body.isClosed !== undefined;
    if (!hasDatabaseReport || !isThisVersion) continue;
    const listed = (await requestWithTokens<Listing>(`${url}/v1/tokens`, tokens)).body;
    return {
      ...running,
      isNewest: await api.runsNewest(running.name),
      url,
      databaseReport: body as State,
      listing: listed.items && (listed as Listing),
    };
  }
  return running;
}
