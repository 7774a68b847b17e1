// Acts on the Cloudflare account through wrangler, for `deploy`, `check` and `token`: logs in, sets secrets, creates
// queues and buckets, and uploads the Worker. Known errors in wrangler's output are replaced by a message with the
// remedy.
//
// Each public method of `Account` is one action. They share `#run` and `#requireSuccess`, which end the class.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { project, stackHome } from '../lib/paths.mjs';
import { run } from '../lib/run.mjs';
import { Failure, sayPart } from '../lib/say.mjs';
import { projectConfig, wranglerProgram } from '../lib/wrangler.mjs';
import { usesWorkersDev } from './address.ts';
import { Api, NO_VERSION, RESERVATION } from './api.ts';
import { configFile, type Environment } from './environment.ts';
import { rereadWhile } from './reread.ts';
import { BucketNotBound, changedConfig, type Upload, uploadedHosts, variableArgs } from './upload.ts';

/** How much of wrangler's output a failure shows, from its end. */
const SHOWN_CHARS = 2_000;

const NO_LOGIN = /"loggedIn": ?false/;

/** Patterns of wrangler's common errors, each with the message to show. The first match is used. */
const CAUSES: [RegExp, string][] = [
  [NO_LOGIN, 'Nobody is logged in at Cloudflare: run `npx wrangler login`.'],
  [
    /More than one account/,
    `Your login reaches several Cloudflare accounts: put account_id = "…" at the top of ${configFile()}, or set CLOUDFLARE_ACCOUNT_ID. \`npx wrangler whoami\` lists them.`,
  ],
  [
    /register a workers\.dev subdomain|code: 10063/,
    'Your Cloudflare account has no workers.dev subdomain yet: open Workers at dash.cloudflare.com to register one.',
  ],
  [
    /code: (1000|10000|6003|6111|9103|9106|9109)\]|Invalid (API|access) Token|Authentication error/i,
    'Cloudflare refuses your token: it is wrong, has expired, or may not edit Workers and Queues of this account. Correct CLOUDFLARE_API_TOKEN, or unset it and run `npx wrangler login`.',
  ],
  [
    /isn't currently deployed|code: 1021[45]\]/,
    'After a rollback, Cloudflare changes no secret and no token until you have deployed again.',
  ],
  [
    /code: 10072\]/,
    "The Worker was uploaded, but without its cron trigger, which scheduled emails and retries need. Your account has all the triggers that its plan allows: five on the free plan. Remove another Worker's, or change to Workers Paid.",
  ],
  [
    NO_VERSION,
    "The Worker exists without a version, as after a failed first upload, and wrangler cannot go on from there. If Cloudflare's dashboard shows no version of it either, delete that empty Worker.",
  ],
  [
    /fetch failed|Unable to resolve Cloudflare/,
    'Cloudflare cannot be reached: check the network, and HTTPS_PROXY if you use a proxy.',
  ],
];

/** The lines in which wrangler passes on a code or a status of Cloudflare. */
const CLOUDFLARE_ERROR_LINE = /\S.*(\[code: \d+\]| -> \d{3}\b.*)/g;

interface Result {
  code: number;
  stdout: string;
  /** Standard output and standard error together. */
  output: string;
}

interface RunOptions {
  env?: Record<string, string>;
  configPath?: string;
  input?: string;
}

/** The code of the placeholder Worker that a first deployment uploads before it creates the queues. */
const EMPTY_WORKER =
  'export default { fetch: () => new Response(null, { status: 404 }), queue: (batch) => batch.retryAll() };';

/** The API's codes for an upload whose bucket is not there, whose account has no R2, or whose token may not bind it. */
const BUCKET_NOT_BOUND = /code: (10085|10136|10042|10000)\]/;

/** A warning of wrangler, with its indented lines. */
const WARNING = /\[WARNING\] (.*(?:\n(?: .*)?$)*)/gm;

const jurisdictionArgs = (jurisdiction?: string): string[] => (jurisdiction ? ['--jurisdiction', jurisdiction] : []);

export class Account {
  private readonly environment: Environment;
  /** False for commands other than `deploy`, which print no progress and no advice to deploy again. */
  readonly #isDeploying: boolean;
  #api: Api | undefined;

