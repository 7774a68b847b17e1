// Asks Cloudflare why its Email Service has sent no event about the mail of `sealpost check`.
import { Failure } from '../lib/say.mjs';
import { Account } from './account.ts';
import type { Deployment } from './advice.ts';
import { throwUnreadable } from './api-client.ts';
import { addressIn } from './check-recipient.ts';
import { loadEnvFiles } from './env-files.ts';
import type { Environment } from './environment.ts';
import { cloudflareSteps, domainOf, leavesEventsToProduction } from './events.ts';

export interface MissingEvent {
  /** True if the setup is correct, and Cloudflare may simply send no event for this recipient. */
  isExpected: boolean;
  advice: string;
}

const VERIFIED_ADDRESS_ADVICE =
  "Cloudflare may send no event for a verified destination address of your account, and the free plan allows no others. Look into the recipient's mailbox, and try the events with --to and another address.";

/**
 * There are two likely causes: our queue is not subscribed to the events of the sender's domain, or the recipient is a
 * *verified destination address* of the Cloudflare account, for which there may be no events. Telling them apart needs
 * a login at Cloudflare, which is optional for `check`. Without one, the advice names both.
 */
export async function explainMissingEvent({ environment, from }: Deployment, recipient: string): Promise<MissingEvent> {
  const queue = environment.eventsQueue;
  const domain = domainOf(from);
  const unconnected = { isExpected: false, advice: cloudflareSteps(environment, from) };
  // A domain can have only one subscription, so this environment has none if production needs the same domain's events.
  if (!queue || leavesEventsToProduction(environment, domain)) return unconnected;
  try {
    loadEnvFiles(environment.name);
    const api = await new Account(environment, { isDeploying: false }).api();
    const { result: subscription, fault } = await api.emailSubscription(queue, domain);
    if (fault) throwUnreadable('its subscriptions', fault);
    if (!subscription) return unconnected;
    if (await api.isVerifiedDestination(addressIn(recipient)))
      return { isExpected: true, advice: VERIFIED_ADDRESS_ADVICE };
    const advice = `The events of ${domain} are subscribed. See in Cloudflare's dashboard whether that subscription or the queue ${queue} is paused, or give the mail more time with --wait.`;
    return { isExpected: false, advice };
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    return { isExpected: false, advice: adviceForBothCauses(environment, error) };
  }
}

/** The advice when Cloudflare could not be asked. */
function adviceForBothCauses(environment: Environment, error: Failure): string {
  const loginHint = `With a login that may read Queues and Email Routing Addresses, the check tells the two apart. ${error.message.split('\n')[0]}`;
  return `${VERIFIED_ADDRESS_ADVICE} If none comes then either, \`${environment.deployCommand}\` connects them.\n${loginHint}`;
}
