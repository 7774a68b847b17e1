// Works out and validates the Worker's public address for `deploy`. A new project has a placeholder in PUBLIC_URL,
// which the first deployment replaces in wrangler.toml.
//
// The address is a custom domain or `WORKER.SUBDOMAIN.workers.dev`, where the subdomain is the Cloudflare account's.
import { Failure } from '../lib/say.mjs';
import { PLACEHOLDER } from '../lib/settings.mjs';
import { type Reply, throwUnreadable } from './api.ts';
import { readDeployedFile } from './deployed-file.ts';
import type { Environment } from './environment.ts';
import { setValue } from './toml.ts';
import { hostOf } from './url.ts';

export function lacksAddress(environment: Environment): boolean {
  return environment.variable('PUBLIC_URL')?.includes(PLACEHOLDER) ?? false;
}

/** A route may be written as only its pattern, which is then no custom domain. */
const routesOf = ({ config: { routes = [], route } }: Environment): { pattern: string; custom_domain?: boolean }[] =>
  routes.concat(route ?? []).map((each) => (typeof each === 'string' ? { pattern: each } : each));

/** By wrangler's default, only a Worker without routes gets an address at workers.dev. */
export const usesWorkersDev = (environment: Environment): boolean =>
  environment.config.workers_dev ?? routesOf(environment).length === 0;

/** The host of PUBLIC_URL, if it is a custom domain that the upload gives to the Worker. */
export function customDomainOf(environment: Environment): string | undefined {
  const host = hostOf(environment.variable('PUBLIC_URL'));
  const isCustom = routesOf(environment).some(
    (route) => route.custom_domain && hostOf(`https://${route.pattern}`) === host,
  );
  return isCustom ? host : undefined;
}

/** Whether an upload is known to put the Worker at this URL, so that any other response there is only a delay. */
export function isOwnAddress(environment: Environment, subdomain: string | undefined, url: string): boolean {
  const atWorkersDev = usesWorkersDev(environment) && `${environment.workerName}.${subdomain}.workers.dev`;
  return [customDomainOf(environment), atWorkersDev].some((host) => host && url.toLowerCase() === `https://${host}`);
}

/**
 * Fails if the upload would take a domain away from another environment. wrangler itself only warns of that. The top
 * level, which has no name, is exempt: it is the named environments that inherit its `routes`.
 */
export function checkDomain(environment: Environment): void {
  const patternsOf = (owner: Environment): string[] => routesOf(owner).map(({ pattern }) => pattern);
  const domain = patternsOf(environment).find((pattern) => environment.others().flatMap(patternsOf).includes(pattern));
  if (domain && environment.name)
    throw new Failure(`${environment.title} would take the domain ${domain} from another environment: it inherits \`routes\`. Nothing was uploaded.
Under [env.${environment.name}] in wrangler.toml, give it a domain of its own, or set \`routes = []\`. If the domain is its own, move \`routes\` there from the other environment.`);
}

/** Fails if PUBLIC_URL is another workers.dev host, which would receive the clicks on links and provider events. */
export function checkSubdomain(environment: Environment, subdomain: string | undefined): void {
  const host = hostOf(environment.variable('PUBLIC_URL'));
  const expectedHost = `${environment.workerName}.${subdomain}.workers.dev`;
  if (subdomain && host.endsWith('.workers.dev') && host !== expectedHost)
    throw new Failure(`PUBLIC_URL is not the Worker's address: that is https://${expectedHost}. Nothing was uploaded.
If it is deployed in another account, check your login and account_id. Otherwise correct it ${environment.underVars}, and ${environment.deployAgain}.`);
}

/** Replaces the placeholder in PUBLIC_URL with the Worker's own domain or its workers.dev address, in memory only. */
export function fillInAddress(environment: Environment, { result: subdomain, fault }: Reply<string>): void {
  const { name, vars } = environment.config;
  const customDomain = routesOf(environment).find((route) => route.custom_domain)?.pattern;
  if (fault && !customDomain) throwUnreadable("the account's workers.dev subdomain", fault);
  const isAtWorkersDev = usesWorkersDev(environment);
  const host = customDomain ?? (isAtWorkersDev && subdomain && `${name}.${subdomain}.workers.dev`);
  const register =
    'If your Cloudflare account has no workers.dev subdomain yet, open Workers at dash.cloudflare.com to register one. Otherwise set';
  if (!host)
    throw new Failure(`The Worker's address was not found. ${isAtWorkersDev ? register : 'Set'} PUBLIC_URL ${environment.underVars}.
Nothing was uploaded. Then ${environment.deployAgain}.`);
  vars.PUBLIC_URL = `https://${host}`;
}

/** Saves PUBLIC_URL in wrangler.toml. `environment` already has the real address, but so far only in memory. */
export function writeAddress(environment: Environment): void {
  setValue(environment.pathTo('vars', 'PUBLIC_URL'), environment.variable('PUBLIC_URL') ?? '');
}

/**
 * A Worker can fetch another one on its own workers.dev subdomain only with a compatibility flag. Returns the flags to
 * upload if an app's webhook or ALARM_URL needs that, and otherwise undefined.
 */
export function addedFlags(environment: Environment): string[] | undefined {
  const { compatibility_flags: flags = [] } = environment.config;
  const subdomainOf = (url = ''): string | undefined => /[^.]+\.workers\.dev$/.exec(hostOf(url))?.[0];
  const ownSubdomain = subdomainOf(environment.variable('PUBLIC_URL'));
  const alarmUrl = environment.variable('ALARM_URL') ?? readDeployedFile(environment).ALARM_URL;
  const targets = [alarmUrl, ...environment.webhooks.map(({ url }) => url)].map(subdomainOf);
  // If the Worker's own subdomain is unknown, any workers.dev address may be on it.
  const needsFlag = targets.some((target) => target && (!ownSubdomain || target === ownSubdomain));
  // A `global_fetch_…` flag that the user has set is left as it is.
  return needsFlag && !flags.some((flag) => flag.startsWith('global_fetch_'))
    ? [...flags, 'global_fetch_strictly_public']
    : undefined;
}
