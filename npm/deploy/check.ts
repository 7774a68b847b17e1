// `sealpost check`: sends one real mail through a deployment, and prints each stage that it passes. At the first stage
// that fails, the command stops with advice. A line states only what a response of the Worker or the DNS has shown,
// because this folder's settings may not be the deployed ones.
//
//   worker, database                   `checkWorker`: `/health` reports no fatal problem (in `troubles`).
//   sweep                              `sweepLines`: each app that has an outbox reports its sweeps, or a warning.
//   project                            `projectLine`: it has this folder's families and templates, or a warning.
//   dns                                `dnsLines`: the senders have DMARC, SPF and DKIM records, or warnings.
//   recorded                           `submitMail`: the Worker accepts the mail, which the API calls an intent.
//   queued, consumed, sent, delivered  `followMail`: the mail's status advances.
//   app                                `followEvents`: the user's app accepts the events about the mail.
//   relay                              `checkRelay`: the job that queues due mails has run lately.
//
// It needs two tokens: an app's to send the mail, and an operator's to read its status. Each comes from the file that
// `deploy` saved on this machine, or from an environment variable.
//
// Start at `checkStages`, which runs the stages in this order.
import { randomUUID } from 'node:crypto';
import { backupAge, closedAdvice, commandsFor } from '../backup/advice.ts';
import type { State } from '../backup/state.ts';
import { ask } from '../lib/machine.mjs';
import { parseSettings } from '../lib/parser.mjs';
import { compileProject } from '../lib/project.mjs';
import { Failure, sayPart } from '../lib/say.mjs';
import { lacksAddress } from './address.ts';
import { sayWhoGetsAlarms } from './alarms.ts';
import { readSharedDatabase, readUnheardApp } from './app/facts.ts';
import { dnsLines } from './check-dns.ts';
import { type Deployment, followEvents, followMail, mainProviderPause, StageFailure } from './check-mail.ts';
import { projectLine } from './check-project.ts';
import { checkRelay } from './check-relay.ts';
import { rowsLine } from './check-rows.ts';
import { sweepLines } from './check-sweeps.ts';
import { isCi } from './ci.ts';
import { type DeployedFile, deployedFilePath, readDeployedFile } from './deployed-file.ts';
import { asciiDomainOf, configuredSenders } from './dns/senders.ts';
import { type Environment, findEnvironment, refuseUnnamed } from './environment.ts';
import { PROVIDER_SETUPS, providersInUse } from './provider-setups.ts';
import { addressIn, sayWhoGetsMail } from './recipients.ts';
import { readSettings, type Settings, UNREADABLE_ADDRESS } from './settings.ts';
import {
  adminTokens,
  faultOf,
  type Health,
  OVER_LIMIT,
  OVER_LIMIT_ADVICE,
  obstacleOf,
  readHealth,
  releaseMismatch,
  requestWithTokens,
} from './worker.ts';

/** Problems in `/health` that only deserve a warning, each with the setting that causes it. */
const RULES_WITHOUT_TOKEN = {
  operator_rule_without_token: 'OPERATOR_RULES',
  app_without_token: 'a setting for one app',
};

/**
 * A mail with a delay goes through the queue, however short that is. Without one, the request would send the
 * mail itself, and the check would pass with a queue that has no consumer.
 */
const THROUGH_QUEUE_DELAY_MS = 1;

/** An app's token is called `producer` in the settings. */
type TokenKind = 'producer' | 'operator';

/** A kind of mail with its sending rules, as declared in families.toml. */
interface Family {
  name: string;
  template: string | null;
  /** `live` if its mails are really sent, and not held back or only recorded. */
  mode: string;
  bulk: boolean;
  max_per_recipient: unknown;
  quiet_hours: unknown;
  /** If set, mails go out only within a period around a date that the app gives. */
  window_hours: unknown;
}

export async function check(options: Record<string, string>): Promise<void> {
  const environment = findEnvironment(options.environment ?? '');
  if (!options.environment && !environment.isProduction && lacksAddress(environment)) refuseUnnamed('check');
  const sharedDatabase = readSharedDatabase(environment);
  if (sharedDatabase) throw new StageFailure('app', sharedDatabase);
  await checkStages(environment, readDeployedFile(environment), options).catch((error) => {
    if (error instanceof StageFailure) error.message += `\nThen run \`${environment.checkCommand}\` again.`;
    throw error;
  });
}

