// The deployed Worker, asked over HTTP.
import { exchange } from '../lib/http.mjs';
import { networkAdvice } from '../lib/network.mjs';

/** How long one answer may take. */
const TIMEOUT_MS = 15_000;

/** The most that is read of an answer: something else than Sealpost may be at the address. */
const RESPONSE_BYTES_MAX = 1_000_000;

/** An answer. `status` is 0 where there was none, and `error` then has the system's code; `body` is empty unless it is a JSON object. */
export interface JsonResponse<Body> {
  status: number;
  body: Partial<Body> & { code?: string; detail?: string };
  error?: string;
}

export interface Health {
  status: string;
  troubles: string[];
  /** The `DEPLOYMENT_ID` of the version that answers. */
  deployment?: string | null;
  /** Only for operators. */
  schemaVersion: number;
}

/** Troubles of `/health` with which a deployment is of no use, and what to do. */
const FATAL: Record<string, string> = {
  database_refused:
    'the database refuses it: check the usage of your plan, and for Turso DATABASE_URL and DATABASE_TOKEN',
  database_ambiguous:
    'the database does not answer it: check the status of Cloudflare or Turso, and for Turso DATABASE_URL',
  database_statement_failed: "its database has not got Sealpost's tables: check DATABASE_URL",
  schema_mismatch: "its database's schema belongs to another version",
  database_closed:
    'its database is closed: `npx sealpost check`, with the name of the environment, says why and what to do',
  producer_door_closed: 'no app has a token: run `npx sealpost token add NAME --app` with --env',
};

/** One request, by default a POST where it has a body. It never fails. */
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
    const { status, text } = (await exchange(url, request)) as { status: number; text: string };
    return { status, body: parsed(text) };
  } catch (error) {
    return { status: 0, body: {}, error: (error as { code?: string }).code ?? 'no answer' };
  }
}

/** The same with each of these tokens, until one is not refused. */
export async function requestWithTokens<Body>(
  url: string,
  [token, ...others]: string[],
  body?: unknown,
): Promise<JsonResponse<Body>> {
  const response = await requestJson<Body>(url, token, body);
  return [401, 403].includes(response.status) && others.length > 0 ? requestWithTokens(url, others, body) : response;
}

/** What has kept a request for `/health` from the Worker, with the cure; nothing if there is no sign of that. */
export function obstacleOf({ status, error }: Pick<JsonResponse<Health>, 'status' | 'error'>): string | undefined {
  if (networkAdvice(error)) return `cannot be reached (${error}). ${networkAdvice(error)}`;
  if (status !== 403) return undefined;
  return "is refused (403) by something other than Sealpost. If a firewall rule or Cloudflare Access guards this host, it must let this command, apps and providers' webhooks pass";
}

/** Why the Worker that gave this answer to `/health` cannot take a mail; nothing where it can, but for the `expected` troubles. */
export function faultOf(
  url: string,
  { status, body, error }: JsonResponse<Health>,
  ...expected: (string | undefined)[]
): string | undefined {
  if (body.code?.startsWith('setting')) return `${url} answers 503 to everything: ${body.detail}`;
  if (body.status !== 'ok' && body.status !== 'troubled') {
    const obstacle = obstacleOf({ status, error });
    if (obstacle) return `${url}/health ${obstacle}`;
    const what = error ? `does not answer (${error})` : `answers ${status}, and not as Sealpost does`;
    return `${url}/health ${what}. PUBLIC_URL must be this Worker's address; a domain of your own needs routes = [{ pattern = "mail.example.com", custom_domain = true }] in wrangler.toml`;
  }
  const fatal = body.troubles?.find((trouble) => trouble in FATAL && !expected.includes(trouble));
  return fatal && `the Worker at ${url} runs, but ${FATAL[fatal]} (${fatal})`;
}

function parsed(text: string): object {
  try {
    return Object(JSON.parse(text));
  } catch {
    return {};
  }
}
