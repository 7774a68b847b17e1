// Reads the webhooks of an account at Resend, and words what the user has to do about them, for `deploy` and `check`.
// Resend's free plan allows one webhook, so in an account that is in use, somebody else may have it.
import { withVariables } from '../lib/shell.mjs';
import type { DeployedFile } from './deployed-file.ts';
import type { Environment } from './environment.ts';
import { trimUrl } from './url.ts';
import { requestJson } from './worker.ts';

/** The events of Resend that Sealpost reads. */
export const RESEND_EVENTS = [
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

export interface Webhook {
  id: string;
  endpoint: string;
  status: string;
  events: string[] | null;
  signing_secret: string;
}

/** An account's webhooks, and the key that may manage them. */
export interface Listing {
  key: string;
  webhooks: Webhook[];
}

export const resendEndpoint = (workerUrl: string): string => `${workerUrl}/v1/receipts/resend`;

export const webhooksApiUrl = (environment: Environment): string =>
  `${trimUrl(environment.variable('PROVIDER_URL'))}/webhooks`;

/** This needs a key with full access, so the key for sending is tried first, and then the optional RESEND_ACCOUNT_KEY. */
export async function listWebhooks(environment: Environment, file: DeployedFile): Promise<Listing | undefined> {
  for (const key of [file.RESEND_API_KEY, file.RESEND_ACCOUNT_KEY]) {
    if (!key) continue;
    const { status, body } = await requestJson<{ data: Webhook[] }>(`${webhooksApiUrl(environment)}?limit=100`, key);
    if (status === 200) return { key, webhooks: body.data ?? [] };
  }
  return undefined;
}

/** The webhook that leads to an endpoint. One that is enabled goes first. */
export function webhookTo(endpoint: string, webhooks: Webhook[]): Webhook | undefined {
  const matching = webhooks.filter((webhook) => webhook.endpoint === endpoint);
  return matching.find(({ status }) => status !== 'disabled') ?? matching[0];
}

export const missingEventsOf = ({ events }: Partial<Webhook>): string[] =>
  RESEND_EVENTS.filter((event) => !events?.includes(event));

/** The other environment of this project to which a webhook leads, if any. */
export const holderOf = (environment: Environment, { endpoint }: Webhook): Environment | undefined =>
  environment.others().find((other) => resendEndpoint(trimUrl(other.variable('PUBLIC_URL')) ?? '') === endpoint);

function describe(environment: Environment, webhook: Webhook): string {
  // The login and the query of an address may be its secret.
  const url = URL.parse(webhook.endpoint);
  const address = url ? url.origin + url.pathname : `the id ${webhook.id}`;
  const holder = holderOf(environment, webhook);
  return `${address}${holder ? ` (${holder.title}'s)` : ''}${webhook.status === 'disabled' ? ' (disabled)' : ''}`;
}

/** The instructions for connecting the events by hand. */
function addByHand(environment: Environment, workerUrl: string): string {
  return `At https://resend.com/webhooks add a webhook to
  ${resendEndpoint(workerUrl)}
with all events that begin with "email.", and run this with the signing secret that it shows:
  ${withVariables({ WEBHOOK_SECRETS: 'whsec_…' }, environment.deployCommand)}`;
}

/** For a user whose key does not show whether the account has room for a webhook. */
export function resendSteps(environment: Environment, workerUrl: string): string {
  const advice = environment.servesUsers
    ? 'If that is taken, see "If the webhook is taken" in docs/resend.md.'
    : `Leave that to production, and give ${environment.title} an account of its own.`;
  return `${addByHand(environment, workerUrl)}\nResend's free plan allows one webhook. ${advice}`;
}

/** The way to a webhook without a larger plan. Nobody's events are given up for a test, and a production's never. */
function otherWay(environment: Environment, workerUrl: string, webhooks: Webhook[]): string {
  const ownAccount = `Give ${environment.title} the key of another account at Resend, which needs a domain of its own, such as a subdomain.`;
  if (!environment.servesUsers) return ownAccount;
  const ofTests = webhooks.map((each) => holderOf(environment, each)).find((holder) => holder?.servesUsers === false);
  if (ofTests)
    return `Run \`${environment.deployCommand}\`, which replaces the webhook of ${ofTests.title}. That then gets no events.`;
  // wrangler.toml may lack the address of a production, so any Sealpost may be one.
  const isFree = (each: Webhook): boolean =>
    !holderOf(environment, each) && (environment.isProduction || !each.endpoint.endsWith(resendEndpoint('')));
  const free = webhooks.find(isFree);
  if (!free) return ownAccount;
  const which = webhooks.length === 1 ? "that webhook's address" : `the address ${describe(environment, free)}`;
  return `At https://resend.com/webhooks, change ${which} to ${resendEndpoint(workerUrl)}. Its present receiver then gets no events from Resend. Sealpost can pass them on, if you set that up first: see "Events" in docs/from-resend.md.`;
}

/**
 * Names the account's `webhooks`, none of which leads to the Worker, and the ways to get one, each with its price.
 * `connect` says what follows once there is room.
 */
export function takenSteps(environment: Environment, workerUrl: string, webhooks: Webhook[], connect: string): string {
  return `Its free plan allows one webhook, and this account has ${webhooks.length === 1 ? 'one' : webhooks.length}, to ${webhooks.map((each) => describe(environment, each)).join(' and ')}. Unless your plan has room for another, choose one:
- Change to a larger plan at Resend. Pro costs $20 a month.
- ${otherWay(environment, workerUrl, webhooks)}
${connect}`;
}

/** Returns advice for a mail of `sealpost check` without an event. */
export async function explainWebhook(environment: Environment, workerUrl: string, file: DeployedFile): Promise<string> {
  const { webhooks = [] } = (await listWebhooks(environment, file)) ?? {};
  if (webhooks.length === 0) return resendSteps(environment, workerUrl);
  const endpoint = resendEndpoint(workerUrl);
  const ours = webhookTo(endpoint, webhooks);
  const passSecret = `run this with the signing secret that https://resend.com/webhooks shows for it:\n  ${withVariables({ WEBHOOK_SECRETS: 'whsec_…' }, environment.deployCommand)}`;
  if (!ours) {
    const connect = `Once a webhook with all events that begin with "email." leads to ${endpoint}, ${passSecret}`;
    return `Resend has no webhook to this Worker. ${takenSteps(environment, workerUrl, webhooks, connect)}`;
  }
  if (ours.status === 'disabled')
    return `Resend's webhook to ${endpoint} is disabled. Enable it at https://resend.com/webhooks.`;
  const missing = missingEventsOf(ours);
  if (ours.events && missing.includes('email.delivered'))
    return `Resend's webhook to ${endpoint} lacks ${missing.join(', ')}. Add them at https://resend.com/webhooks.`;
  return `Resend has a webhook to ${endpoint}. In case the Worker lacks its secret, ${passSecret}`;
}