/** Tests name a `dnsServer`. */
export async function checkStages(
  environment: Environment,
  deployedFile: DeployedFile,
  { to, family: requestedFamily, wait = '0' }: Record<string, string>,
  dnsServer?: string,
): Promise<void> {
  const appTokens = appTokensToTry(environment, deployedFile);
  const operatorTokens = adminTokens(deployedFile);
  const missingToken = (kind: TokenKind): Failure =>
    new Failure(
      `${deployedFilePath(environment)} lacks a token. Run \`${environment.deployCommand}\` first; if it is deployed, set SEALPOST_PRODUCER_TOKEN and SEALPOST_OPERATOR_TOKEN. ${howToAddToken(environment, kind)}`,
    );
  if (operatorTokens.length === 0) throw missingToken('operator');

  const settings = readSettings(environment);
  const url = settings.publicUrl ?? deployedFile.workerUrl;
  if (!url) throw new Failure(`Set PUBLIC_URL ${environment.underVars}: the check needs the Worker's address.`);
  const { families, templates } = compileProject();
  const family = chooseFamily(families, requestedFamily);
  const provider = settings.providerOf[family] ?? '';
  const { health, operatorToken } = await checkWorker(environment, url, operatorTokens);
  if (health.project) sayPart(...projectLine(templates.digests, health.project, environment.deployCommand));
  // This precedes the mail, because a missing record may be why that bounces and stops the check.
  for (const line of await dnsLines(environment, settings, families, dnsServer)) sayPart(...line);
  if (appTokens.length === 0) throw missingToken('producer');
  const fallback = settings.fallback && settings.fallback !== provider ? settings.fallback : undefined;
  const deployment: Deployment = {
    environment,
    url,
    operatorToken,
    deployedFile,
    provider,
    fallback,
    // The providers that send delivery events have `eventSteps`.
    hasSeveralEventSources: providersInUse(settings).filter(({ eventSteps }) => eventSteps).length > 1,
    from: settings.from,
    domain: asciiDomainOf(families.find(({ name }: Family) => name === family)?.from ?? settings.from),
    senders: configuredSenders(settings, families),
    troubles: health.troubles ?? [],
  };
  sayWhoGetsMail(environment, { isDeployed: false });

  // While the main provider is paused, the fallback sends the mail. One provider's test address may bounce at another.
  const activeProvider = fallback && (await mainProviderPause(deployment)) ? fallback : provider;
  const recipient =
    to ?? PROVIDER_SETUPS[activeProvider]?.testAddress ?? (await defaultRecipient(environment, settings));
  if (recipient === undefined) {
    // The last resort was the team's own address. Either it is stored as a secret, which this command cannot read, or
    // mail to it would probably bounce.
    const why = settings.team === UNREADABLE_ADDRESS ? '' : `An email to ${settings.team} would probably bounce. `;
    const command = `${environment.checkCommand}${requestedFamily ? ` --family ${family}` : ''} --to YOUR_ADDRESS`;
    throw new Failure(`Sending was not checked. ${why}Say with --to who gets the email:\n  ${command}`);
  }
  const id = await submitMail(deployment, appTokens, family, recipient);
  sayPart('recorded', `${id}, to ${recipient}`);
  const waitMs = Number(wait) * 1_000;
  await followMail(deployment, id, recipient, waitMs);
  if (environment.webhooks.length + environment.handlers.length > 0) await followEvents(deployment, id, waitMs);
  const unheardApp = readUnheardApp(environment);
  if (unheardApp) throw new StageFailure('app', `${unheardApp}, and then \`${environment.deployCommand}\`.`);
  checkRelay(environment, health);
}

/** Both sources are tried, because a colleague may have revoked the token in this machine's file. */
function appTokensToTry({ handlers }: Environment, { producerToken: saved }: DeployedFile): string[] {
  const passed = process.env.SEALPOST_PRODUCER_TOKEN;
  // A mail's events go to the app that sent it. If apps have event handlers, the token from the environment therefore
  // goes first, so that the user can choose whose handler is checked.
  return (handlers.length > 0 ? [passed, saved] : [saved, passed]).flatMap((token) => token || []);
}

/**
 * Chooses a family whose mails need no template data and are sent at once. The default is `notice`, if it qualifies.
 * A family with a limit for each recipient comes last, because checks would use that up.
 */
