// JSON requests for `deploy`, `check` and `token`, and the interpretation of the deployed Worker's `/health`.

import { versionMismatch } from '../backup/version.ts';
import { exchange } from '../lib/http.mjs';
import { networkAdvice } from '../lib/network.mjs';
import type { ProjectDigests } from './check-project.ts';
import type { DayRows } from './check-rows.ts';
import type { AppSweep } from './check-sweeps.ts';
import type { DeployedFile } from './deployed-file.ts';
import type { Environment } from './environment.ts';

/** How long one response may take. */
const TIMEOUT_MS = 15_000;

/** Responses are limited in size, because something other than Sealpost may be at the address. */
const RESPONSE_BYTES_MAX = 1_000_000;

/** The `error` for Cloudflare's own page, which it shows once the free plan's requests to Workers are used up. */
const REQUESTS_USED_UP = 'error 1027';
/** The same at the account's spending limit for Workers. */
const SPENDING_LIMIT = 'error 1103';
/** The same for an invocation that Cloudflare has ended, and what to say about it. */
export const OVER_LIMIT = 'error 1102';
export const OVER_LIMIT_ADVICE =
  'Cloudflare ended the Worker for its CPU time or memory, and the free plan allows only 10 ms. Try again in five minutes. If it lasts, change to Workers Paid, or see "Error 1102" in docs/runbook.md';

/** Without a response, `status` is 0 and `error` has the system's code. `body` is empty unless it is a JSON object. */
export interface JsonResponse<Body> {
  status: number;
  body: Partial<Body> & { code?: string; detail?: string };
  error?: string;
}

export interface Health {
  status: string;
  /** The codes of the current problems. */
  troubles: string[];
  /** The release of Sealpost that the Worker runs. */
  version: string;
  /** The `DEPLOYMENT_ID` of the version that responds. */
  deployment?: string | null;
  /** Only for operators. */
  schemaVersion: number;
  /** Only for operators. */
  hasAlarmUrl: boolean;
  /** Only for operators. When the relay last ran. */
  lastTickAt: string | null;
  /** Only for operators. */
  isFirstTickOverdue: boolean;
  /** Only for operators. */
  project: ProjectDigests;
  /** Only for operators. Rows are counted only in a Durable Object on the free plan. */
  database: { dayRows?: DayRows | null } | null;
  /** Only for operators. */
  sweeps: AppSweep[];
  /** Set while the database's plan is used up. */
  planLimit?: { detail: string };
}

const UNEXPECTED_TABLES = "it cannot read its database: undo any change that was made to Sealpost's tables by hand";

/**
 * The problems in `/health` that keep a deployment from accepting mail, each with its remedy. They include every way in
 * which its read of the database can fail, so a response without them proves that the Worker reaches its database.
 */
const fatalProblems = ({ title, checkCommand }: Environment): Record<string, string> => ({
  database_busy: 'its database is too busy to respond, which usually passes within a minute',
  database_constraint: UNEXPECTED_TABLES,
  database_row_shape: UNEXPECTED_TABLES,
  database_refused:
    'the database refuses it: check the usage of your plan, and for Turso DATABASE_URL and DATABASE_TOKEN',
  database_ambiguous:
    'the database does not respond to it: check the status of Cloudflare or Turso, and for Turso DATABASE_URL',
  database_statement_failed: "its database has not got Sealpost's tables: check DATABASE_URL",
  schema_mismatch: "its database's schema belongs to another version",
  database_closed: `its database is closed: \`${checkCommand}\` says why and what to do`,
  producer_door_closed: `no app has a token: run \`npx sealpost token add NAME --app --env ${title}\``,
});

