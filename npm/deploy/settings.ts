// What must be right in wrangler.toml before anything is uploaded.
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { programDir } from '../lib/paths.mjs';
import { compileProject } from '../lib/project.mjs';
import { Failure } from '../lib/say.mjs';
import { NOBODYS_HASH, operatorTokens, PLACEHOLDER, producerTokens } from '../lib/settings.mjs';
import { withSecrets } from '../lib/webhook.mjs';
import { type Environment, OBJECT_CLASS } from './environment.ts';
import { NEEDS } from './needs.ts';

/** The settings as the Worker understands them. */
export interface Settings {
  /** Null for the Durable Object. */
  databaseUrl: string | null;
  publicUrl: string | null;
  from: string;
  team: string;
  /** The provider of each family. */
  providerOf: Record<string, string>;
  fallback: string | null;
}

interface Program {
  readSettings(families: string, get: (name: string) => string | undefined): string;
}

const BASE64_OF_16_BYTES = 'AAAAAAAAAAAAAAAAAAAAAA==';

/** Valid values for required secrets that are still to come, or that only Cloudflare knows. */
const STAND_INS: Record<string, string> = {
  DATABASE_TOKEN: 'token',
  ...Object.fromEntries(Object.values(NEEDS).flatMap(({ secrets = {} }) => Object.entries(secrets).map(([name, { standIn }]) => [name, standIn]))),
  KEY_SECRETS: `k1:${BASE64_OF_16_BYTES}`,
  RECIPIENT_SECRET: BASE64_OF_16_BYTES,
};

/** Stands in for a `MAIL_FROM` that is no variable: it may be a secret. */
export const UNKNOWN_SENDER = 'mail@your-domain.invalid';

/** Fails while a person still has to fill in a variable, and says where each value is found. */
export function checkPlaceholders(environment: Environment): void {
  const { name, vars } = environment.config;
  const hints: Record<string, string> = {
    DATABASE_URL: `where the database is. \`turso db create ${name}\` makes one, \`turso db show ${name} --url\` says its address. A project made with \`npx sealpost init --database cloudflare\` needs none`,
    MAIL_FROM:
      'who the mails are from, at a domain that your provider has verified, such as at https://resend.com/domains or under Email Sending in the Cloudflare dashboard',
    SES_REGION: 'the AWS region in which SES has verified your sender, such as eu-west-1',
  };
  const open = Object.keys(vars).filter((variable) => variable !== 'PUBLIC_URL' && environment.variable(variable)?.includes(PLACEHOLDER));
  if (open.length > 0)
    throw refusal(
      environment,
      open.map((variable) => `${variable}: ${hints[variable] ?? 'still has its placeholder'}`),
    );
}

/** Fails where a password is a variable, which wrangler prints and Cloudflare's dashboard shows. */
export function checkNoneIsPlain(environment: Environment): void {
  const plain = Object.values(NEEDS).flatMap(({ neverPlain = [] }) => neverPlain.filter((name) => environment.variable(name) !== undefined));
  const fault = (name: string): string =>
    `${name} is a secret: remove it, and pass it to the command as an environment variable. If it was committed, change it`;
  if (plain.length > 0) throw refusal(environment, plain.map(fault));
}

/**
 * Reads the variables and these `secrets` with the Worker's own code; fails where the Worker would answer 503. `deployed` names the
 * secrets at Cloudflare, once they are known.
 */
export function readSettings(environment: Environment, secrets: Record<string, string> = {}, deployed?: string[]): Settings {
  const mayBeDeployed = (name: string): boolean => deployed?.includes(name) ?? true;
  const apps = environment.endpoints.map(({ name }) => name);
  const standIns = {
    ...STAND_INS,
    ...(mayBeDeployed('MAIL_FROM') && { MAIL_FROM: UNKNOWN_SENDER }),
    PRODUCER_TOKENS: mayBeDeployed('PRODUCER_TOKENS')
      ? producerTokens(NOBODYS_HASH, environment.variable('PRODUCER_RULES'), apps)
      : producerTokens(NOBODYS_HASH),
    OPERATOR_TOKENS: operatorTokens(NOBODYS_HASH, environment.variable('OPERATOR_RULES')),
    APP_WEBHOOK_SECRETS: withSecrets(environment.endpoints),
  } as typeof STAND_INS;
  const { send_email: senders, services = [] } = environment.config;
  const bindings = [...senders.map(({ name }) => name), ...services.map(({ binding }) => binding), environment.object?.name];
  const binding = (name: string): string | undefined => bindings.find((each) => each === name);
  const get = (name: string): string | undefined => secrets[name] ?? environment.variable(name) ?? binding(name) ?? standIns[name];
  try {
    return JSON.parse(program().readSettings(JSON.stringify(compileProject().families), get)) as Settings;
  } catch (error) {
    if (typeof error !== 'string') throw error;
    const [name = ''] = error.split(' ');
    if (secrets[name] !== undefined) throw new Failure(`${error}. Nothing was uploaded.`);
    throw refusal(environment, [
      name === 'EMAIL' ? `Cloudflare Email Service needs a table [[${environment.table('send_email')}]] with name = "EMAIL"` : error,
    ]);
  }
}

