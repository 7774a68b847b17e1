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
  signing_secret: string;
}

/** Gives the Worker the secret of a webhook to it, which is made unless Resend has one. A key that may only send can do neither. */
export async function connectResend(environment: Environment, secrets: Secrets, workerUrl: string): Promise<void> {
  const [url, endpoint] = [`${environment.variable('PROVIDER_URL')?.trim().replace(/\/+$/, '')}/webhooks`, `${workerUrl}/v1/receipts/resend`];
  for (const key of [secrets.kept.RESEND_API_KEY, secrets.kept.RESEND_ACCOUNT_KEY]) {
    const listed = key ? await ask<{ data: Webhook[] }>(`${url}?limit=100`, key) : undefined;
    if (listed?.status !== 200) continue;
    // A deployment that was stopped may have made it.
    const known = listed.body.data?.find((webhook) => webhook.endpoint === endpoint && webhook.status !== 'disabled');
    const { body } = await (known ? ask<Webhook>(`${url}/${known.id}`, key) : ask<Webhook>(url, key, { endpoint, events: RESEND_EVENTS }));
    if (!body.signing_secret) return;
    secrets.kept.WEBHOOK_SECRETS = body.signing_secret;
    return sayPart('events', `Resend's webhook to ${endpoint} ${known ? 'is there' : 'was made'}`);
  }
}

/** Subscribes to the events of Cloudflare Email Service. Returns what is left for a person, if anything. */
export async function connectCloudflare(environment: Environment, account: Account, from: string): Promise<string | undefined> {
  const [queue, domain, api] = [environment.variable('EVENTS_QUEUE_NAME')?.trim(), domainOf(from), await account.api()];
  const zoneId = await api.zoneOf(domain);
  let sends = zoneId ? await api.sendsFrom(zoneId, domain) : undefined;
  if (sends === false && (await agrees(`Let Cloudflare Email Service send from ${domain}? That adds DNS records, among them a DMARC policy if it has none.`)))
    sends = await account.succeeds(['email', 'sending', 'enable', domain]);
  if (!queue || !(await account.hasEmailSubscription(queue))) {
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
