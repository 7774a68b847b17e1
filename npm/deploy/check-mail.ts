// Follows the test mail of `sealpost check` through its stages, and then its events to the user's app. Each stage is
// printed once it is passed.
import { setTimeout as sleep } from 'node:timers/promises';
import { Failure, sayPart, seconds } from '../lib/say.mjs';
import {
  advice,
  type Deployment,
  getAsOperator,
  isWaitingFutile,
  type Mail,
  mainProviderPause,
  pauseAdvice,
} from './advice.ts';
import { endpointAdvice } from './app/advice.ts';
import { explainMissingEvent, type MissingEvent } from './missing-event.ts';
import { PROVIDER_SETUPS } from './provider-setups.ts';

/** Time between two requests for the mail's status. */
const POLL_MS = 500;

/** How often a slow step prints its progress. */
const PROGRESS_MS = 15_000;

/** How long to wait for an event of Cloudflare Email Service before looking up whether one can come at all. */
const CLOUDFLARE_EVENT_DUE_MS = 10_000;

/** The stages of a recorded mail, each with the test for having passed it and the line to print then. */
const MAIL_STAGES: { name: string; isPassed(mail: Mail): boolean; message(mail: Mail): string }[] = [
  { name: 'queued', isPassed: (mail) => mail.status !== 'pending', message: () => 'the queue took it' },
  { name: 'consumed', isPassed: (mail) => mail.claimCount > 0, message: () => 'the Worker got it from the queue' },
  {
    name: 'sent',
    isPassed: (mail) => mail.status === 'sent',
    message: (mail) => `the provider took it as ${mail.providerMessageId}`,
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
 * Polls the mail through `MAIL_STAGES`. It ends in one of four ways:
 *
 * - The mail passes every stage.
 * - It was sent through a provider that has no delivery events. The check passes, with the delivery unknown.
 * - It was sent through Cloudflare to a verified destination address of the user's account, for which Cloudflare may
 *   send no event even if the setup is correct. The check passes in the same way.
 * - `waitMs` is over, or waiting cannot help, as after a bounce. The check fails with advice.
 */
export async function followMail(deployment: Deployment, id: string, recipient: string, waitMs: number): Promise<void> {
  const started = Date.now();
  let lastProgressAt = started;
  let mail: Mail = { id, status: 'pending', cause: 'recorded', claimCount: 0 };
  let missingEvent: MissingEvent | undefined;
  for (const stage of MAIL_STAGES) {
    while (!stage.isPassed(mail)) {
      const mustGiveUp = Date.now() - started > waitMs || (await isWaitingFutile(deployment, mail));
      const isEventOverdue = mustGiveUp || Date.now() - started > CLOUDFLARE_EVENT_DUE_MS;
      if (lacksCloudflareEvent(deployment, mail) && isEventOverdue) {
        missingEvent ??= await explainMissingEvent(deployment, recipient);
        // The recipient is a verified destination address.
        if (missingEvent.isExpected) return sayPart('delivered', `is not known: ${missingEvent.advice}`);
        if (mustGiveUp)
          throw new StageFailure(stage.name, `The mail went out, but no event came. ${missingEvent.advice}`);
      }
      if (mustGiveUp) throw new StageFailure(stage.name, await advice(deployment, mail, recipient));
      if (Date.now() - lastProgressAt > PROGRESS_MS) {
        lastProgressAt = Date.now();
        sayPart(
          stage.name,
          `not yet, after ${seconds(lastProgressAt - started)} of ${seconds(waitMs)} (${mail.lastError ?? mail.status})`,
        );
      }
      await sleep(POLL_MS);
      const { status, body } = await getAsOperator<Mail>(deployment, `intents/${id}`);
      if (status === 200) mail = body as Mail;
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

function lacksCloudflareEvent({ provider }: Deployment, mail: Mail): boolean {
  return mail.status === 'sent' && !mail.delivery && (mail.provider ?? provider) === 'cloudflare';
}

async function sayFallback(deployment: Deployment): Promise<void> {
  const pause = await mainProviderPause(deployment);
  const why = pause ? ` ${await pauseAdvice(deployment, pause.scope, pause.reason)}` : '';
  sayPart('fallback', `the mail went through ${deployment.fallback}, because ${deployment.provider} is failing.${why}`);
}

/** Waits until the app has accepted the mail's events. The mail's timeline lists each event with its `outcome`. */
export async function followEvents(deployment: Deployment, id: string, waitMs: number): Promise<void> {
  const { environment } = deployment;
  const handlerHint =
    environment.handlers.length > 0
      ? ", so no handler was tried. An app's own is tried with a token of that app in SEALPOST_PRODUCER_TOKEN"
      : '';
  for (const started = Date.now(); ; await sleep(POLL_MS)) {
    const { status, body } = await getAsOperator<{ timeline: { step: string; outcome?: string; text: string }[] }>(
      deployment,
      `intents/${id}/timeline`,
    );
    if (body.timeline?.some(({ step, outcome }) => step === 'app_event' && !outcome))
      throw new StageFailure(
        'app',
        `The Worker is of an earlier release, which does not tell whether the app took an event. Run \`${environment.deployCommand}\` first.`,
      );
    const lastEventWith = (outcome: string): string | undefined =>
      body.timeline?.findLast((step) => step.outcome === outcome)?.text;
    const refused = lastEventWith('given_up') ?? lastEventWith('refused');
    if (refused) throw new StageFailure('app', `${refused} ${endpointAdvice(environment, refused)}`);
    if (status === 200 && !lastEventWith('on_its_way'))
      return sayPart('app', lastEventWith('accepted') ?? `no endpoint takes this mail's events${handlerHint}`);
    if (Date.now() - started > waitMs)
      throw new StageFailure(
        'app',
        `The mail's events have not reached the app's endpoint. \`npx sealpost undelivered-events --env ${environment.title}\` says why.`,
      );
  }
}
