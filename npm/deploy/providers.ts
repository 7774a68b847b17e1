// Connects the providers' events to the Worker, as far as the login and the keys allow.
import { createInterface } from 'node:readline/promises';
import { sayPart } from '../lib/say.mjs';
import type { Account } from './account.ts';
import type { Environment } from './environment.ts';
import {
  cloudflareSteps,
  dmarcWarning,
  domainOf,
  EVENTS,
  leavesEventsToProduction,
  resendSteps,
  sendingStep,
} from './events.ts';
import { writeDeployedFile } from './secrets.ts';
import type { Deploying } from './steps.ts';
import { requestJson } from './worker.ts';

/** The events of Resend that Sealpost reads. */
const RESEND_EVENTS = [
  'sent',
  'delivered',
  'delivery_delayed',
  'bounced',
  'complained',
  'failed',
  'suppressed',
  'opened',
  'clicked',
].map((kind) => `email.${kind}`);

interface Webhook {
  id: string;
  endpoint: string;
  status: string;
  events: string[] | null;
  signing_secret: string;
}

const webhooksOf = (environment: Environment): string =>
  `${environment.variable('PROVIDER_URL')?.trim().replace(/\/+$/, '')}/webhooks`;

const resendEndpoint = (workerUrl: string): string => `${workerUrl}/v1/receipts/resend`;

/** Gives the Worker the secret of a webhook to it, which is made unless Resend has one. A key that may only send can do neither. */
export async function connectResend({ environment, secrets, running, url: workerUrl }: Deploying): Promise<void> {
  // A webhook that a person has added leads to the address of that time.
  const former = running?.vars.PUBLIC_URL?.replace(/\/+$/, '');
  if (former && secrets.has('WEBHOOK_SECRETS')) secrets.kept.webhookEndpoint ??= resendEndpoint(former);
  if (secrets.has('WEBHOOK_SECRETS')) return;
  const [url, endpoint] = [webhooksOf(environment), resendEndpoint(workerUrl)];
  for (const key of [secrets.kept.RESEND_API_KEY, secrets.kept.RESEND_ACCOUNT_KEY]) {
    const listed = key ? await requestJson<{ data: Webhook[] }>(`${url}?limit=100`, key) : undefined;
    if (listed?.status !== 200) continue;
    // A deployment that was stopped may have made it.
    const known = listed.body.data?.find((webhook) => webhook.endpoint === endpoint && webhook.status !== 'disabled');
    const { body } = await (known
      ? requestJson<Webhook>(`${url}/${known.id}`, key)
      : requestJson<Webhook>(url, key, { endpoint, events: RESEND_EVENTS }));
    if (!body.signing_secret) return;
    const lacking = known ? RESEND_EVENTS.filter((event) => !body.events?.includes(event)) : [];
    if (
      lacking.length > 0 &&
      (await requestJson(`${url}/${known?.id}`, key, { events: [...(body.events ?? []), ...lacking] }, 'PATCH'))
        .status !== 200
    )
      return;
    // One that was there may be another deployment's, under a mistaken PUBLIC_URL. Without its id it is never moved.
    Object.assign(secrets.kept, {
      WEBHOOK_SECRETS: body.signing_secret,
      webhookId: known ? undefined : body.id,
      webhookEndpoint: endpoint,
    });
    secrets.upload.WEBHOOK_SECRETS = body.signing_secret;
    const added = lacking.length > 0 ? `, and now also has ${lacking.join(', ')}` : '';
    return sayPart('events', `Resend's webhook to ${endpoint} ${known ? 'is there' : 'was made'}${added}`);
  }
}

/** Has Resend's webhook follow the Worker to a new address. Returns what is left for a person, if anything. */
export async function moveResend({ environment, secrets, url: workerUrl }: Deploying): Promise<string | undefined> {
  if (!secrets.has('WEBHOOK_SECRETS')) return resendSteps(environment, workerUrl);
  const [{ webhookId: id, webhookEndpoint: former, RESEND_API_KEY, RESEND_ACCOUNT_KEY }, endpoint] = [
    secrets.kept,
    resendEndpoint(workerUrl),
  ];
  if (!former || former === endpoint) return undefined;
  let isMoved = false;
  for (const key of [RESEND_API_KEY, RESEND_ACCOUNT_KEY]) {
    if (id && key)
      isMoved ||= (await requestJson(`${webhooksOf(environment)}/${id}`, key, { endpoint }, 'PATCH')).status === 200;
  }
  secrets.kept.webhookEndpoint = endpoint;
  writeDeployedFile(environment, secrets.kept);
  if (!isMoved)
    return `The Worker's address has changed. At https://resend.com/webhooks, its webhook to ${former} must now lead to\n  ${endpoint}`;
  sayPart('events', `Resend's webhook now leads to ${endpoint}`);
  return undefined;
}

