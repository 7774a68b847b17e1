// Plans the deployment of Sealpost together with an app, when each has a service binding to the other: the app to send
// mail, and Sealpost to call the app's event handler.
//
// Cloudflare refuses a binding to a Worker that does not exist. So the first time, Sealpost is uploaded without its
// binding, then the app is deployed, and then Sealpost again.
//
// The app's bindings to Sealpost are called senders here, and Sealpost's bindings to the app are called handlers.
import { parseSettings } from '../../lib/parser.mjs';
import { Failure } from '../../lib/say.mjs';
import type { Service } from '../environment.ts';
import type { Facts } from '../facts.ts';
import { type AppConfig, configFor, type LocalApp } from './facts.ts';
import { findPendingApp, type PendingApp, sendersOf } from './pending.ts';
import { checkRemovedBindings } from './removed-bindings.ts';

export interface AppPlan {
  /** The handlers that Sealpost's first upload leaves out, because their Worker does not exist yet. */
  deferred: Service[];
  /** Set if the app has to be deployed too, because it does not exist or lacks a binding or entrypoint. */
  pendingApp?: PendingApp;
  warnings: string[];
}

/** Checks the app against `environment`, the part of Sealpost's wrangler.toml that is being deployed. */
export function planApp(facts: Facts): AppPlan {
  const { environment } = facts;
  // `local` is the app in whose folder this Sealpost project lies. `localFault` says why it could not be read.
  const { local, localFault, workers } = facts.app;
  const config = local && configFor(environment, local);
  // Null marks a Worker that does not exist at Cloudflare.
  const deferred = environment.handlers.filter(({ service }) => workers[service] === null);
  const faults = [...handlerFaults(facts, deferred), ...(config ? appFaults(facts, local, config) : [])];
  if (faults.length > 0) throw new Failure(`${faults.join('\n')}\nNothing was uploaded.`);
  const warnings = checkRemovedBindings(facts);
  if (localFault !== undefined && environment.usesBindings)
    warnings.push(`the app around this project is neither checked nor deployed: ${localFault}`);
  if (config?.pages_build_output_dir && environment.usesBindings)
    warnings.push(
      `the app ${config.name} is a Pages project, whose deployed binding is not checked. Build and deploy it after Sealpost`,
    );
  return { deferred, pendingApp: findPendingApp(facts), warnings };
}

/**
 * Finds two mistakes in the Worker that a handler names:
 *
 * - An environment such as staging names production's app, which would then get events about test mails.
 * - A handler that is already deployed now names a missing Worker, as after a typo. It would be left out of the upload,
 *   and the app would stop getting events.
 */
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
  const theApp = `The app ${config.name} (${file})`;
  // Without a sender that names this Sealpost, the app is still meant to use it if Sealpost is set up for bound apps.
  const shouldSendThroughUs = ourSenders.length > 0 || environment.usesBindings;
  if (!senders[0] || !shouldSendThroughUs) return [];
  if (!ourSenders[0])
    return [
      `${theApp} sends through ${senders[0].service}, and this would deploy ${name} for it. Correct \`service\` there, or the names in wrangler.toml.`,
    ];
  if (config.account_id && config.account_id !== accountId)
    return [
      `${theApp} has another account_id than ${name}, and a binding stays within one account. Put the same one at the top of wrangler.toml.`,
    ];
  const deferred = environment.handlers.find(({ service }) => service === config.name && workers[service] === null);
  if (deferred && config.pages_build_output_dir)
    return [
      `${theApp} is a Pages project, which no Worker can bind. Remove ${deferred.binding} from wrangler.toml, and take events by a webhook.`,
    ];
  const { boundApps } = parseSettings(vars);
  return ourSenders.flatMap(({ binding, props }) => {
    if (typeof props?.app !== 'string')
      return `${theApp} needs "props": { "app": "${boundApps[0] ?? config.name}" } in its binding ${binding}.`;
    if (boundApps.includes(props.app)) return [];
    return `${theApp} sends as "${props.app}", which BINDING_APPS under [${environment.varsTable}] of wrangler.toml lacks, so its mails would be refused. Make the two agree, or remove its binding ${binding}.`;
  });
}
