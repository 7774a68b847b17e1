// Runs the Worker's Rust core as Wasm in this process, for `sealpost/testing`. `Host` supplies it with an in-memory
// database, a manual clock, and a fake Resend that accepts every mail.
import { randomFillSync, randomUUID } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { RawConfig } from '../init/config.ts';
import { program as loadProgram } from '../lib/parser.mjs';
import { compileProject } from '../lib/project.mjs';
import { newSecrets } from '../lib/secrets.mjs';
import { projectVariables, readSettings } from '../lib/settings.mjs';
import { Hrana, type Pipeline } from '../local/hrana.ts';

/** A mail as the Worker hands it to Resend. */
export interface AcceptedMail {
  from: string;
  to: string | string[];
  cc?: string[];
  bcc?: string[];
  reply_to?: string | string[];
  subject: string;
  html?: string;
  text?: string;
  headers?: Record<string, string>;
  tags: { name: string; value: string }[];
  attachments?: { filename: string; content_type?: string; content_id?: string; content?: string; path?: string }[];
}

/** The running Worker, as the Wasm exports it. */
export interface Core {
  /**
   * Handles an HTTP request, and returns JSON with `status`, `headers` and `body`. The parameter `headers` alternates
   * names and values, and `boundApp` names an app that calls through a service binding.
   */
  respond(
    method: string,
    path: string,
    query: string | undefined,
    headers: string[],
    body: Uint8Array,
    boundApp?: string,
  ): Promise<string>;
  /** Sends the due mails until none is left. */
  deliver(): Promise<void>;
}

interface Program {
  installProject(families: string, templates: string): void;
  tomlToJson(text: string): string;
  Memory: { open(host: Host): Promise<Core> };
}

/** These settings keep tests from waiting for rate limits or needing a service. An empty value counts as not set. */
const IN_MEMORY = {
  SUBREQUEST_BUDGET: '1000',
  CALLS_AT_ONCE: '100',
  PACE_PER_SECOND: '0',
  RESEND_PACE_PER_SECOND: '',
  PACE_PER_DOMAIN_PER_MINUTE: '0',
  RESEND_READ_KEY: '',
  APP_WEBHOOK_URL: '',
  // Stands in for the binding of Cloudflare Email Service, which a project with that provider must have.
  EMAIL: 'binding',
};

/** The JSON of the families and templates that are loaded into the Wasm, which accepts only one project. */
let installedProject: string | undefined;

/** The functions that the Wasm calls in place of Cloudflare's platform. */
class Host {
  readonly secrets = newSecrets();
  /** The mails that the fake provider has accepted, each with the message id that it returned. */
  readonly accepted: (AcceptedMail & { messageId: string })[] = [];
  /** A SQLite database that speaks Hrana, Turso's HTTP protocol. */
  readonly #database = new Hrana(':memory:');
  /** Requests run one at a time, because a second connection to `:memory:` would open another database. */
  readonly #withLock = oneAtATime();
  readonly #settings: Record<string, unknown>;
  #nowMs: number;

  constructor(vars: Record<string, unknown>, nowMs: number) {
    this.#settings = { ...vars, ...projectVariables(readSettings({}), this.secrets, vars, {}), ...IN_MEMORY };
    this.#nowMs = nowMs;
  }

  setting(name: string): string | undefined {
    return this.#settings[name]?.toString();
  }

  nowMs(): number {
    return this.#nowMs;
  }

  /** Moves the clock, which otherwise stands still. */
  pass(ms: number): void {
    this.#nowMs += ms;
  }

  fillRandom(buffer: Uint8Array): void {
    randomFillSync(buffer);
  }

  /** Returns how many seconds a time zone is ahead of UTC at `atMs`, or undefined for an unknown zone. */
  zoneOffset(timeZone: string, atMs: number): number | undefined {
    try {
      const text = new Intl.DateTimeFormat('en-US', { timeZone, timeZoneName: 'longOffset' }).format(atMs);
      const [, sign, hours = 0, minutes = 0, seconds = 0] = /GMT([+-])(\d+):(\d+)(?::(\d+))?$/.exec(text) ?? [];
      return (sign === '-' ? -1 : 1) * (Number(hours) * 3_600 + Number(minutes) * 60 + Number(seconds));
    } catch {
      return undefined;
    }
  }

  /** Handles one request to the database. */
  pipeline(body: string): Promise<string> {
    return this.#withLock(async () => JSON.stringify(await this.#database.pipeline(JSON.parse(body) as Pipeline)));
  }

  /** Handles one request to Resend, with one mail or a batch. */
  accept(body: string): string {
    const sent = JSON.parse(body) as AcceptedMail | AcceptedMail[];
    const mails = [sent].flat().map((mail) => ({ ...mail, messageId: randomUUID() }));
    this.accepted.push(...mails);
    const data = mails.map(({ messageId }) => ({ id: messageId }));
    return JSON.stringify(Array.isArray(sent) ? { data } : data[0]);
  }
}

/** Starts the core with the project in `folder`. `vars` override the variables of its wrangler.toml. */
export async function openMemory(
  folder: string,
  vars: Record<string, string>,
  nowMs: number,
): Promise<{ core: Core; host: Host }> {
  const configPath = resolve(folder, 'wrangler.toml');
  if (!existsSync(resolve(folder, 'families.toml')) || !existsSync(configPath)) {
    throw new Error(
      `${resolve(folder)} is not a Sealpost project. Name the folder with wrangler.toml and families.toml in the settings: { project: 'mail' }.`,
    );
  }
  const program: Program = loadProgram();
  if (!program.Memory)
    throw new Error('The build of `npm start` lacks sealpost/testing: run `npm run build` in the clone.');
  const { families, templates } = compileProject(folder);
  const texts = [JSON.stringify(families), JSON.stringify(templates)] as const;
  if (installedProject && installedProject !== texts.join())
    throw new Error(
      'This process has other families or templates already. Restart the tests after changing them, and test each project in a process of its own.',
    );
  if (!installedProject) program.installProject(...texts);
  installedProject = texts.join();
  try {
    const config: RawConfig = JSON.parse(program.tomlToJson(readFileSync(configPath, 'utf8')));
    // The core only needs to know whether the bucket for large attachments is bound, so it is passed as a setting.
    const bucket = config.r2_buckets?.find(({ binding }) => binding === 'FILES');
    const host = new Host({ FILES: bucket?.binding, ...config.vars, ...vars }, nowMs);
    return { core: await program.Memory.open(host), host };
  } catch (error) {
    throw typeof error === 'string' ? new Error(`${configPath}: ${error}`) : error;
  }
}

/** Returns a lock: a function that runs each piece of work only after the previous one has finished. */
export function oneAtATime(): <Result>(work: () => Promise<Result>) => Promise<Result> {
  let last: Promise<unknown> = Promise.resolve();
  return (work) => {
    const result = last.then(work);
    last = result.catch(() => {});
    return result;
  };
}
