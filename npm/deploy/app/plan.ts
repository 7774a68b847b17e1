// Plans the deployment of Sealpost together with an app, when each has a service binding to the other: the app to send
// mail, and Sealpost to call the app's event handler.
//
// Cloudflare refuses a binding to a Worker that does not exist, and may refuse one to a missing export. So the first
// time, Sealpost is uploaded without its binding, then the app is deployed, and then Sealpost again.
//
// The app's bindings to Sealpost are called senders here, and Sealpost's bindings to the app are called handlers.
//
// Start at `planApp`. Below it, `findPendingApp` decides whether the app must be deployed, and `checkRemovedBindings`
// whether the upload would disconnect an app.
import { previewWarning } from '../../init/previews.ts';
import { mayBeProduction, productionAmong } from '../../init/production.ts';
import { bindingsAsSettings, type Parsed, parseSettings } from '../../lib/parser.mjs';
import { Failure } from '../../lib/say.mjs';
import type { Deployed } from '../api.ts';
import { isWorkersBuilds } from '../ci.ts';
import { configFile, isHandler, type Service } from '../environment.ts';
import type { Facts } from '../facts.ts';
import { type AppConfig, configFor, type LocalApp } from './facts.ts';
import { productionsOf } from './shared-database.ts';

export interface AppPlan {
  /** The handlers that Sealpost's first upload leaves out, because their Worker or its export does not exist yet. */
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
  const deferred = environment.handlers.filter(
    (handler) =>
      lacksHandler(workers[handler.service], handler) && !(workers[handler.service] && isBound(facts, handler)),
  );
  const faults = [...handlerFaults(facts, deferred), ...(config ? appFaults(facts, local, config) : [])];
  if (facts.app.unheardApp) faults.push(`${facts.app.unheardApp}.`);
  if (facts.app.sharedDatabase) faults.push(facts.app.sharedDatabase);
  if (faults.length > 0) throw new Failure(`${faults.join('\n')}\nNothing was uploaded.`);
  const warnings = checkRemovedBindings(facts);
  if (localFault !== undefined && environment.usesBindings)
    warnings.push(`the app around this project is neither checked nor deployed: ${localFault}`);
  if (config && environment.usesBindings) warnings.push(...appWarnings(facts, local, config));
  if (local) warnings.push(...previewWarnings(facts, local), ...inheritedBindingWarnings(facts, local, config));
  return { deferred, pendingApp: findPendingApp(facts), warnings };
}

/** Whether Cloudflare says that a handler's Worker (null) or its export is missing. What it does not say is not. */
export function lacksHandler(deployed: Deployed | null | undefined, { entrypoint = 'default' }: Service): boolean {
  return deployed === null || (entrypoint !== 'default' && deployed?.entrypoints?.includes(entrypoint) === false);
}

/** A binding that Cloudflare has taken before is kept, so that it works as soon as the app has its export. */
export const isBound = ({ bindings = [] }: Facts, { binding, service, entrypoint }: Service): boolean =>
  bindings.some((each) => each.name === binding && each.service === service && each.entrypoint === entrypoint);

/** What deferred handlers wait for, worded to follow "once" or "until". */
export function describeAwaited(deferred: Service[]): string {
  const clauses = deferred.map(
    ({ service, entrypoint }) => `${service} is deployed${entrypoint ? ` with ${entrypoint}` : ''}`,
  );
  return [...new Set(clauses)].join(' and ');
}

function appWarnings(facts: Facts, local: LocalApp, config: AppConfig): string[] {
  if (config.pages_build_output_dir)
    return [
      `the app ${config.name} is a Pages project, whose deployed binding is not checked. Build and deploy it after Sealpost`,
    ];
  // Under another name than the binding's, a token would be another app.
  const appName = sendersOf(config)[0]?.props?.app ?? 'app';
  if (mayBePages(facts, local, config))
    return [
      `${local.file} has neither \`main\` nor \`assets\`, so the app is not checked. Build and deploy it after Sealpost. If it is a Pages project, it gets no binding from a file without \`pages_build_output_dir\`: let it send to ${facts.environment.variable('PUBLIC_URL')} with a token from \`npx sealpost token add ${appName} --app --env ${facts.environment.title}\``,
    ];
  const production = namedProduction(local);
  if (!production || config.env || !facts.environment.isProduction) return [];
  return [
    `${facts.environment.workerName} is set up for the top level of ${local.file}, but the app's production seems to be env.${production}. So the app is not deployed. See "Environments" in docs/init.md`,
  ];
}

