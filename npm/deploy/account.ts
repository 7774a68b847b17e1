// The Cloudflare account, through wrangler.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { project, stackHome } from '../lib/paths.mjs';
import { run } from '../lib/run.mjs';
import { Failure } from '../lib/say.mjs';
import { wranglerProgram } from '../lib/wrangler.mjs';
import { configPath, type Environment } from './environment.ts';

/** How much of wrangler's output a failure shows, from its end. */
const SHOWN_CHARS = 2_000;

/** What wrangler prints where a first deployment stops, and what that means. The first that fits counts. */
const CAUSES: [RegExp, string][] = [
  [/"loggedIn": ?false/, 'Nobody is logged in at Cloudflare: run `npx wrangler login`.'],
  [
    /More than one account/,
    'Your login reaches several Cloudflare accounts: put account_id = "…" at the top of wrangler.toml, or set CLOUDFLARE_ACCOUNT_ID. `npx wrangler whoami` lists them.',
  ],
  [
    /register a workers\.dev subdomain|code: 10063/,
    'Your Cloudflare account has no workers.dev subdomain yet: open Workers at dash.cloudflare.com to register one.',
  ],
  [
    /code: (1000|10000|6003|6111|9103|9106|9109)\]|Invalid (API|access) Token|Authentication error/i,
    'Cloudflare refuses your token: it is wrong, has expired, or may not edit Workers and Queues of this account. Correct CLOUDFLARE_API_TOKEN, or unset it and run `npx wrangler login`.',
  ],
  [/fetch failed|Unable to resolve Cloudflare/, 'Cloudflare cannot be reached: check the network.'],
];

interface Result {
  code: number;
  stdout: string;
  /** Both streams. */
  said: string;
}

export class Account {
  readonly #environment: Environment;

  constructor(environment: Environment) {
    this.#environment = environment;
  }

  /** Fails unless Cloudflare takes the login. */
  async checkLogin(): Promise<void> {
    this.#must('Cloudflare does not say who is logged in.', await this.#wrangler(['whoami', '--json']));
  }

  /** The names of the secrets that the deployed Worker has. */
  async secretNames(): Promise<string[]> {
    const result = await this.#wrangler(['secret', 'list']);
    if (result.code !== 0 && /Worker ".*" .*not found/.test(result.said)) return [];
    // Going on could replace secrets that are there, and mails that went out would go out again.
    const { stdout } = this.#must('Cloudflare does not say which secrets the Worker has.', result);
    return (JSON.parse(stdout.slice(stdout.indexOf('['))) as { name: string }[]).map(({ name }) => name);
  }

  async hasQueue(queue: string): Promise<boolean> {
    return (await this.#wrangler(['queues', 'info', queue])).code === 0;
  }

  /** Makes a queue that keeps messages for so many seconds. With `mayBeTooLong`, false says that the plan does not allow that. */
  async createQueue(queue: string, retentionS: number, { mayBeTooLong = false } = {}): Promise<boolean> {
    const result = await this.#wrangler(['queues', 'create', queue, '--message-retention-period-secs', String(retentionS)]);
    // wrangler drops the API's reason, and the retention is the only setting that was sent.
    if (mayBeTooLong && result.code !== 0 && /queue settings are invalid|retention/i.test(result.said)) return false;
    this.#must(`The queue ${queue} could not be made.`, result);
    return true;
  }

  /** Whether the events of Cloudflare Email Service are brought into this queue. */
  async hasEmailSubscription(queue: string): Promise<boolean> {
    const { code, stdout } = await this.#wrangler(['queues', 'subscription', 'list', queue, '--json']);
    return code === 0 && stdout.includes('email.sending');
  }

  /** Uploads the Worker together with these secrets, so that it never runs without them. Returns the hosts at which it answers. */
  async upload(secrets: Record<string, string>): Promise<string[]> {
    const folder = mkdtempSync(join(stackHome, 'upload-'));
    const [secretsPath, outputPath] = [join(folder, 'secrets.json'), join(folder, 'output.jsonl')];
    try {
      writeFileSync(secretsPath, JSON.stringify(secrets), { mode: 0o600 });
      const args = Object.keys(secrets).length > 0 ? ['--secrets-file', secretsPath] : [];
      this.#must('The upload failed.', await this.#wrangler(['deploy', ...args], { WRANGLER_OUTPUT_FILE_PATH: outputPath }));
      const entries = readFileSync(outputPath, 'utf8').trim().split('\n');
      const targets = entries.flatMap((line) => (JSON.parse(line) as { targets?: string[] }).targets ?? []);
      // Among them are schedules and queues, which begin with a word and a space or colon.
      return targets.flatMap((target) => /^(?:https:\/\/)?([\w-]+(?:\.[\w-]+)+)/.exec(target)?.[1] ?? []);
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  }

  async #wrangler(args: string[], env: Record<string, string> = {}): Promise<Result> {
    // Without `--config`, wrangler takes the wrangler.jsonc of an app in a folder above.
    const words = [wranglerProgram, ...args, `--config=${configPath}`, `--env=${this.#environment.name}`];
    const options = {
      cwd: project,
      label: `wrangler ${args[0]}`,
      env: { WRANGLER_HIDE_BANNER: 'true', WRANGLER_LOG: 'log', NO_COLOR: '1', FORCE_COLOR: '0', ...env },
    };
    const { code, stdout, stderr } = (await run(process.execPath, words, options)) as { code: number; stdout: string; stderr: string };
    return { code, stdout, said: `${stdout}\n${stderr}`.trim() };
  }

  #must(what: string, result: Result): Result {
    if (result.code === 0) return result;
    const cause = CAUSES.find(([pattern]) => pattern.test(result.said))?.[1] ?? `${what} wrangler said:\n${result.said.slice(-SHOWN_CHARS)}`;
    throw new Failure(`${cause}\nNothing is lost: \`${this.#environment.command('deploy')}\` goes on from here.`);
  }
}
