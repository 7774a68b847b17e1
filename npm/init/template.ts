// Generates the wrangler.toml that `sealpost init` writes, from the user's choices of database and provider, and adds
// environments to it for `sealpost init --env`.
// tests/e2e/init.test.mjs compares the result with the repository's own wrangler.toml.
//
// Start at `wranglerToml` and `withEnvironment`. Both use `environmentToml`, which joins the tables that follow it.
import { crc32 } from 'node:zlib';
import { Failure } from '../lib/say.mjs';
import { DATABASE_PORT_DEFAULT } from '../lib/settings.mjs';
import type { WorkerApp } from './app.ts';
import { bindingIn, parseConfig, type RawConfig, workerOf } from './config.ts';
import { mayHavePreviews, PREVIEW_ENV } from './previews.ts';
import { isProductionName } from './production.ts';
import { append } from './text.ts';

/** `from` is the mails' sender, `jurisdiction` restricts where Cloudflare stores the data, and `region` is for SES. */
export type Choices = Partial<Record<'database' | 'provider' | 'from' | 'jurisdiction' | 'region', string>>;

/** The names in one environment. */
interface Names {
  /** The NAME of `[env.NAME]`; undefined for the top level. */
  env?: string;
  /** The value of the variable `ENVIRONMENT`. */
  environmentLabel: string;
  worker: string;
  /** The apps that may send through a binding. */
  apps?: string;
  /** The Worker that gets the events. */
  appWorker?: string;
  /** The Cloudflare account, if it is not that of the top level. */
  account?: string;
  /** Whether it gets the rate limiter of public forms. */
  hasLimiter?: boolean;
}

export const HANDLER_CLASS = 'MailEvents';

/** A queue's name may have 63 characters, and the longest one is the Worker's name plus `-email-events`. */
const WORKER_CHARS_MAX = 50;

/** Whether an environment's name is valid in the names of its queues. `name` is the top level's Worker. */
export const isValidEnvironment = (env: string, name: string | undefined): boolean =>
  /^[a-z0-9]+(-[a-z0-9]+)*$/.test(env) && workerOf({ name }, env).length <= WORKER_CHARS_MAX;

/**
 * Derives a rate limiter's `namespace_id` from the Worker's name, because Workers of one account would share their
 * counters if they had the same id. The two default names have fixed ids. The shift limits the others to 31 bits.
 */
const limiterOf = (worker: string): number =>
  ({ sealpost: 1001, 'sealpost-staging': 1002 })[worker] ?? crc32(worker) >>> 1;

/** The variables of each provider; `worker` is the Worker's name. */
export const providerVariables = (worker: string, region = 'change-me'): Record<string, string> => ({
  resend: 'PROVIDER_URL = "https://api.resend.com"',
  cloudflare: `PROVIDER = "cloudflare"\nEVENTS_QUEUE_NAME = "${emailEventsQueue(worker)}"`,
  smtp: 'PROVIDER = "smtp"',
  ses: `PROVIDER = "ses"
SES_REGION = ${quoted(region)}
# For SES's events. \`sealpost deploy\` prints the commands that make both.
# SES_CONFIGURATION_SET = ""
# SES_TOPIC_ARN = ""`,
});

const accountLine = (account: string): string => `account_id = ${quoted(account)}`;

const head = (
  worker: string,
  account?: string,
): string => `# \`sealpost dev\` and \`sealpost deploy\` read this file. Every setting is in node_modules/sealpost/docs/configuration.md.
# Secrets do not belong here. \`deploy\` sets those that it needs; set another in this folder with
#   npx wrangler secret put NAME --config wrangler.toml --env=""
name = "${worker}"${account ? `\n# The app's account: a service binding reaches no other.\n${accountLine(account)}` : ''}
main = "build/index.js"
compatibility_date = "2026-11-01"
# Lets events and alarms reach a Worker of the same zone, such as your app.
compatibility_flags = ["global_fetch_strictly_public"]
# At their preview URLs, older versions would still accept tokens that you have removed.
preview_urls = false

[build]
command = "npx sealpost build"

# Queues scheduled emails and retries.
[triggers]
crons = ["* * * * *"]

# Sealpost's log has no personal data. Invocation logs and traces would hold visitors' addresses, and the links in their emails.
[observability]
enabled = true
logs = { enabled = true, head_sampling_rate = 1, invocation_logs = false }
traces = { enabled = false }
`;

/** The extra variables of every environment other than production. */
const STAGING = `# It emails only these addresses and @domains, such as "qa@example.com, @example.org". This one matches nobody.
ALLOWED_RECIPIENTS = "@nobody.invalid"
# Leaves most of the provider's rate limit to production.
PACE_PER_SECOND = "1"
CALLS_AT_ONCE = "5"`;

/** Joins lines, and skips the falsy ones, so that `condition && line` is an optional line. */
const lines = (...all: (string | false | undefined)[]): string => all.filter(Boolean).join('\n');

/**
 * Formats a TOML string. JSON leaves three characters unescaped that need escaping here: TOML forbids U+007F, and
 * JavaScript treats U+2028 and U+2029 as line ends.
 */
export const quoted = (text: string): string =>
  JSON.stringify(text).replace(
    /[\x7f\u2028\u2029]/g,
    (found) => `\\u${found.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );

