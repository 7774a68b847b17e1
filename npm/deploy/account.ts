// Acts on the Cloudflare account through wrangler, for `deploy`, `check` and `token`: logs in, sets secrets, creates
// queues and buckets, and uploads the Worker.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { project, stackHome } from '../lib/paths.mjs';
import { Failure, sayPart } from '../lib/say.mjs';
import { projectConfig, wranglerProgram } from '../lib/wrangler.mjs';
import { usesWorkersDev } from './address.ts';
import { Api, RESERVATION } from './api.ts';
import type { Bucket } from './environment.ts';
import { changedConfig, type Upload, uploadedHosts, variableArgs } from './upload.ts';
import { NO_LOGIN, printedJson, Wrangler } from './wrangler.ts';

/** The code of the placeholder Worker that a first deployment uploads before it creates the queues. */
const EMPTY_WORKER =
  'export default { fetch: () => new Response(null, { status: 404 }), queue: (batch) => batch.retryAll() };';

/** The API's codes for an upload whose bucket is not there, whose account has no R2, or whose token may not bind it. */
const BUCKET_NOT_BOUND = /code: (10085|10136|10042|10000)\]/;

/** A warning of wrangler, with its indented lines. */
const WARNING = /\[WARNING\] (.*(?:\n(?: .*)?$)*)/gm;

/** An upload failed in a way that suggests its R2 bucket is the cause, so it may succeed without that binding. */
export class BucketNotBound extends Failure {}

const jurisdictionArgs = (jurisdiction?: string): string[] => (jurisdiction ? ['--jurisdiction', jurisdiction] : []);

export class Account extends Wrangler {
  #api: Api | undefined;

  /** Fails unless Cloudflare accepts the login. With `mayAsk`, a user who is not logged in can log in first. */
  async checkLogin(mayAsk: boolean): Promise<void> {
    const result = await this.run(['whoami', '--json']);
    if (mayAsk && NO_LOGIN.test(result.output)) {
      spawnSync(process.execPath, [wranglerProgram, 'login', `--config=${projectConfig}`], {
        cwd: project,
        stdio: 'inherit',
      });
      return this.checkLogin(false);
    }
    this.requireSuccess('Cloudflare does not say who is logged in.', result);
  }

  /** Returns a client for direct calls to Cloudflare's API, with the login and account that wrangler uses. */
  async api(): Promise<Api> {
    if (this.#api) return this.#api;
    const { CLOUDFLARE_API_TOKEN: token, CLOUDFLARE_ACCOUNT_ID: accountId } = process.env;
    // Logging is turned off, because wrangler would copy the token into its log file.
    const tokenOutput = token
      ? undefined
      : await this.run(['auth', 'token', '--json'], { env: { WRANGLER_WRITE_LOGS: 'false' } });
    const login = tokenOutput?.code === 0 ? JSON.parse(printedJson(tokenOutput.stdout)) : { token };
    this.#api = new Api(login, this.environment.config.account_id ?? accountId);
    // The id is unknown if none is configured and the login reaches several accounts.
    const { result: knownId } = await this.#api.accountId();
    if (!knownId) this.#api = new Api(login, await this.#rememberedAccountId());
    return this.#api;
  }

  /**
   * Returns the account that the user once chose in wrangler, if any. Only the URLs in wrangler's debug log show it, so
   * this runs a harmless command and reads that log.
   */
  async #rememberedAccountId(): Promise<string | undefined> {
    const { output } = await this.run(['secret', 'list'], {
      env: { WRANGLER_LOG: 'debug', WRANGLER_WRITE_LOGS: 'false' },
    });
    return /\/accounts\/(\w+)\/workers\//.exec(output)?.[1];
  }

  /** The names of the secrets that the deployed Worker has. */
  async secretNames(): Promise<string[]> {
    const result = await this.run(['secret', 'list']);
    if (result.code !== 0 && /Worker ".*" .*not found/.test(result.output)) return [];
    // Any other failure must not count as "no secrets". `deploy` could then replace KEY_SECRETS, which hashes the
    // idempotency keys, and an app's repeated request would no longer be recognised and would send a second mail.
    const { stdout } = this.requireSuccess('Cloudflare does not say which secrets the Worker has.', result);
    return (JSON.parse(printedJson(stdout)) as { name: string }[]).map(({ name }) => name);
  }

  async putSecret(name: string, value: string): Promise<void> {
    this.requireSuccess(
      `The secret ${name} could not be set.`,
      await this.run(['secret', 'put', name], { input: value }),
    );
  }