  constructor(environment: Environment, { isDeploying = true } = {}) {
    this.environment = environment;
    this.#isDeploying = isDeploying;
  }

  /** Fails unless Cloudflare accepts the login. With `mayAsk`, a user who is not logged in can log in first. */
  async checkLogin(mayAsk: boolean): Promise<void> {
    const result = await this.#run(['whoami', '--json']);
    if (mayAsk && NO_LOGIN.test(result.output)) {
      spawnSync(process.execPath, [wranglerProgram, 'login', `--config=${projectConfig}`], {
        cwd: project,
        stdio: 'inherit',
      });
      return this.checkLogin(false);
    }
    this.#requireSuccess('Cloudflare does not say who is logged in.', result);
  }

  /** Returns a client for direct calls to Cloudflare's API, with the login and account that wrangler uses. */
  async api(): Promise<Api> {
    if (this.#api) return this.#api;
    const { CLOUDFLARE_API_TOKEN: token, CLOUDFLARE_ACCOUNT_ID: accountId } = process.env;
    // Logging is turned off, because wrangler would copy the token into its log file.
    const tokenOutput = token
      ? undefined
      : await this.#run(['auth', 'token', '--json'], { env: { WRANGLER_WRITE_LOGS: 'false' } });
    const login = tokenOutput?.code === 0 ? JSON.parse(printedJson(tokenOutput.stdout)) : { token };
    this.#api = new Api(login, this.environment.config.account_id ?? accountId);
    // The id is unknown if none is configured and the login reaches several accounts.
    if (!(await this.#api.accountId()).result) {
      // The user may once have chosen an account in wrangler. Only the URLs in its debug log show which, so this runs a
      // harmless command and reads that log.
      const { output } = await this.#run(['secret', 'list'], {
        env: { WRANGLER_LOG: 'debug', WRANGLER_WRITE_LOGS: 'false' },
      });
      this.#api = new Api(login, /\/accounts\/(\w+)\/workers\//.exec(output)?.[1]);
    }
    return this.#api;
  }

  /** The names of the secrets that the deployed Worker has. */
  async secretNames(): Promise<string[]> {
    const result = await this.#run(['secret', 'list']);
    if (result.code !== 0 && /Worker ".*" .*not found/.test(result.output)) return [];
    // Any other failure must not count as "no secrets". `deploy` could then replace KEY_SECRETS, which hashes the
    // idempotency keys, and an app's repeated request would no longer be recognised and would send a second mail.
    const { stdout } = this.#requireSuccess('Cloudflare does not say which secrets the Worker has.', result);
    return (JSON.parse(printedJson(stdout)) as { name: string }[]).map(({ name }) => name);
  }

