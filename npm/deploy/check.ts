// `sealpost check`: sends one real mail through a deployment, and prints each stage that it passes. At the first stage
// that fails, the command stops with advice.
//
//   worker, database                   `checkWorker`: `/health` reports no fatal problem (in `troubles`).
//   recorded                           `submitMail`: the Worker accepts the mail, which the API calls an intent.
//   queued, consumed, sent, delivered  `followMail`: the mail's status advances.
//   app                                `followEvents`: the user's app accepts the events about the mail.
//   relay                              The Worker's cron job, which queues the mails that are due, is running.
//
// It needs two tokens: an app's to send the mail, and an operator's to read its status. Each comes from the file that
// `deploy` saved on this machine, or from an environment variable.
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { backupAge, closedAdvice, commandsFor } from '../backup/advice.ts';
import type { State } from '../backup/state.ts';
import { compileProject } from '../lib/project.mjs';
import { Failure, sayPart, seconds } from '../lib/say.mjs';
import {
  advice,
  type Deployment,
  endpointAdvice,
  getAsOperator,
  isFinal,
  type Mail,
  mainProviderPause,
  pauseAdvice,
} from './advice.ts';
import { defaultRecipient } from './check-recipient.ts';
import { type Environment, findEnvironment } from './environment.ts';
import { explainMissingEvent, type MissingEvent } from './missing-event.ts';
import { PROVIDER_SETUPS, providersInUse } from './provider-setups.ts';
import { whoGetsMail } from './recipients.ts';
import { adminTokens, deployedFilePath, readDeployedFile } from './secrets.ts';
import { readSettings, UNKNOWN_SENDER } from './settings.ts';
import { faultOf, type Health, obstacleOf, requestJson, requestWithTokens } from './worker.ts';

/** Time between two requests for the mail's status. */
const POLL_MS = 500;

/** How often a slow step prints its progress. */
const PROGRESS_MS = 15_000;

/** How long to wait for an event of Cloudflare Email Service before looking up whether one can come at all. */
const CLOUDFLARE_EVENT_DUE_MS = 10_000;

/** Problems in `/health` that only deserve a warning, each with the setting that causes it. */
const RULES_WITHOUT_TOKEN = {
  operator_rule_without_token: 'OPERATOR_RULES',
  app_without_token: 'a setting for one app',
};

/** An app's token is called `producer` in the settings. */
type TokenKind = 'producer' | 'operator';

/** A kind of mail with its sending rules, as declared in families.toml. */
interface Family {
  name: string;
  template: string | null;
  /** `live` if its mails are really sent, and not held back or only recorded. */
  mode: string;
  bulk: boolean;
  quiet_hours: unknown;
  /** If set, mails go out only within a period around a date that the app gives. */
  window_hours: unknown;
}

/** The stages of a recorded mail, each with the test for having passed it and the line to print then. */
const MAIL_STAGES: { name: string; isPassed(mail: Mail): boolean; done(mail: Mail): string }[] = [
  { name: 'queued', isPassed: (mail) => mail.status !== 'pending', done: () => 'the queue took it' },
  { name: 'consumed', isPassed: (mail) => mail.claimCount > 0, done: () => 'the Worker got it from the queue' },
  {
    name: 'sent',
    isPassed: (mail) => mail.status === 'sent',
    done: (mail) => `the provider took it as ${mail.providerMessageId}`,
  },
  {
    name: 'delivered',
    isPassed: (mail) => mail.delivery === 'delivered',
    done: () => "the provider's event says that it arrived",
  },
];

/** The check has failed at one of the stages that it prints. */
class StageFailure extends Failure {
  constructor(stage: string, advice: string) {
    super(`The check stopped at "${stage}". ${advice}`);
  }
}

export async function check(options: Record<string, string>): Promise<void> {
  const environment = findEnvironment(options.environment ?? '');
  await checkStages(environment, options).catch((error) => {
    if (error instanceof StageFailure) error.message += `\nThen run \`${environment.checkCommand}\` again.`;
    throw error;
  });
}

