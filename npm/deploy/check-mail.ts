// Follows the test mail of `sealpost check` through its stages, and then its events to the user's app. Each stage is
// printed once it is passed. If one fails, the Worker explains the cause, and this file adds the commands that fix it
// in the checked environment.
//
// A common cause is a pause: the Worker or an operator has stopped sending for some scope, such as all mail or one
// provider (`provider:resend`), until the pause is lifted.
//
// Start at `followMail` and `followEvents`. Below them, `waitForDomain` extends a wait, `isWaitingFutile` ends one
// early, `advice` explains a mail that is stuck, and `endpointAdvice` an event that the app has refused.
import { join, relative } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { root } from '../lib/paths.mjs';
import { Failure, sayPart, seconds } from '../lib/say.mjs';
import { withVariables } from '../lib/shell.mjs';
import { explainMissingEvent } from './cloudflare-email.ts';
import { type DeployedFile, deployedFilePath } from './deployed-file.ts';
import { domainsOf, type Sender } from './dns/senders.ts';
import type { Environment } from './environment.ts';
import { exampleValues, PROVIDER_SETUPS } from './provider-setups.ts';
import { howToAllow } from './recipients.ts';
import { explainWebhook } from './resend-webhooks.ts';
import { policyStep } from './ses.ts';
import { OVER_LIMIT, OVER_LIMIT_ADVICE, reasonOf, requestJson } from './worker.ts';

export interface Deployment {
  environment: Environment;
  url: string;
  operatorToken: string;
  deployedFile: DeployedFile;
  /** The provider that is configured for the test mail. */
  provider: string;
  /** `MAIL_FROM`. */
  from: string;
  /** The domain of the test mail's sender, which may be its family's own. */
  domain: string;
  senders: Sender[];
  /** The provider that takes over while the first is down. */
  fallback: string | undefined;
  /** Whether several providers send events, so that a reported problem with events may be another provider's. */
  hasSeveralEventSources: boolean;
  /** The problems that `/health` reported. */
  troubles: string[];
}

/** The members of the mail's status (`GET /v1/intents/{id}`) that the check uses. */
interface Mail {
  id: string;
  /** `sent` means that the provider has accepted the mail. Whether it arrived is in `delivery`. */
  status: string;
  /** The reason code for `status`, such as `paused`. */
  cause: string;
  /** How often the Worker has picked the mail up for sending. */
  claimCount: number;
  lastError?: string | null;
  provider?: string | null;
  providerMessageId?: string | null;
  /** The state in the provider's latest delivery event, if one has arrived. */
  delivery?: string | null;
}

/** The Worker's explanation of why mails wait. `pausedFor` is the scope of the pause that holds them, if any. */
interface Cause {
  cause: string;
  title: string;
  text: string;
  pausedFor: string | null;
  pauseReason: string | null;
}

interface Timeline {
  timeline: { outcome?: string; text: string }[];
}

interface Pause {
  scope: string;
  state: string;
  reason: string;
  until: string;
}

/** The statuses of a mail that the Worker is still trying to hand to a provider. */
const IN_PROGRESS = ['pending', 'enqueued', 'processing', 'retry'];

/** The delivery states of a mail that can still arrive. */
const ON_ITS_WAY = ['scheduled', 'sent', 'delayed'];

/** Time between two requests for the mail's status. */
const POLL_MS = 500;

/** The check waits for a pause that ends within this time. A few errors or a short rate limit cause such a pause. */
const BRIEF_PAUSE_MS = 10_000;

/** How often a slow step prints its progress. */
const PROGRESS_MS = 15_000;

/** The reason of the pause while Cloudflare Email Service prepares a new domain, which takes about two minutes. */
const NOT_READY = 'sending_not_ready';
const NOT_READY_RETRY_MS = 15_000;
const NOT_READY_MS_MAX = 300_000;

/**
 * The stages of a recorded mail, each with the test for having passed it and the line to print then. The test mail is
 * never sent inline, so only the queue's consumer can claim it.
 */