/**
 * Generates the file with these `environments`, of which undefined ones are skipped. Its top level is for production,
 * unless that is one of them.
 */
export function wranglerToml(
  choices: Choices,
  environments: (string | undefined)[] = [],
  names: Omit<Names, 'environmentLabel'> = { worker: 'sealpost' },
  app?: WorkerApp,
): string {
  const environmentLabel = environments.some((env) => env && isProductionName(env)) ? 'development' : 'production';
  let text = `${head(names.worker, app?.config.account_id)}\n${environmentToml(choices, { ...names, environmentLabel }, true)}\n`;
  for (const env of environments) if (env !== undefined) text = withEnvironment(text, env, {}, app);
  return text;
}

/**
 * Appends an environment, such as staging, to the file's text. Choices that are not `given` are copied from its top
 * level. An existing environment is left unchanged.
 */
export function withEnvironment(text: string, env: string, given: Choices, app?: WorkerApp): string {
  const topLevel = parseConfig('wrangler.toml', text) as RawConfig;
  if (topLevel.env?.[env]) return text;
  const worker = workerOf(topLevel, env);
  const { vars = {} } = topLevel;
  const refusal = (why: string): Failure => new Failure(`--env ${env}: ${why}. Nothing was written.`);
  if (!isValidEnvironment(env, topLevel.name))
    throw refusal(
      `queues are named after the Worker ${worker}, which therefore may have up to ${WORKER_CHARS_MAX} small letters, digits and hyphens`,
    );
  if (env === vars.ENVIRONMENT) throw refusal("that is the top level of Sealpost's wrangler.toml");
  const isOnlyForPreviews = env === PREVIEW_ENV && app && !app.config.env?.[env] && mayHavePreviews(app);
  const isUnused = !app?.config.env?.[env] && !isOnlyForPreviews;
  if (app?.usesCf && isUnused) throw refusal(`give the mode ${env} a Worker of its own in cloudflare.config.ts first`);
  if (app?.wranglerConfig && isUnused)
    throw refusal(`the app has no such environment, so add env.${env} to its wrangler file first`);
  const choices = {
    database: vars.DATABASE_URL ? 'turso' : 'cloudflare',
    provider: vars.PROVIDER,
    from: vars.MAIL_FROM,
    jurisdiction:
      vars.DATABASE_JURISDICTION ?? topLevel.r2_buckets?.find(({ binding }) => binding === 'FILES')?.jurisdiction,
    region: vars.SES_REGION,
    ...given,
  };
  // If the top level sends events to the app, the new environment sends them to the app's matching environment.
  // Previews get none, since a binding to their Worker would reach production.
  const appWorker =
    app && !isOnlyForPreviews ? bindingIn(topLevel, 'APP_EVENTS') && workerOf(app.config, env) : undefined;
  const appAccount = app?.config.env?.[env]?.account_id || app?.config.account_id;
  const account = appAccount === topLevel.account_id ? undefined : appAccount;
  const hasLimiter = topLevel.ratelimits?.some(({ name }) => name === FORM_LIMITER);
  const names = { env, account, environmentLabel: env, worker, apps: vars.BINDING_APPS, appWorker, hasLimiter };
  const inheritsDurableObject = 'migrations' in topLevel || 'exports' in topLevel;
  const changed = append(text, environmentToml(choices, names, !inheritsDurableObject));
  // A string is a syntax error. TOML does not allow adding sections to an inline table.
  if (typeof parseConfig('wrangler.toml', changed) === 'string')
    throw refusal('wrangler.toml has `env` as an inline table, so write that as sections first');
  return changed;
}

/** Generates one environment's tables. `declaresObject` adds the Durable Object's migration, if none is inherited. */
function environmentToml(choices: Choices, names: Names, declaresObject: boolean): string {
  const usesDurableObject = choices.database === 'cloudflare';
  const tables = lines(
    names.appWorker && eventsTable(names.appWorker),
    names.hasLimiter && limiterTable(names.worker),
    commonTables(names.worker, choices.jurisdiction),
    choices.provider === 'cloudflare' && lines(EMAIL_BINDING, emailEventsConsumer(emailEventsQueue(names.worker))),
    usesDurableObject && DURABLE_OBJECT,
    usesDurableObject && declaresObject && MIGRATION,
  );
  return lines(varsTable(choices, names), forEnvironment(names.env, tables));
}

/**
 * Adapts TOML that is written for the top level. In the environment `staging`, `[vars]` becomes `[env.staging.vars]`,
 * and the comments are dropped, because the top level has them already.
 */