async function checkStages(
  environment: Environment,
  { to, family: requestedFamily, wait = '0' }: Record<string, string>,
): Promise<void> {
  const deployedFile = readDeployedFile(environment);
  // Both sources are tried, because a colleague may have revoked the token in this machine's file.
  const appTokens = [deployedFile.producerToken, process.env.SEALPOST_PRODUCER_TOKEN].flatMap((token) => token || []);
  // A mail's events go to the app that sent it. With event handlers, the user's token goes first, to select one.
  if (environment.handlers.length > 0) appTokens.reverse();
  const operatorTokens = adminTokens(deployedFile);
  const missingToken = (kind: TokenKind): Failure =>
    new Failure(
      `${deployedFilePath(environment)} lacks a token. Run \`${environment.deployCommand}\` first; if it is deployed, set SEALPOST_PRODUCER_TOKEN and SEALPOST_OPERATOR_TOKEN. ${howToAddToken(environment, kind)}`,
    );
  if (operatorTokens.length === 0) throw missingToken('operator');

  const settings = readSettings(environment);
  const url = settings.publicUrl ?? deployedFile.workerUrl;
  if (!url) throw new Failure(`Set PUBLIC_URL ${environment.underVars}: the check needs the Worker's address.`);
  const family = chooseFamily(requestedFamily);
  const provider = settings.providerOf[family] ?? '';
  const { troubles, operatorToken } = await checkWorker(environment, url, operatorTokens);
  if (appTokens.length === 0) throw missingToken('producer');
  const fallback = settings.fallback && settings.fallback !== provider ? settings.fallback : undefined;
  // Whether several of the configured providers send delivery events. Only those have `eventSteps`.
  const hasOtherEvents = providersInUse(settings).filter(({ eventSteps }) => eventSteps).length > 1;
  const deployment: Deployment = {
    environment,
    url,
    operatorToken,
    provider,
    fallback,
    hasOtherEvents,
    from: settings.from,
    troubles,
  };
  const recipientNotice = whoGetsMail(environment);
  if (recipientNotice) sayPart('recipients', recipientNotice);

  // While the main provider is paused, the fallback sends the mail. One provider's test address may bounce at another.
  const activeProvider = fallback && (await mainProviderPause(deployment)) ? fallback : provider;
  const recipient =
    to ?? PROVIDER_SETUPS[activeProvider]?.testAddress ?? (await defaultRecipient(environment, settings));
  if (recipient !== undefined) {
    const id = await submitMail(deployment, appTokens, family, recipient);
    sayPart('recorded', `${id}, to ${recipient} through ${activeProvider}`);
    await followMail(deployment, id, recipient, Number(wait) * 1_000);
    // Apps receive events at webhooks (`endpoints`), or in their `onEvent` functions (`handlers`).
    if (environment.endpoints.length + environment.handlers.length > 0)
      await followEvents(deployment, id, Number(wait) * 1_000);
  } else {
    // No usable recipient was found. The team's own address (`team`) is `UNKNOWN_SENDER` if it cannot be read.
    if (settings.team === UNKNOWN_SENDER) throw new Failure('Say with --to who gets the mail.');
    const command = `${environment.checkCommand}${requestedFamily ? ` --family ${family}` : ''} --to YOUR_ADDRESS`;
    sayPart(
      'warning',
      `sending was not checked, because a mail to ${settings.team} would probably bounce. Run:\n  ${command}`,
    );
  }

  if (troubles.includes('relay_stopped'))
    throw new StageFailure(
      'relay',
      "It has stopped, so mails that must wait are never sent. Look at the Worker's cron triggers in Cloudflare's dashboard.",
    );
  sayPart(
    'relay',
    troubles.includes('relay_never_ran')
      ? 'has not run yet; a new schedule can take 15 minutes, so check again then'
      : 'runs',
  );
}

/**
 * Chooses a family whose mails need no template data and are sent at once. The default is `notice`, if it qualifies.
 */
function chooseFamily(requestedFamily: string | undefined): string {
  const families: Family[] = compileProject().families;
  const suitableNames = families
    .filter((each) => !each.template && each.mode === 'live' && !each.bulk && !each.quiet_hours && !each.window_hours)
    .map(({ name }) => name);
  const preferred = requestedFamily ?? 'notice';
  if (suitableNames.includes(preferred)) return preferred;
  if (!requestedFamily && suitableNames[0]) return suitableNames[0];
  const remedy =
    suitableNames.length > 0
      ? `Take one of: ${suitableNames.join(', ')}.`
      : 'Add this to families.toml, and deploy:\n[family.check]\nkey = ["reference"]';
  throw new Failure(`The check needs a live family without a template, bulk, quiet hours or a window. ${remedy}`);
}