/** The rule of `MAIL_FROM` that a sender breaks, if any. */
export function senderFault(from: string): string | undefined {
  return faultIn('MAIL_FROM', from, []);
}

/** What is wrong with the rules of one app, if anything. */
export function rulesFault(rules: string): string | undefined {
  // In PRODUCER_RULES these would begin the rules of another app.
  const fault = /[;\n]/.test(rules) ? 'must be like' : faultIn('PRODUCER_RULES', `app: ${rules}`, compileProject().families);
  return fault?.replace(/^must be like.*/, "must be like 'mails=own families=a,b senders=shop.example resend=contacts', with each rule once");
}

/** What the Worker has against one setting. It must be one that is read before those that are missing here. */
function faultIn(name: string, value: string, families: unknown[]): string | undefined {
  const settings: Record<string, string> = {
    ...STAND_INS,
    ENVIRONMENT: 'a',
    DATABASE: 'a',
    PUBLIC_URL: 'http://localhost',
    PROVIDER_URL: 'http://localhost',
    MAIL_FROM: UNKNOWN_SENDER,
    PRODUCER_TOKENS: producerTokens(NOBODYS_HASH),
    [name]: value,
  };
  try {
    program().readSettings(JSON.stringify(families), (wanted) => settings[wanted]);
  } catch (error) {
    return new RegExp(`^${name} (.*)`).exec(String(error))?.[1];
  }
  return undefined;
}

function program(): Program {
  return createRequire(import.meta.url)(join(programDir, 'index.js')) as Program;
}

/** Fails where the Worker would start and still carry no mail, or take the mails of another environment. */
export function checkWiring(environment: Environment, settings: Settings): void {
  const faults = [
    ...bindingFaults(environment),
    ...addressFaults(environment, settings),
    ...environment.others().flatMap((other) => sharedWith(environment, other)),
  ];
  if (faults.length > 0) throw refusal(environment, faults);
}

function bindingFaults(environment: Environment): string[] {
  const { queues, triggers } = environment.config;
  const faults: string[] = [];
  for (const variable of ['QUEUE_NAME', 'DEAD_LETTER_QUEUE_NAME', 'EVENTS_QUEUE_NAME']) {
    const queue = environment.variable(variable)?.trim();
    if (queue && !queues.consumers.some((consumer) => consumer.queue === queue))
      faults.push(`${variable} names a queue that no [[${environment.table('queues.consumers')}]] reads`);
  }
  if (!queues.producers.some(({ binding, queue }) => binding === 'OUTBOX_QUEUE' && queue === environment.variable('QUEUE_NAME')?.trim())) {
    faults.push(`[[${environment.table('queues.producers')}]] must bind OUTBOX_QUEUE to the queue in QUEUE_NAME`);
  }
  const { object, config } = environment;
  const isDeclared = config.exports?.[OBJECT_CLASS] || config.migrations?.some((step) => step.new_sqlite_classes?.includes(OBJECT_CLASS));
  if (object && (object.class_name !== OBJECT_CLASS || !(isDeclared || object.script_name)))
    faults.push(`the binding DATABASE needs class_name = "${OBJECT_CLASS}", and a [[migrations]] with new_sqlite_classes = ["${OBJECT_CLASS}"]`);
  if (!triggers.crons?.length) faults.push('[triggers] needs crons = ["* * * * *"], or the relay never runs');
  return faults;
}

function addressFaults({ config }: Environment, { publicUrl }: Settings): string[] {
  const host = URL.parse(publicUrl ?? '')?.hostname ?? '';
  const isOfAnother = host.endsWith('.workers.dev') && !host.startsWith(`${config.name}.`);
  return isOfAnother ? [`PUBLIC_URL is the address of another Worker; this one's is https://${config.name}.SUBDOMAIN.workers.dev`] : [];
}

function sharedWith(environment: Environment, other: Environment): string[] {
  const shared = environment.config.queues.consumers.filter(({ queue }) => other.config.queues.consumers.some((consumer) => consumer.queue === queue));
  const faults = shared.map(({ queue }) => `the queue ${queue} belongs to ${other.title}, too: give each environment its own`);
  if (environment.database === other.database) faults.push(sharedDatabase(environment, other));
  if (environment.filesAt && environment.filesAt === other.filesAt)
    faults.push(`${other.title} has the same bucket and the same ENVIRONMENT, and each Worker would delete the other's files: change one of the two`);
  return faults;
}

/** Why two environments must not have one database, and the cure. */
export function sharedDatabase(environment: Environment, other: Environment): string {
  const second = environment.name ? environment : other;
  return `DATABASE_URL is the database of ${other.title}, too, and each Worker would send the other's mails. \`turso db create ${second.config.name}\` makes one for ${second.title}`;
}

function refusal(environment: Environment, faults: string[]): Failure {
  const list = faults.map((fault) => `  ${fault}`).join('\n');
  return new Failure(
    `wrangler.toml waits for you, under [${environment.table('vars')}]:\n${list}\nNothing was uploaded. Then run \`${environment.command('deploy')}\` again.`,
  );
}