export function forEnvironment(env: string | undefined, toml: string): string {
  return env ? toml.replace(/^#.*\n/gm, '').replace(/^\[+/gm, `$&env.${env}.`) : toml;
}

function varsTable(
  { database, provider = 'resend', from, jurisdiction, region }: Choices,
  { env, environmentLabel, worker, apps, account }: Names,
): string {
  const placeholder = `"https://change-me${env ? `-${env}` : ''}.invalid"`;
  const usesDurableObject = database === 'cloudflare';
  const beginning = lines(
    `[vars]\nENVIRONMENT = "${environmentLabel}"`,
    !usesDurableObject &&
      `# Sealpost's own database at Turso, which needs Workers Paid. An app's outbox is in the app's database.
# \`sealpost dev\` runs one at http://127.0.0.1:${DATABASE_PORT_DEFAULT} instead.
DATABASE_URL = ${placeholder}`,
    usesDurableObject &&
      jurisdiction &&
      `# Changing this selects another database, so the emails would have to move.
DATABASE_JURISDICTION = ${quoted(jurisdiction)}`,
  );
  const common = `# This Worker's address, which goes into the links of emails. \`sealpost deploy\` replaces the placeholder.
PUBLIC_URL = ${placeholder}
MAIL_FROM = ${quoted(from || 'Sealpost <mail@change-me.invalid>')}
QUEUE_NAME = "${worker}-outbox"
DEAD_LETTER_QUEUE_NAME = "${worker}-outbox-dead"
# Emails that an app sends with Resend's SDK get UUIDs, as Resend's do.
RESEND_IDS = "uuid"
# The dashboard shows recipients and subjects to those who may read them, and logs that. "on_request" asks first.
PERSONAL_DATA = "shown"`;
  return lines(
    env &&
      `# \`npx sealpost deploy ${env}\`. It inherits no variables or bindings, and needs a database and queues of its own.`,
    account && `[env.${env}]\n${accountLine(account)}\n`,
    forEnvironment(env, beginning),
    providerVariables(worker, region)[provider],
    forEnvironment(env, common),
    env && !isProductionName(env) ? STAGING : 'CALLS_AT_ONCE = "6"',
    apps &&
      forEnvironment(
        env,
        `# These apps send through a service binding, without a token.\nBINDING_APPS = ${quoted(apps)}`,
      ),
  );
}

// Each of the following texts begins with a line break, which leaves an empty line above its first table.

const eventsTable = (appWorker: string): string => `
# Tells the app what became of its emails.
[[services]]
binding = "APP_EVENTS"
service = ${quoted(appWorker)}
entrypoint = "${HANDLER_CLASS}"`;

export const FORM_LIMITER = 'FORM_LIMITER';

/** Only a project with public forms needs this table. */
export const limiterTable = (worker: string): string => `
# Limits how often a visitor can submit a public form.
[[ratelimits]]
name = "${FORM_LIMITER}"
namespace_id = "${limiterOf(worker)}"
simple = { limit = 10, period = 60 }`;

const commonTables = (worker: string, jurisdiction?: string): string => `
# Holds large attachments. Without it, the files of an email may have 2 MiB instead of 20.
[[r2_buckets]]
binding = "FILES"
bucket_name = "${worker}-files"${jurisdiction ? `\njurisdiction = ${quoted(jurisdiction)}` : ''}

[[queues.producers]]
binding = "OUTBOX_QUEUE"
queue = "${worker}-outbox"

# Sends the emails. Keep every key of the consumers: Sealpost counts on them. Times are in seconds.
[[queues.consumers]]
queue = "${worker}-outbox"
dead_letter_queue = "${worker}-outbox-dead"
max_batch_size = 100
max_batch_timeout = 1
max_concurrency = 2
retry_delay = 30
max_retries = 100

# Receives the messages that have used up their retries in the first queue.
[[queues.consumers]]
queue = "${worker}-outbox-dead"
max_batch_size = 100
max_batch_timeout = 2
max_concurrency = 2
retry_delay = 60
max_retries = 100`;

export const EMAIL_BINDING = `
# Cloudflare Email Service.
[[send_email]]
name = "EMAIL"`;

export const emailEventsQueue = (worker: string): string => `${worker}-email-events`;

export const emailEventsConsumer = (queue: string): string => `
# Receives the events of Email Service, such as deliveries and bounces.
[[queues.consumers]]
queue = ${quoted(queue)}
max_batch_size = 10
max_batch_timeout = 2
max_concurrency = 1
retry_delay = 60
max_retries = 100`;

/** A Durable Object's data is tied to its Worker and class, so renaming either would leave the mails behind. */
const DURABLE_OBJECT = `
# The database. Leave the Worker's name and this table as they are: the emails belong to both.
[[durable_objects.bindings]]
name = "DATABASE"
class_name = "SealpostDatabase"`;

const MIGRATION = `
# Creates the Durable Object. Sealpost migrates the schema within it.
[[migrations]]
tag = "v1"
new_sqlite_classes = ["SealpostDatabase"]`;