/** Fails unless the Worker can accept mail. Returns its minor problems, and the operator token that it accepts. */
async function checkWorker(
  environment: Environment,
  url: string,
  tokens: string[],
): Promise<Pick<Deployment, 'troubles' | 'operatorToken'>> {
  const [operatorToken = '', ...others] = tokens;
  const health = await requestJson<Health>(`${url}/health`, operatorToken);
  const troubles = health.body.troubles ?? [];
  const { schemaVersion } = health.body;
  const fetchState = async (): Promise<Partial<State>> =>
    (await requestWithTokens<State>(`${url}/v1/backup/state`, tokens, {})).body;
  const commands = commandsFor({ env: environment.title });
  if (troubles.includes('database_closed'))
    throw new StageFailure('database', closedAdvice(await fetchState(), commands));
  const fault = faultOf(url, health);
  // An obstacle is a proxy or firewall in the way, which deploying again would not fix.
  const remedy = obstacleOf(health) ? '' : ` Fix that, and run \`${environment.deployCommand}\`.`;
  if (fault) throw new StageFailure('worker', `${fault}.${remedy}`);
  // `/health` omits `schemaVersion` if it does not accept the token. The next token is tried then.
  if (schemaVersion === undefined && others.length > 0) return checkWorker(environment, url, others);
  for (const [trouble, setting] of Object.entries(RULES_WITHOUT_TOKEN))
    if (troubles.includes(trouble))
      sayPart(
        'warning',
        `${setting} names a token that does not exist (${trouble}). Correct the name and deploy, or add that token`,
      );
  if (schemaVersion === undefined) throw new StageFailure('worker', tokenRefused(environment, url, 'operator'));
  sayPart('worker', `${url} responds, and accepts its settings`);
  sayPart('database', `the Worker reaches it; schema ${schemaVersion}`);
  const { lastBackupAt } = await fetchState();
  if (lastBackupAt !== undefined) sayPart('backup', backupAge(lastBackupAt, commands));
  return { troubles, operatorToken };
}

/** Submits the test mail, and returns its id. */
async function submitMail(
  { environment, url }: Deployment,
  appTokens: string[],
  family: string,
  to: string,
): Promise<string> {
  const content = {
    subject: `Sealpost check of ${environment.title}`,
    text: `\`${environment.checkCommand}\` sent this mail to see that the deployment works.`,
  };
  const intents = [{ family, idempotencyKey: `check-${randomUUID()}`, to, content }];
  const { status, body, error } = await requestWithTokens<{
    intents: { id: string }[];
    errors: { path: string; detail: string }[];
  }>(`${url}/v1/intents`, appTokens, {
    intents,
  });
  const id = body.intents?.[0]?.id;
  if (status === 202 && id) return id;
  if (status === 401) throw new StageFailure('recorded', tokenRefused(environment, url, 'producer'));
  const fields = (body.errors ?? [])
    .map(({ path, detail }) => `\n  ${path.replace('/intents/0/', '')}: ${detail}`)
    .join('');
  throw new StageFailure(
    'recorded',
    `The Worker did not take the mail (${body.code ?? error ?? status}). ${body.detail ?? ''}${fields}`,
  );
}

/** Polls the mail through `MAIL_STAGES`. Fails with advice when time is up, or waiting cannot help (`isFinal`). */
async function followMail(deployment: Deployment, id: string, recipient: string, waitMs: number): Promise<void> {
  const started = Date.now();
  let lastProgressAt = started;
  let mail: Mail = { id, status: 'pending', cause: 'recorded', claimCount: 0 };
  let missingEvent: MissingEvent | undefined;
  for (const stage of MAIL_STAGES) {
    while (!stage.isPassed(mail)) {
      const mustGiveUp = Date.now() - started > waitMs || (await isFinal(deployment, mail));
      if (lacksCloudflareEvent(deployment, mail) && (mustGiveUp || Date.now() - started > CLOUDFLARE_EVENT_DUE_MS)) {
        missingEvent ??= await explainMissingEvent(deployment, recipient);
        // The setup is correct, but Cloudflare may send no event for this recipient.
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
    sayPart(stage.name, stage.done(mail));
    if (stage.name !== 'sent') continue;
    // It is now known which provider took the mail, and so whether a delivery event can follow.
    const activeProvider = mail.provider ?? deployment.provider;
    if (activeProvider === deployment.fallback) await sayFallback(deployment);
    if (!PROVIDER_SETUPS[activeProvider]?.eventSteps)
      return sayPart(
        'delivered',
        `is not known: ${activeProvider} has no delivery events. Look into the recipient's mailbox`,
      );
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
async function followEvents(deployment: Deployment, id: string, waitMs: number): Promise<void> {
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

function tokenRefused(environment: Environment, url: string, kind: TokenKind): string {
  return `The Worker at ${url} refuses the ${kind} token. If PUBLIC_URL is the address of ${environment.title}, set SEALPOST_${kind.toUpperCase()}_TOKEN to a token that it has. ${howToAddToken(environment, kind)}`;
}

function howToAddToken({ title }: Environment, kind: TokenKind): string {
  return `This makes a new one:\n  npx sealpost token add check ${kind === 'producer' ? '--app' : '--role admin'} --env ${title}`;
}
