// Sends requests to Cloudflare's REST API with wrangler's login.
//
// A failed request must never be mistaken for "it does not exist", or `deploy` could take an existing deployment for a
// new one. So every reply tells the two apart.
import { exchange } from '../lib/http.mjs';
import { Failure } from '../lib/say.mjs';

/** How long one response may take. */
const TIMEOUT_MS = 15_000;

/** The output of `wrangler auth token --json`. */
interface Login {
  token?: string;
  key?: string;
  email?: string;
}

/** The outcome of a request. At most one member is set. */
export interface Reply<Result> {
  result?: Result;
  /** Cloudflare has confirmed that the resource does not exist. */
  isAbsent?: true;
  fault?: Fault;
}

interface Fault {
  /** Cloudflare's status, codes and messages, or the network's error. */
  why: string;
  remedy: string;
}

interface Envelope<Result> {
  result?: Result | null;
  errors?: { code: number; message: string }[];
}

interface RequestOptions {
  /** The body of a PATCH request. Without it, the request is a GET. */
  patch?: object;
  jurisdiction?: string;
  /** The error codes that mean that the resource does not exist. */
  notFoundCodes?: number[];
}

/** The API's codes for a Worker that does not exist, and for one that a failed first upload left without a version. */
const NO_WORKER = [10_007, 10_222];

export class ApiClient {
  readonly #headers: Record<string, string>;
  #accountId: string | undefined;

  constructor({ token, key = '', email = '' }: Login, accountId: string | undefined) {
    this.#headers = token ? { authorization: `Bearer ${token}` } : { 'x-auth-key': key, 'x-auth-email': email };
    this.#accountId = accountId;
  }

  /** Finds the configured account id, or else that of the login's only account. */
  async accountId(): Promise<Reply<string>> {
    if (this.#accountId) return { result: this.#accountId };
    const { result: accounts, fault } = await this.request<{ id: string }[]>('accounts');
    if (accounts?.length === 1) this.#accountId = accounts[0]?.id;
    return { result: this.#accountId, fault };
  }

  protected async accountRequest<Result>(path: string, options?: RequestOptions): Promise<Reply<Result>> {
    const { result: id, fault } = await this.accountId();
    if (id) return this.request(`accounts/${id}/${path}`, options);
    return {
      fault: fault ?? { why: 'the account is not known', remedy: 'Set account_id at the top of wrangler.toml.' },
    };
  }

  protected async request<Result>(
    path: string,
    { patch, jurisdiction, notFoundCodes = NO_WORKER }: RequestOptions = {},
  ): Promise<Reply<Result>> {
    const base =
      process.env.CLOUDFLARE_API_BASE_URL ?? process.env.CF_API_BASE_URL ?? 'https://api.cloudflare.com/client/v4';
    let status = 0;
    try {
      const method = patch ? 'PATCH' : 'GET';
      const headers = {
        ...this.#headers,
        'content-type': 'application/json',
        ...(jurisdiction && { 'cf-r2-jurisdiction': jurisdiction }),
      };
      const response = await exchange(`${base}/${path}`, {
        method,
        headers,
        body: JSON.stringify(patch),
        timeoutMs: TIMEOUT_MS,
      });
      status = response.status;
      const { result, errors }: Envelope<Result> = JSON.parse(response.text);
      if (notFoundCodes.includes(errors?.[0]?.code ?? 0)) return { isAbsent: true };
      if (result && status < 300) return { result };
      const codes = errors?.map(({ code, message }) => `, code ${code}: ${message}`) ?? [];
      return { fault: { why: `status ${status}${codes.join('')}`, remedy: remedyFor(status) } };
    } catch (error) {
      // A response that is no JSON comes from something in front of the API, so it says nothing about the token.
      const why = status ? `status ${status}, without JSON` : ((error as { code?: string }).code ?? 'no response');
      return { fault: { why, remedy: remedyFor(status >= 500 ? status : 0) } };
    }
  }
}

/** Stops the command, because a reply lacks a fact that it needs. */
export function throwUnreadable(what: string, fault?: Fault): never {
  const { why = 'its response lacks that', remedy = 'Run the command again.' } = fault ?? {};
  throw new Failure(`Cloudflare did not say ${what} (${why}).\n${remedy}`);
}

/** Advice for a failed request. The status 0 means that there was no response. */
function remedyFor(status: number): string {
  if (status === 0) return 'Check the network, and run the command again.';
  if (status === 429 || status >= 500) return 'Run the command again in a few minutes.';
  if (status !== 401 && status !== 403) return 'Run the command again.';
  return 'Your token must be allowed to edit Workers and Queues of this account. Then run the command again.';
}