  async deleteSecret(name: string): Promise<void> {
    this.requireSuccess(`The secret ${name} could not be deleted.`, await this.run(['secret', 'delete', name]));
  }

  /**
   * Creates a queue that keeps messages for `retentionS` seconds, and returns true. The account's plan may not allow
   * that long. With `mayBeTooLong`, such a refusal returns false instead of throwing.
   */
  async createQueue(
    queue: string,
    retentionS: number,
    jurisdiction: string | undefined,
    { mayBeTooLong = false } = {},
  ): Promise<boolean> {
    const retentionArgs = ['--message-retention-period-secs', String(retentionS)];
    const result = await this.run(['queues', 'create', queue, ...retentionArgs, ...jurisdictionArgs(jurisdiction)]);
    // wrangler drops the API's reason, so the retention is only the likely cause.
    if (mayBeTooLong && result.code !== 0 && /queue settings are invalid|retention/i.test(result.output)) return false;
    this.requireSuccess(`The queue ${queue} could not be made.`, result);
    return true;
  }

  /** Creates a bucket unless it exists. Checking first with `r2 bucket info` would need a further permission. */
  async createBucket(
    name: string,
    jurisdiction: string | undefined,
  ): Promise<'created' | 'exists' | 'noR2' | 'noPermission'> {
    const result = await this.run(['r2', 'bucket', 'create', name, ...jurisdictionArgs(jurisdiction)]);
    if (result.output.includes('[code: 10000]')) return 'noPermission';
    if (result.output.includes('[code: 10004]')) return 'exists';
    if (result.output.includes('[code: 10042]')) return 'noR2';
    this.requireSuccess(`The bucket ${name} could not be made.`, result);
    return 'created';
  }

  /**
   * Uploads an empty Worker, marked by the variable `RESERVATION`, before a first deployment creates its queues. If the
   * deployment is interrupted, those queues are then not mistaken for the remains of a deleted Worker.
   */
  async uploadReservation(): Promise<void> {
    const { name, config } = this.environment;
    const section = { name: config.name, vars: { [RESERVATION.name]: RESERVATION.text } };
    const reservation = {
      ...section,
      env: name ? { [name]: section } : undefined,
      main: 'empty.js',
      compatibility_date: '2025-01-01',
      account_id: config.account_id,
      workers_dev: usesWorkersDev(this.environment),
      preview_urls: false,
      // The user may have stored secrets under this name beforehand.
      keep_vars: true,
    };
    const folder = mkdtempSync(join(stackHome, 'upload-'));
    const configPath = join(folder, 'wrangler.json');
    try {
      writeFileSync(configPath, JSON.stringify(reservation));
      writeFileSync(join(folder, reservation.main), EMPTY_WORKER);
      this.requireSuccess('The upload failed.', await this.run(['deploy'], { configPath }));
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  }

  /**
   * Uploads the Worker together with its secrets, so that it never runs without them. Returns its host names. The
   * binding of `omittedBucket` is left out of this upload.
   */
  async upload(upload: Upload, omittedBucket?: Bucket): Promise<string[]> {
    const { secrets = {} } = upload;
    const folder = mkdtempSync(join(stackHome, 'upload-'));
    const secretsPath = join(folder, 'secrets.json');
    const outputPath = join(folder, 'output.jsonl');
    // A changed configuration goes into a temporary file beside wrangler.toml, so that relative paths still work.
    const changedConfigPath = join(project, `.wrangler-${basename(folder)}.json`);
    try {
      const changed = changedConfig(this.environment, upload, omittedBucket);
      if (changed) writeFileSync(changedConfigPath, JSON.stringify(changed));
      writeFileSync(secretsPath, JSON.stringify(secrets), { mode: 0o600 });
      const secretArgs = Object.keys(secrets).length > 0 ? ['--secrets-file', secretsPath] : [];
      const result = await this.run(['deploy', ...secretArgs, ...variableArgs(this.environment, upload)], {
        env: { WRANGLER_OUTPUT_FILE_PATH: outputPath },
        configPath: changed && changedConfigPath,
      });
      for (const [, warning] of result.output.matchAll(WARNING)) sayPart('wrangler', `warns: ${warning?.trim()}`);
      this.requireSuccess(
        'The upload failed.',
        result,
        BUCKET_NOT_BOUND.test(result.output) ? BucketNotBound : Failure,
      );
      return uploadedHosts(outputPath);
    } finally {
      rmSync(folder, { recursive: true, force: true });
      rmSync(changedConfigPath, { force: true });
    }
  }
}
