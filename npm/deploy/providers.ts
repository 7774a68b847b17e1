// Connects the delivery events of Resend and Cloudflare Email Service to the Worker during `deploy`. Where the login or
// API key does not allow that, the user gets instructions instead.
//
// `secrets.upload` goes to the Worker, and `secrets.saved` is saved on this machine for later deployments.
// `secrets.has` is true if the Worker has a secret already, or gets it with this upload.
import { createInterface } from 'node:readline/promises';
import { sayPart } from '../lib/say.mjs';
import type { Environment } from './environment.ts';
import {
  cloudflareSteps,
  dmarcWarning,
  domainOf,
  leavesEventsToProduction,
  resendEndpoint,
  resendSteps,
  sendingStep,
  subscribeArguments,
} from './events.ts';
import { writeDeployedFile } from './secrets.ts';
import type { Deploying } from './steps.ts';
import { trimUrl } from './url.ts';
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

const webhooksApiUrl = (environment: Environment): string =>
  `${trimUrl(environment.variable('PROVIDER_URL'))}/webhooks`;

/**
 * Finds or creates Resend's webhook, and adds its signing secret (WEBHOOK_SECRETS) to the upload. This needs a Resend
 * API key with full access, so the key for sending is tried first, and then the optional RESEND_ACCOUNT_KEY.
 */
export async function connectResend({ environment, secrets, running, url: workerUrl }: Deploying): Promise<void> {
  // With a signing secret, a webhook exists already. If its URL was not saved, as when the user added it by hand,
  // assume the running Worker's URL. `moveResend` compares the saved URL with the new one.
  const previousUrl = trimUrl(running?.vars.PUBLIC_URL);
  if (secrets.has('WEBHOOK_SECRETS')) {
    if (previousUrl) secrets.saved.webhookEndpoint ??= resendEndpoint(previousUrl);
    return;
  }
  const url = webhooksApiUrl(environment);
  const endpoint = resendEndpoint(workerUrl);
  for (const key of [secrets.saved.RESEND_API_KEY, secrets.saved.RESEND_ACCOUNT_KEY]) {
    if (!key) continue;
    const listed = await requestJson<{ data: Webhook[] }>(`${url}?limit=100`, key);
    if (listed.status !== 200) continue;
    // An interrupted deployment may have created the webhook already.
    const existingWebhook = listed.body.data?.find(
      (webhook) => webhook.endpoint === endpoint && webhook.status !== 'disabled',
    );
    const { body } = await (existingWebhook
      ? requestJson<Webhook>(`${url}/${existingWebhook.id}`, key)
      : requestJson<Webhook>(url, key, { endpoint, events: RESEND_EVENTS }));
    // After any failure the secret stays unset, and `moveResend` then returns the manual instructions.
    if (!body.signing_secret) return;
    const missingEvents = existingWebhook ? RESEND_EVENTS.filter((event) => !body.events?.includes(event)) : [];
    if (missingEvents.length > 0) {
      const events = [...(body.events ?? []), ...missingEvents];
      const { status } = await requestJson(`${url}/${existingWebhook?.id}`, key, { events }, 'PATCH');
      if (status !== 200) return;
    }
    // An existing webhook may be another deployment's, if PUBLIC_URL is wrong. Omitting its id keeps us from moving it.
    Object.assign(secrets.saved, {
      WEBHOOK_SECRETS: body.signing_secret,
      webhookId: existingWebhook ? undefined : body.id,
      webhookEndpoint: endpoint,
    });
    secrets.upload.WEBHOOK_SECRETS = body.signing_secret;
    const added = missingEvents.length > 0 ? `, and now also has ${missingEvents.join(', ')}` : '';
    return sayPart('events', `Resend's webhook to ${endpoint} ${existingWebhook ? 'is there' : 'was made'}${added}`);
  }
}

