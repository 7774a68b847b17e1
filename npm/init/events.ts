// Finds an environment whose app would hear nothing of its emails. `init --env staging` can precede the app's own
// staging, as for Previews, and has no Worker to name in the binding APP_EVENTS then.
import { isHandler, type Service } from '../deploy/environment.ts';
import { bindingIn, environmentsOf, type RawConfig } from './config.ts';
import { mayBeProduction } from './production.ts';

/**
 * Returns the binding that the environment `env` of Sealpost's `project` lacks: production's app gets events, and
 * `appWorker`, the app's own Worker for that environment, gets none in any way.
 */
export function missingHandler(project: RawConfig, env: string, appWorker: string | undefined): Service | undefined {
  const table = project.env?.[env];
  if (!table || !appWorker || mayBeProduction(env)) return undefined;
  const hasWebhook = table.vars?.APP_WEBHOOK_URL !== undefined || bindingIn(table, 'APP_WEBHOOK');
  if (hasWebhook || table.services?.some(({ binding }) => isHandler(binding))) return undefined;
  const live = environmentsOf(project).flatMap(
    ([name, each]) => (mayBeProduction(name) && bindingIn(each, 'APP_EVENTS')) || [],
  );
  // A mode may be production's own Worker with other settings.
  if (live.some(({ service }) => service === appWorker)) return undefined;
  return live[0] && { ...live[0], service: appWorker };
}
