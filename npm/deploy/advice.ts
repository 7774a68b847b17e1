// What to do about a mail of `sealpost check` that does not get on. The Worker explains; this adds the commands for one environment.
import { join, relative } from 'node:path';
import { root } from '../lib/paths.mjs';
import type { Environment } from './environment.ts';
import { cloudflareSteps, resendSteps } from './events.ts';
import { howToAllow } from './recipients.ts';
import { keptPath } from './secrets.ts';
import { ask } from './worker.ts';

export interface Deployment {
  environment: Environment;
  url: string;
  operatorToken: string;
  /** Who sends the mail, and as whom. */
  provider: string;
  from: string;
  /** What `/health` said. */
  troubles: string[];
}

/** What is read of `GET /v1/intents/{id}`. */
export interface Mail {
  id: string;
  status: string;
  cause: string;
  claimCount: number;
  lastError?: string | null;
  providerMessageId?: string | null;
  delivery?: string | null;
}

interface Cause {
  title: string;
  text: string;
  pausedFor: string | null;
  pauseReason: string | null;
}

const MOVING = ['pending', 'enqueued', 'processing', 'retry'];

/** What the provider may say of a mail that can still arrive. */
const ON_ITS_WAY = ['scheduled', 'sent', 'delayed'];

/** Whether waiting longer would change nothing. */
export function isFinal({ troubles }: Deployment, mail: Mail): boolean {
  if (mail.status !== 'sent') return !MOVING.includes(mail.status) || mail.cause === 'paused';
  return mail.delivery ? !ON_ITS_WAY.includes(mail.delivery) : troubles.some((trouble) => trouble.startsWith('receipt_'));
}

export async function advice(deployment: Deployment, mail: Mail): Promise<string> {
  const { environment, url, operatorToken, provider } = deployment;
  const log = `\`npx wrangler tail --config wrangler.toml --env="${environment.name}"\``;
  const queue = environment.variable('QUEUE_NAME');
  if (mail.status === 'pending')
    return `The queue ${queue} did not take the mail. See in Cloudflare's dashboard whether it is there and has operations left; ${log} shows the Worker's log.`;
  if (mail.status === 'enqueued')
    return `No consumer took the mail from ${queue}. See in Cloudflare's dashboard whether that queue is paused or lacks its consumer; ${log} shows the Worker's log.`;
  if (mail.status === 'sent' && !mail.delivery) {
    const steps = provider === 'resend' ? resendSteps(environment, url) : cloudflareSteps(environment, deployment.from);
    return `The mail went out, but no event came, so nobody would learn of a bounce. ${steps}`;
  }
  if (mail.status === 'sent' && ON_ITS_WAY.includes(mail.delivery ?? ''))
    return `The provider's last word is "${mail.delivery}". Give it more time with --wait, or take another mailbox with --to.`;
  if (mail.cause === 'recipient_not_allowed')
    return `The mail was not sent, because ALLOWED_RECIPIENTS of ${environment.title} does not name its recipient (recipient_not_allowed). ${howToAllow(environment)} --to sends the check to another address.`;

  const explained = await ask<{ text: string; pausedFor: string | null }>(`${url}/v1/explain/${mail.id}`, operatorToken);
  const { text = '', pausedFor } = explained.body;
  if (pausedFor) return pauseAdvice(deployment, pausedFor);
  const states = relative(process.cwd(), join(root, 'docs', 'states.md'));
  const other = ['sent', 'failed', 'suppressed'].includes(mail.status) ? ' --to sends the check to another address.' : '';
  return `The mail is ${mail.delivery ?? mail.status} (${mail.lastError ?? mail.cause}; ${states} explains the codes). ${text}${other}`;
}

/** What to do about an endpoint that has not accepted an event, by the timeline's sentence. */
export function endpointAdvice(environment: Environment, refusal: string): string {
  if (/http_40[013]|secret_missing/.test(refusal)) return `The app must verify events with its secret: APP_WEBHOOK_SECRETS in ${keptPath(environment)}.`;
  const zone =
    'If the app is a Worker of the same zone, wrangler.toml needs compatibility_flags = ["global_fetch_strictly_public"], or a service binding APP_WEBHOOK.';
  const hasFlag = environment.config.compatibility_flags?.includes('global_fetch_strictly_public');
  return `Check APP_WEBHOOK_URL, and that the app is deployed.${hasFlag ? '' : ` ${zone}`}`;
}

async function pauseAdvice({ environment, url, operatorToken, provider }: Deployment, scope: string): Promise<string> {
  const { items = [] } = (await ask<{ items: Cause[] }>(`${url}/v1/causes`, operatorToken)).body;
  const cause = items.find(({ pausedFor }) => pausedFor === scope);
  const isKey = provider === 'resend' && /api_key|unauthorized/.test(cause?.pauseReason ?? '');
  const commands = [
    ...(isKey ? [`RESEND_API_KEY=re_… ${environment.command('deploy')}`] : []),
    `npx sealpost lift-pause '${scope}' --env ${environment.title}`,
  ];
  return `${cause ? `${cause.title}. ${cause.text}` : 'Sending is paused.'}\n${commands.map((command) => `  ${command}`).join('\n')}`;
}