  async putSecret(name: string, value: string): Promise<void> {
    this.#requireSuccess(
      `The secret ${name} could not be set.`,
      await this.#run(['secret', 'put', name], { input: value }),
    );
  }

  async deleteSecret(name: string): Promise<void> {
    this.#requireSuccess(`The secret ${name} could not be deleted.`, await this.#run(['secret', 'delete', name]));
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
    const result = await this.#run(['queues', 'create', queue, ...retentionArgs, ...jurisdictionArgs(jurisdiction)]);
    // wrangler drops the API's reason, so the retention is only the likely cause.
    if (mayBeTooLong && result.code !== 0 && /queue settings are invalid|retention/i.test(result.output)) return false;
    this.#requireSuccess(`The queue ${queue} could not be made.`, result);
    return true;
  }

  /** Creates a bucket unless it exists. Checking first with `r2 bucket info` would need a further permission. */
  async createBucket(
    name: string,
    jurisdiction: string | undefined,
  ): Promise<'created' | 'exists' | 'noR2' | 'noPermission'> {
    const result = await this.#run(['r2', 'bucket', 'create', name, ...jurisdictionArgs(jurisdiction)]);
    if (result.output.includes('[code: 10000]')) return 'noPermission';
    if (result.output.includes('[code: 10004]')) return 'exists';
    if (result.output.includes('[code: 10042]')) return 'noR2';
    this.#requireSuccess(`The bucket ${name} could not be made.`, result);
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
      this.#requireSuccess('The upload failed.', await this.#run(['deploy'], { configPath }));
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  }

  /** Uploads the Worker together with its secrets, so that it never runs without them. Returns its host names. */
  async upload(upload: Upload): Promise<string[]> {
    const { secrets = {} } = upload;
    const folder = mkdtempSync(join(stackHome, 'upload-'));
    const secretsPath = join(folder, 'secrets.json');
    const outputPath = join(folder, 'output.jsonl');
    // A changed configuration goes into a temporary file beside wrangler.toml, so that relative paths still work.
    const changedConfigPath = join(project, `.wrangler-${basename(folder)}.json`);
    try {
      const changed = changedConfig(this.environment, upload);
      if (changed) writeFileSync(changedConfigPath, JSON.stringify(changed));
      writeFileSync(secretsPath, JSON.stringify(secrets), { mode: 0o600 });
      const secretArgs = Object.keys(secrets).length > 0 ? ['--secrets-file', secretsPath] : [];
      const result = await this.#run(['deploy', ...secretArgs, ...variableArgs(this.environment, upload)], {
        env: { WRANGLER_OUTPUT_FILE_PATH: outputPath },
        configPath: changed && changedConfigPath,
      });
      for (const [, warning] of result.output.matchAll(WARNING)) sayPart('wrangler', `warns: ${warning?.trim()}`);
      this.#requireSuccess(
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

  /** Runs an optional command. If it fails, prints the reason and returns false. */
  async succeeds(args: string[]): Promise<boolean> {
    const { code, output } = await this.#run(args);
    if (code !== 0)
      sayPart('wrangler', `failed: ${output.match(CLOUDFLARE_ERROR_LINE)?.join('; ') ?? output.slice(-SHOWN_CHARS)}`);
    return code === 0;
  }

  async #run(args: string[], { env, configPath = projectConfig, input }: RunOptions = {}): Promise<Result> {
    // Without `--config`, wrangler takes the wrangler.jsonc of an app in a folder above.
    const words = [wranglerProgram, ...args, `--config=${configPath}`, `--env=${this.environment.name}`];
    const options = {
      cwd: project,
      label: this.#isDeploying && `wrangler ${args[0]}`,
      input,
      env: { WRANGLER_HIDE_BANNER: 'true', WRANGLER_LOG: 'log', NO_COLOR: '1', FORCE_COLOR: '0', ...env },
    };
    const { code, stdout, stderr } = await rereadWhile(
      () => run(process.execPath, words, options),
      (result) => result.code !== 0 && NO_VERSION.test(result.stderr),
    );
    return { code, stdout, output: stripVTControlCharacters(`${stdout}\n${stderr}`).trim() };
  }

  /** Throws if wrangler has failed, with the remedy if the cause is known, and with Cloudflare's own error lines. */
  #requireSuccess(what: string, result: Result, ErrorClass = Failure): Result {
    if (result.code === 0) return result;
    const knownCause = CAUSES.find(([pattern]) => pattern.test(result.output))?.[1];
    const explained = knownCause ?? `${what} wrangler said:\n${result.output.slice(-SHOWN_CHARS)}`;
    const extraLines = [...new Set(result.output.match(CLOUDFLARE_ERROR_LINE))].filter(
      (line) => !explained.includes(line),
    );
    const cause = [explained, ...extraLines].join('\nCloudflare said: ');
    throw new ErrorClass(
      this.#isDeploying ? `${cause}\n\`${this.environment.deployCommand}\` goes on from here.` : cause,
    );
  }
}

/** Returns the JSON in wrangler's output, without any notices before or after it. */
export function printedJson(stdout: string): string {
  // The JSON fills one line, or is indented so that each of its outer brackets has a line to itself.
  const [json, ...others] = stdout.match(/^[[{](?:.*|$[\s\S]*?^)[\]}]$/gm) ?? [];
  // Guessing between two candidates could make a Worker's secrets look missing.
  if (!json || others.length > 0) throw new Failure('wrangler did not print the expected JSON. Run the command again.');
  return json;
}
