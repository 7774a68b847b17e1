// Judges the event subscription of a sender's domain at Cloudflare Email Service. A domain can have only one in the
// whole account, so an account in use may have given it to another queue already.
import { type Api, type Queue, type Subscription, throwUnreadable } from './api.ts';
import { asciiDomainOf } from './dns/senders.ts';
import type { Environment } from './environment.ts';
import { UNREADABLE_ADDRESS } from './settings.ts';

/** The events of Cloudflare Email Service. */
export const EVENTS = ['delivered', 'deferred', 'bounced', 'rejected', 'failed', 'complained'].map(
  (kind) => `message.${kind}`,
);

/** A domain's subscription, and the queue into which it writes. `queue` is missing if Cloudflare does not show it. */
export interface Held {
  subscription: Subscription;
  queue?: Queue;
  /** The environment of this project that reads that queue, if any. */
  holder?: Environment;
}

export const mainDomainOf = (environment: Environment): string =>
  asciiDomainOf(environment.variable('MAIL_FROM') ?? UNREADABLE_ADDRESS);

/** Returns undefined if the domain has no subscription, and throws if Cloudflare does not say. */
export async function findSubscription(api: Api, environment: Environment, domain: string): Promise<Held | undefined> {
  const { result, fault } = await api.emailSubscriptions();
  const all = result ?? throwUnreadable('its subscriptions', fault);
  const environments = [environment, ...environment.others()];
  const queues = await api.queues(environments.flatMap(({ eventsQueue }) => eventsQueue || []));
  const held = all.map((subscription): Held => {
    const queue = queues.find(({ queue_id: id }) => id === subscription.destination.queue_id);
    return { subscription, queue, holder: queue && environments.find((each) => each.eventsQueue === queue.queue_name) };
  });
  // One that names no domain is taken to be that of its environment's main sender.
  const found = held.find(
    ({ subscription, holder }) =>
      (subscription.source.domain?.toLowerCase() ?? (holder && mainDomainOf(holder))) === domain,
  );
  if (!found || found.queue) return found;
  return { ...found, queue: (await api.queue(found.subscription.destination.queue_id)).result };
}

/** Says why a subscription does not bring all events, worded to follow "the subscription". Undefined if it does. */
export function defectOf({ enabled, events = EVENTS }: Subscription): string | undefined {
  const missing = EVENTS.filter((event) => !events.includes(event));
  const defects = [enabled === false && 'is disabled', missing.length > 0 && `lacks ${missing.join(', ')}`];
  return defects.filter(Boolean).join(', and ') || undefined;
}

/** The events that a repaired subscription has. */
export const allEventsOf = ({ events = [] }: Subscription): string[] => [...new Set([...events, ...EVENTS])];

/** Names who gets a subscription's events. */
export function describeHolder({ subscription, queue, holder }: Held): string {
  if (!queue) return `the queue with the id ${subscription.destination.queue_id}`;
  const worker = queue.consumers?.map(({ script, script_name }) => script ?? script_name).find(Boolean);
  if (holder) return `the queue ${queue.queue_name} of ${holder.title}`;
  return `the queue ${queue.queue_name}${worker ? ` of the Worker ${worker}` : ''}`;
}

/** What moving a subscription costs. */
export const priceOfMoving = (domain: string): string =>
  `That queue then gets no event of ${domain}, also none about email that Sealpost did not send, and Sealpost does not pass those on.`;

/** Says who has a domain's subscription, and how `environment` can get events all the same. */
export function takenSteps(environment: Environment, domain: string, held: Held): string {
  const { deployCommand, title } = environment;
  const taken = `Cloudflare allows one event subscription for ${domain}, and ${describeHolder(held)} has it. So ${title} learns of no bounce from that domain.`;
  const subdomain = `Send from a subdomain, such as ${environment.servesUsers ? 'notify' : title}.${domain}, and run \`${deployCommand}\`. That changes the sender that people see, and adds DNS records.`;
  // Nobody's events are given up for a test.
  if (!environment.servesUsers) return `${taken} ${subdomain}`;
  const remove = `queues subscription delete ${held.queue?.queue_name ?? 'QUEUE_NAME'} --id ${held.subscription.id} --force`;
  return `${taken} Choose one:
- ${subdomain}
- Give the subscription to Sealpost. ${priceOfMoving(domain)} On a terminal, \`${deployCommand}\` offers to move it. Elsewhere, run this and deploy again, but Cloudflare may refuse a new subscription after a deletion:
  ${environment.wrangler(remove)}`;
}
