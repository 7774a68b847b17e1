// The advice that `sealpost check` prints when its test mail is stuck or has failed. The Worker explains the cause, and
// this file adds the commands that fix it in the checked environment.
//
// A common cause is a pause: the Worker or an operator has stopped sending for some scope, such as all mail or one
// provider (`provider:resend`), until the pause is lifted.
import { join, relative } from 'node:path';
import { root } from '../lib/paths.mjs';
import { withVariables } from '../lib/shell.mjs';
import type { Environment } from './environment.ts';
import { exampleValues, PROVIDER_SETUPS } from './provider-setups.ts';
import { howToAllow } from './recipients.ts';
import { requestJson } from './worker.ts';

export interface Deployment {
  environment: Environment;
  url: string;
  operatorToken: string;
  /** The provider that is configured for the test mail. */
  provider: string;
  /** The test mail's sender. */
  from: string;
  /** The provider that takes over while the first is down. */
  fallback: string | undefined;
  /** Whether several providers send events, so that a reported problem with events may be another provider's. */
  hasSeveralEventSources: boolean;
  /** The problems that `/health` reported. */
  troubles: string[];
}

/** The members of the mail's status (`GET /v1/intents/{id}`) that the check uses. */
export interface Mail {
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

interface Pause {
  scope: string;
  state: string;
  reason: string;
}

/** The statuses of a mail that the Worker is still trying to hand to a provider. */
const IN_PROGRESS = ['pending', 'enqueued', 'processing', 'retry'];

/** The delivery states of a mail that can still arrive. */
const ON_ITS_WAY = ['scheduled', 'sent', 'delayed'];

/**
 * Whether the check can stop polling its test mail. That is so if:
 *
 * - the provider refuses the recipient or sending stays paused, and there is no fallback that could take the mail;
 * - the mail has ended without being sent;
 * - the provider has reported a final delivery state, good or bad;
 * - the mail was sent, but the provider's events do not reach the Worker.
 */
export async function isWaitingFutile(deployment: Deployment, mail: Mail): Promise<boolean> {
  const { troubles, fallback, hasSeveralEventSources } = deployment;
  // The provider's account is in test mode, and refuses this recipient.
  if (mail.cause === 'testing_recipient' && !fallback) return true;
  if (IN_PROGRESS.includes(mail.status)) {
    if (mail.cause !== 'paused' || fallback) return false;
    return staysPaused(deployment, mail);
  }
  if (mail.status !== 'sent') return true;
  if (mail.delivery) return !ON_ITS_WAY.includes(mail.delivery);
  // `/health` names its problems with provider events `receipt_…`.
  return !hasSeveralEventSources && troubles.some((trouble) => trouble.startsWith('receipt_'));
}

/** Reads a path below /v1 with the operator's token. */
export const getAsOperator = <Body>({ url, operatorToken }: Deployment, path: string) =>
  requestJson<Body>(`${url}/v1/${path}`, operatorToken);

/** Returns an empty list if the request fails. */
async function listItems<Item>(deployment: Deployment, path: string): Promise<Item[]> {
  return (await getAsOperator<{ items: Item[] }>(deployment, path)).body.items ?? [];
}

/** Whether the mail's pause is still in force. Just after a lift, the mail can still show the cause `paused`. */
async function staysPaused(deployment: Deployment, { id }: Mail): Promise<boolean> {
  const { pausedFor } = (await getAsOperator<Cause>(deployment, `explain/${id}`)).body;
  const pauses = await listItems<Pause>(deployment, 'pauses');
  return pauses.some(({ scope, state }) => scope === pausedFor && state === 'in_force');
}

/** Returns the text to print about a test mail that has not been delivered to `recipient`. */
export async function advice(deployment: Deployment, mail: Mail, recipient: string): Promise<string> {
  return adviceFromStatus(deployment, mail, recipient) ?? adviceFromWorker(deployment, mail);
}

/** Covers the cases that the mail's status alone explains. */
function adviceFromStatus(deployment: Deployment, mail: Mail, recipient: string): string | undefined {
  const { environment, url } = deployment;
  const provider = mail.provider ?? deployment.provider;
  const tailCommand = `\`${environment.wrangler('tail')}\``;
  const queue = environment.variable('QUEUE_NAME');
  if (mail.status === 'pending')
    return `The queue ${queue} did not take the mail. See in Cloudflare's dashboard whether it is there and has operations left; ${tailCommand} shows the Worker's log.`;
  if (mail.status === 'enqueued')
    return `No consumer took the mail from ${queue}. See in Cloudflare's dashboard whether that queue is paused or lacks its consumer; ${tailCommand} shows the Worker's log.`;
  if (mail.status === 'sent' && !mail.delivery) {
    const steps = PROVIDER_SETUPS[provider]?.eventSteps?.(environment, url, deployment.from);
    return `The mail went out, but no event came, so nobody would learn of a bounce. ${steps}\nIf that is done, see under Security in Cloudflare's dashboard whether a bot challenge blocks the provider's requests.`;
  }
  if (mail.status === 'sent' && ON_ITS_WAY.includes(mail.delivery ?? ''))
    return `The provider's last word is "${mail.delivery}". Give it more time with --wait, or take another mailbox with --to.`;
  if (mail.cause === 'recipient_not_allowed')
    return `The mail was not sent, because ALLOWED_RECIPIENTS of ${environment.title} does not name its recipient (recipient_not_allowed). ${howToAllow(environment)} --to sends the check to another address.`;
  if (recipient === deployment.from && (mail.delivery === 'bounced' || mail.status === 'suppressed'))
    return `The mail to your own sender is ${mail.delivery ?? mail.status}. If that address has no mailbox, this is no fault of the deployment: name one that you can read with --to, or in TEAM_MAIL.`;
  return undefined;
}

/** Asks the Worker for the pause or other cause that has stopped the mail. */
async function adviceFromWorker(deployment: Deployment, mail: Mail): Promise<string> {
  const explained = await getAsOperator<Cause>(deployment, `explain/${mail.id}`);
  const { text = '', pausedFor, pauseReason } = explained.body;
  // A pause of all mail, or of this kind of mail, holds it at every provider.
  if (pausedFor && !pausedFor.startsWith('provider:'))
    return pauseAdvice({ ...deployment, provider: mail.provider ?? deployment.provider }, pausedFor, pauseReason);

  // If the main provider is paused and the mail still waits, the fallback has failed too.
  const pause = IN_PROGRESS.includes(mail.status) ? await mainProviderPause(deployment) : undefined;
  if (pause)
    return `${deployment.fallback} has not taken the mail either (${mail.lastError ?? mail.cause}). ${await pauseAdvice(deployment, pause.scope, pause.reason)}`;

  // Otherwise describe the mail's own cause.
  const causes = await listItems<Cause>(deployment, 'causes');
  const knownCause = causes.find(({ cause }) => cause === mail.cause);
  if (knownCause && mail.status === 'retry') return `${knownCause.title} (${mail.cause}). ${knownCause.text}`;
  const states = relative(process.cwd(), join(root, 'docs', 'states.md'));
  const hint = ['sent', 'failed', 'suppressed'].includes(mail.status)
    ? ' --to sends the check to another address.'
    : '';
  return `The mail is ${mail.delivery ?? mail.status} (${mail.lastError ?? mail.cause}; ${states} explains the codes). ${text}${hint}`;
}

/** Returns the main provider's pause, if any. Only a deployment with a fallback pauses a single provider. */
export async function mainProviderPause(deployment: Deployment): Promise<Pause | undefined> {
  if (!deployment.fallback) return undefined;
  const pauses = await listItems<Pause>(deployment, 'pauses');
  return pauses.find(({ scope }) => scope === `provider:${deployment.provider}`);
}

/** Explains a pause, and lists the commands that end it: a deployment with new credentials if needed, and the lift. */
export async function pauseAdvice(deployment: Deployment, scope: string, knownReason?: string | null): Promise<string> {
  const causes = await listItems<Cause>(deployment, 'causes');
  const cause = causes.find(({ pausedFor }) => pausedFor === scope);
  const { environment, provider } = deployment;
  const pausedProvider = /^provider:(.*)/.exec(scope)?.[1] ?? provider;
  const reason = knownReason ?? cause?.pauseReason ?? '';
  // `secretsFail` matches the reasons that suggest wrong credentials.
  const { secrets, secretsFail } = PROVIDER_SETUPS[pausedProvider] ?? {};
  const commands = [
    ...(secretsFail?.test(reason) ? [withVariables(exampleValues(secrets), environment.deployCommand)] : []),
    `npx sealpost lift-pause '${scope}' --env ${environment.title}`,
  ];
  const explanation = cause
    ? `${cause.title}. ${cause.text}`
    : `Sending through ${pausedProvider} is paused${reason && ` (${reason})`}.`;
  return `${explanation}\n${commands.map((command) => `  ${command}`).join('\n')}`;
}
