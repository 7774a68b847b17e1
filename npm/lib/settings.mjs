// The settings of the local stack: environment variables with defaults, checked before anything starts.
import { Failure } from './say.mjs';
import { secretBindings } from './secrets.mjs';
import { isOnThisMachine } from './webhook.mjs';

/** Production's schedule fires every minute. Locally a person waits for the relay, so it is felt sooner. */
const TICK_MS_DEFAULT = 5_000;

/** What stands in wrangler.toml until somebody has decided. */
export const PLACEHOLDER = 'change-me';

/** A SHA-256 of which no text is known. */
export const NOBODYS_HASH = '0'.repeat(64);

/** Origins that the Worker takes in `FORM_ORIGINS`. */
const ORIGINS_MAX = 16;

/** Reads and checks the settings. */
export function readSettings(env = process.env) {
  const workerPort = number(env, 'SEALPOST_PORT', 8787, 1, 65_535);
  const databasePort = number(env, 'SEALPOST_DB_PORT', 8080, 1, 65_535);
  const providerPort = number(env, 'SEALPOST_PROVIDER_PORT', 8025, 1, 65_535);
  if (new Set([workerPort, databasePort, providerPort]).size < 3) {
    throw new Failure('SEALPOST_PORT, SEALPOST_DB_PORT and SEALPOST_PROVIDER_PORT must be three different ports.');
  }
  const appPort = number(env, 'SEALPOST_APP_PORT', 5173, 1, 65_535);
  if ([workerPort, databasePort, providerPort].includes(appPort)) throw new Failure('SEALPOST_APP_PORT must be a port of its own.');
  return {
    workerPort,
    databasePort,
    providerPort,
    appPort,
    tickMs: number(env, 'SEALPOST_TICK_MS', TICK_MS_DEFAULT, 100, 3_600_000),
    databaseLatencyMs: number(env, 'SEALPOST_DB_LATENCY_MS', 0, 0, 10_000),
    workerUrl: `http://127.0.0.1:${workerPort}`,
    receiptsUrl: `http://127.0.0.1:${workerPort}/v1/receipts/resend`,
    databaseUrl: `http://127.0.0.1:${databasePort}`,
    providerUrl: `http://127.0.0.1:${providerPort}`,
    inboxUrl: `http://127.0.0.1:${providerPort}/`,
    appUrl: `http://127.0.0.1:${appPort}/`,
    // Pages of a server on the example app's port may send forms by themselves.
    formOrigins: env.SEALPOST_FORM_ORIGINS || `http://127.0.0.1:${appPort},http://localhost:${appPort}`,
    webhookUrl: env.SEALPOST_WEBHOOK_URL,
  };
}

/** The Worker's variables and secrets on a local stack. */
export function workerVariables({ workerUrl, databaseUrl, providerUrl, formOrigins }, secrets) {
  return {
    ENVIRONMENT: 'local',
    DATABASE_URL: databaseUrl ?? '',
    PROVIDER_URL: providerUrl,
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
    ...(!hasSender && { MAIL_FROM }),
    FORM_ORIGINS: [...new Set(origins.filter(Boolean))].slice(0, ORIGINS_MAX).join(','),
    PRODUCER_TOKENS: producerTokens(local.PRODUCER_TOKENS, vars.PRODUCER_RULES),
    // Nothing on this machine alarms real people, or asks the real Turnstile. An empty value counts as not set.
    ...(!isOnThisMachine(vars.ALARM_URL) && { ALARM_URL: '' }),
    ...(!isOnThisMachine(vars.TURNSTILE_URL) && { TURNSTILE_SECRET: '' }),
  };
}

/**
 * `PRODUCER_TOKENS` with this hash under the name `app`: mails belong to the name, and stay the app's when its token is replaced.
 * The Worker refuses `rules` about an app without a token, so the other apps in them get one that nobody has; so do those in `names`.
 * @param {string} hash @param {unknown} [rules] @param {string[]} [names]
 */
export function producerTokens(hash, rules = '', names = []) {
  const ruled = [...String(rules).matchAll(/(?:^|[;\n])\s*([\w-]+)\s*:/g)].map(([, name]) => name);
  const others = [...new Set([...ruled, ...names])].filter((name) => name && name !== 'app');
  return [`app:${hash}`, ...others.map((name) => `${name}:${NOBODYS_HASH}`)].join(',');
}

function number(env, name, standard, least, most) {
  const text = env[name];
  if (text === undefined || text === '') return standard;
  const value = Number(text);
  if (!Number.isInteger(value) || value < least || value > most) {
    throw new Failure(`${name} must be a whole number from ${least} to ${most}, not "${text}".`);
  }
  return value;
}
