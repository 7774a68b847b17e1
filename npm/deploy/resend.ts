// Connects Resend's delivery events to the Worker during `deploy`, through a webhook. Where the API key does not allow
// that, the user gets instructions instead. `connectResend` runs before the Worker is uploaded, and `moveResend` after.
// `resendRecords` names its DNS records for `check`.
//
// `secrets.upload` goes to the Worker, and `secrets.nextFile` is saved on this machine for later deployments.
// `secrets.has` is true if the Worker has a secret already, or gets it with this upload.
import { sayPart } from '../lib/say.mjs';
import { hasSecret, writeDeployedFile } from './deployed-file.ts';
import type { ProviderRecords } from './dns/provider-records.ts';
import type { Environment } from './environment.ts';
import {
  holderOf,
  type Listing,
  listWebhooks,
  missingEventsOf,
  RESEND_EVENTS,
  resendEndpoint,
  resendSteps,
  takenSteps,
  type Webhook,
  webhooksApiUrl,
  webhookTo,
} from './resend-webhooks.ts';
import type { Deploying } from './steps.ts';
import { pollHealth } from './upload.ts';
import { hostOf, trimUrl } from './url.ts';
import { type JsonResponse, requestJson } from './worker.ts';

export { resendSteps };

/** A response of Resend, which has a `message` if it is an error. */
type Response = JsonResponse<Webhook & { message: string }>;

/** Returns undefined if `PROVIDER_URL` names another service with Resend's API, which has records of its own. */
export function resendRecords(environment: Environment, domain: string): ProviderRecords | undefined {
  if (hostOf(environment.variable('PROVIDER_URL')) !== 'api.resend.com') return undefined;
  return {
    title: 'Resend',
    spfName: `send.${domain}`,
    // Some domains get a CNAME instead, which leads to a record with Resend's own addresses.
    spfTerm: 'include:amazonses.com',
    spfCaveat: 'If you gave Resend a custom return path, its SPF record is at that name, and you can ignore this',
    dkimName: `resend._domainkey.${domain}`,
    source: 'https://resend.com/domains',
  };
}

/**
 * Finds or creates Resend's webhook, and adds its signing secret (WEBHOOK_SECRETS) to the upload. That needs an API key
 * with full access. After any failure the secret stays unset, and `moveResend` returns the instructions.
 */
export async function connectResend(deploying: Deploying): Promise<void> {
  const { environment, secrets, running, url: workerUrl } = deploying;
  const { nextFile } = secrets;
  const isConnected = secrets.has('WEBHOOK_SECRETS');
  const listing = isConnected && !nextFile.webhookId ? undefined : await listWebhooks(environment, nextFile);
  // An interrupted deployment may have created the webhook already, or the user may have pointed one here.
  const existing = listing && webhookTo(resendEndpoint(workerUrl), listing.webhooks);
  const made = listing?.webhooks.find(({ id }) => id === nextFile.webhookId);
  // Production may have replaced the webhook that this environment made, or the key may be another account's now.
  const isLost = listing && (made ? holderOf(environment, made) : !existing);
  if (isConnected && !isLost) {
    // A webhook exists already. `moveResend` needs its URL, to notice a change of the Worker's address. If none was
    // saved, as when the user added the webhook by hand, assume that it leads to the Worker that is running now.
    const previousWorkerUrl = trimUrl(running?.vars.PUBLIC_URL);
    if (previousWorkerUrl) nextFile.webhookEndpoint ??= resendEndpoint(previousWorkerUrl);
    return;
  }
  if (!listing) return;
  await (existing ? adoptWebhook(deploying, listing, existing) : createWebhook(deploying, listing));
}

function postWebhook({ environment, url }: Deploying, { key }: Listing): Promise<Response> {
  return requestJson(webhooksApiUrl(environment), key, { endpoint: resendEndpoint(url), events: RESEND_EVENTS });
}

/** Resend does not show how many webhooks a plan allows, so only its refusal tells that there is no room. */
async function createWebhook(deploying: Deploying, listing: Listing): Promise<void> {
  const { environment, url: workerUrl } = deploying;
  const { webhooks } = listing;
  const response = await postWebhook(deploying, listing);
  const { status, body } = response;
  if (body.signing_secret) return keepWebhook(deploying, body.signing_secret, body.id, 'was made');
  const mayBeFull = webhooks.length > 0 && status >= 400 && status < 500 && status !== 429;
  if (!mayBeFull) return noteFailure(deploying, response);
  const ofTests = webhooks.find((each) => holderOf(environment, each)?.servesUsers === false);
  const holder = ofTests && holderOf(environment, ofTests);
  if (holder && environment.servesUsers) return replaceWebhook(deploying, listing, ofTests, holder);
  const steps = takenSteps(environment, workerUrl, webhooks, `Then ${environment.deployAgain}.`);
  deploying.webhookRefusal = `Resend refused a further webhook (${reasonOf(response)}), so ${environment.title} learns of no bounce. ${steps}`;
}

/**
 * Puts a new webhook in the place of one whose signing secret `former` has, because changing the address would keep that
 * secret. A crash between the two requests leaves the account without either. The next `deploy` then finds room, and
 * creates it.
 */
