// Plans the deployment of Sealpost together with an app, when each has a service binding to the other: the app to send
// mail, and Sealpost to call the app's event handler.
//
// Cloudflare refuses a binding to a Worker that does not exist. So the first time, Sealpost is uploaded without its
// binding, then the app is deployed, and then Sealpost again. A missing entrypoint fails only when it is called.
//
// The app's bindings to Sealpost are called senders here, and Sealpost's bindings to the app are called handlers.
import { parseSettings } from '../../lib/parser.mjs';
import { Failure } from '../../lib/say.mjs';
import type { Deployed } from '../api.ts';
import { isWorkersBuilds } from '../ci.ts';
import type { Service } from '../environment.ts';
import type { Facts } from '../facts.ts';
import { type AppConfig, configFor, type LocalApp } from './facts.ts';
import { checkRemovedBindings } from './removed-bindings.ts';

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

export interface AppPlan {
  /** The bindings whose Worker does not exist yet. */
  deferred: Service[];
  pendingApp?: PendingApp;
  warnings: string[];
}

/** Checks the app against `environment`, the part of Sealpost's wrangler.toml that is being deployed. */
export function planApp(facts: Facts): AppPlan {
  const { environment } = facts;
  // `local` is the app's source on this machine, or an error message. In `workers`, null marks a Worker that does not
  // exist at Cloudflare.
  const { local, workers } = facts.app;
  const app = typeof local === 'object' ? local : undefined;
  const config = app && configFor(environment, app);
  const deferred = environment.handlers.filter(({ service }) => workers[service] === null);
  const faults = [...handlerFaults(facts, deferred), ...(config ? appFaults(facts, app, config) : [])];
  if (faults.length > 0) throw new Failure(`${faults.join('\n')}\nNothing was uploaded.`);
  const warnings = checkRemovedBindings(facts);
  if (typeof local === 'string' && environment.usesBindings)
    warnings.push(`the app around this project is neither checked nor deployed: ${local}`);
  if (config?.pages_build_output_dir && environment.usesBindings)
    warnings.push(
      `the app ${config.name} is a Pages project, whose deployed binding is not checked. Build and deploy it after Sealpost`,
    );
  return { deferred, pendingApp: findPendingApp(facts), warnings };
}

const sendersOf = ({ services = [] }: AppConfig): Service[] =>
  services.filter(({ entrypoint }) => entrypoint === ENTRYPOINT);

/** Finds handlers that lead to production's app, or would replace a working binding with one to a missing Worker. */
function handlerFaults({ environment, bindings, app }: Facts, deferred: Service[]): string[] {
  return environment.handlers.flatMap(({ binding, service }) => {
    const prefix = `${binding} under [[${environment.table('services')}]] of wrangler.toml names ${service}`;
    if (app.productionWorkers.includes(service))
      return `${prefix}, which gets the events of production. Name the app's Worker for this environment.`;
    const deployedService = bindings?.find(({ name }) => name === binding)?.service;
    if (deployedService && deferred.some((each) => each.binding === binding))
      return `${prefix}, which Cloudflare does not have, and the deployed binding to ${deployedService} would be lost. Correct the name, or deploy that app first.`;
    return [];
  });
}

/** Finds mistakes in the app's wrangler file that would keep it from sending through this Sealpost. */
function appFaults(
  { environment, app: { accountId, workers } }: Facts,
  { file }: LocalApp,
  config: AppConfig,
): string[] {
  const { name, vars } = environment.config;
  const senders = sendersOf(config);
  const ourSenders = senders.filter(({ service }) => service === name);
  const app = `The app ${config.name} (${file})`;
  const shouldSendThroughUs = ourSenders.length > 0 || environment.usesBindings;
  if (!senders[0] || !shouldSendThroughUs) return [];
  if (!ourSenders[0])
    return [
      `${app} sends through ${senders[0].service}, and this would deploy ${name} for it. Correct \`service\` there, or the names in wrangler.toml.`,
    ];
  if (config.account_id && config.account_id !== accountId)
    return [
      `${app} has another account_id than ${name}, and a binding stays within one account. Put the same one at the top of wrangler.toml.`,
    ];
  const handler = environment.handlers.find(({ service }) => service === config.name && workers[service] === null);
  if (handler && config.pages_build_output_dir)
    return [
      `${app} is a Pages project, which no Worker can bind. Remove ${handler.binding} from wrangler.toml, and take events by a webhook.`,
    ];
  const { boundApps } = parseSettings(vars);
  return ourSenders.flatMap(({ binding, props }) => {
    if (typeof props?.app !== 'string')
      return `${app} needs "props": { "app": "${boundApps[0] ?? config.name}" } in its binding ${binding}.`;
    if (boundApps.includes(props.app)) return [];
    return `${app} sends as "${props.app}", which BINDING_APPS under [${environment.varsTable}] of wrangler.toml lacks, so its mails would be refused. Make the two agree, or remove its binding ${binding}.`;
  });
}

/** Decides whether the app has to be deployed, and whether this command may do that itself. */
export function findPendingApp({ environment, shell, app }: Facts): PendingApp | undefined {
  if (typeof app.local !== 'object') return undefined;
  const { folder, scripts, hasCloudflarePlugin } = app.local;
  const config = configFor(environment, app.local);
  if (!config || config.pages_build_output_dir) return undefined;
  const { name: worker, env } = config;
  const deployed = app.workers[worker];
  const senders = sendersOf(config).filter(({ service }) => service === environment.workerName);
  const handlers = environment.handlers.filter(({ service }) => service === worker);
  // Undefined means that the app was not looked up at Cloudflare, and null that it does not exist there.
  if (deployed === undefined || senders.length + handlers.length === 0) return undefined;
  const why = deployed ? describeMissing(deployed, senders, handlers) : 'does not exist yet';
  if (!why) return undefined;
  // Without Cloudflare's Vite plugin, an older wrangler ignores CLOUDFLARE_ENV, and would replace production.
  const isScriptSafe = PLAIN_SCRIPT.test(commandsOf(scripts, 'deploy').join(' && ')) && (!env || hasCloudflarePlugin);
  // The app's environment must have the same name as Sealpost's. And the script must not run in Workers Builds
  // (Cloudflare's CI), where wrangler would upload the app in Sealpost's place.
  const mayRun = isScriptSafe && (env || 'production') === environment.title && !isWorkersBuilds(shell);
  if (!mayRun) return { worker, env, folder, why, how: 'say' };
  // Even a new Worker can replace a live site, because it takes its routes from the Worker that has them.
  const mayBeLive = deployed || config.route || config.routes?.length;
  return { worker, env, folder, why, how: mayBeLive ? 'ask' : 'run' };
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
  // Cloudflare may leave the props out.
  const has = ({ service, props }: Service): boolean =>
    bindings.some(
      (deployed) =>
        deployed.service === service &&
        deployed.entrypoint === ENTRYPOINT &&
        (deployed.props ?? props)?.app === props?.app,
    );
  const missingParts = [
    ...senders.flatMap((sender) => (has(sender) ? [] : `this binding ${sender.binding}`)),
    ...handlers.flatMap(({ entrypoint }) =>
      entrypoint && entrypoint !== 'default' && entrypoints?.includes(entrypoint) === false ? entrypoint : [],
    ),
  ];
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
