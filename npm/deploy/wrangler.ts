// Runs wrangler's commands for one environment. Known errors in its output are replaced by a message with the remedy.
import { stripVTControlCharacters } from 'node:util';
import { project } from '../lib/paths.mjs';
import { run } from '../lib/run.mjs';
import { Failure, sayPart } from '../lib/say.mjs';
import { projectConfig, wranglerProgram } from '../lib/wrangler.mjs';
import type { Environment } from './environment.ts';

/** How much of wrangler's output a failure shows, from its end. */
const SHOWN_CHARS = 2_000;

export const NO_LOGIN = /"loggedIn": ?false/;

/** Patterns of wrangler's common errors, each with the message to show. The first match is used. */
const CAUSES: [RegExp, string][] = [
  [NO_LOGIN, 'Nobody is logged in at Cloudflare: run `npx wrangler login`.'],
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
  [
    /isn't currently deployed|code: 1021[45]\]/,
    'After a rollback, Cloudflare changes no secret and no token until you have deployed again.',
  ],
  [
    /code: 10222\]/,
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

export class Wrangler {
  protected readonly environment: Environment;
  /** False for commands other than `deploy`, which print no progress and no advice to deploy again. */
  readonly #isDeploying: boolean;

  constructor(environment: Environment, { isDeploying = true } = {}) {
    this.environment = environment;
    this.#isDeploying = isDeploying;
  }

  /** Runs an optional command. If it fails, prints the reason and returns false. */
  async succeeds(args: string[]): Promise<boolean> {
    const { code, output } = await this.run(args);
    if (code !== 0)
      sayPart('wrangler', `failed: ${output.match(CLOUDFLARE_ERROR_LINE)?.join('; ') ?? output.slice(-SHOWN_CHARS)}`);
    return code === 0;
  }

  protected async run(args: string[], { env, configPath = projectConfig, input }: RunOptions = {}): Promise<Result> {
    // Without `--config`, wrangler takes the wrangler.jsonc of an app in a folder above.
    const words = [wranglerProgram, ...args, `--config=${configPath}`, `--env=${this.environment.name}`];
    const options = {
      cwd: project,
      label: this.#isDeploying && `wrangler ${args[0]}`,
      input,
      env: { WRANGLER_HIDE_BANNER: 'true', WRANGLER_LOG: 'log', NO_COLOR: '1', FORCE_COLOR: '0', ...env },
    };
    const { code, stdout, stderr } = await run(process.execPath, words, options);
    return { code, stdout, output: stripVTControlCharacters(`${stdout}\n${stderr}`).trim() };
  }

  /** Throws if wrangler has failed, with the remedy if the cause is known, and with Cloudflare's own error lines. */
  protected requireSuccess(what: string, result: Result, ErrorClass = Failure): Result {
    if (result.code === 0) return result;
    const knownCause = CAUSES.find(([pattern]) => pattern.test(result.output))?.[1];
    const explained = knownCause ?? `${what} wrangler said:\n${result.output.slice(-SHOWN_CHARS)}`;
    const extraLines = [...new Set(result.output.match(CLOUDFLARE_ERROR_LINE))].filter(
      (line) => !explained.includes(line),
    );
    const cause = [explained, ...extraLines].join('\nCloudflare said: ');
    throw new ErrorClass(
      this.#isDeploying ? `${cause}\nNothing is lost: \`${this.environment.deployCommand}\` goes on from here.` : cause,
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
