// The settings of the local stack: environment variables with defaults, checked before anything starts.
import { hasOuterHome } from './home.mjs';
import { parseSettings } from './parser.mjs';
import { project } from './paths.mjs';
import { Failure } from './say.mjs';
import { secretBindings } from './secrets.mjs';
import { isOnThisMachine } from './webhook.mjs';

/** Production's schedule fires every minute. Locally a person waits for the relay, so it is felt sooner. */
const TICK_MS_DEFAULT = 5_000;

/** A project with its home outside the app may run beside the app's `wrangler dev`, which takes 8787. */
const WORKER_PORT_DEFAULT = hasOuterHome(project) ? 8024 : 8787;

/** The local database leaves 8080 to `turso dev`. */
export const DATABASE_PORT_DEFAULT = 8023;

/** What stands in wrangler.toml until somebody has decided. */
export const PLACEHOLDER = 'change-me';

/** Origins that the Worker takes in `FORM_ORIGINS`. */
const ORIGINS_MAX = 16;

/** Where a plain `wrangler dev` sends by SMTP. The stack's own mail server takes a free port. */
const PLAIN_SMTP_URL = 'smtp://127.0.0.1:8026';

/** Where the events of the provider model come from when it stands for SES. */
export const SES_EVENTS = { SES_CONFIGURATION_SET: 'sealpost-local', SES_TOPIC_ARN: 'arn:aws:sns:us-east-1:000000000000:sealpost-local' };

/** Reads and checks the settings. */
export function readSettings(env = process.env) {
  const workerPort = number(env, 'SEALPOST_PORT', WORKER_PORT_DEFAULT, 1, 65_535);
  const providerPort = number(env, 'SEALPOST_PROVIDER_PORT', 8025, 1, 65_535);
  const databasePort = number(env, 'SEALPOST_DB_PORT', DATABASE_PORT_DEFAULT, 1, 65_535);
  if (new Set([workerPort, databasePort, providerPort]).size < 3) {
    throw new Failure('SEALPOST_PORT, SEALPOST_DB_PORT and SEALPOST_PROVIDER_PORT must be three different ports.');
  }
  const appPort = number(env, 'SEALPOST_APP_PORT', 5173, 1, 65_535);
  // Not the database's, which a project with the Durable Object leaves free.
  if ([workerPort, providerPort].includes(appPort)) {
    throw new Failure(`SEALPOST_APP_PORT must be a port of its own: the app has ${appPort}, so choose another ${appPort === workerPort ? 'SEALPOST_PORT' : 'SEALPOST_PROVIDER_PORT'}.`);
  }
  const urlOf = (port) => `http://127.0.0.1:${port}`;
  return {
    workerPort,
    databasePort,
    providerPort,
    appPort,
    smtpPort: smtpPort(env) ?? 0,
    tickMs: number(env, 'SEALPOST_TICK_MS', TICK_MS_DEFAULT, 100, 3_600_000),
    databaseLatencyMs: number(env, 'SEALPOST_DB_LATENCY_MS', 0, 0, 10_000),
    workerUrl: urlOf(workerPort),
    receiptsUrl: `${urlOf(workerPort)}/v1/receipts/resend`,
    databaseUrl: urlOf(databasePort),
    providerUrl: urlOf(providerPort),
    inboxUrl: `${urlOf(providerPort)}/`,
    appUrl: `${urlOf(appPort)}/`,
    // Pages of a server on the example app's port may send forms by themselves.
    formOrigins: env.SEALPOST_FORM_ORIGINS || `${urlOf(appPort)},http://localhost:${appPort}`,
    webhookUrl: env.SEALPOST_WEBHOOK_URL,
  };
}

/** The port at which the provider model is asked to take SMTP, if it is; 0 for a free one. */
export function smtpPort(env = process.env) {
  return number(env, 'SEALPOST_SMTP_PORT', undefined, 0, 65_535);
}

/** Whether the `vars` of a wrangler.toml send any mail by SMTP. */
export function usesSmtp(vars) {
  return parseSettings(vars).providers.includes('smtp');
}

