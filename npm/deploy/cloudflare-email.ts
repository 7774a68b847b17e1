// Sets up Cloudflare Email Service during `deploy`: lets the sender's domain send, and subscribes a queue of the Worker
// to its delivery events. Where the login does not allow that, the user gets instructions instead.
import { sayPart } from '../lib/say.mjs';
import type { Reply } from './api-client.ts';
import {
  cloudflareSteps,
  dmarcWarning,
  domainOf,
  leavesEventsToProduction,
  sendingStep,
  subscribeArguments,
} from './events.ts';
import { agrees } from './prompts.ts';
import type { Deploying } from './steps.ts';

/** Subscribes to the events of Cloudflare Email Service. Returns instructions if the user has to act. */
export async function connectCloudflare(deploying: Deploying): Promise<string | undefined> {
  const { environment, account, api } = deploying;
  const { from } = deploying.settings;
  const queue = environment.eventsQueue;
  const domain = domainOf(from);
  const zone = await api.zoneOf(domain);
  const zoneId = zone.result;
  const isSendingOff = await offerToEnableSending(deploying, zone, domain);
  // A domain can have only one subscription. So this environment gets no events if production sends from the same
  // domain and needs them, or if it has no queue for them. `cloudflareSteps` words the instructions for the user.
  if (!queue || leavesEventsToProduction(environment, domain)) return cloudflareSteps(environment, from, zoneId);
  await warnOfJurisdiction(deploying, queue);
  const takeoverSteps = environment.isProduction && (await takeOverSubscription(deploying, queue, domain));
  if (takeoverSteps) return takeoverSteps;
  const { result: subscription } = await api.emailSubscription(queue, domain);
  if (!subscription) {
    if (!zoneId || !(await account.succeeds(subscribeArguments(queue, domain, zoneId))))
      return cloudflareSteps(environment, from, zoneId);
    sayPart('events', `those of ${domain} come through ${queue}`);
  }
  return isSendingOff ? sendingStep(environment, domain) : undefined;
}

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
      `Cloudflare keeps a readable copy of each mail from ${domain} for about seven days, sign-in codes included. Turn off "Email preview" for that domain in its dashboard`,
    );
  if (setup.fault)
    sayPart(
      'warning',
      `Cloudflare did not say whether ${domain} may send, or has "Email preview" on (${setup.fault.why})`,
    );
  return isOff;
}

async function warnOfJurisdiction({ environment: { jurisdiction }, api }: Deploying, queue: string): Promise<void> {
  if (jurisdiction && (await api.queues([queue]))[0]?.jurisdiction !== jurisdiction)
    sayPart(
      'warning',
      `the queue ${queue} holds addresses and subjects, and is not in the jurisdiction ${jurisdiction}. Only a new queue can be: name one in EVENTS_QUEUE_NAME and its consumer, deploy, and move the domain's event subscription to it`,
    );
}

/**
 * A domain can have only one subscription, so production takes it over from any other environment. Returns
 * instructions if the user has to act.
 */
async function takeOverSubscription(
  { environment, account, api }: Deploying,
  queue: string,
  domain: string,
): Promise<string | undefined> {
  for (const other of environment.others()) {
    const otherQueue = other.eventsQueue;
    const id = otherQueue && (await api.emailSubscription(otherQueue, domain)).result;
    if (!id) continue;
    const remove = ['queues', 'subscription', 'delete', otherQueue, '--id', id, '--force'];
    // Moving the subscription is tried first, because Cloudflare may refuse a new one even after a deletion.
    await api.redirect(id, queue);
    // If the redirect did not work, delete the subscription. The caller creates a new one.
    if ((await api.emailSubscription(otherQueue, domain)).result && !(await account.succeeds(remove)))
      return `${other.title} has the events of ${domain}. Run this, and deploy again:\n  ${environment.wrangler(remove.join(' '))}`;
    sayPart('events', `those of ${domain} no longer go to ${other.title}: give it a sender at a subdomain of its own`);
  }
  return undefined;
}
