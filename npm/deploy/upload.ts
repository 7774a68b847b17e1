// Prepares the arguments and the configuration for `wrangler deploy`, and reads its report.
import { readFileSync } from 'node:fs';
import { readRawConfig } from '../lib/wrangler.mjs';
import { addedFlags } from './address.ts';
import type { Bucket, Environment, Service } from './environment.ts';
import { addedPlacement } from './placement.ts';

/** The values that an upload adds to the configuration in wrangler.toml. */
export interface Upload {
  secrets?: Record<string, string>;
  vars?: Record<string, string>;
  /**
   * Bindings to apps that are not deployed yet, which Cloudflare would refuse. Each is uploaded as a plain variable
   * instead. The Worker treats that as a failing event handler, and so keeps the events for a retry.
   */
  deferred?: Service[];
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
 * - The bindings to `deferred` apps are left out, and so is that of `omittedBucket`, an R2 bucket that is unavailable.
 * - A placement runs the Worker in its database's region.
 * - A compatibility flag lets it post to another Worker on the same workers.dev subdomain.
 * - Preview URLs are off unless configured, because an old version would still accept removed tokens there.
 */
export function changedConfig(
  environment: Environment,
  { deferred = [] }: Upload,
  omittedBucket?: Bucket,
): object | undefined {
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
