// The Worker's address, for a project whose PUBLIC_URL still has its placeholder.
import { Failure, sayPart } from '../lib/say.mjs';
import { PLACEHOLDER } from '../lib/settings.mjs';
import type { Account } from './account.ts';
import type { Api } from './api.ts';
import { Environment } from './environment.ts';
import { readKept } from './secrets.ts';
import { replaceIn } from './toml.ts';

export function lacksAddress(environment: Environment): boolean {
  return environment.variable('PUBLIC_URL')?.includes(PLACEHOLDER) ?? false;
}

function domainOf({ config: { routes = [], route } }: Environment): string | undefined {
  return [...routes, route].flatMap((each) => (typeof each === 'object' && each.custom_domain ? each.pattern : []))[0];
}

/** Fails where an upload would take a domain away from another environment, whatever PUBLIC_URL says: wrangler only warns. */
export function checkDomain(environment: Environment): void {
  const domain = domainOf(environment);
  if (domain && environment.name && environment.others().some((other) => domainOf(other) === domain))
    throw new Failure(`${environment.title} would take the domain ${domain} from another environment: it inherits \`routes\`. Nothing was uploaded.
Under [env.${environment.name}] in wrangler.toml, give it a domain of its own, or set \`routes = []\`.`);
}

/** Fails where a project that was never deployed would replace a Worker of the account, or take its queue. */
export async function checkNameIsFree(environment: Environment, account: Account): Promise<void> {
  // It also fails with the advice for a login that reaches several accounts.
  const secrets = await account.secretNames();
  if (readKept(environment).operatorToken) return;
  const [{ name }, queue, api] = [environment.config, environment.variable('QUEUE_NAME')?.trim() ?? '', await account.api()];
  const other = secrets.length > 0 || (await api.bindings(name)) ? name : await api.consumerOf(queue);
  if (!other) return;
  const clash = other === name ? 'would replace it' : `would take its queue ${queue}`;
  throw new Failure(`Your Cloudflare account has a Worker ${other} already, and this project ${clash}. Nothing was uploaded.
If this is another project, give the Worker (\`name\`), its queues and its bucket other names in wrangler.toml.
If it is the same project, set PUBLIC_URL under [${environment.table('vars')}] to that Worker's address. Then run \`${environment.command('deploy')}\` again.`);
}

/** Fails where PUBLIC_URL is at the workers.dev subdomain of another account, which would get the links and the provider's events. */
export async function checkSubdomain(environment: Environment, api: Api, publicUrl: string | null): Promise<void> {
  const host = URL.parse(publicUrl ?? '')?.hostname ?? '';
  const subdomain = host.endsWith('.workers.dev') && (await api.subdomain());
  const right = `${environment.config.name}.${subdomain}.workers.dev`;
  if (subdomain && host !== right)
    throw new Failure(`PUBLIC_URL is not the Worker's address: that is https://${right}. Nothing was uploaded.
Correct it under [${environment.table('vars')}] in wrangler.toml, and run \`${environment.command('deploy')}\` again.`);
}

/** Writes the Worker's own domain, or else its address at workers.dev, into wrangler.toml. Returns the environment as it is then. */
export async function withAddress(environment: Environment, account: Account): Promise<Environment> {
  const { name, routes = [], route, workers_dev: isAtWorkersDev = routes.length === 0 && !route } = environment.config;
  const domain = domainOf(environment);
  const subdomain = !domain && isAtWorkersDev && (await (await account.api()).subdomain());
  const host = domain ?? (subdomain && `${name}.${subdomain}.workers.dev`);
  if (host) replaceIn(environment.table('vars'), /^(\s*["']?PUBLIC_URL["']?\s*=\s*)["'][^"']+["']/, (_, before) => `${before}"https://${host}"`);
  const changed = new Environment(environment.name);
  if (lacksAddress(changed)) {
    const register = 'If your Cloudflare account has no workers.dev subdomain yet, open Workers at dash.cloudflare.com to register one. Otherwise set';
    const what = host
      ? `The Worker's address could not be written into wrangler.toml. Put this into its ${environment.table('vars')}:\n  PUBLIC_URL = "https://${host}"`
      : `The Worker's address was not found. ${isAtWorkersDev ? register : 'Set'} PUBLIC_URL under [${environment.table('vars')}] in wrangler.toml.`;
    throw new Failure(`${what}\nNothing was uploaded. Then run \`${environment.command('deploy')}\` again.`);
  }
  sayPart('address', `https://${host}; wrangler.toml now has it as PUBLIC_URL. Commit that change.`);
  return changed;
}

/** The compatibility flags that an upload adds, where events or alarms could not reach a Worker of the same workers.dev subdomain. */
export function addedFlags(environment: Environment): string[] | undefined {
  const { compatibility_flags: flags = [] } = environment.config;
  const zoneOf = (url = ''): string | undefined => /[^.]+\.workers\.dev$/.exec(URL.parse(url)?.hostname ?? '')?.[0];
  const own = zoneOf(environment.variable('PUBLIC_URL'));
  const zones = [environment.variable('ALARM_URL'), ...environment.endpoints.map(({ url }) => url)].map(zoneOf);
  const isInZone = zones.some((zone) => zone && zone === (own ?? zone));
  return isInZone && !flags.some((flag) => flag.startsWith('global_fetch_')) ? [...flags, 'global_fetch_strictly_public'] : undefined;
}
