// Adds an environment, such as staging, to the text of a Sealpost project's wrangler.toml, for `sealpost init --env`.
import { Failure } from '../lib/say.mjs';
import type { WorkerApp } from './app.ts';
import { bindingIn, parseConfig, type RawConfig, workerOf } from './config.ts';
import { type Choices, environmentToml } from './template.ts';
import { append } from './text.ts';

/** A queue's name may have 63 characters, and the longest one is the Worker's name plus `-email-events`. */
const WORKER_CHARS_MAX = 50;

/** Choices that are not `given` are copied from the file's top level. An existing environment is left unchanged. */
export function withEnvironment(text: string, env: string, given: Choices, app?: WorkerApp): string {
  const topLevel = parseConfig('wrangler.toml', text) as RawConfig;
  if (topLevel.env?.[env]) return text;
  const worker = workerOf(topLevel, env);
  const { vars = {} } = topLevel;
  const refusal = (why: string): Failure => new Failure(`--env ${env}: ${why}. Nothing was written.`);
  if (!/^[a-z0-9]+(-[a-z0-9]+)*$/.test(env) || worker.length > WORKER_CHARS_MAX)
    throw refusal(
      `queues are named after the Worker ${worker}, which therefore may have up to ${WORKER_CHARS_MAX} small letters, digits and hyphens`,
    );
  if (env === vars.ENVIRONMENT) throw refusal("that is the top level of Sealpost's wrangler.toml");
  if (app?.wranglerConfig && !app.config.env?.[env])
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
  const appWorker = app && bindingIn(topLevel, 'APP_EVENTS') && workerOf(app.config, env);
  const names = { env, environmentLabel: env, worker, apps: vars.BINDING_APPS, appWorker };
  const inheritsDurableObject = 'migrations' in topLevel || 'exports' in topLevel;
  const changed = append(text, environmentToml(choices, names, !inheritsDurableObject));
  // A string is a syntax error. TOML does not allow adding sections to an inline table.
  if (typeof parseConfig('wrangler.toml', changed) === 'string')
    throw refusal('wrangler.toml has `env` as an inline table, so write that as sections first');
  return changed;
}
