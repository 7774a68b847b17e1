// Sets up Cloudflare Email Service during `deploy`: lets each sender's domain send, and subscribes a queue of the Worker
// to its delivery events. Where the login does not allow that, the user gets instructions instead. `check` uses this
// file to find out why no event has come, and which DNS records a sender needs.
//
// Start at `connectCloudflare`. Below it, `cloudflareSteps` words the instructions, and `cloudflareRecords` and
// `explainMissingEvent` serve `check`.
import { compileProject } from '../lib/project.mjs';
import { Failure, sayPart } from '../lib/say.mjs';
import { Account } from './account.ts';
import type { Reply } from './api.ts';
import type { Deployment } from './check-mail.ts';
import type { ProviderRecords } from './dns/provider-records.ts';
import { asciiDomainOf, domainsOf, type FamilySender } from './dns/senders.ts';
import { type Environment, loadEnvFiles } from './environment.ts';
import { agrees } from './prompts.ts';
import type { Deploying } from './steps.ts';
import {
  allEventsOf,
  defectOf,
  describeHolder,
  EVENTS,
  findSubscription,
  type Held,
  mainDomainOf,
  priceOfMoving,
  takenSteps,
} from './subscriptions.ts';

/**
 * Subscribes to the events of each domain that Cloudflare Email Service sends for. Returns instructions for those where
 * the user has to act.
 *
 * A domain that is no longer configured keeps its subscription. Its bounces and complaints still arrive, an app may
 * name it as a sender, and Cloudflare may refuse a new subscription after a deletion.
 */
export async function connectCloudflare(deploying: Deploying): Promise<string[]> {
  const { environment, api, senders } = deploying;
  const { eventsQueue: queue, jurisdiction } = environment;
  if (queue && jurisdiction && (await api.queues([queue]))[0]?.jurisdiction !== jurisdiction)
    sayPart(
      'warning',
      `the queue ${queue} holds addresses and subjects, and is not in the jurisdiction ${jurisdiction}. Only a new queue can be: name one in EVENTS_QUEUE_NAME and its consumer, deploy, and move each domain's event subscription to it`,
    );
  const steps = new Set<string>();
  for (const domain of domainsOf('cloudflare', senders)) {
    const step = await connectDomain(deploying, domain);
    if (step) steps.add(step);
  }
  return [...steps];
}

/** Returns instructions if the user has to act. */
async function connectDomain(deploying: Deploying, domain: string): Promise<string | undefined> {
  const { environment, api } = deploying;
  const queue = environment.eventsQueue;
  const zone = await api.zoneOf(domain);
  const zoneId = zone.result;
  const isSendingOff = await offerToEnableSending(deploying, zone, domain);
  const stepAfterEvents = isSendingOff ? sendingStep(environment, domain) : undefined;
  // A domain can have only one subscription. So this environment gets no events if production sends from the same
  // domain and needs them. All environments share a family's sender, so for that the user has nothing to do.
  const isProductions = leavesEventsToProduction(environment, domain);
  if (isProductions && domain !== mainDomainOf(environment)) {
    sayPart('events', `those of ${domain} are production's, so ${nameOf(environment)} gets none`);
    return stepAfterEvents;
  }
  if (!queue || isProductions) return cloudflareSteps(environment, domain, zoneId);
  try {
    const step = await subscribe(deploying, queue, domain, zoneId);
    return step ?? stepAfterEvents;
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    // The Worker is uploaded by now, and sends without its events.
    return `The events of ${domain} may not be connected. ${error.message}`;
  }
}

/** Brings all events of a domain into `queue`. Returns instructions if the user has to act. */
async function subscribe(
  deploying: Deploying,
  queue: string,
  domain: string,
  zoneId: string | undefined,
): Promise<string | undefined> {
  const { environment, account, api } = deploying;
  let held = await findSubscription(api, environment, domain);
  if (held && held.holder !== environment) {
    if (!(await mayTakeOver(environment, domain, held))) return takenSteps(environment, domain, held);
    held = await takeOver(deploying, queue, domain, held);
    if (held && held.holder !== environment) return takenSteps(environment, domain, held);
  }
  if (held) return repair(deploying, queue, domain, held);
  if (!zoneId || !(await account.succeeds(subscribeArguments(queue, domain, zoneId))))
    return cloudflareSteps(environment, domain, zoneId);
  sayPart('events', `those of ${domain} come through ${queue}`);
  return undefined;
}