const MAIL_STAGES: { name: string; isPassed(mail: Mail): boolean; message(mail: Mail): string }[] = [
  {
    name: 'queued',
    isPassed: (mail) => mail.status === 'enqueued' || mail.claimCount > 0,
    message: () => 'the queue took it',
  },
  { name: 'consumed', isPassed: (mail) => mail.claimCount > 0, message: () => 'the Worker got it from the queue' },
  {
    name: 'sent',
    isPassed: (mail) => mail.status === 'sent',
    message: ({ provider, providerMessageId: id }) => `${provider ?? 'the provider'} took it${id ? ` as ${id}` : ''}`,
  },
  {
    name: 'delivered',
    isPassed: (mail) => mail.delivery === 'delivered',
    message: () => "the provider's event says that it arrived",
  },
];

/** The check has failed at one of the stages that it prints. */
export class StageFailure extends Failure {
  constructor(stage: string, advice: string) {
    super(`The check stopped at "${stage}". ${advice}`);
  }
}

/**
 * Polls the mail through `MAIL_STAGES`. It ends in one of three ways:
 *
 * - The mail passes every stage.
 * - It was sent through a provider that has no delivery events. The check passes, with the delivery unknown.
 * - `waitMs` is over, or waiting cannot help, as after a bounce. The check fails with advice.
 *
 * `waitMs` begins anew after a wait for a new domain.
 */
export async function followMail(deployment: Deployment, id: string, recipient: string, waitMs: number): Promise<void> {
  let started = Date.now();
  let lastProgressAt = started;
  let domainWaitedMs = 0;
  const readMail = () => readBefore<Mail>(deployment, `intents/${id}`, started + waitMs);
  let mail = await readMail();
  for (const stage of MAIL_STAGES) {
    while (!stage.isPassed(mail)) {
      const pause = await pauseHolding(deployment, mail);
      if (pause?.reason === NOT_READY && pause.state === 'in_force' && domainWaitedMs < NOT_READY_MS_MAX) {
        await waitForDomain(deployment, pause, domainWaitedMs);
        domainWaitedMs += NOT_READY_RETRY_MS;
        started = lastProgressAt = Date.now();
        mail = await readMail();
        continue;
      }
      const mustGiveUp = Date.now() - started >= waitMs || isWaitingFutile(deployment, mail, pause);
      if (mustGiveUp) throw new StageFailure(stage.name, await advice(deployment, mail, recipient));
      if (Date.now() - lastProgressAt > PROGRESS_MS) {
        lastProgressAt = Date.now();
        sayPart(
          stage.name,
          `not yet, after ${seconds(lastProgressAt - started)} of ${seconds(waitMs)} (${mail.lastError ?? mail.status})`,
        );
      }
      await sleep(POLL_MS);
      mail = await readMail();
    }
    sayPart(stage.name, stage.message(mail));
    if (stage.name === 'sent') {
      const provider = mail.provider ?? deployment.provider;
      if (provider === deployment.fallback) await sayFallback(deployment);
      // Only a provider that has delivery events has steps for setting them up.
      const sendsEvents = PROVIDER_SETUPS[provider]?.eventSteps;
      if (!sendsEvents)
        return sayPart(
          'delivered',
          `is not known: ${provider} has no delivery events. Look into the recipient's mailbox`,
        );
    }
  }
}

async function sayFallback(deployment: Deployment): Promise<void> {
  const pause = await mainProviderPause(deployment);
  const why = pause ? ` ${await pauseAdvice(deployment, pause.scope, pause.reason)}` : '';
  sayPart(
    'fallback',
    `the email went through ${deployment.fallback}, although wrangler.toml names ${deployment.provider} first.${why}`,
  );
}

/** Waits until the app has accepted the mail's events. The mail's timeline lists each event with its `outcome`. */
export async function followEvents(deployment: Deployment, id: string, waitMs: number): Promise<void> {
  const { environment } = deployment;
  const handlerHint =
    environment.handlers.length > 0
      ? ", so no handler was tried. An app's own is tried with a token of that app in SEALPOST_PRODUCER_TOKEN"
      : '';
  for (const started = Date.now(); ; await sleep(POLL_MS)) {
    const { timeline } = await readBefore<Timeline>(deployment, `intents/${id}/timeline`, started + waitMs);
    const lastEventWith = (outcome: string): string | undefined =>
      timeline.findLast((step) => step.outcome === outcome)?.text;
    const refused = lastEventWith('given_up') ?? lastEventWith('refused');
    if (refused) throw new StageFailure('app', `${refused} ${endpointAdvice(environment, refused)}`);
    if (!lastEventWith('on_its_way'))
      return sayPart('app', lastEventWith('accepted') ?? `no endpoint takes this email's events${handlerHint}`);
    if (Date.now() - started >= waitMs)
      throw new StageFailure(
        'app',
        `The email's events have not reached the app's endpoint. \`npx sealpost events --env ${environment.title}\` says why.`,
      );
  }
}

