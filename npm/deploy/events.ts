// What a person must do so that the Worker, and then the app, hear what became of each mail.
import type { Endpoint, Environment } from './environment.ts';
import { type Kept, keptPath } from './secrets.ts';

/** The events of Cloudflare Email Service. */
const EVENTS = ['delivered', 'deferred', 'bounced', 'rejected', 'failed', 'complained'].map((kind) => `message.${kind}`);

export function resendSteps(environment: Environment, workerUrl: string): string {
  return `At https://resend.com/webhooks add a webhook to
  ${workerUrl}/v1/receipts/resend
with all events that begin with "email.", and run this with the signing secret that it shows:
  WEBHOOK_SECRETS=whsec_… ${environment.command('deploy')}`;
}

export function cloudflareSteps(environment: Environment, from: string): string {
  const domain = from.replace(/.*@|>.*/g, '');
  const queue = environment.variable('EVENTS_QUEUE_NAME');
  if (!queue)
    return `Name a queue for Cloudflare's events in EVENTS_QUEUE_NAME, add a [[${environment.table('queues.consumers')}]] for it, and run \`${environment.command('deploy')}\`.`;
  const config = `--config wrangler.toml${environment.name && ` --env ${environment.name}`}`;
  return `Let ${domain} send, if it does not yet:
  npx wrangler email sending enable ${domain} ${config}
and have its events brought to the Worker. The zone's id stands in Cloudflare's dashboard, on the domain's overview:
  npx wrangler queues subscription create ${queue} --source email.sending --domain ${domain} --zone-id ZONE_ID --events ${EVENTS.join(',')} ${config}`;
}

export function appSteps(environment: Environment, { name, url }: Endpoint, kept: Kept): string {
  const part = name ? `after "${name}:"` : 'without a name';
  const place = kept.APP_WEBHOOK_SECRETS ? `is in ${keptPath(environment)}: in APP_WEBHOOK_SECRETS, the whsec_… ${part}` : 'is with whoever deployed it first';
  return `Events go to ${url ?? 'the service binding APP_WEBHOOK'}. The secret with which that app verifies them ${place}.`;
}