/** Whether nothing shows that the app is a Worker. A framework's build may still add `main`, as Nuxt's does. */
function mayBePages({ environment, app }: Facts, local: LocalApp, { name, main, assets, cf }: AppConfig): boolean {
  const hasHandler = environment.handlers.some(({ service }) => service === name);
  return !(main || assets || cf || local.hasCloudflarePlugin || app.workers[name] || hasHandler);
}

/** The app's environment whose name says that the top level is not its production. */
const namedProduction = ({ configs, unreadModes = [] }: LocalApp): string =>
  productionAmong([...configs.map(({ env }) => env), ...unreadModes]);

/** Previews may have been set up after `init`, with a copy of production's binding. */
function previewWarnings({ environment: { name, workerName } }: Facts, { file, configs }: LocalApp): string[] {
  const isUsed = configs.some(({ previews }) => previews?.services?.some(({ service }) => service === workerName));
  return isUsed && mayBeProduction(name) ? [previewWarning(file, workerName)] : [];
}

/** A mode of cloudflare.config.ts inherits production's binding, and an environment of wrangler is often a copy. */
function inheritedBindingWarnings({ environment }: Facts, { file, configs }: LocalApp, live?: AppConfig): string[] {
  const { name, workerName } = environment;
  if (!live || !mayBeProduction(name)) return [];
  return configs
    .filter((each) => !mayBeProduction(each.env) && each.name !== live.name)
    .filter((each) => sendersOf(each).some(({ service }) => service === workerName))
    .map(
      ({ env, cf }) =>
        `${cf ? 'the mode ' : 'env.'}${env} of ${file} sends through ${workerName}, so it emails real people. To give it a Sealpost of its own, run \`npx sealpost init --env ${env}\``,
    );
}

/**
 * Finds two mistakes in the Worker that a handler names:
 *
 * - An environment such as staging names production's app, which would then get events about test mails.
 * - A handler that is already deployed now names a missing Worker or export, as after a typo. It would be left out of
 *   the upload, and the app would stop getting events.
 */
function handlerFaults({ environment, bindings, app }: Facts, deferred: Service[]): string[] {
  return environment.handlers.flatMap(({ binding, service, entrypoint }) => {
    const prefix = `${binding} under [[${environment.table('services')}]] of wrangler.toml names ${service}`;
    if (app.productionWorkers.includes(service))
      return `${prefix}, which gets the events of production. Name the app's Worker for this environment.`;
    const deployedService = bindings?.find(({ name }) => name === binding)?.service;
    const lack = app.workers[service] ? `is deployed without ${entrypoint}` : 'Cloudflare does not have';
    if (deployedService && deferred.some((each) => each.binding === binding))
      return `${prefix}, which ${lack}, and the deployed binding to ${deployedService} would be removed. Correct the name, or deploy that app first.`;
    return [];
  });
}

/** Finds mistakes in the app's wrangler file that would keep it from sending through this Sealpost. */
function appFaults({ environment, app: { accountId, workers } }: Facts, local: LocalApp, config: AppConfig): string[] {
  const { name, vars } = environment.config;
  const senders = sendersOf(config);
  const ourSenders = senders.filter(({ service }) => service === name);
  const theApp = `The app ${config.name} (${local.file})`;
  // Without a sender that names this Sealpost, the app is still meant to use it if Sealpost is set up for bound apps.
  const shouldSendThroughUs = ourSenders.length > 0 || environment.usesBindings;
  if (!senders[0] || !shouldSendThroughUs) return [];
  if (!ourSenders[0]) {
    const remedy =
      config.cf && config.env && config.env === environment.name
        ? `Run \`npx sealpost init --env ${config.env}\`, which binds that mode`
        : 'Correct `service` there, or the names in wrangler.toml';
    return [`${theApp} sends through ${senders[0].service}, and this would deploy ${name} for it. ${remedy}.`];
  }
  const isLive = ({ name: worker }: AppConfig): boolean => worker === config.name;
  if (!environment.runsAsProduction && productionsOf(environment, local).some(isLive))
    return [
      `${theApp} has the name of production's app, which deploying it for ${environment.title} would replace. Give it a name of its own there, such as ${config.name}-${environment.title}.`,
    ];
  if (config.account_id && config.account_id !== accountId)
    return [
      `${theApp} has another account_id than ${name}, and a binding stays within one account. Put the same one ${environment.name ? `under [env.${environment.name}] in` : 'at the top of'} ${configFile()}.`,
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
    return `${theApp} sends as "${props.app}", which BINDING_APPS under [${environment.varsTable}] of wrangler.toml lacks, so its emails would be refused. Make the two agree, or remove its binding ${binding}.`;
  });
}