/** The pause that holds the mail, unless a fallback could take it. */
async function pauseHolding(deployment: Deployment, mail: Mail): Promise<Pause | undefined> {
  if (!IN_PROGRESS.includes(mail.status) || mail.cause !== 'paused' || deployment.fallback) return undefined;
  // Just after a lift, the mail can still show the cause `paused`, so only the pause shows whether it is in force.
  const { pausedFor } = (await getAsOperator<Cause>(deployment, `explain/${mail.id}`)).body;
  return (await listItems<Pause>(deployment, 'pauses')).find(({ scope }) => scope === pausedFor);
}

/**
 * Waits a little for a new domain, and lifts its pause so that the mail is tried again. By itself, the Worker would try
 * at growing intervals, and soon only with its cron trigger, which a new deployment may lack for 15 minutes.
 */
async function waitForDomain(deployment: Deployment, { scope }: Pause, waitedMs: number): Promise<void> {
  sayPart(
    'domain',
    waitedMs === 0
      ? `waiting up to ${seconds(NOT_READY_MS_MAX)} for Cloudflare to prepare the sender's domain. A new one takes about two minutes`
      : `not yet, after ${seconds(waitedMs)} of ${seconds(NOT_READY_MS_MAX)} (${NOT_READY})`,
  );
  await sleep(NOT_READY_RETRY_MS);
  // A lift can end other pauses too, such as those after a restore. If it is left out or refused, the check only waits.
  const pauses = await listItems<Pause>(deployment, 'pauses');
  if (pauses.length === 0 || pauses.some(({ reason }) => reason !== NOT_READY)) return;
  const { url, operatorToken } = deployment;
  const note = 'sealpost check tries the new domain again';
  await requestJson(`${url}/v1/pauses/${encodeURIComponent(scope)}/lift`, operatorToken, { note });
}

/**
 * Whether the check can stop polling its test mail. That is so if:
 *
 * - the provider refuses the recipient or the mail's `pause` lasts, and there is no fallback that could take the mail;
 * - the mail has ended without being sent;
 * - the provider has reported a final delivery state, good or bad;
 * - the mail was sent, but the provider's events do not reach the Worker.
 */
export function isWaitingFutile(deployment: Deployment, mail: Mail, pause: Pause | undefined): boolean {
  const { troubles, fallback, hasSeveralEventSources } = deployment;
  // The provider's account is in test mode, and refuses this recipient.
  if (mail.cause === 'testing_recipient' && !fallback) return true;
  if (IN_PROGRESS.includes(mail.status)) return pause !== undefined && isLasting(pause);
  if (mail.status !== 'sent') return true;
  if (mail.delivery) return !ON_ITS_WAY.includes(mail.delivery);
  // `/health` names its problems with provider events `receipt_…`.
  return !hasSeveralEventSources && troubles.some((trouble) => trouble.startsWith('receipt_'));
}

/** An unreachable provider is paused only briefly each time, but after a deployment its address is probably wrong. */
function isLasting({ state, reason, until }: Pause): boolean {
  return state === 'in_force' && (reason === 'unreachable' || Date.parse(until) - Date.now() > BRIEF_PAUSE_MS);
}

/** Reads a path below /v1 with the operator's token. */
const getAsOperator = <Body>({ url, operatorToken }: Deployment, path: string) =>
  requestJson<Body>(`${url}/v1/${path}`, operatorToken);

