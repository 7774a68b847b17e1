// The instructions that `deploy` and `check` print for connecting delivery events by hand: from the provider to the
// Worker, and from the Worker to the app.
import { withVariables } from '../lib/shell.mjs';
import type { Endpoint } from '../lib/webhook.mjs';
import type { Environment } from './environment.ts';
import { deployedFilePath } from './secrets.ts';

/** The events of Cloudflare Email Service. */
const EVENTS = ['delivered', 'deferred', 'bounced', 'rejected', 'failed', 'complained'].map(
  (kind) => `message.${kind}`,
);

/** The arguments with which wrangler subscribes a queue to those events. */
export function subscribeArguments(queue: string, domain: string, zoneId: string): string[] {
  const source = ['--source', 'email.sending', '--domain', domain, '--zone-id', zoneId];
  return ['queues', 'subscription', 'create', queue, ...source, '--events', EVENTS.join(',')];
}

export const resendEndpoint = (workerUrl: string): string => `${workerUrl}/v1/receipts/resend`;

export function resendSteps(environment: Environment, workerUrl: string): string {
  return `At https://resend.com/webhooks add a webhook to
  ${resendEndpoint(workerUrl)}
with all events that begin with "email.", and run this with the signing secret that it shows:
  ${withVariables({ WEBHOOK_SECRETS: 'whsec_…' }, environment.deployCommand)}`;
}

/** Returns `example.org` for `Ada <ada@example.org>`. */
export function domainOf(from: string): string {
  return from
    .replace(/.*@|>.*/g, '')
    .trim()
    .toLowerCase();
}

/**
 * Whether production uses this domain's events. A domain has only one subscription, so `environment` then gets none.
 */
export function leavesEventsToProduction(environment: Environment, domain: string): boolean {
  const needsEvents = (other: Environment): boolean =>
    Boolean(other.variable('EVENTS_QUEUE_NAME')) && domainOf(other.variable('MAIL_FROM') ?? '') === domain;
  return environment.others().some((other) => other.isProduction && needsEvents(other));
}

/** The warning that follows an instruction to enable sending for `domain` at Cloudflare. */
export function dmarcWarning(domain: string): string {
  return `That adds DNS records, and can add the DMARC policy p=reject. Recipients then refuse all other mail from ${domain} and its subdomains that passes neither SPF nor DKIM, such as your company's own. To be safe, put MAIL_FROM at a subdomain that sends nothing else.`;
}

export function sendingStep(environment: Environment, domain: string): string {
  return `Let ${domain} send, if it does not yet. ${dmarcWarning(domain)}
  ${environment.wrangler(`email sending enable ${domain}`)}`;
}

/** The steps for Cloudflare Email Service. "The top level" is the unnamed environment of wrangler.toml. */
export function cloudflareSteps(environment: Environment, from: string, zoneId?: string): string {
  const domain = domainOf(from);
  const queue = environment.variable('EVENTS_QUEUE_NAME');
  if (leavesEventsToProduction(environment, domain))
    return `The events of ${domain} are production's, so ${environment.name || 'the top level'} gets none. To have its own, give it a MAIL_FROM at a subdomain, such as ${environment.name || 'test'}.${domain}, and run \`${environment.deployCommand}\`.`;
  if (!queue)
    return `Name a queue for Cloudflare's events in EVENTS_QUEUE_NAME, add a [[${environment.table('queues.consumers')}]] for it, and run \`${environment.deployCommand}\`.`;
  return `${sendingStep(environment, domain)}
Have its events brought to the Worker${zoneId ? '' : ". The zone's id stands in Cloudflare's dashboard, on the domain's overview"}:
  ${environment.wrangler(subscribeArguments(queue, domain, zoneId ?? 'ZONE_ID').join(' '))}`;
}

/** Describes where an app's events go, and where its signing secret is. `hasSecret` is true if this machine has it. */
export function appSteps(environment: Environment, { name, url }: Endpoint, hasSecret: boolean): string {
  const part = name ? `after "${name}:"` : 'without a name';
  const place = hasSecret
    ? `is in ${deployedFilePath(environment)}: in APP_WEBHOOK_SECRETS, the whsec_… ${part}`
    : 'is with whoever added that endpoint';
  return `Events go to ${url ?? 'the service binding APP_WEBHOOK'}. The secret with which that app verifies them ${place}.`;
}