/** Production takes a subscription from an environment for tests unasked, and from anybody else if the user agrees. */
async function mayTakeOver(environment: Environment, domain: string, held: Held): Promise<boolean> {
  if (!environment.servesUsers) return false;
  if (held.holder?.servesUsers === false) return true;
  return agrees(
    `Cloudflare allows one event subscription for ${domain}, and ${describeHolder(held)} has it. Move it to Sealpost? ${priceOfMoving(domain)}`,
  );
}

/** Returns the domain's subscription as it is afterwards, or undefined if it had to be deleted. */
async function takeOver(
  { environment, account, api }: Deploying,
  queue: string,
  domain: string,
  before: Held,
): Promise<Held | undefined> {
  const { subscription, holder } = before;
  const [{ queue_id = '' } = {}] = await api.queues([queue]);
  // Moving is safer than deleting, after which Cloudflare may refuse a new subscription.
  await api.changeSubscription(subscription.id, { destination: { type: 'queues.queue', queue_id } });
  let held = await findSubscription(api, environment, domain);
  if (held && held.holder !== environment) {
    // So only the subscription of an environment for tests is put at that risk.
    if (!holder?.eventsQueue || holder.servesUsers) return held;
    const remove = ['queues', 'subscription', 'delete', holder.eventsQueue, '--id', subscription.id, '--force'];
    if (!(await account.succeeds(remove))) return held;
    held = undefined;
  }
  const remedy = holder && domain === mainDomainOf(holder) ? ': give it a sender at a subdomain of its own' : '';
  sayPart('events', `those of ${domain} no longer go to ${holder?.title ?? describeHolder(before)}${remedy}`);
  return held;
}

/** Enables the environment's own subscription, and adds the events that it lacks. */
async function repair(
  { environment, api }: Deploying,
  queue: string,
  domain: string,
  { subscription }: Held,
): Promise<string | undefined> {
  const defect = defectOf(subscription);
  if (!defect) return undefined;
  const events = allEventsOf(subscription);
  const { result, fault } = await api.changeSubscription(subscription.id, { enabled: true, events });
  if (result && !defectOf(result)) {
    sayPart('events', `the subscription of ${domain} is now enabled, with all events`);
    return undefined;
  }
  const update = `queues subscription update ${queue} --id ${subscription.id} --enabled --events ${events.join(',')}`;
  return `The event subscription of ${domain} ${defect}, and Cloudflare did not change it${fault ? ` (${fault.why})` : ''}. With a login that may, run:
  ${environment.wrangler(update)}`;
}

/** "The top level" is the unnamed environment of wrangler.toml. */
const nameOf = ({ name }: Environment): string => name || 'the top level';

/** Offers to enable sending from a domain. Returns true if sending is known to be still off. */
async function offerToEnableSending(
  { account, api }: Deploying,
  zone: Reply<string>,
  domain: string,
): Promise<boolean> {
  // If the domain's zone was not found, its setup is unknown too, and inherits the `fault` of that lookup.
  const readSetup = () => (zone.result ? api.sendingDomain(zone.result, domain) : { ...zone, result: undefined });
  let setup = await readSetup();
  let isOff = setup.result?.sends === false;
  if (isOff && (await agrees(`Let Cloudflare Email Service send from ${domain}? ${dmarcWarning(domain)}`))) {
    isOff = !(await account.succeeds(['email', 'sending', 'enable', domain]));
    setup = await readSetup();
  }
  if (setup.result?.keepsPreviews)
    sayPart(
      'warning',
      `Cloudflare keeps a readable copy of each email from ${domain} for about seven days, sign-in codes included. Turn off "Email preview" for that domain in its dashboard`,
    );
  if (setup.fault)
    sayPart(
      'warning',
      `Cloudflare did not say whether ${domain} may send, or has "Email preview" on (${setup.fault.why})`,
    );
  return isOff;
}

/** The arguments with which wrangler subscribes a queue to those events. */
function subscribeArguments(queue: string, domain: string, zoneId: string): string[] {
  const source = ['--source', 'email.sending', '--domain', domain, '--zone-id', zoneId];
  return ['queues', 'subscription', 'create', queue, ...source, '--events', EVENTS.join(',')];
}