/** Repeats a read until it succeeds. At the `deadline` it fails, since no stage may be blamed for what was not seen. */
async function readBefore<Body>(deployment: Deployment, path: string, deadline: number): Promise<Body> {
  for (; ; await sleep(POLL_MS)) {
    const response = await getAsOperator<Body>(deployment, path);
    if (response.status === 200 && Object.keys(response.body).length > 0) return response.body as Body;
    if (Date.now() < deadline) continue;
    const hint = response.error === OVER_LIMIT ? `${OVER_LIMIT_ADVICE}.` : (response.body.detail ?? '');
    throw new StageFailure('worker', `The state of the email cannot be read (${reasonOf(response)}). ${hint}`);
  }
}

/** Returns an empty list if the request fails. */
async function listItems<Item>(deployment: Deployment, path: string): Promise<Item[]> {
  return (await getAsOperator<{ items: Item[] }>(deployment, path)).body.items ?? [];
}

/** Returns the text to print about a test mail that has not been delivered to `recipient`. */
async function advice(deployment: Deployment, mail: Mail, recipient: string): Promise<string> {
  const { environment, url } = deployment;
  const provider = mail.provider ?? deployment.provider;
  const tailCommand = `\`${environment.wrangler('tail')}\``;
  const queue = environment.variable('QUEUE_NAME');
  if (mail.status === 'pending' && mail.cause === 'recorded')
    return `The queue ${queue} has not confirmed the email. See in Cloudflare's dashboard whether it is there and has operations left; ${tailCommand} shows the Worker's log.`;
  if (mail.status === 'enqueued' && mail.claimCount === 0)
    return `No consumer took the email from ${queue}. See in Cloudflare's dashboard whether that queue is paused, has a backlog or lacks its consumer, which \`${environment.deployCommand}\` adds; ${tailCommand} shows the Worker's log.`;
  if (mail.status === 'sent' && !mail.delivery) {
    if (provider === 'cloudflare')
      return `The email went out, but no event came. ${await explainMissingEvent(deployment)}`;
    const steps =
      provider === 'resend'
        ? await explainWebhook(environment, url, deployment.deployedFile)
        : PROVIDER_SETUPS[provider]?.eventSteps?.(environment, url, domainsOf(provider, deployment.senders));
    return `The email went out, but no event came, so nobody would learn of a bounce. ${steps}\nIf that is done, see under Security in Cloudflare's dashboard whether a bot challenge blocks the provider's requests.`;
  }
  if (mail.status === 'sent' && ON_ITS_WAY.includes(mail.delivery ?? ''))
    return `The provider's last word is "${mail.delivery}". Give it more time with --wait, or take another mailbox with --to.`;
  if (mail.cause === 'recipient_not_allowed')
    return `The email was not sent, because ALLOWED_RECIPIENTS of ${environment.title} does not name its recipient (recipient_not_allowed). ${howToAllow(environment)} --to sends the check to another address.`;
  if (recipient === deployment.from && (mail.delivery === 'bounced' || mail.status === 'suppressed'))
    return `The email to your own sender is ${mail.delivery ?? mail.status}. If that address has no mailbox, this is no fault of the deployment: name one that you can read with --to.`;
  // The mail's status alone does not explain it.
  return adviceFromWorker(deployment, mail);
}

/** Asks the Worker for the pause or other cause that has stopped the mail. */
async function adviceFromWorker(deployment: Deployment, mail: Mail): Promise<string> {
  const { text = '', pausedFor, pauseReason } = (await getAsOperator<Cause>(deployment, `explain/${mail.id}`)).body;
  // A pause of all mail, or of this kind of mail, holds it at every provider.
  if (pausedFor && !pausedFor.startsWith('provider:'))
    return pauseAdvice({ ...deployment, provider: mail.provider ?? deployment.provider }, pausedFor, pauseReason);

  // If the main provider is paused and the mail still waits, the fallback has failed too.
  const pause = IN_PROGRESS.includes(mail.status) ? await mainProviderPause(deployment) : undefined;
  if (pause)
    return `${deployment.fallback} has not taken the email either (${mail.lastError ?? mail.cause}). ${await pauseAdvice(deployment, pause.scope, pause.reason)}`;

  // Otherwise describe the mail's own cause.
  const causes = await listItems<Cause>(deployment, 'causes');
  const knownCause = causes.find(({ cause }) => cause === mail.cause);
  if (knownCause && mail.status === 'retry') return `${knownCause.title} (${mail.cause}). ${knownCause.text}`;
  const states = relative(process.cwd(), join(root, 'docs', 'states.md'));
  const hint = ['sent', 'failed', 'suppressed'].includes(mail.status)
    ? ' --to sends the check to another address.'
    : '';
  return `The email is ${mail.delivery ?? mail.status} (${mail.lastError ?? mail.cause}; ${states} explains the codes). ${text}${hint}`;
}

