// Connects the providers' events to the Worker, as far as the login and the keys allow.
import { createInterface } from 'node:readline/promises';
import { sayPart } from '../lib/say.mjs';
import type { Account } from './account.ts';
import type { Environment } from './environment.ts';
import { cloudflareSteps, domainOf, EVENTS, sendingStep } from './events.ts';
import type { Secrets } from './secrets.ts';
import { ask } from './worker.ts';

/** The events of Resend that Sealpost reads. */
const RESEND_EVENTS = ['sent', 'delivered', 'delivery_delayed', 'bounced', 'complained', 'failed', 'suppressed', 'opened', 'clicked'].map(
  (kind) => `email.${kind}`,
);

interface Webhook {
  id: string;
  endpoint: string;
  status: string;
  events: string[] | null;
  signing_secret: string;
}

const webhooksOf = (environment: Environment): string => `${environment.variable('PROVIDER_URL')?.trim().replace(/\/+$/, '')}/webhooks`;

export const resendEndpoint = (workerUrl: string): string => `${workerUrl}/v1/receipts/resend`;

/** Gives the Worker the secret of a webhook to it, which is made unless Resend has one. A key that may only send can do neither. */
export async function connectResend(environment: Environment, secrets: Secrets, workerUrl: string): Promise<void> {
  if (secrets.has('WEBHOOK_SECRETS')) return;
  const [url, endpoint] = [webhooksOf(environment), resendEndpoint(workerUrl)];
  for (const key of [secrets.kept.RESEND_API_KEY, secrets.kept.RESEND_ACCOUNT_KEY]) {
    const listed = key ? await ask<{ data: Webhook[] }>(`${url}?limit=100`, key) : undefined;
    if (listed?.status !== 200) continue;
    // A deployment that was stopped may have made it.
    const known = listed.body.data?.find((webhook) => webhook.endpoint === endpoint && webhook.status !== 'disabled');
    const { body } = await (known ? ask<Webhook>(`${url}/${known.id}`, key) : ask<Webhook>(url, key, { endpoint, events: RESEND_EVENTS }));
    if (!body.signing_secret) return;
    const lacking = known ? RESEND_EVENTS.filter((event) => !body.events?.includes(event)) : [];
    if (lacking.length > 0 && (await ask(`${url}/${known?.id}`, key, { events: [...(body.events ?? []), ...lacking] }, 'PATCH')).status !== 200) return;
    // One that was there may be another deployment's, under a mistaken PUBLIC_URL. Without its id it is never moved.
    Object.assign(secrets.kept, { WEBHOOK_SECRETS: body.signing_secret, webhookId: known ? undefined : body.id, webhookEndpoint: endpoint });
    const added = lacking.length > 0 ? `, and now also has ${lacking.join(', ')}` : '';
    return sayPart('events', `Resend's webhook to ${endpoint} ${known ? 'is there' : 'was made'}${added}`);
  }
}

/** Has Resend's webhook follow the Worker to a new address. Returns what is left for a person, if anything. */
export async function moveResend(environment: Environment, secrets: Secrets, workerUrl: string): Promise<string | undefined> {
  const [{ webhookId: id, webhookEndpoint: former, RESEND_API_KEY, RESEND_ACCOUNT_KEY }, endpoint] = [secrets.kept, resendEndpoint(workerUrl)];
  if (!former || former === endpoint) return undefined;
  let isMoved = false;
  for (const key of [RESEND_API_KEY, RESEND_ACCOUNT_KEY]) {
    if (id && key) isMoved ||= (await ask(`${webhooksOf(environment)}/${id}`, key, { endpoint }, 'PATCH')).status === 200;
  }
  secrets.kept.webhookEndpoint = endpoint;
  secrets.save();
  if (!isMoved) return `The Worker's address has changed. At https://resend.com/webhooks, its webhook to ${former} must now lead to\n  ${endpoint}`;
  sayPart('events', `Resend's webhook now leads to ${endpoint}`);
  return undefined;
}

/** Subscribes to the events of Cloudflare Email Service. Returns what is left for a person, if anything. */
export async function connectCloudflare(environment: Environment, account: Account, from: string): Promise<string | undefined> {
  const [queue, domain, api] = [environment.variable('EVENTS_QUEUE_NAME')?.trim(), domainOf(from), await account.api()];
  const zoneId = await api.zoneOf(domain);
  let sends = zoneId ? await api.sendsFrom(zoneId, domain) : undefined;
  if (sends === false && (await agrees(`Let Cloudflare Email Service send from ${domain}? That adds DNS records, among them a DMARC policy if it has none.`)))
    sends = await account.succeeds(['email', 'sending', 'enable', domain]);
  if (!queue || !(await account.hasEmailSubscription(queue, domain))) {
    const source = ['--source', 'email.sending', '--domain', domain, '--zone-id', zoneId ?? '', '--events', EVENTS.join(',')];
    if (!queue || !zoneId || !(await account.succeeds(['queues', 'subscription', 'create', queue, ...source])))
      return cloudflareSteps(environment, from, zoneId);
    sayPart('events', `those of ${domain} come through ${queue}`);
  }
  return sends === false ? sendingStep(environment, domain) : undefined;
}

/** Without a terminal, nobody has agreed. */
async function agrees(question: string): Promise<boolean> {
  if (!process.stdin.isTTY) return false;
  const lines = createInterface({ input: process.stdin, output: process.stdout });
  const answer = await lines.question(`${question} [y/N] `);
  lines.close();
  return /^\s*y/i.test(answer);
}
