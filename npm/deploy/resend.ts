// Connects Resend's delivery events to the Worker during `deploy`, through a webhook. Where the API key does not allow
// that, the user gets instructions instead.
//
// `secrets.upload` goes to the Worker, and `secrets.nextFile` is saved on this machine for later deployments.
// `secrets.has` is true if the Worker has a secret already, or gets it with this upload.
import { sayPart } from '../lib/say.mjs';
import type { Environment } from './environment.ts';
import { resendEndpoint, resendSteps } from './events.ts';
import type { SecretPlan } from './secret-plan.ts';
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
    if (previousUrl) secrets.nextFile.webhookEndpoint ??= resendEndpoint(previousUrl);
    return;
  }
  const url = webhooksApiUrl(environment);
  const endpoint = resendEndpoint(workerUrl);
  for (const key of [secrets.nextFile.RESEND_API_KEY, secrets.nextFile.RESEND_ACCOUNT_KEY]) {
    if (!key) continue;
    const listed = await requestJson<{ data: Webhook[] }>(`${url}?limit=100`, key);
    if (listed.status !== 200) continue;
    // An interrupted deployment may have created the webhook already.
    const existingWebhook = listed.body.data?.find(
      (webhook) => webhook.endpoint === endpoint && webhook.status !== 'disabled',
    );
    return setUpWebhook(secrets, { url, key }, endpoint, existingWebhook);
  }
}

/**
 * Creates the webhook, or adds the events that an existing one lacks, and takes its signing secret. After any failure
 * the secret stays unset, and `moveResend` then returns the manual instructions.
 */
async function setUpWebhook(
  secrets: SecretPlan,
  { url, key }: { url: string; key: string },
  endpoint: string,
  existingWebhook?: Webhook,
): Promise<void> {
  const { body } = await (existingWebhook
    ? requestJson<Webhook>(`${url}/${existingWebhook.id}`, key)
    : requestJson<Webhook>(url, key, { endpoint, events: RESEND_EVENTS }));
  if (!body.signing_secret) return;
  const missingEvents = existingWebhook ? RESEND_EVENTS.filter((event) => !body.events?.includes(event)) : [];
  if (missingEvents.length > 0) {
    const events = [...(body.events ?? []), ...missingEvents];
    const { status } = await requestJson(`${url}/${existingWebhook?.id}`, key, { events }, 'PATCH');
    if (status !== 200) return;
  }
  // An existing webhook may be another deployment's, if PUBLIC_URL is wrong. Omitting its id keeps us from moving it.
  Object.assign(secrets.nextFile, {
    WEBHOOK_SECRETS: body.signing_secret,
    webhookId: existingWebhook ? undefined : body.id,
    webhookEndpoint: endpoint,
  });
  secrets.upload.WEBHOOK_SECRETS = body.signing_secret;
  const added = missingEvents.length > 0 ? `, and now also has ${missingEvents.join(', ')}` : '';
  sayPart('events', `Resend's webhook to ${endpoint} ${existingWebhook ? 'is there' : 'was made'}${added}`);
}

/** Points Resend's webhook at the Worker's new address. Returns instructions if the user must move or create it. */
export async function moveResend({ environment, secrets, url: workerUrl }: Deploying): Promise<string | undefined> {
  if (!secrets.has('WEBHOOK_SECRETS')) return resendSteps(environment, workerUrl);
  const { webhookId: id, webhookEndpoint: previousEndpoint, RESEND_API_KEY, RESEND_ACCOUNT_KEY } = secrets.nextFile;
  const endpoint = resendEndpoint(workerUrl);
  if (!previousEndpoint || previousEndpoint === endpoint) return undefined;
  let isMoved = false;
  for (const key of [RESEND_API_KEY, RESEND_ACCOUNT_KEY]) {
    if (id && key)
      isMoved ||=
        (await requestJson(`${webhooksApiUrl(environment)}/${id}`, key, { endpoint }, 'PATCH')).status === 200;
  }
  secrets.nextFile.webhookEndpoint = endpoint;
  writeDeployedFile(environment, secrets.nextFile);
  if (!isMoved)
    return `The Worker's address has changed. At https://resend.com/webhooks, its webhook to ${previousEndpoint} must now lead to\n  ${endpoint}`;
  sayPart('events', `Resend's webhook now leads to ${endpoint}`);
  return undefined;
}