/** Points Resend's webhook at the Worker's new address. Returns instructions if the user has to act. */
export async function moveResend({ environment, secrets, url: workerUrl }: Deploying): Promise<string | undefined> {
  if (!secrets.has('WEBHOOK_SECRETS')) return resendSteps(environment, workerUrl);
  const { webhookId: id, webhookEndpoint: previousUrl, RESEND_API_KEY, RESEND_ACCOUNT_KEY } = secrets.saved;
  const endpoint = resendEndpoint(workerUrl);
  if (!previousUrl || previousUrl === endpoint) return undefined;
  let isMoved = false;
  for (const key of [RESEND_API_KEY, RESEND_ACCOUNT_KEY]) {
    if (id && key)
      isMoved ||=
        (await requestJson(`${webhooksApiUrl(environment)}/${id}`, key, { endpoint }, 'PATCH')).status === 200;
  }
  secrets.saved.webhookEndpoint = endpoint;
  writeDeployedFile(environment, secrets.saved);
  if (!isMoved)
    return `The Worker's address has changed. At https://resend.com/webhooks, its webhook to ${previousUrl} must now lead to\n  ${endpoint}`;
  sayPart('events', `Resend's webhook now leads to ${endpoint}`);
  return undefined;
}

/** Offers to enable sending from a domain. Returns whether it is enabled, or undefined if that cannot be read. */
async function offerToEnableSending(
  { account, api }: Deploying,
  zoneId: string | undefined,
  domain: string,
): Promise<boolean | undefined> {
  let state = zoneId ? await api.sendingDomain(zoneId, domain) : undefined;
  let canSend = state?.sends;
  if (
    canSend === false &&
    (await agrees(`Let Cloudflare Email Service send from ${domain}? ${dmarcWarning(domain)}`))
  ) {
    canSend = await account.succeeds(['email', 'sending', 'enable', domain]);
    state = await api.sendingDomain(zoneId ?? '', domain);
  }
  const previewWarning = `Cloudflare keeps a readable copy of each mail from ${domain} for about seven days, sign-in codes included. Turn off "Email preview" for that domain in its dashboard`;
  if (state?.keepsPreviews) sayPart('warning', previewWarning);
  if (api.fault)
    sayPart('warning', `Cloudflare did not say whether ${domain} may send, or has "Email preview" on (${api.fault})`);
  return canSend;
}

/** Subscribes to the events of Cloudflare Email Service. Returns instructions if the user has to act. */
export async function connectCloudflare(deploying: Deploying): Promise<string | undefined> {
  const { environment, account, api } = deploying;
  const { from } = deploying.settings;
  const queue = environment.eventsQueue;
  const domain = domainOf(from);
  const zoneId = await api.zoneOf(domain);
  const canSend = await offerToEnableSending(deploying, zoneId, domain);
  // This environment gets no events if it has no queue for them, or if production needs those of the same domain.
  if (!queue || leavesEventsToProduction(environment, domain)) return cloudflareSteps(environment, from, zoneId);
  const { jurisdiction } = environment;
  const jurisdictionWarning = `the queue ${queue} holds addresses and subjects, and is not in the jurisdiction ${jurisdiction}. Only a new queue can be: name one in EVENTS_QUEUE_NAME and its consumer, deploy, and move the domain's event subscription to it`;
  if (jurisdiction && (await api.queues([queue]))[0]?.jurisdiction !== jurisdiction)
    sayPart('warning', jurisdictionWarning);
  // A domain can have only one subscription, so production takes it over from any other environment.
  for (const other of environment.isProduction ? environment.others() : []) {
    const otherQueue = other.eventsQueue;
    const id = otherQueue && (await api.emailSubscription(otherQueue, domain));
    if (!id) continue;
    const remove = ['queues', 'subscription', 'delete', otherQueue, '--id', id, '--force'];
    await api.redirect(id, queue);
    // If the redirect did not work, delete the subscription. A new one is created below.
    if ((await api.emailSubscription(otherQueue, domain)) && !(await account.succeeds(remove)))
      return `${other.title} has the events of ${domain}. Run this, and deploy again:\n  ${environment.wrangler(remove.join(' '))}`;
    sayPart('events', `those of ${domain} no longer go to ${other.title}: give it a sender at a subdomain of its own`);
  }
  if (!(await api.emailSubscription(queue, domain))) {
    if (!zoneId || !(await account.succeeds(subscribeArguments(queue, domain, zoneId))))
      return cloudflareSteps(environment, from, zoneId);
    sayPart('events', `those of ${domain} come through ${queue}`);
  }
  return canSend === false ? sendingStep(environment, domain) : undefined;
}

/** Asks a yes-or-no question. Returns false without a terminal. */
export async function agrees(question: string): Promise<boolean> {
  if (!process.stdin.isTTY) return false;
  const lines = createInterface({ input: process.stdin, output: process.stdout });
  const answer = await lines.question(`${question} [y/N] `);
  lines.close();
  return /^\s*y/i.test(answer);
}
