// Finds the Sealpost Worker that `deploy` is about to replace, describes a version of it, and decides which version's
// database has the mails.

import type { State } from '../backup/state.ts';
import { Failure } from '../lib/say.mjs';
import { endpointsOf } from '../lib/webhook.mjs';
import { type Api, type Binding, isSealpost, type Queue } from './api.ts';
import { type DeployedFile, databaseName, type Environment, filesAt, trimUrl } from './environment.ts';
import type { Facts } from './facts.ts';
import type { Listing } from './tokens/token.ts';
import { adminTokens, requestWithTokens } from './worker.ts';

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
  environment: Environment,
  saved: DeployedFile,
  queues: Queue[],
  bindings: Facts['bindings'],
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

/**
 * Finds the version whose database has the mails, which is the version that `deploy` plans from.
 *
 * Usually the deployed version (`running`) is also the last upload (`newest`). If the two name different databases,
 * either somebody has rolled back after moving the mails (`newest` has them), or somebody has uploaded a branch without
 * deploying it (`running` has them).
 *
 * A closed database, which neither accepts nor sends mail, does not prove a move: `backup --close` alone closes it too
 * (see src/api/backup/phase.rs). The cases are:
 *
 *   The database of `running`                   `newest` was once deployed   `newest` may be a branch
 *   has_the_mails: open, or never replaced      running                      running
 *   moved: it names its replacement             newest                       running
 *   closed: for an unknown reason               newest                       fails
 *   unknown: it may be open or closed           fails                        fails
 */
export function versionWithMails({ environment, running, newest, health }: Facts): WorkerVersion | undefined {
  if (!running || !newest || newest.database === running.database) return running;
  const status = databaseStatus(running, health);
  if (status === 'has_the_mails') return running;
  // Only `deploy` changes these variables, so a new value proves that the newest version was once deployed. Their
  // absence proves nothing: most versions of release 0.4.0 lack them too.
  const wasOnceDeployed = ['DEPLOYMENT_ID', 'AWAITED_BACKUP'].some(
    (name) => newest.vars[name] && newest.vars[name] !== running.vars[name],
  );
  const isRolledBack = status !== 'unknown' && wasOnceDeployed;
  // A rollback does not undo the Durable Object migrations that Cloudflare has applied, so their tag is kept.
  if (isRolledBack) return { ...newest, migrationTag: running.migrationTag, isRolledBack };
  // The deployed version no longer has the mails, but its report tells the planner where they went.
  if (status === 'moved') return running;
  throw new Failure(`The deployed version has ${running.database}, which is closed or did not respond, and the newest version has ${newest.database}. Nothing was uploaded.
The wrong one would lack mails, or send some a second time. \`${environment.wrangler('deployments list')}\` shows which versions have run.
If the mails were moved and the Worker was rolled back, return to the last version that had them, and name its database in wrangler.toml:
  ${environment.wrangler('versions deploy')}
If they have never left ${running.database}, as after the upload of a branch, name that in wrangler.toml, and make a newer version, which gets no requests:
  ${environment.wrangler('versions upload')}
Then ${environment.deployAgain}.`);
}

function databaseStatus(
  { databaseReport, vars }: WorkerVersion,
  { body }: Facts['health'],
): 'has_the_mails' | 'moved' | 'closed' | 'unknown' {
  if (databaseReport) {
    // `move` names the replacement, or is null if there is none. Workers before 0.5.0 omit it, which proves nothing.
    if (!databaseReport.isClosed || databaseReport.move === null) return 'has_the_mails';
    return databaseReport.move ? 'moved' : 'closed';
  }
  // The report needs an admin's token. Without it, only the problems in the public `/health` are known.
  const isThisVersion = (body.deployment ?? undefined) === vars.DEPLOYMENT_ID;
  if (!isThisVersion || !body.troubles) return 'unknown';
  if (body.troubles.includes('database_closed')) return 'closed';
  // With a failing database or invalid settings, `/health` may be unable to see that the database is closed.
  const mayHideClosing = body.troubles.some((trouble) => /^(database_(?!full)|setting)/.test(trouble));
  return mayHideClosing ? 'unknown' : 'has_the_mails';
}
