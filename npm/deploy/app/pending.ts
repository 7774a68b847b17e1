// Decides whether the user's app has to be deployed after Sealpost, and whether `deploy` may do that itself.
//
// The two Workers call each other through service bindings. The app sends mail through its bindings to Sealpost, the
// *senders*. Sealpost delivers events through its bindings to the app, the *handlers*. A sender that was added to the
// app's wrangler file, or an export that a handler calls, works only once the app is deployed again.
import type { Deployed } from '../api.ts';
import { isWorkersBuilds } from '../ci.ts';
import type { Service } from '../environment.ts';
import type { Facts } from '../facts.ts';
import { type AppConfig, configFor, type LocalApp } from './facts.ts';

/** The export of Sealpost's Worker that a sender calls. */
const ENTRYPOINT = 'SealpostBinding';

/**
 * The only script that is ever run: it builds, deploys that build, and does nothing else. Any other may upload an
 * earlier build, name another Worker or environment, or migrate production's database.
 */
const PLAIN_SCRIPT = /^(tsc( -b)? && )?(react-router|vite) build && wrangler deploy$/;

/** An app that has to be deployed, because it does not exist or lacks a binding or entrypoint. */
export interface PendingApp {
  worker: string;
  env: string;
  folder: string;
  /** The reason, worded to follow the Worker's name in a sentence. */
  why: string;
  /** Whether `deploy` runs the app's script, asks first, or only prints instructions. */
  how: 'run' | 'ask' | 'say';
}

export function findPendingApp(facts: Facts): PendingApp | undefined {
  const { environment } = facts;
  const { local, workers } = facts.app;
  const config = local && configFor(environment, local);
  // The deployed bindings of a Pages project are not checked. The user gets a warning about that instead.
  if (!config || config.pages_build_output_dir) return undefined;
  const { name: worker, env } = config;
  const senders = sendersOf(config).filter(({ service }) => service === environment.workerName);
  const handlers = environment.handlers.filter(({ service }) => service === worker);
  // Cloudflare is asked about the app only if Sealpost is set up for bindings. `workers` then has an entry for it,
  // which is null if the app is not deployed.
  const wasLookedUp = worker in workers;
  if (!wasLookedUp || senders.length + handlers.length === 0) return undefined;
  const deployed = workers[worker];
  const why = deployed ? describeMissing(deployed, senders, handlers) : 'does not exist yet';
  if (!why) return undefined;
  return { worker, env, folder: local.folder, why, how: chooseHow(facts, local, config) };
}

export const sendersOf = ({ services = [] }: AppConfig): Service[] =>
  services.filter(({ entrypoint }) => entrypoint === ENTRYPOINT);

function chooseHow(
  { environment, shell, app }: Facts,
  { scripts, hasCloudflarePlugin }: LocalApp,
  { name, env, route, routes }: AppConfig,
): PendingApp['how'] {
  if (!PLAIN_SCRIPT.test(commandsOf(scripts, 'deploy').join(' && '))) return 'say';
  // Without Cloudflare's Vite plugin, an older wrangler ignores CLOUDFLARE_ENV, and would replace production.
  if (env && !hasCloudflarePlugin) return 'say';
  // Deploying Sealpost's staging, for example, must not deploy the app's production.
  if ((env || 'production') !== environment.title) return 'say';
  // In Cloudflare's CI, wrangler would upload the app in Sealpost's place.
  if (isWorkersBuilds(shell)) return 'say';
  // Even a new Worker can replace a live site, because it takes its routes from the Worker that has them.
  const mayBeLive = app.workers[name] || route || routes?.length;
  return mayBeLive ? 'ask' : 'run';
}

/**
 * Returns the instruction to deploy the app. It names no command, because only the app's authors know the right one.
 */
export function howToDeploy({ env }: PendingApp): string {
  return `Build the app anew${env && ` for its environment ${env}`}, if it has a build, and deploy it as you usually do.`;
}

/** Names the bindings and the handlers' entrypoints that the deployed app lacks, if any. */
function describeMissing(
  { bindings, entrypoints }: Deployed,
  senders: Service[],
  handlers: Service[],
): string | undefined {
  // `props.app` is the name under which the app sends. If Cloudflare leaves the props out, they count as equal.
  const has = ({ service, props }: Service): boolean =>
    bindings.some(
      (deployed) =>
        deployed.service === service &&
        deployed.entrypoint === ENTRYPOINT &&
        (deployed.props ?? props)?.app === props?.app,
    );
  const missingParts = senders.filter((sender) => !has(sender)).map(({ binding }) => `this binding ${binding}`);
  for (const { entrypoint } of handlers) {
    const isNamedExport = entrypoint && entrypoint !== 'default';
    // `entrypoints` is undefined if Cloudflare does not describe the app's code. No export counts as missing then.
    if (isNamedExport && entrypoints && !entrypoints.includes(entrypoint)) missingParts.push(entrypoint);
  }
  return missingParts.length > 0 ? `is deployed without ${missingParts.join(' and ')}` : undefined;
}

/** The commands of a script, with those of its hooks and of the scripts that it runs. */
function commandsOf(scripts: LocalApp['scripts'], name: string): string[] {
  if (!scripts[name]) return [];
  const commands = [`pre${name}`, name, `post${name}`].flatMap((each) =>
    scripts[each] ? String(scripts[each]).split('&&') : [],
  );
  return commands.flatMap((command) => {
    const [, inner = ''] = /^(?:p?npm|yarn|bun) run (\S+)$/.exec(command.trim()) ?? [];
    // Blanking the current script prevents endless recursion.
    return scripts[inner] ? commandsOf({ ...scripts, [name]: '' }, inner) : command.trim().replace(/^npx /, '');
  });
}