/** What leads every provider to this machine, whichever the project names. None of it is a secret. */
export function providerVariables({ providerUrl, smtpUrl = PLAIN_SMTP_URL }) {
  return {
    PROVIDER_URL: providerUrl,
    SMTP_URL: smtpUrl,
    SES_URL: `${providerUrl}/ses`,
    SES_REGION: 'us-east-1',
    AWS_ACCESS_KEY_ID: 'AKIASEALPOSTLOCAL000',
    AWS_SECRET_ACCESS_KEY: 'stand-in-that-opens-nothing',
    AWS_SESSION_TOKEN: '',
  };
}

/** The Worker's variables and secrets on a local stack. */
export function workerVariables(settings, secrets) {
  const { workerUrl, databaseUrl, formOrigins } = settings;
  return {
    ENVIRONMENT: 'local',
    DATABASE_URL: databaseUrl ?? '',
    ...providerVariables(settings),
    PUBLIC_URL: workerUrl,
    MAIL_FROM: 'Sealpost <mail@sealpost.example>',
    FORM_ORIGINS: formOrigins,
    ...secretBindings(secrets),
  };
}

/** The same for a project's own stack; `vars` are those of its wrangler.toml. What is not returned stays as it is there. */
export function projectVariables(settings, secrets, vars, env = process.env) {
  const { MAIL_FROM, ...local } = workerVariables(settings, secrets);
  const hasSender = Boolean(vars.MAIL_FROM) && !String(vars.MAIL_FROM).includes(PLACEHOLDER);
  const origins = `${local.FORM_ORIGINS},${env.SEALPOST_FORM_ORIGINS ? '' : (vars.FORM_ORIGINS ?? '')}`.split(',').map((origin) => origin.trim());
  return {
    ...local,
    ...SES_EVENTS,
    ...(!hasSender && { MAIL_FROM }),
    FORM_ORIGINS: [...new Set(origins.filter(Boolean))].slice(0, ORIGINS_MAX).join(','),
    // Mails belong to the name, and stay the app's when its token is replaced.
    PRODUCER_TOKENS: `app:${local.PRODUCER_TOKENS}`,
    // Nothing on this machine alarms real people, or asks the real Turnstile or Access. An empty value counts as not set.
    ...(!isOnThisMachine(vars.ALARM_URL) && { ALARM_URL: '' }),
    ...(!isOnThisMachine(vars.TURNSTILE_URL) && { TURNSTILE_SECRET: '' }),
    ...(!isOnThisMachine(vars.ACCESS_TEAM_DOMAIN) && { ACCESS_TEAM_DOMAIN: '', ACCESS_AUDIENCE: '' }),
  };
}

/**
 * The rules of `vars` without the names that only a deployment has a token for, which `/health` would report. What is wrong stays,
 * for the Worker to name.
 * @param {Record<string, unknown>} vars @param {{ app: string[], operator: string[] }} holders @param {string[]} families
 */
export function localRules(vars, holders, families) {
  const { apps, boundApps, operators } = parseSettings(vars);
  const ofApps = apps.filter((app) => holders.app.concat(boundApps).includes(app.name) || app.families?.some((family) => !families.includes(family)));
  const ofOperators = operators.filter(({ name, isToken }) => (isToken ? holders.operator.includes(name) : isOnThisMachine(vars.ACCESS_TEAM_DOMAIN)));
  return {
    ...(ofApps.length < apps.length && { PRODUCER_RULES: ofApps.map(({ name, rules }) => `${name}: ${rules}`).join(';') }),
    ...(ofOperators.length < operators.length && { OPERATOR_RULES: ofOperators.map(({ name, role }) => `${name}: role=${role}`).join(';') }),
  };
}

/** The names of the apps and operators whose tokens are among these settings. @param {Record<string, unknown>} settings */
export function holdersOf(settings) {
  const items = parseSettings(settings).tokens?.items ?? [];
  const [app, operator] = ['app', 'operator'].map((kind) => items.flatMap((token) => (token.kind === kind ? token.name : [])));
  return { app, operator };
}

function number(env, name, standard, least, most) {
  const text = env[name];
  if (!text) return standard;
  const value = Number(text);
  if (!Number.isInteger(value) || value < least || value > most) {
    throw new Failure(`${name} must be a whole number from ${least} to ${most}, not "${text}".`);
  }
  return value;
}
