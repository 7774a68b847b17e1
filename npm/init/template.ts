// Generates the wrangler.toml that `sealpost init` writes, from the user's choices of database and provider.
// tests/e2e/init.test.mjs compares the result with the repository's own wrangler.toml.
import { crc32 } from 'node:zlib';

/** `from` is the mails' sender, `jurisdiction` restricts where Cloudflare stores the data, and `region` is for SES. */
export type Choices = Partial<Record<'database' | 'provider' | 'from' | 'jurisdiction' | 'region', string>>;

/** The names in one environment. */
export interface Names {
  /** The NAME of `[env.NAME]`; undefined for the top level. */
  env?: string;
  /** The value of the variable `ENVIRONMENT`. */
  environmentLabel: string;
  worker: string;
  /** The apps that may send through a binding. */
  apps?: string;
  /** The Worker that gets the events. */
  appWorker?: string;
}

export const HANDLER_CLASS = 'MailEvents';

/**
 * Derives a rate limiter's `namespace_id` from the Worker's name, because Workers of one account would share their
 * counters if they had the same id. The two default names have fixed ids. The shift limits the others to 31 bits.
 */
const limiterOf = (worker: string): number =>
  ({ sealpost: 1001, 'sealpost-staging': 1002 })[worker] ?? crc32(worker) >>> 1;

/** The variables of each provider; `worker` is the Worker's name. */
const providerVariables = (worker: string, region = 'change-me'): Record<string, string> => ({
  resend: 'PROVIDER_URL = "https://api.resend.com"',
  cloudflare: `PROVIDER = "cloudflare"\nEVENTS_QUEUE_NAME = "${worker}-email-events"`,
  smtp: 'PROVIDER = "smtp"',
  ses: `PROVIDER = "ses"
SES_REGION = ${quoted(region)}
# For SES's events. \`sealpost deploy\` prints the commands that make both.
# SES_CONFIGURATION_SET = ""
# SES_TOPIC_ARN = ""`,
});

const head = (
  worker: string,
): string => `# \`sealpost dev\` and \`sealpost deploy\` read this file. Every setting is in node_modules/sealpost/docs/configuration.md.
# Secrets do not belong here. \`deploy\` sets those that it needs; set another in this folder with
#   npx wrangler secret put NAME --config wrangler.toml --env=""
name = "${worker}"
main = "build/index.js"
compatibility_date = "2026-11-01"
# Lets events and alarms reach a Worker of the same zone, such as your app.
compatibility_flags = ["global_fetch_strictly_public"]
# At their preview URLs, older versions would still accept tokens that you have removed.
preview_urls = false

[build]
command = "npx sealpost build"

# Queues scheduled mails and retries.
[triggers]
crons = ["* * * * *"]

# Sealpost's log has no personal data. Invocation logs and traces would hold visitors' addresses, and the links in their mails.
[observability]
enabled = true
logs = { enabled = true, head_sampling_rate = 1, invocation_logs = false }
traces = { enabled = false }
`;

/** The extra variables of every environment other than production. */
const STAGING = `# It mails only these addresses and @domains, such as "qa@example.com, @example.org". This one matches nobody.
ALLOWED_RECIPIENTS = "@nobody.invalid"
# Leaves most of the provider's rate limit to production.
PACE_PER_SECOND = "1"
CALLS_AT_ONCE = "5"`;

const CONSUMER_DEFAULTS = { max_batch_size: 100, max_batch_timeout: 2, max_concurrency: 2, retry_delay: 60 };

const outboxQueue = (worker: string) => `"${worker}-outbox"`;
const deadLetterQueue = (worker: string) => `"${worker}-outbox-dead"`;

type Line = string | false | undefined;

/** Joins lines, and skips the falsy ones, so that `condition && line` is an optional line. */
const lines = (...all: Line[]): string => all.filter(Boolean).join('\n');

/**
 * Formats a TOML string. JSON leaves three characters unescaped that need escaping here: TOML forbids U+007F, and
 * JavaScript treats U+2028 and U+2029 as line ends.
 */
