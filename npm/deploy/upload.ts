// Uploads the Worker together with its R2 bucket for large attachments, and waits until the new version responds. R2 is
// optional, so an account or token that cannot use it gets a Worker without the bucket.
//
// `Account.upload` runs `wrangler deploy`. This file prepares its arguments and configuration, and reads its report.
//
// Start at `uploadWithBucket`. The helpers of `Account.upload` follow, and then the wait: `untilItWorks` and
// `pollHealth`.
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { BOT_CHALLENGE } from '../lib/network.mjs';
import { Failure, sayPart } from '../lib/say.mjs';
import { readRawConfig } from '../lib/wrangler.mjs';
import type { Account } from './account.ts';
import { addedFlags, isOwnAddress } from './address.ts';
import { isWorkersBuilds } from './ci.ts';
import { awaitsBackup } from './database-plan.ts';
import type { Bucket, Environment, Service } from './environment.ts';
import { addedPlacement } from './placement.ts';
import type { Deploying } from './steps.ts';
import { faultOf, type Health, type JsonResponse, obstacleOf, readHealth } from './worker.ts';

/** How an upload differs from the configuration in wrangler.toml. */
export interface Upload {
  secrets?: Record<string, string>;
  vars?: Record<string, string>;
  /**
   * Bindings to handlers that are not deployed yet, which Cloudflare may refuse. Each is uploaded as a plain variable
   * instead. The Worker treats that as a failing event handler, and so keeps the events for a retry.
   */
  deferred?: Service[];
  /** An R2 bucket that is unavailable, so that its binding is left out. */
  omittedBucket?: Bucket;
}

/** An upload failed in a way that suggests its R2 bucket is the cause, so it may succeed without that binding. */
export class BucketNotBound extends Failure {}

/** The reasons why a deployment gets no bucket, each with its remedy. */
const NO_BUCKET_REASONS = {
  noR2: {
    why: 'your Cloudflare account has no R2',
    remedy: 'turn it on at dash.cloudflare.com, under R2 Object Storage',
  },
  noPermission: {
    why: 'your Cloudflare token may not use R2',
    remedy: 'give it the permission "Workers R2 Storage: Edit"',
  },
};

export type BucketOutcome = Awaited<ReturnType<Account['createBucket']>>;

/** Creates the project's bucket, if it has one, once in a deployment. Fails if stored mails need it and R2 is off. */
export async function prepareBucket(deploying: Deploying): Promise<BucketOutcome | undefined> {
  const { bucket_name: name, jurisdiction } = deploying.environment.bucket ?? {};
  if (!name) return undefined;
  deploying.bucketOutcome ??= await deploying.account.createBucket(name, jurisdiction);
  if (deploying.bucketOutcome === 'noR2') checkBucketIsOptional(deploying, 'noR2');
  return deploying.bucketOutcome;
}

/** `hasFiles` means that stored mails need the bucket. */
function checkBucketIsOptional({ environment, hasFiles }: Deploying, reason: keyof typeof NO_BUCKET_REASONS): void {
  const { why, remedy } = NO_BUCKET_REASONS[reason];
  if (hasFiles)
    throw new Failure(
      `Emails in the database have files in the bucket ${environment.bucket?.bucket_name}, but ${why}. Nothing was uploaded: ${remedy}, and ${environment.deployAgain}.`,
    );
}

/** Returns the Worker's host names. */
export async function uploadWithBucket(deploying: Deploying, upload: Upload): Promise<string[]> {
  const { account, environment } = deploying;
  const outcome = await prepareBucket(deploying);
  if (outcome !== 'noR2' && outcome !== 'noPermission') return account.upload(upload);
  if (outcome === 'noPermission') {
    // Somebody else may have made it, and a token that cannot make a bucket may still bind one.
    try {
      return await account.upload(upload);
    } catch (error) {
      if (!(error instanceof BucketNotBound)) throw error;
    }
  }
  checkBucketIsOptional(deploying, outcome);
  const { why, remedy } = NO_BUCKET_REASONS[outcome];
  const hosts = await account.upload({ ...upload, omittedBucket: environment.bucket });
  sayPart(
    'bucket',
    `none, since ${why}. The files of an email may have 2 MiB instead of 20. For larger ones, ${remedy}, and ${environment.deployAgain}.`,
  );
  return hosts;
}

/** Returns the `--var` arguments of an upload. */
export function variableArgs(environment: Environment, { vars = {}, deferred = [] }: Upload): string[] {
  // With wrangler's `keep_vars`, a variable that was removed from wrangler.toml keeps its deployed value, so the Worker
  // would go on using its former database. These are therefore uploaded empty, which the Worker treats as unset.
  const unset = environment.config.keep_vars
    ? ['DATABASE_URL', 'DATABASE_JURISDICTION'].filter((name) => !environment.variable(name))
    : [];
  return [
    ...[...Object.keys(vars), ...unset].flatMap((name) => ['--var', `${name}:${vars[name] ?? ''}`]),
    ...deferred.flatMap(({ binding, service }) => ['--var', `${binding}:waits for ${service}`]),
  ];
}

/**
 * Returns the configuration adjusted for this upload, or undefined if wrangler.toml can be used as it is. The possible
 * adjustments are:
 *
 * - The bindings to `deferred` apps are left out, and so is that of `omittedBucket`.
 * - A placement runs the Worker in its database's region.
 * - A compatibility flag lets it post to another Worker on the same workers.dev subdomain.
 * - Preview URLs are off unless configured, because an old version would still accept removed tokens there.
 */