/** Lets a domain send if a person agrees, and warns of its previews. Returns whether it sends, if Cloudflare tells. */
async function onboard(account: Account, zoneId: string | undefined, domain: string): Promise<boolean | undefined> {
  const api = await account.api();
  let state = zoneId ? await api.sendingDomain(zoneId, domain) : undefined;
  let sends = state?.sends;
  if (sends === false && (await agrees(`Let Cloudflare Email Service send from ${domain}? ${dmarcWarning(domain)}`))) {
    sends = await account.succeeds(['email', 'sending', 'enable', domain]);
    state = await api.sendingDomain(zoneId ?? '', domain);
  }
  const previews = `Cloudflare keeps a readable copy of each mail from ${domain} for about seven days, sign-in codes included. Turn off "Email preview" for that domain in its dashboard`;
  if (state?.keepsPreviews) sayPart('warning', previews);
  if (api.fault)
    sayPart('warning', `Cloudflare did not say whether ${domain} may send, or has "Email preview" on (${api.fault})`);
  return sends;
}

/** Subscribes to the events of Cloudflare Email Service. Returns what is left for a person, if anything. */
export async function connectCloudflare({
  environment,
  account,
  settings: { from },
}: Deploying): Promise<string | undefined> {
  const [queue, domain, api] = [environment.variable('EVENTS_QUEUE_NAME')?.trim(), domainOf(from), await account.api()];
  const zoneId = await api.zoneOf(domain);
  const sends = await onboard(account, zoneId, domain);
  if (!queue || leavesEventsToProduction(environment, domain)) return cloudflareSteps(environment, from, zoneId);
  const { jurisdiction } = environment;
  const outside = `the queue ${queue} holds addresses and subjects, and is not in the jurisdiction ${jurisdiction}. Only a new queue can be: name one in EVENTS_QUEUE_NAME and its consumer, deploy, and move the domain's event subscription to it`;
  if (jurisdiction && (await api.queues([queue]))[0]?.jurisdiction !== jurisdiction) sayPart('warning', outside);
  // A domain can have only one subscription.
  for (const other of environment.isProduction ? environment.others() : []) {
    const theirs = other.variable('EVENTS_QUEUE_NAME')?.trim();
    const id = theirs && (await api.emailSubscription(theirs, domain));
    if (!id) continue;
    const remove = ['queues', 'subscription', 'delete', theirs, '--id', id, '--force'];
    await api.redirect(id, queue);
    if ((await api.emailSubscription(theirs, domain)) && !(await account.succeeds(remove)))
      return `${other.title} has the events of ${domain}. Run this, and deploy again:\n  ${environment.wrangler(remove.join(' '))}`;
    sayPart('events', `those of ${domain} no longer go to ${other.title}: give it a sender at a subdomain of its own`);
  }
  if (!(await api.emailSubscription(queue, domain))) {
    const source = [
      '--source',
      'email.sending',
      '--domain',
      domain,
      '--zone-id',
      zoneId ?? '',
      '--events',
      EVENTS.join(','),
    ];
    if (!zoneId || !(await account.succeeds(['queues', 'subscription', 'create', queue, ...source])))
      return cloudflareSteps(environment, from, zoneId);
    sayPart('events', `those of ${domain} come through ${queue}`);
  }
  return sends === false ? sendingStep(environment, domain) : undefined;
}

/** Without a terminal, nobody has agreed. */
export async function agrees(question: string): Promise<boolean> {
  if (!process.stdin.isTTY) return false;
  const lines = createInterface({ input: process.stdin, output: process.stdout });
  const answer = await lines.question(`${question} [y/N] `);
  lines.close();
  return /^\s*y/i.test(answer);
}