/** Sends one request. A network error is returned, not thrown. */
export async function requestJson<Body>(
  url: string,
  token?: string,
  body?: unknown,
  method = body ? 'POST' : 'GET',
): Promise<JsonResponse<Body>> {
  const headers = {
    'content-type': 'application/json',
    'user-agent': 'sealpost',
    ...(token && { authorization: `Bearer ${token}` }),
  };
  const request = {
    method,
    headers,
    body: body ? JSON.stringify(body) : undefined,
    timeoutMs: TIMEOUT_MS,
    bytesMax: RESPONSE_BYTES_MAX,
  };
  try {
    const { status, text } = await exchange(url, request);
    const cloudflareCode = status >= 429 && /error(?:code|<[^<>]*>|[\s_":])*(1027|1102|1103)\b/i.exec(text)?.[1];
    if (cloudflareCode) return { status, body: {}, error: `error ${cloudflareCode}` };
    return { status, body: parseBody<Body>(text) };
  } catch (error) {
    return { status: 0, body: {}, error: (error as { code?: string }).code ?? 'no response' };
  }
}

/** Asks the Worker at `url` for its `/health`. */
export const readHealth = (url: string | undefined, token?: string) => requestJson<Health>(`${url}/health`, token);

/** Says what to do if `/health` shows a Worker of another release than this package's. */
export const releaseMismatch = ({ deployCommand }: Environment, { body }: JsonResponse<Health>): string | undefined =>
  versionMismatch(body.version, `\`${deployCommand}\``);

/** Sends a request with each token in turn, until one is not refused. */
export async function requestWithTokens<Body>(
  url: string,
  [token, ...others]: string[],
  body?: unknown,
): Promise<JsonResponse<Body>> {
  const response = await requestJson<Body>(url, token, body);
  return [401, 403].includes(response.status) && others.length > 0 ? requestWithTokens(url, others, body) : response;
}

/** The most specific reason that a failed request offers, for a message. */
export const reasonOf = ({ status, body, error }: JsonResponse<object>) => body.code ?? error ?? status;

/** If the network, a firewall or Cloudflare has blocked a request for `/health`, returns a message with the remedy. */
export function obstacleOf({ status, error }: JsonResponse<Health>): string | undefined {
  if (networkAdvice(error)) return `cannot be reached (${error}). ${networkAdvice(error)}`;
  if (error === REQUESTS_USED_UP)
    return `is refused by Cloudflare (${error}): the free plan's daily requests are used up. That ends at 00:00 UTC, or when the account changes to Workers Paid`;
  if (error === SPENDING_LIMIT)
    return `is refused by Cloudflare (${error}): the account may have reached its spending limit. Look under Billing in Cloudflare's dashboard, and otherwise ask Cloudflare's support`;
  if (error === OVER_LIMIT) return `fails with ${error}. ${OVER_LIMIT_ADVICE}`;
  if (status !== 403) return undefined;
  return "is refused (403) by something other than Sealpost. If a firewall rule or Cloudflare Access guards this host, it must let this command, apps and providers' webhooks pass";
}

/** Explains from its `/health` why a Worker cannot accept mail. Undefined if it can, apart from `expected` problems. */
export function faultOf(
  environment: Environment,
  url: string,
  health: JsonResponse<Health>,
  expected: string[] = [],
): string | undefined {
  const { status, body, error } = health;
  if (body.code?.startsWith('setting')) return `${url} responds with 503 to everything: ${body.detail}`;
  if (body.status !== 'ok' && body.status !== 'troubled') {
    const obstacle = obstacleOf(health);
    if (obstacle) return `${url}/health ${obstacle}`;
    const what = error ? `does not respond (${error})` : `responds with ${status}, and not as Sealpost does`;
    return `${url}/health ${what}. PUBLIC_URL must be this Worker's address; a domain of your own needs routes = [{ pattern = "mail.example.com", custom_domain = true }] in wrangler.toml`;
  }
  if (body.planLimit)
    return `the Worker at ${url} cannot use its database. ${body.planLimit.detail.replace(/\.$/, '')}`;
  const remedies = fatalProblems(environment);
  const fatal = body.troubles?.find((trouble) => trouble in remedies && !expected.includes(trouble));
  if (fatal === 'schema_mismatch' && body.troubles?.includes('database_full'))
    return `the Worker at ${url} accepts and sends no email, because its Durable Object is too full to be migrated. No email is lost. Name a Turso database in wrangler.toml, and \`${environment.deployCommand}\` prints the steps of a move. On the free plan, you can instead change to Workers Paid and deploy, which raises a DATABASE_LIMIT_MB that it has lowered. Otherwise set that to 10000, or to 9999 if it was that already: only a changed value takes effect at once`;
  return fatal && `the Worker at ${url} runs, but ${remedies[fatal]} (${fatal})`;
}

export function parseBody<Body>(text: string): JsonResponse<Body>['body'] {
  try {
    return Object(JSON.parse(text));
  } catch {
    return {};
  }
}

/**
 * The tokens to try for an admin's request: the saved one, and then `SEALPOST_OPERATOR_TOKEN`, in case a colleague has
 * revoked the first.
 */
export function adminTokens(deployedFile: DeployedFile): string[] {
  return [deployedFile.operatorToken, process.env.SEALPOST_OPERATOR_TOKEN].flatMap((token) => token || []);
}