/**
 * Whether production uses this domain's events. A domain has only one subscription, so `environment` then gets none.
 */
function leavesEventsToProduction(environment: Environment, domain: string): boolean {
  const productions = environment.others().filter((other) => other.servesUsers && other.eventsQueue);
  // The top level yields to [env.production], whomever it emails.
  if ((environment.servesUsers && !environment.isBesideProduction) || productions.length === 0) return false;
  const families: FamilySender[] = compileProject().families;
  return (
    productions.some((production) => mainDomainOf(production) === domain) ||
    families.some(({ from }) => from && asciiDomainOf(from) === domain)
  );
}

/** The warning that follows an instruction to enable sending for `domain` at Cloudflare. */
function dmarcWarning(domain: string): string {
  return `That adds DNS records, and can add the DMARC policy p=reject. Recipients then refuse all other email from ${domain} and its subdomains that passes neither SPF nor DKIM, such as your company's own. To be safe, send from a subdomain that sends nothing else.`;
}

function sendingStep(environment: Environment, domain: string): string {
  return `Let ${domain} send, if it does not yet. ${dmarcWarning(domain)}
  ${environment.wrangler(`email sending enable ${domain}`)}`;
}

/** The instructions for connecting a domain's events by hand. */
export function cloudflareSteps(environment: Environment, domain: string, zoneId?: string): string {
  const queue = environment.variable('EVENTS_QUEUE_NAME');
  if (leavesEventsToProduction(environment, domain)) {
    const remedy =
      domain === mainDomainOf(environment)
        ? `To have its own, give it a MAIL_FROM at a subdomain, such as ${environment.name || 'test'}.${domain}, and run \`${environment.deployCommand}\`.`
        : 'With --family, check a family that has no `from` of its own.';
    return `The events of ${domain} are production's, so ${nameOf(environment)} gets none. ${remedy}`;
  }
  if (!queue)
    return `Name a queue for Cloudflare's events in EVENTS_QUEUE_NAME, add a [[${environment.table('queues.consumers')}]] for it, and run \`${environment.deployCommand}\`.`;
  return `${sendingStep(environment, domain)}
Have its events brought to the Worker${zoneId ? '' : ". The zone's id stands in Cloudflare's dashboard, on the domain's overview"}:
  ${environment.wrangler(subscribeArguments(queue, domain, zoneId ?? 'ZONE_ID').join(' '))}`;
}

/** The records that Cloudflare adds when a domain is enabled for sending. */
export function cloudflareRecords(environment: Environment, domain: string): ProviderRecords {
  const spfTerm = 'include:_spf.mx.cloudflare.net';
  return {
    title: 'Cloudflare Email Service',
    spfName: `cf-bounce.${domain}`,
    spfTerm,
    spfText: `v=spf1 ${spfTerm} ~all`,
    dkimName: `cf-bounce._domainkey.${domain}`,
    source: `\`${environment.wrangler(`email sending dns get ${domain}`)}\``,
  };
}

/**
 * Returns advice for a mail of `sealpost check` without an event. The likely cause is that our queue is not subscribed
 * to the events of the sender's domain. Looking that up needs a login at Cloudflare, which is optional for `check`.
 */
export async function explainMissingEvent({ environment, domain }: Deployment): Promise<string> {
  const queue = environment.eventsQueue;
  const unconnected = cloudflareSteps(environment, domain);
  // A domain can have only one subscription, so this environment has none if production needs the same domain's events.
  if (!queue || leavesEventsToProduction(environment, domain)) return unconnected;
  try {
    loadEnvFiles(environment.name);
    const api = await new Account(environment, { isDeploying: false }).api();
    const held = await findSubscription(api, environment, domain);
    if (!held)
      return `The events of ${domain} are not subscribed. Run \`${environment.deployCommand}\`, or connect them by hand. ${unconnected}`;
    if (held.holder !== environment) return takenSteps(environment, domain, held);
    const defect = defectOf(held.subscription);
    if (defect) return `The event subscription of ${domain} ${defect}. \`${environment.deployCommand}\` mends that.`;
    return `The events of ${domain} are subscribed. See in Cloudflare's dashboard whether the queue ${queue} is paused, or give the email more time with --wait.`;
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    return `If the events are not connected, \`${environment.deployCommand}\` connects them.
With a login that may read Queues, the check looks that up. ${error.message.split('\n')[0]}`;
  }
}