/** Returns the main provider's pause, if any. Only a deployment with a fallback pauses a single provider. */
export async function mainProviderPause(deployment: Deployment): Promise<Pause | undefined> {
  if (!deployment.fallback) return undefined;
  const pauses = await listItems<Pause>(deployment, 'pauses');
  return pauses.find(({ scope }) => scope === `provider:${deployment.provider}`);
}

/** Explains a pause, and lists the commands that end it: a deployment with new credentials if needed, and the lift. */
async function pauseAdvice(deployment: Deployment, scope: string, knownReason?: string | null): Promise<string> {
  const causes = await listItems<Cause>(deployment, 'causes');
  const cause = causes.find(({ pausedFor }) => pausedFor === scope);
  const { environment, provider } = deployment;
  const pausedProvider = /^provider:(.*)/.exec(scope)?.[1] ?? provider;
  const reason = knownReason ?? cause?.pauseReason ?? '';
  // `secretsFail` matches the reasons that suggest wrong credentials.
  const { secrets, secretsFail } = PROVIDER_SETUPS[pausedProvider] ?? {};
  const commands = [`npx sealpost lift-pause '${scope}' --env ${environment.title}`];
  if (secretsFail?.test(reason)) commands.unshift(withVariables(exampleValues(secrets), environment.deployCommand));
  const explanation = cause
    ? `${cause.title}. ${cause.text}`
    : `Sending through ${pausedProvider} is paused${reason && ` (${reason})`}.`;
  const text = [explanation, ...commands].join('\n  ');
  // SES refuses a wrong key and a policy that lacks something with the same code.
  if (pausedProvider !== 'ses' || reason !== 'unauthorized') return text;
  return `${text}\nIf the key is right, its policy is too narrow, as for a default configuration set. ${policyStep(environment, domainsOf('ses', deployment.senders))}`;
}

/**
 * Advice for an app that has not accepted an event. `refusal` is the entry in the mail's timeline, with a code such as
 * `http_401` for a webhook, or `handler_missing` for an app that should have an `onEvent` method.
 */
function endpointAdvice(environment: Environment, refusal: string): string {
  if (refusal.includes('handler_') || environment.webhooks.length === 0)
    return handlerAdvice(environment, refusal.includes('handler_missing'));
  if (/http_40[013]|secret_missing/.test(refusal))
    return `The app must verify events with its secret: APP_WEBHOOK_SECRETS in ${deployedFilePath(environment)}.`;
  const zoneHint =
    'If the app is a Worker of the same zone, wrangler.toml needs compatibility_flags = ["global_fetch_strictly_public"], or a service binding APP_WEBHOOK.';
  const hasFlag = environment.config.compatibility_flags?.includes('global_fetch_strictly_public');
  return `Check APP_WEBHOOK_URL, and that the app is deployed.${hasFlag ? '' : ` ${zoneHint}`}`;
}

/** Advice for an app that receives events through its `onEvent` method, over a service binding. */
function handlerAdvice(environment: Environment, isMissing: boolean): string {
  const { handlers, title } = environment;
  const onlyHandler = handlers.length === 1 ? handlers[0] : undefined;
  const { service = 'YOUR_APP', entrypoint = 'the entrypoint of its binding' } = onlyHandler ?? {};
  const hint = isMissing
    ? `If it does, \`${environment.deployCommand}\` has not bound it yet: run that.`
    : `If it does, onEvent threw or took too long, and \`npx wrangler tail ${service}\` shows why. It must also accept events about emails that the app did not send, such as this one.`;
  return `The deployed Worker ${service} must export ${entrypoint} from its main module, with a method onEvent. ${hint}
After that, \`npx sealpost events retry --env ${title}\` sends the waiting events at once.`;
}
