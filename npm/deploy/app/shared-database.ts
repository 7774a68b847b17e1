// Finds an app that would store a test environment's mails in production's outbox. That environment cannot hand them
// over, so production's sweep would send them, past ALLOWED_RECIPIENTS.
import { type DatabaseKind, outboxesIn, productionBindings } from '../../init/databases.ts';
import { isProductionName } from '../../init/production.ts';
import { lacksAddress } from '../address.ts';
import type { Environment, Service } from '../environment.ts';
import { type AppConfig, configFor, type LocalApp } from './facts.ts';

const HOW_TO_CREATE: Record<DatabaseKind, string> = {
  d1_databases: '`npx wrangler d1 create NAME`',
  hyperdrive: 'your provider and `npx wrangler hyperdrive create NAME --connection-string=…`',
};

/** Says which database of the app's outbox `environment` shares with a production, and what to do. */
export function describeSharedDatabase(environment: Environment, local: LocalApp | undefined): string | undefined {
  if (!local || environment.runsAsProduction) return undefined;
  const live = productionsOf(environment, local);
  const sends = ({ services }: { services?: Service[] }) =>
    services?.some(({ service }) => service === environment.workerName);
  const own = configFor(environment, local);
  const tables = local.configs.flatMap((config) => {
    const { env, cf, previews } = config;
    const label = env ? `${cf ? 'mode ' : 'env.'}${env}` : 'top level';
    const isOurs = !live.includes(config) && (config === own || sends(config));
    return [
      isOurs ? { subject: `The ${label} of ${local.file} has`, table: config } : [],
      previews && sends(previews) ? { subject: `The Previews of ${local.file} have`, table: previews } : [],
    ].flat();
  });
  for (const { subject, table } of tables) {
    const shared = productionBindings(live, table);
    // Searching the app's source takes longer than comparing its bindings.
    if (shared.length === 0) continue;
    for (const { kind, file, bindings } of outboxesIn(local.folder, table)) {
      const binding = shared.find((each) => bindings.includes(each));
      if (!binding) continue;
      const doubt = bindings.length > 1 ? ` If the outbox is in another, name only that binding in ${file}.` : '';
      return `${subject} production's database as ${binding}, and ${file} has an outbox. Production would send the emails of ${environment.title} to their real recipients.
Create a database for ${environment.title} with ${HOW_TO_CREATE[kind]}, put it into that binding in place of production's, apply the app's migrations to it, and deploy the app with it.${doubt}`;
    }
  }
  return undefined;
}

/** The app's environments that are named as production, or belong to a production of Sealpost. */
export function productionsOf(environment: Environment, local: LocalApp): AppConfig[] {
  const named = local.configs.filter(({ env }) => isProductionName(env));
  // Beside those, a top level that was never deployed serves only local development, whatever its label.
  const isInUse = (other: Environment): boolean => Boolean(other.name) || named.length === 0 || !lacksAddress(other);
  const productions = environment.others().filter((other) => other.runsAsProduction && isInUse(other));
  return [...named, ...productions.flatMap((other) => configFor(other, local) ?? [])];
}
