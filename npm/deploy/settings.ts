// Validates wrangler.toml before `deploy` uploads anything: its variables, with the Worker's own parser, its queues and
// bindings, and an environment's separation from the others.
//
// The checks of the variables come first, with `readSettings` as the main one. `checkWiring` begins the rest.
import { FORM_LIMITER, forEnvironment, limiterTable } from '../init/template.ts';
import { bindingsAsSettings, checkSettings, type Fault, parseSettings } from '../lib/parser.mjs';
import { compileProject } from '../lib/project.mjs';
import { Failure } from '../lib/say.mjs';
import { PLACEHOLDER } from '../lib/settings.mjs';
import { shellWord } from '../lib/shell.mjs';
import { unreadSecrets, unreadSettings, unreadVariables } from '../lib/unread.mjs';
import { hiddenIn } from '../lib/wrangler.mjs';
import { configFile, type Environment, OBJECT_CLASS } from './environment.ts';
import { PROVIDER_SETUPS } from './provider-setups.ts';
import { hostOf } from './url.ts';

/** The settings as the Worker understands them. */
export interface Settings {
  /** Null for the Durable Object. */
  databaseUrl: string | null;
  publicUrl: string | null;
  from: string;
  /** The address for mails to the team: `TEAM_MAIL`, or else the reply address or the sender. */
  team: string;
  /** The provider of each family. */
  providerOf: Record<string, string>;
  /** The provider in `FALLBACK_PROVIDER`. */
  fallback: string | null;
  /**
   * Whether an app may use Resend's account API through Sealpost (the rule `resend=`), which needs a full-access key.
   */
  needsAccountKey: boolean;
  /** Warnings about the settings, such as one that has no effect. */
  warnings: string[];
}

/** Stands in for a `MAIL_FROM` that cannot be read because it is stored as a secret. */
export const UNREADABLE_ADDRESS = 'mail@your-domain.invalid';

/** Fails while a person still has to fill in a variable, and says where each value is found. */
export function checkPlaceholders(environment: Environment): void {
  const { name, vars } = environment.config;
  const hints: Record<string, string> = {
    DATABASE_URL: `where the database is. \`turso db create ${name}\` makes one, \`turso db show ${name} --url\` says its address. Turso needs Workers Paid. A project made with \`npx sealpost init --database cloudflare\` needs neither`,
    MAIL_FROM:
      'who the emails are from, at a domain that your provider has verified, such as at https://resend.com/domains or under Email Sending in the Cloudflare dashboard',
    SES_REGION: 'the AWS region in which SES has verified your sender, such as eu-west-1',
  };
  // PUBLIC_URL may keep its placeholder, because `deploy` fills it in.
  const unfilledNames = Object.keys(vars).filter(
    (variable) => variable !== 'PUBLIC_URL' && environment.variable(variable)?.includes(PLACEHOLDER),
  );
  refuseFaults(
    environment,
    unfilledNames.map((variable) => `${variable}: ${hints[variable] ?? 'still has its placeholder'}`),
  );
}

/** Fails where a password is a variable, which wrangler prints and Cloudflare's dashboard shows. */
export function checkNoSecretInVars(environment: Environment): void {
  const exposedSecrets = Object.values(PROVIDER_SETUPS).flatMap(({ neverPlain = [] }) =>
    neverPlain.filter((name) => environment.variable(name) !== undefined),
  );
  const fault = (name: string): string =>
    `${name} is a secret: remove it, and pass it to the command as an environment variable. If it was committed, change it`;
  refuseFaults(environment, exposedSecrets.map(fault));
}

/** Fails if a setting would have no effect, because its name is misspelt or it is in the wrong table. */
export function checkVariableNames(environment: Environment): void {
  refuseFaults(
    environment,
    unreadVariables(environment.name).flatMap(({ text, meant }) => (meant ? text : [])),
  );
}

/**
 * Fails if the Worker would lack a setting that one of its secrets misspells. `secretNames` are those after the upload.
 * Beside the right one, such a secret is only a leftover, or a copy like `KEY_SECRETS_OLD`.
 */