/** The export of Sealpost's Worker that a sender calls. */
const ENTRYPOINT = 'SealpostBinding';

/**
 * The only script that is ever run: it builds, deploys that build, and does nothing else. Any other may upload an
 * earlier build, name another Worker or environment, or migrate production's database.
 */
const PLAIN_SCRIPT = /^(tsc( -b)? && )?(react-router|vite) build && wrangler deploy$/;

/** An app that has to be deployed, because it does not exist or lacks a binding or entrypoint. */
interface PendingApp {
  worker: string;
  env: string;
  folder: string;
  /** The reason, worded to follow the Worker's name in a sentence. */
  why: string;
  /** Whether `deploy` runs the app's script, asks first, or only prints instructions. */
  how: 'run' | 'ask' | 'say';
  cf: AppConfig['cf'];
}

/**
 * Decides whether the app has to be deployed after Sealpost, and whether `deploy` may do that itself. A sender that was
 * added to the app's wrangler file, or an export that a handler calls, works only once the app is deployed again.
 */
export function findPendingApp(facts: Facts): PendingApp | undefined {
  const { environment } = facts;
  const { local, workers } = facts.app;
  const config = local && configFor(environment, local);
  // Only a Pages project has an output folder. Its deployed bindings are not checked, and the user gets a warning.
  if (!config || config.pages_build_output_dir || mayBePages(facts, local, config)) return undefined;
  const { name: worker, env } = config;
  const senders = sendersOf(config).filter(({ service }) => service === environment.workerName);
  const handlers = environment.handlers.filter(({ service }) => service === worker);
  // Cloudflare is asked about the app only if Sealpost is set up for bindings. `workers` then has an entry for it,
  // which is null if the app is not deployed.
  const deployed = workers[worker];
  if (deployed === undefined || senders.length + handlers.length === 0) return undefined;
  const why = deployed ? describeMissing(deployed, senders, handlers) : 'does not exist yet';
  if (!why) return undefined;
  return { worker, env, folder: local.folder, why, cf: config.cf, how: chooseHow(facts, local, config) };
}

const sendersOf = ({ services = [] }: AppConfig): Service[] =>
  services.filter(({ entrypoint }) => entrypoint === ENTRYPOINT);

function chooseHow(
  { environment, shell, app }: Facts,
  local: LocalApp,
  { name, env, route, routes, cf }: AppConfig,
): PendingApp['how'] {
  const { scripts, hasCloudflarePlugin, configs } = local;
  const hasPlainScript = cf ? cf.script : PLAIN_SCRIPT.test(commandsOf(scripts, 'deploy').join(' && '));
  // With 'say', `deploy` ends with "Left to do" and exit code 0.
  if (!hasPlainScript) return 'say';
  // Without Cloudflare's Vite plugin, an older wrangler ignores CLOUDFLARE_ENV, and would replace production.
  if (env && !cf && !hasCloudflarePlugin) return 'say';
  // Deploying Sealpost's staging, for example, must not deploy the app's production.
  if ((env || 'production') !== environment.title) return 'say';
  if (!env && namedProduction(local)) return 'say';
  // In Cloudflare's CI, wrangler would upload the app in Sealpost's place.
  if (isWorkersBuilds(shell)) return 'say';
  // `cf` refuses to deploy without a declared secret, and the webhook's has only just been made.
  if (cf && environment.webhooks.length > 0) return 'say';
  // Even a new Worker can replace a live site, because it takes its routes from the Worker that has them.
  const mayBeLive = app.workers[name] || route || routes?.length;
  // Beside other environments or deploy scripts, the top level may be meant for local use only.
  const mayBeLocal = !env && (configs.length > 1 || Object.keys(scripts).some((script) => /^deploy\W/.test(script)));
  return mayBeLive || mayBeLocal ? 'ask' : 'run';
}

/** Returns the instruction to deploy the app. Only the app's authors know the right command for sure. */
export function howToDeploy({ env, cf }: PendingApp): string {
  if (cf) return `Deploy the app as you usually do, such as with \`${cf.byHand}\`.`;
  return `Build the app anew${env && ` for its environment ${env}`}, if it has a build, and deploy it as you usually do.`;
}