async function replaceWebhook(
  deploying: Deploying,
  listing: Listing,
  { id }: Webhook,
  former: Environment,
): Promise<void> {
  const deleted: Response = await requestJson(
    `${webhooksApiUrl(deploying.environment)}/${id}`,
    listing.key,
    undefined,
    'DELETE',
  );
  if (deleted.status !== 200) return noteFailure(deploying, deleted);
  sayPart(
    'events',
    `Resend's webhook of ${former.title} was deleted to make room, so ${former.title} gets no more events`,
  );
  const made = await postWebhook(deploying, listing);
  if (!made.body.signing_secret) return noteFailure(deploying, made);
  keepWebhook(deploying, made.body.signing_secret, made.body.id, 'was made');
}

/** Takes the secret of a webhook that leads to the Worker, and makes sure that it is enabled and has all events. */
async function adoptWebhook(deploying: Deploying, listing: Listing, webhook: Webhook): Promise<void> {
  const { environment, othersFiles } = deploying;
  const holder = holderOf(environment, webhook);
  if (holder && !environment.isProduction) {
    deploying.webhookRefusal = `Resend's webhook to ${webhook.endpoint} is left to ${holder.title}, which has the same PUBLIC_URL. Give ${environment.title} an address of its own, and ${environment.deployAgain}.`;
    return;
  }
  const address = `${webhooksApiUrl(environment)}/${webhook.id}`;
  const read: Response = await requestJson(address, listing.key);
  const { signing_secret: secret } = read.body;
  if (!secret) return noteFailure(deploying, read);
  // The user has pointed another environment's webhook here.
  const former = othersFiles.find(({ file }) => hasSecret(file, 'WEBHOOK_SECRETS', secret));
  if (former) return replaceWebhook(deploying, listing, webhook, former.owner);
  const missingEvents = missingEventsOf(read.body);
  const change = {
    ...(webhook.status === 'disabled' && { status: 'enabled' }),
    ...(missingEvents.length > 0 && { events: [...(read.body.events ?? []), ...missingEvents] }),
  };
  if (Object.keys(change).length > 0) {
    const changed: Response = await requestJson(address, listing.key, change, 'PATCH');
    if (changed.status !== 200) return noteFailure(deploying, changed);
  }
  const notes = [
    'is there',
    change.status && 'is enabled again',
    change.events && `now also has ${missingEvents.join(', ')}`,
  ];
  keepWebhook(deploying, secret, undefined, notes.filter(Boolean).join(', and '));
}

/**
 * Saving the `id` allows `moveResend` to change the webhook's URL later. That is safe only if `deploy` has given it this
 * URL: if PUBLIC_URL is wrong, an existing one may belong to another deployment.
 */
function keepWebhook({ secrets, url }: Deploying, secret: string, id: string | undefined, outcome: string): void {
  const endpoint = resendEndpoint(url);
  Object.assign(secrets.nextFile, { WEBHOOK_SECRETS: secret, webhookId: id, webhookEndpoint: endpoint });
  secrets.upload.WEBHOOK_SECRETS = secret;
  sayPart('events', `Resend's webhook to ${endpoint} ${outcome}`);
}

const reasonOf = ({ status, body, error }: Response): string =>
  error ?? `status ${status}${body.message ? `: ${body.message}` : ''}`;

function noteFailure(deploying: Deploying, response: Response): void {
  const { environment, url } = deploying;
  deploying.webhookRefusal = `Resend did not set up the webhook (${reasonOf(response)}). If that may pass, ${environment.deployAgain}. Otherwise do it by hand. ${resendSteps(environment, url)}`;
}

/**
 * Makes sure that the webhook leads to the uploaded Worker, and returns instructions for whatever the user must do:
 *
 * - If Resend has refused `connectResend`, or there is no signing secret, the user must see to the webhook.
 * - If the Worker's address is not known to have changed, there is nothing to do.
 * - If it has changed, a webhook that `deploy` created is moved. The user must move any other, or one that the API keys
 *   fail to move.
 */
export async function moveResend(deploying: Deploying): Promise<string | undefined> {
  const { environment, secrets, url: workerUrl, webhookRefusal } = deploying;
  if (webhookRefusal) return webhookRefusal;
  if (!secrets.has('WEBHOOK_SECRETS')) return resendSteps(environment, workerUrl);
  const { webhookId: id, webhookEndpoint: previousEndpoint } = secrets.nextFile;
  const endpoint = resendEndpoint(workerUrl);
  if (!previousEndpoint || previousEndpoint === endpoint) return undefined;
  // A webhook that works must not be moved to an address that does not.
  await pollHealth(deploying);
  const listing = id ? await listWebhooks(environment, secrets.nextFile) : undefined;
  // One that leads elsewhere by now has been given to somebody else.
  const isOurs = listing?.webhooks.some(
    (each) => each.id === id && [previousEndpoint, endpoint].includes(each.endpoint),
  );
  const address = `${webhooksApiUrl(environment)}/${id}`;
  const isMoved = isOurs && (await requestJson(address, listing?.key, { endpoint }, 'PATCH')).status === 200;
  secrets.nextFile.webhookEndpoint = endpoint;
  writeDeployedFile(environment, secrets.nextFile);
  if (!isMoved)
    return `The Worker's address has changed. At https://resend.com/webhooks, its webhook to ${previousEndpoint} must now lead to\n  ${endpoint}`;
  sayPart('events', `Resend's webhook now leads to ${endpoint}`);
  return undefined;
}