export function changedConfig(environment: Environment, { deferred = [], omittedBucket }: Upload): object | undefined {
  const placement = addedPlacement(environment);
  const flags = addedFlags(environment);
  const { name, config } = environment;
  const omitsBindings = omittedBucket || deferred.length > 0;
  const addsSettings = placement || flags || config.preview_urls === undefined;
  if (!omitsBindings && !addsSettings) return undefined;
  const raw = readRawConfig();
  const section = name ? raw.env[name] : raw;
  if (omittedBucket) section.r2_buckets = config.r2_buckets.filter((each) => each.binding !== omittedBucket.binding);
  if (deferred.length > 0) section.services = config.services?.filter((each) => !deferred.includes(each));
  // Otherwise wrangler advises adding the top level's bindings to this environment.
  if (deferred.length > 0 && name) delete raw.services;
  if (placement) section.placement = placement;
  if (flags) section.compatibility_flags = flags;
  section.preview_urls = config.preview_urls ?? false;
  return raw;
}

/** Reads the Worker's host names from wrangler's report on an upload, which has a JSON object on each line. */
export function uploadedHosts(outputPath: string): string[] {
  const entries = readFileSync(outputPath, 'utf8').trim().split('\n');
  const targets = entries.flatMap((line) => (JSON.parse(line) as { targets?: string[] }).targets ?? []);
  // The targets also include schedules and queues, which the pattern for host names leaves out.
  return targets.flatMap((target) => /^(?:https:\/\/)?([\w-]+(?:\.[\w-]+)+)/.exec(target)?.[1] ?? []);
}

/** Time between two requests to a Worker that does not respond yet. */
const POLL_MS = 2_000;
const POLLS_PER_PROGRESS_LINE = 10;

/** How long Cloudflare's name servers get to learn a new custom domain, before its first lookup. */
const NEW_DOMAIN_MS = 15_000;

/** Waits until `/health` reports no fatal problem beyond those that the plan expects. Returns all its problems. */
export async function untilItWorks(deploying: Deploying): Promise<string[]> {
  const { environment, url, databasePlan, shell } = deploying;
  const expected: string[] = [];
  // When the mails move to a new database, that stays closed until their backup has been restored into it.
  if (awaitsBackup(databasePlan.startCondition)) expected.push('database_closed');
  // Cloudflare's CI generates no tokens, so it is normal there that no app has one yet.
  if (isWorkersBuilds(shell)) expected.push('producer_door_closed');
  const { troubles = [] } = await pollHealth(deploying, (health) => faultOf(environment, url, health, expected));
  return troubles;
}

/**
 * Polls `/health` until the uploaded version responds and `faultIn` finds nothing. The previous version may respond for
 * a while, and is told apart by the id of its upload (`deployment`).
 */
export async function pollHealth(
  deploying: Deploying,
  faultIn?: (health: JsonResponse<Health>) => string | undefined,
): Promise<Partial<Health>> {
  const { environment, url, id, waitMs, newDomain } = deploying;
  if (newDomain) {
    sayPart('address', `giving the new name ${newDomain} ${NEW_DOMAIN_MS / 1_000} s to spread`);
    await sleep(NEW_DOMAIN_MS);
    deploying.newDomain = undefined;
  }
  for (let deadline = Date.now() + waitMs, attempts = 0; ; attempts += 1) {
    const health = await readHealth(url);
    const isNewVersion = health.body.deployment === id;
    const fault = isNewVersion ? faultIn?.(health) : explainOtherResponse(deploying, health);
    if (!fault) return health.body;
    // Once the new version responds, only database errors can be temporary, so other faults end the wait.
    const mayBeTemporary = /database_(ambiguous|busy|statement_failed)|schema_mismatch/.test(
      String(health.body.troubles),
    );
    if (Date.now() >= deadline || (isNewVersion && !mayBeTemporary))
      throw new Failure(
        `The Worker was uploaded, but ${fault}.\nThen ${environment.deployAgain}; --wait gives it more seconds.`,
      );
    if (attempts % POLLS_PER_PROGRESS_LINE === 0)
      sayPart('worker', `waiting up to ${Math.ceil((deadline - Date.now()) / 1_000)} s for the new version at ${url}`);
    await sleep(POLL_MS);
  }
}

/** Explains a response to `/health` that did not come from the uploaded version. */
function explainOtherResponse({ environment, subdomain, url }: Deploying, health: JsonResponse<Health>): string {
  const { status, body, error } = health;
  if (isOwnAddress(environment, subdomain, url) && !body.code && !obstacleOf(health)) {
    if (body.troubles) return `another Sealpost responds at ${url}: the version before, which can take minutes to end`;
    const hint =
      error === 'ENOTFOUND'
        ? 'If this network has looked the name up before it existed, wait 30 minutes'
        : "Wait some minutes, and if it lasts, read the Worker's log in Cloudflare's dashboard";
    return `it does not respond at ${url} yet (${error ?? status}), although that is its address. ${hint}`;
  }
  const otherVersionFault = `another Sealpost responds at ${url}: the version before, which can take minutes to end, or another Worker, if PUBLIC_URL is wrong`;
  // A Sealpost with valid settings responds with a list of `troubles`, even if it is empty.
  if (body.troubles) return otherVersionFault;
  // Status 0 means that nothing responded, or that Cloudflare showed a bot challenge, which proves that DNS works.
  const isUnreachable = status === 0 && error !== BOT_CHALLENGE;
  const dnsHint = isUnreachable ? '. A new name can take some minutes to work' : '';
  return (faultOf(environment, url, health) ?? otherVersionFault) + dnsHint;
}
