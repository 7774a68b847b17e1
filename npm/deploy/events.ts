// What a person must do so that the Worker, and then the app, hear what became of each mail.
import type { Endpoint, Environment } from './environment.ts';
import { type Kept, keptPath } from './secrets.ts';

/** The events of Cloudflare Email Service. */
export const EVENTS = ['delivered', 'deferred', 'bounced', 'rejected', 'failed', 'complained'].map((kind) => `message.${kind}`);

export function resendSteps(environment: Environment, workerUrl: string): string {
  return `At https://resend.com/webhooks add a webhook to
  ${workerUrl}/v1/receipts/resend
with all events that begin with "email.", and run this with the signing secret that it shows:
  WEBHOOK_SECRETS=whsec_… ${environment.command('deploy')}`;
}

export function domainOf(from: string): string {
  return from.replace(/.*@|>.*/g, '').toLowerCase();
}

function configOf({ name }: Environment): string {
  return `--config wrangler.toml${name && ` --env ${name}`}`;
}

export function sendingStep(environment: Environment, domain: string): string {
  return `Let ${domain} send, if it does not yet. This adds DNS records:
  npx wrangler email sending enable ${domain} ${configOf(environment)}`;
}

export function cloudflareSteps(environment: Environment, from: string, zoneId?: string): string {
  const domain = domainOf(from);
  const queue = environment.variable('EVENTS_QUEUE_NAME');
  if (!queue)
    return `Name a queue for Cloudflare's events in EVENTS_QUEUE_NAME, add a [[${environment.table('queues.consumers')}]] for it, and run \`${environment.command('deploy')}\`.`;
  return `${sendingStep(environment, domain)}
and have its events brought to the Worker${zoneId ? '' : ". The zone's id stands in Cloudflare's dashboard, on the domain's overview"}:
  npx wrangler queues subscription create ${queue} --source email.sending --domain ${domain} --zone-id ${zoneId ?? 'ZONE_ID'} --events ${EVENTS.join(',')} ${configOf(environment)}`;
}

export function appSteps(environment: Environment, { name, url }: Endpoint, kept: Kept): string {
  const part = name ? `after "${name}:"` : 'without a name';
  const place = kept.APP_WEBHOOK_SECRETS ? `is in ${keptPath(environment)}: in APP_WEBHOOK_SECRETS, the whsec_… ${part}` : 'is with whoever deployed it first';
  return `Events go to ${url ?? 'the service binding APP_WEBHOOK'}. The secret with which that app verifies them ${place}.`;
}