function chooseFamily(families: Family[], requestedFamily: string | undefined): string {
  const suitableNames = families
    .filter((each) => !each.template && each.mode === 'live' && !each.bulk && !each.quiet_hours && !each.window_hours)
    .sort((a, b) => (a.max_per_recipient ? 1 : 0) - (b.max_per_recipient ? 1 : 0))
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

/**
 * Asks `/health` with the first of the operator's `tokens`. The first case that applies decides:
 *
 * 1. The Worker is of another release than this package: fails.
 * 2. The database is closed for a restore or a move, or its plan is used up: fails with advice on ending that.
 * 3. The Worker is unreachable or cannot accept mail (a `fault`): fails.
 * 4. The token is refused: starts over with the remaining tokens, and fails if there are none.
 * 5. Otherwise returns the token and the response, which may list lesser problems.
 */
async function checkWorker(
  environment: Environment,
  url: string,
  tokens: string[],
): Promise<{ health: Partial<Health>; operatorToken: string }> {
  const [operatorToken = '', ...others] = tokens;
  const health = await readHealth(url, operatorToken);
  const mismatch = releaseMismatch(environment, health);
  if (mismatch) throw new StageFailure('worker', mismatch);
  const { troubles = [], schemaVersion, planLimit, database } = health.body;
  const fetchState = async (): Promise<Partial<State>> =>
    (await requestWithTokens<State>(`${url}/v1/backup/state`, tokens, {})).body;
  const commands = commandsFor({ env: environment.title });
  if (troubles.includes('database_closed'))
    throw new StageFailure('database', closedAdvice(await fetchState(), commands));
  if (planLimit) throw new StageFailure('database', planLimit.detail);
  const fault = faultOf(environment, url, health);
  // An obstacle is a proxy, a firewall or a limit in the way, which deploying again would not fix.
  const remedy =
    obstacleOf(health) || troubles.includes('database_busy')
      ? ''
      : ` Fix that, and run \`${environment.deployCommand}\`.`;
  if (fault) throw new StageFailure('worker', `${fault}.${remedy}`);
  // `/health` responds to anyone, but includes `schemaVersion` only if it accepts the token.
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
  if (database?.dayRows) sayPart(...rowsLine(database.dayRows, environment.deployCommand));
  const { lastBackupAt } = await fetchState();
  // Only an admin gets this line.
  if (lastBackupAt !== undefined) sayPart('backup', backupAge(lastBackupAt, commands));
  sayWhoGetsAlarms(environment, health.body);
  for (const line of sweepLines(health.body.sweeps ?? [])) sayPart(...line);
  return { health: health.body, operatorToken };
}

/** Submits the test mail, and returns its id. */
async function submitMail(
  { environment, url }: Deployment,
  appTokens: string[],
  family: string,
  to: string,
): Promise<string> {
  const content = {
    // The Worker knows the test mail by the start of this subject (`CHECK_SUBJECT`).
    subject: `Sealpost check of ${environment.title}`,
    text: `\`${environment.checkCommand}\` sent this email to see that the deployment works.`,
  };
  const intents = [{ family, idempotencyKey: `check-${randomUUID()}`, to, content, delay: THROUGH_QUEUE_DELAY_MS }];
  const { status, body, error } = await requestWithTokens<{
    intents: { id: string }[];
    errors: { code: string; path: string; detail: string }[];
  }>(`${url}/v1/intents`, appTokens, {
    intents,
  });
  const id = body.intents?.[0]?.id;
  if (status === 202 && id) return id;
  if (status === 401) throw new StageFailure('recorded', tokenRefused(environment, url, 'producer'));
  // Only a refusal shows that nothing was stored.
  if (!body.code || status >= 500) {
    const hint = error === OVER_LIMIT ? `${OVER_LIMIT_ADVICE}.` : (body.detail ?? '');
    throw new StageFailure(
      'recorded',
      `The Worker did not confirm the email (${body.code ?? error ?? status}). ${hint}`,
    );
  }
  const fields = (body.errors ?? [])
    .map(({ path, detail }) => `\n  ${path.replace('/intents/0/', '')}: ${detail}`)
    .join('');
  const isForbidden = body.errors?.some(({ code }) => code === 'family_not_allowed');
  const hint = isForbidden ? `\nThis token may not send ${family}. Choose one of its families with --family.` : '';
  throw new StageFailure(
    'recorded',
    `The Worker did not take the email (${body.code}). ${body.detail ?? ''}${fields}${hint}`,
  );
}

function tokenRefused(environment: Environment, url: string, kind: TokenKind): string {
  return `The Worker at ${url} refuses the ${kind} token. If PUBLIC_URL is the address of ${environment.title}, set SEALPOST_${kind.toUpperCase()}_TOKEN to a token that it has. ${howToAddToken(environment, kind)}`;
}

function howToAddToken({ title }: Environment, kind: TokenKind): string {
  return `This makes a new one:\n  npx sealpost token add check ${kind === 'producer' ? '--app --rules mails=shared' : '--role admin'} --env ${title}`;
}

const NO_REPLY = /(?<![a-z])(no|do[-_.]?not|dont)[-_.]?(repl|respon)[^@]*@/;

/**
 * Chooses who gets the mail without `--to`, where the provider has no test address.
 *
 * Prefers the team's address (`TEAM_MAIL`, else the reply address, else the sender). A no-reply address is skipped,
 * because a bounce harms a new account's reputation. The second choice is `REDIRECT_TO`.
 *
 * If that leaves no address, or only the sender's, the user is prompted, except in CI. Returns undefined if there is
 * still no address.
 */
async function defaultRecipient({ config }: Environment, { team, from }: Settings): Promise<string | undefined> {
  // `UNREADABLE_ADDRESS` stands for an address that is stored as a secret, and so cannot be read.
  const canReceiveMail = team !== UNREADABLE_ADDRESS && !NO_REPLY.test(addressIn(team));
  const suggestion = canReceiveMail ? team : (parseSettings(config.vars).allowed?.redirectTo ?? undefined);
  // The sender's own address needs confirming, because it may have no mailbox.
  if ((suggestion && suggestion !== from) || isCi(process.env)) return suggestion;
  const input = await ask(
    `Who gets the email? Give an address that you can read${suggestion ? ` [${suggestion}]` : ''}: `,
  );
  return input?.trim() || suggestion;
}
