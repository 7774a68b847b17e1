// The first stage of `deploy`: reads all that its plan depends on from Cloudflare, the running Worker and this machine,
// and changes nothing. A fact that cannot be read stops the command or stays undefined; it never counts as absent.
import type { Account } from './account.ts';
import { fillInAddress, lacksAddress } from './address.ts';
import type { Api, Binding } from './api.ts';
import { type AppFacts, readAppFacts } from './app/facts.ts';
import { isCi } from './ci.ts';
import type { Turso } from './database.ts';
import { type DeployedFile, type Environment, readDeployedFile, trimUrl } from './environment.ts';
import { type Health, type JsonResponse, readHealth } from './worker.ts';
import { describeVersion, findRunning, type WorkerVersion } from './worker-version.ts';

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
  now: number;
  /** The account's workers.dev subdomain. */
  subdomain: string | undefined;
  /** The project's queues that exist already. */
  queues: string[];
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

export async function readFacts(
  environment: Environment,
  account: Account,
  abandonFlag: Facts['abandonFlag'],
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
  const running = await findRunning(api, environment, saved, queues, bindings);
  const runningUrl = running && (running.vars.PUBLIC_URL ?? saved.workerUrl);
  return {
    environment,
    isAddressNew,
    abandonFlag,
    saved,
    subdomain: subdomain.result,
    queues: queues.map((queue) => queue.queue_name),
    bindings,
    secretNames,
    running,
    newest: running && describeVersion(running.name, (await api.bindings(running.name, 'newest')) ?? []),
    health: await readHealth(trimUrl(runningUrl ?? environment.variable('PUBLIC_URL') ?? '')),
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