const quoted = (text: string): string =>
  JSON.stringify(text).replace(
    /[\x7f\u2028\u2029]/g,
    (found) => `\\u${found.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );

export function wranglerToml(
  choices: Choices,
  names: Names = { environmentLabel: 'production', worker: 'sealpost' },
): string {
  return `${head(names.worker)}\n${environmentToml(choices, names, true)}\n`;
}

/** Generates one environment's tables. `declaresObject` adds the Durable Object's migration, if none is inherited. */
export function environmentToml(choices: Choices, names: Names, declaresObject: boolean): string {
  return lines(
    varsTable(choices, names),
    bindingTables(choices, names),
    queueTables(names),
    choices.provider === 'cloudflare' && emailServiceTables(names),
    choices.database === 'cloudflare' && durableObjectTables(names, declaresObject),
  );
}

function varsTable(
  { database, provider = 'resend', from, jurisdiction, region }: Choices,
  { env, environmentLabel, worker, apps }: Names,
): string {
  const placeholder = `"https://change-me${env ? `-${env}` : ''}.invalid"`;
  const usesDurableObject = database === 'cloudflare';
  return lines(
    env &&
      `# \`npx sealpost deploy ${env}\`. It inherits no variables or bindings, and needs a database and queues of its own.`,
    `[${prefixOf(env)}vars]`,
    `ENVIRONMENT = "${environmentLabel}"`,
    !usesDurableObject && `DATABASE_URL = ${placeholder}`,
    usesDurableObject &&
      jurisdiction &&
      withComment(
        env,
        'Changing this selects another database, so the mails would have to move.',
        `DATABASE_JURISDICTION = ${quoted(jurisdiction)}`,
      ),
    providerVariables(worker, region)[provider],
    withComment(
      env,
      "This Worker's address, which goes into the links of mails. `sealpost deploy` replaces the placeholder.",
      `PUBLIC_URL = ${placeholder}`,
    ),
    `MAIL_FROM = ${quoted(from || 'Sealpost <mail@change-me.invalid>')}`,
    `QUEUE_NAME = ${outboxQueue(worker)}`,
    `DEAD_LETTER_QUEUE_NAME = ${deadLetterQueue(worker)}`,
    withComment(env, "Mails that an app sends with Resend's SDK get UUIDs, as Resend's do.", 'RESEND_IDS = "uuid"'),
    withComment(
      env,
      'The dashboard shows recipients and subjects to those who may read them, and logs that. "on_request" asks first.',
      'PERSONAL_DATA = "shown"',
    ),
    env && env !== 'production' ? STAGING : 'CALLS_AT_ONCE = "6"',
    apps &&
      withComment(env, 'These apps send through a service binding, without a token.', `BINDING_APPS = ${quoted(apps)}`),
  );
}

function bindingTables({ jurisdiction }: Choices, { env, worker, appWorker }: Names): string {
  return lines(
    appWorker &&
      table(
        env,
        'services',
        'Tells the app what became of its mails.',
        'binding = "APP_EVENTS"',
        `service = ${quoted(appWorker)}`,
        `entrypoint = "${HANDLER_CLASS}"`,
      ),
    table(
      env,
      'ratelimits',
      'Limits how often a visitor can submit a public form.',
      'name = "FORM_LIMITER"',
      `namespace_id = "${limiterOf(worker)}"`,
      'simple = { limit = 10, period = 60 }',
    ),
    table(
      env,
      'r2_buckets',
      'Holds large attachments. Without it, the files of a mail may have 2 MiB instead of 20.',
      'binding = "FILES"',
      `bucket_name = "${worker}-files"`,
      jurisdiction && `jurisdiction = ${quoted(jurisdiction)}`,
    ),
  );
}

function queueTables({ env, worker }: Names): string {
  return lines(
    table(env, 'queues.producers', '', 'binding = "OUTBOX_QUEUE"', `queue = ${outboxQueue(worker)}`),
    consumer(env, 'Sends the mails. Keep every key of the consumers: Sealpost counts on them. Times are in seconds.', {
      queue: outboxQueue(worker),
      dead_letter_queue: deadLetterQueue(worker),
      ...CONSUMER_DEFAULTS,
      max_batch_timeout: 1,
      retry_delay: 30,
    }),
    consumer(env, 'Receives the messages that have used up their retries in the first queue.', {
      queue: deadLetterQueue(worker),
      ...CONSUMER_DEFAULTS,
    }),
  );
}

function emailServiceTables({ env, worker }: Names): string {
  return lines(
    table(env, 'send_email', 'Cloudflare Email Service.', 'name = "EMAIL"'),
    consumer(env, 'Receives the events of Email Service, such as deliveries and bounces.', {
      queue: `"${worker}-email-events"`,
      ...CONSUMER_DEFAULTS,
      max_batch_size: 10,
      max_concurrency: 1,
    }),
  );
}

/** A Durable Object's data is tied to its Worker and class, so renaming either would leave the mails behind. */
function durableObjectTables({ env }: Names, declaresObject: boolean): string {
  return lines(
    table(
      env,
      'durable_objects.bindings',
      "The database. Leave the Worker's name and this table as they are: the mails belong to both.",
      'name = "DATABASE"',
      'class_name = "SealpostDatabase"',
    ),
    declaresObject &&
      table(
        env,
        'migrations',
        'Creates the Durable Object. Sealpost migrates the schema within it.',
        'tag = "v1"',
        'new_sqlite_classes = ["SealpostDatabase"]',
      ),
  );
}

function consumer(env: string | undefined, comment: string, keys: object): string {
  const pairs = Object.entries({ ...keys, max_retries: 100 }).map(([key, value]) => `${key} = ${value}`);
  return table(env, 'queues.consumers', comment, ...pairs);
}

function table(env: string | undefined, name: string, comment: string, ...keys: Line[]): string {
  return `\n${withComment(env, comment, `[[${prefixOf(env)}${name}]]`, ...keys)}`;
}

/** Only the top level has the comments. */
function withComment(env: string | undefined, comment: string, ...rest: Line[]): string {
  return lines(!env && comment && `# ${comment}`, ...rest);
}

const prefixOf = (env?: string) => (env ? `env.${env}.` : '');