export function checkSecretNames(environment: Environment, secretNames: string[]): void {
  for (const { name, text, meant } of unreadSecrets(secretNames))
    if (meant && !secretNames.includes(meant) && environment.variable(meant) === undefined)
      throw new Failure(`${text} Nothing was uploaded.
Set ${meant} if you need it, and remove the other:
  ${environment.wrangler(`secret delete ${shellWord(name)}`)}`);
}

/**
 * Parses the settings with the Worker's own code, and fails if the Worker would reject them.
 *
 * `secrets` are the values that are about to be uploaded. `deployedSecretNames` lists the secrets that Cloudflare
 * already has, whose values cannot be read. Callers that have not asked Cloudflare, as before the login, omit it.
 */
export function readSettings(
  environment: Environment,
  secrets: Record<string, string> = {},
  deployedSecretNames?: string[],
): Settings {
  const { vars, send_email: senders, services = [] } = environment.config;
  const bindingNames = [...senders.map(({ name }) => name), ...services.map(({ binding }) => binding)];
  if (environment.durableObjectBinding) bindingNames.push('DATABASE');
  const values: Record<string, unknown> = { ...bindingsAsSettings(bindingNames), ...vars, ...secrets };
  // A user may keep MAIL_FROM in a secret, so its absence from wrangler.toml is a mistake only once we know that there
  // is no such secret. Until then it is null, which tells the parser that it is set to an unknown value.
  const maySenderBeSecret = !deployedSecretNames || deployedSecretNames.includes('MAIL_FROM');
  if (maySenderBeSecret) values.MAIL_FROM ??= null;
  const { settings, fault } = checkSettings(values, compileProject().families);
  const warnings = unreadSettings(environment.name, deployedSecretNames);
  // A secret is not in wrangler.toml, so this message must not send the user there.
  if (fault && fault.setting in secrets) throw new Failure(`${fault.message}. Nothing was uploaded.`);
  // The warnings list variables that nothing reads, one of which may be the missing setting misspelt.
  if (fault) refuseFaults(environment, [explainFault(environment, fault), ...warnings]);
  // Without a fault, the parser has returned all of `Settings` but `needsAccountKey` and `warnings`.
  const parsedSettings = settings as Settings;
  return {
    ...parsedSettings,
    from: parsedSettings.from || UNREADABLE_ADDRESS,
    team: parsedSettings.team || UNREADABLE_ADDRESS,
    needsAccountKey: parseSettings(vars).apps.some(({ resend }) => resend.length > 0),
    warnings,
  };
}

function explainFault(environment: Environment, { setting, message }: Fault): string {
  if (setting === 'EMAIL')
    return `Cloudflare Email Service needs a table [[${environment.table('send_email')}]] with name = "EMAIL"`;
  const invisibleCharacterHint = hiddenIn({ lineText: environment.variable(setting) });
  return message + invisibleCharacterHint;
}

/** Validates a sender's address as `MAIL_FROM`. Returns the mistake, if any. */
export function senderFault(from: string): string | undefined {
  return from.trim() ? (parseSettings({ MAIL_FROM: from }).faults[0]?.rule ?? undefined) : 'is not set';
}

/** Validates the rules of one app, as given to `token add --rules`. Returns the mistake, if any. */
export function rulesFault(rules: string): string | undefined {
  const { apps, faults } = parseSettings({ PRODUCER_RULES: `app: ${rules}` });
  // In PRODUCER_RULES a semicolon or line break would begin the rules of another app.
  if (/[;\n]/.test(rules))
    return "must be like 'mails=own families=a,b senders=shop.example per_day=5000 resend=contacts', on one line and without a semicolon";
  const familyNames = compileProject().families.map(({ name }: { name: string }) => name);
  const unknownFamily = apps[0]?.families?.find((name) => !familyNames.includes(name));
  return unknownFamily === undefined
    ? (faults[0]?.rule ?? undefined)
    : `names a family that families.toml does not have: "${unknownFamily}"`;
}

/** Fails with the list of what the user must correct in wrangler.toml, unless that is empty. */
function refuseFaults(environment: Environment, faults: string[]): void {
  if (faults.length > 0)
    throw new Failure(
      `${configFile()} waits for you, under [${environment.varsTable}]:\n  ${faults.join('\n  ')}\nNothing was uploaded. Then ${environment.deployAgain}.`,
    );
}