/** Names the bindings and the handlers' entrypoints that the deployed app lacks, if any. */
function describeMissing(app: Deployed, senders: Service[], handlers: Service[]): string | undefined {
  // `props.app` is the name under which the app sends. If Cloudflare leaves the props out, they count as equal.
  const has = ({ service, props }: Service): boolean =>
    app.bindings.some(
      (deployed) =>
        deployed.service === service &&
        deployed.entrypoint === ENTRYPOINT &&
        (deployed.props ?? props)?.app === props?.app,
    );
  const missingParts = senders.filter((sender) => !has(sender)).map(({ binding }) => `this binding ${binding}`);
  for (const handler of handlers)
    if (handler.entrypoint && lacksHandler(app, handler)) missingParts.push(handler.entrypoint);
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

/** The name of a handler that all apps share. */
const SHARED = '';

/**
 * Checks whether the upload disconnects an app, by comparing the deployed settings with the new ones.
 *
 * `BINDING_APPS` lists the apps that may send through a service binding. A handler has the name of the app whose events
 * it gets, unless all apps share it. So an app can lose its handler by accident: while `BINDING_APPS` is only `shop`,
 * the binding `APP_EVENTS` serves shop. With a second app it is only the shared handler, and shop needs
 * `APP_EVENTS_SHOP`.
 *
 * Throws if an app would lose its handler while the binding stays, as in that example. Returns a warning for any other
 * handler that is removed, and for each app that leaves `BINDING_APPS`.
 */
function checkRemovedBindings({
  environment: { config, title },
  bindings: deployedBindings = [],
  running,
}: Facts): string[] {
  const oldBindings = deployedBindings.flatMap(({ name, service }) => (service ? name : []));
  const newBindings = config.services?.map(({ binding }) => binding) ?? [];
  if (!running?.vars.BINDING_APPS && !oldBindings.some(isHandler)) return [];
  const before = parseSettings({ ...running?.vars, ...bindingsAsSettings(oldBindings) });
  const after = parseSettings({
    // With `keep_vars`, an upload keeps the deployed variables that wrangler.toml does not set.
    ...(config.keep_vars && running?.vars),
    ...config.vars,
    ...bindingsAsSettings(newBindings),
  });
  // Waiting events are stored under the app's name, so a webhook of the same name can replace a handler.
  const receivers = [...after.handlers, ...after.endpoints].map(({ name }) => name);
  const removedHandlers = before.handlers.filter(({ name }) => !receivers.includes(name));
  for (const handler of removedHandlers)
    if (newBindings.includes(handler.binding)) checkKeptBinding(handler, after, title);
  // "The feed" is the list of events that apps can poll at /v1/events.
  return [
    ...removedHandlers.map(
      ({ name, binding }) =>
        `${binding} no longer gets the events of ${name || 'the shared endpoint'}, and any that still wait for it stay only in the feed`,
    ),
    ...before.boundApps.flatMap((name) =>
      after.boundApps.includes(name) ? [] : `BINDING_APPS no longer has ${name}, so its binding is refused`,
    ),
  ];
}

/**
 * Checks a handler that is gone although its binding is still in wrangler.toml:
 *
 * - It was the shared handler: allowed, because no app loses its own.
 * - The binding is now another app's handler, as after renaming the only app: allowed.
 * - The binding is now only the shared handler, or no handler at all: this throws.
 */
function checkKeptBinding({ name: app, binding }: Parsed['handlers'][number], after: Parsed, title: string): void {
  const hasNewOwner = after.handlers.some((each) => each.binding === binding && each.name !== SHARED);
  if (app === SHARED || hasNewOwner) return;
  const ownBindingName = `APP_EVENTS_${app.toUpperCase().replaceAll('-', '_')}`;
  // For a removed app, the binding must go too. An app that is still listed needs a binding of its own name. The old
  // binding must stay beside that one if it has also been serving as the shared handler. It has not if the app may see
  // only its own mails (`mails=own`), or if a webhook takes the shared events.
  const remedy = after.boundApps.includes(app)
    ? `rename that binding to ${ownBindingName} if ${app} has mails=own in \`npx sealpost token list --env ${title}\`, or if APP_WEBHOOK_URL has a shared address. Otherwise keep it, and add a copy of it named ${ownBindingName}`
    : `remove that binding too, with every other APP_EVENTS binding that leads to its Worker, or put ${app} back into BINDING_APPS`;
  throw new Failure(`${binding} would no longer be the handler of ${app}, whose events could be dropped or mixed with other apps'. Nothing was uploaded.
In wrangler.toml, ${remedy}.`);
}