/** Fails if the Worker would start but send no mail or take no forms, or would share resources with another environment. */
export function checkWiring(environment: Environment, settings: Settings): void {
  const faults = bindingFaults(environment);
  const host = hostOf(settings.publicUrl);
  if (host.endsWith('.workers.dev') && !host.startsWith(`${environment.workerName}.`))
    faults.push(
      `PUBLIC_URL is the address of another Worker; this one's is https://${environment.workerName}.SUBDOMAIN.workers.dev`,
    );
  for (const other of environment.others()) faults.push(...sharedWith(environment, other));
  refuseFaults(environment, faults);
}

function bindingFaults(environment: Environment): string[] {
  const { durableObjectBinding } = environment;
  const { queues, triggers, exports, migrations, ratelimits, unsafe } = environment.config;
  const faults: string[] = [];
  for (const variable of ['QUEUE_NAME', 'DEAD_LETTER_QUEUE_NAME', 'EVENTS_QUEUE_NAME']) {
    const queue = environment.trimmedVariable(variable);
    if (queue && !environment.queueNames.includes(queue))
      faults.push(`${variable} names a queue that no [[${environment.table('queues.consumers')}]] reads`);
  }
  const mainQueue = environment.trimmedVariable('QUEUE_NAME');
  if (!queues.producers.some(({ binding, queue }) => binding === 'OUTBOX_QUEUE' && queue === mainQueue))
    faults.push(`[[${environment.table('queues.producers')}]] must bind OUTBOX_QUEUE to the queue in QUEUE_NAME`);
  const isDeclared =
    exports?.[OBJECT_CLASS] || migrations?.some((step) => step.new_sqlite_classes?.includes(OBJECT_CLASS));
  // With `script_name`, the class is declared by another Worker.
  if (
    durableObjectBinding &&
    (durableObjectBinding.class_name !== OBJECT_CLASS || !(isDeclared || durableObjectBinding.script_name))
  )
    faults.push(
      `the binding DATABASE needs class_name = "${OBJECT_CLASS}", and a [[migrations]] with new_sqlite_classes = ["${OBJECT_CLASS}"]`,
    );
  if (!triggers.crons?.length) faults.push('[triggers] needs crons = ["* * * * *"], or the relay never runs');
  // wrangler also takes a rate limiter among its `unsafe` bindings.
  const hasLimiter = [...(ratelimits ?? []), ...(unsafe?.bindings ?? [])].some(({ name }) => name === FORM_LIMITER);
  if (environment.trimmedVariable('FORM_ORIGINS') && !hasLimiter)
    faults.push(
      `FORM_ORIGINS opens public forms, which need a rate limiter. Add this at the end of the file:\n${forEnvironment(environment.name, limiterTable(environment.workerName))}\n`,
    );
  return faults;
}

function sharedWith(environment: Environment, other: Environment): string[] {
  const shared = environment.queueNames.filter((queue) => other.queueNames.includes(queue));
  const faults = shared.map(
    (queue) => `the queue ${queue} belongs to ${other.title}, too: give each environment its own`,
  );
  if (environment.workerName === other.workerName)
    faults.push(
      `${other.title} has the same Worker name, ${other.workerName}, and would be replaced: give the one that is not deployed another \`name\``,
    );
  else if (environment.database === other.database) faults.push(sharedDatabase(environment, other));
  if (environment.filesAt && environment.filesAt === other.filesAt)
    faults.push(
      `${other.title} has the same bucket and the same ENVIRONMENT, and each Worker would delete the other's files: change one of the two`,
    );
  return faults;
}

/** The message for two environments that name the same database. */
export function sharedDatabase(environment: Environment, other: Environment): string {
  // The advice is to give the new database to a named environment, not to the top level.
  const second = environment.name ? environment : other;
  return `DATABASE_URL is the database of ${other.title}, too, and each Worker would send the other's emails. \`turso db create ${second.workerName}\` makes one for ${second.title}`;
}
