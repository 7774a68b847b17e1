// Calls Cloudflare's REST API with wrangler's login, for the facts that `deploy` needs and no wrangler command prints.
//
// A failed request must never be mistaken for "it does not exist", or `deploy` could take an existing deployment for a
// new one. So every `Reply` tells the two apart, and the methods for essential facts throw if the request fails.
//
// Each upload creates a version of a Worker. The newest one is usually the deployed one, but not after a rollback.
//
// The types of the replies come first, then `Api` with one method for each fact. `#request`, which ends the class,
// sends every request.
import { exchange } from '../lib/http.mjs';
import { Failure } from '../lib/say.mjs';
import { configFile } from './environment.ts';
import { rereadWhile } from './reread.ts';

/** How long one response may take. */
const TIMEOUT_MS = 15_000;

/** The API lists only 20 subscriptions at a time, unless it is asked for more. */
const SUBSCRIPTIONS_PER_PAGE_MAX = 100;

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
  /** The first of those codes. */
  code?: number;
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
  /** Whether an earlier reply has shown that the resource exists, so that a 404 is stale. */
  mustExist?: true;
}

/** The API's codes for a Worker that does not exist, and for one that a failed first upload left without a version. */
const NO_WORKER = [10_007, 10_222];

/** Cloudflare also says "no version" for a moment after a Worker's first upload. This matches wrangler's output too. */
export const NO_VERSION = /\bcode"?: ?10222\b/;

/** A variable, secret or resource of a Worker, as Cloudflare lists it. `type` decides which members are set. */
export interface Binding {
  type: string;
  name: string;
  text?: string;
  json?: unknown;
  script_name?: string;
  bucket_name?: string;
  jurisdiction?: string;
  service?: string;
  entrypoint?: string;
  props?: { app?: unknown };
}

/** Recognises a Sealpost Worker by a variable that every one has. */
export const isSealpost = (bindings: Binding[]): boolean =>
  bindings.some(({ name }) => name === 'DEAD_LETTER_QUEUE_NAME');

/**
 * The only variable of a reservation: the empty Worker that a first deployment uploads before it creates any queue.
 * Queues without a Worker normally mean that the Worker was deleted, and its mails lost. The reservation shows that
 * they belong to an interrupted first deployment instead.
 */
export const RESERVATION = { type: 'plain_text', name: 'DEPLOYMENT_ID', text: 'reserved' };

/** The id of the upload that made a version. */
export const deploymentIdOf = (bindings: Binding[] = []): string | undefined =>
  bindings.find(({ name }) => name === RESERVATION.name)?.text;

export const isReservation = (bindings: Binding[] = []): boolean =>
  !isSealpost(bindings) && deploymentIdOf(bindings) === RESERVATION.text;

/** The deployed version of an app's Worker. */
export interface Deployed {
  bindings: Binding[];
  /** Its named exports; undefined if Cloudflare does not describe its code. */
  entrypoints: string[] | undefined;
}

interface Version {
  bindings?: Binding[];
  script?: { named_handlers?: { name: string }[] };
}

export interface Queue {
  queue_id: string;
  queue_name: string;
  jurisdiction?: string;
  settings?: { delivery_delay?: number; message_retention_period?: number };
  consumers?: { script?: string; script_name?: string }[];
}

/** An event subscription, which writes the `events` of one source into one queue. */
export interface Subscription {
  id: string;
  enabled?: boolean;
  events?: string[];
  source: { type: string; domain?: string };
  destination: { type?: string; queue_id: string };
}

/** The API's codes for a bucket that does not exist, an account without R2, and a token that may not use R2. */
const NO_BUCKET = [10_006, 10_042, 10_000];

export class Api {
  readonly #headers: Record<string, string>;
  #accountId: string | undefined;

  constructor({ token, key = '', email = '' }: Login, accountId: string | undefined) {
    this.#headers = token ? { authorization: `Bearer ${token}` } : { 'x-auth-key': key, 'x-auth-email': email };
    this.#accountId = accountId;
  }

  /** Finds the configured account id, or else that of the login's only account. */
  async accountId(): Promise<Reply<string>> {
    if (this.#accountId) return { result: this.#accountId };
    const { result: accounts, fault } = await this.#request<{ id: string }[]>('accounts');
    if (accounts?.length === 1) this.#accountId = accounts[0]?.id;
    return { result: this.#accountId, fault };
  }

  async subdomain(): Promise<Reply<string>> {
    const { result, fault } = await this.#accountRequest<{ subdomain?: string }>('workers/subdomain');
    return { result: result?.subdomain, fault };
  }

  /** The Worker that has this custom domain. */
  async workerAt(hostname: string): Promise<Reply<string>> {
    const { result: domains, fault } = await this.#accountRequest<{ hostname: string; service: string }[]>(
      `workers/domains?${new URLSearchParams({ hostname })}`,
      { notFoundCodes: [] },
    );
    if (!domains) return { fault };
    const found = domains.find((domain) => domain.hostname === hostname);
    return found ? { result: found.service } : { isAbsent: true };
  }

  /** The variables and bindings of a Worker's version; undefined if there is no such Worker. */
  async bindings(worker: string, which: 'deployed' | 'newest' = 'deployed'): Promise<Binding[] | undefined> {
    const { result: version, isAbsent, fault } = await this.#version(worker, which);
    if (isAbsent) return undefined;
    // A rollback to the reservation must not hide the later versions, which may have mails.
    if (which === 'deployed' && isReservation(version?.bindings)) return this.bindings(worker, 'newest');
    return version?.bindings ?? throwUnreadable(`which database the Worker ${worker} has`, fault);
  }

  /** Describes the deployed version of an app's Worker. Null if there is no such Worker. */
  async deployed(worker: string): Promise<Deployed | null> {
    const { result: version, isAbsent, fault } = await this.#version(worker, 'deployed');
    if (isAbsent) return null;
    const { bindings, script } = version ?? throwUnreadable(`whether the Worker ${worker} exists`, fault);
    return { bindings: bindings ?? [], entrypoints: script && (script.named_handlers ?? []).map(({ name }) => name) };
  }

  /** If no version is deployed, the newest stands in for it. `isAbsent` means that there is no such Worker. */
  async #version(worker: string, which: 'deployed' | 'newest'): Promise<Reply<Version>> {
    const path = `workers/scripts/${worker}`;
    const newest = await this.#accountRequest<Version>(`${path}/settings`);
    if (newest.isAbsent || which === 'newest') return newest;
    const id = await this.#deployedVersionId(worker);
    if (!id) return newest;
    const { result, fault } = await this.#accountRequest<{ resources?: Version }>(`${path}/versions/${id}`, {
      mustExist: true,
    });
    return { result: result?.resources, fault };
  }

  /**
   * Whether the newest version is the deployed one, or none is deployed. This matters because an upload keeps the
   * newest version's secrets. False after a rollback, or if the versions cannot be listed.
   */
  async runsNewest(worker: string): Promise<boolean> {
    const id = await this.#deployedVersionId(worker);
    const listed = await this.#accountRequest<{ items?: { id: string }[] }>(`workers/scripts/${worker}/versions`);
    return !id || id === listed.result?.items?.[0]?.id;
  }

  /** Returns the id of the version that gets the most traffic in the latest deployment. */
  async #deployedVersionId(worker: string): Promise<string | undefined> {
    type Listed = { deployments?: { versions: { version_id: string; percentage: number }[] }[] };
    const { result, fault } = await this.#accountRequest<Listed>(`workers/scripts/${worker}/deployments`, {
      mustExist: true,
    });
    const listed = result ?? throwUnreadable(`which version of ${worker} is deployed`, fault);
    return listed.deployments?.[0]?.versions.sort((one, other) => other.percentage - one.percentage)[0]?.version_id;
  }

  /** Returns the named queues that exist. */
  async queues(names: string[]): Promise<Queue[]> {
    const listed = await this.#accountRequest<Queue[]>(
      `queues?${names.map((name) => new URLSearchParams({ name })).join('&')}`,
    );
    return (
      listed.result?.filter((queue) => names.includes(queue.queue_name)) ??
      throwUnreadable('which queues there are', listed.fault)
    );
  }

  queue(id: string): Promise<Reply<Queue>> {
    return this.#accountRequest(`queues/${id}`, { notFoundCodes: [] });
  }

  /** Sets how long a queue keeps its messages, with the request of `wrangler queues update`. */
  setRetention({ queue_id: id, queue_name: name, settings: present }: Queue, seconds: number): Promise<Reply<Queue>> {
    const settings = { delivery_delay: present?.delivery_delay, message_retention_period: seconds };
    return this.#accountRequest(`queues/${id}`, { patch: { queue_name: name, settings }, notFoundCodes: [] });
  }

  bucket(name: string, jurisdiction: string | undefined): Promise<Reply<object>> {
    return this.#accountRequest(`r2/buckets/${name}`, { jurisdiction, notFoundCodes: NO_BUCKET });
  }

  /** The account's subscriptions to the events of Cloudflare Email Service, whichever queue has them. */
  async emailSubscriptions(): Promise<Reply<Subscription[]>> {
    const all: Subscription[] = [];
    for (let page = 1; ; page += 1) {
      const { result, fault } = await this.#accountRequest<Subscription[]>(
        `event_subscriptions/subscriptions?page=${page}&per_page=${SUBSCRIPTIONS_PER_PAGE_MAX}`,
      );
      if (!result) return { fault };
      all.push(...result);
      if (result.length < SUBSCRIPTIONS_PER_PAGE_MAX)
        return { result: all.filter(({ source }) => source.type === 'email.sending') };
    }
  }

  changeSubscription(id: string, change: Partial<Subscription>): Promise<Reply<Subscription>> {
    return this.#accountRequest(`event_subscriptions/subscriptions/${id}`, { patch: change });
  }

  /** The tag of the last of wrangler.toml's `[[migrations]]` that a Worker has had. */
  async migrationTag(worker: string): Promise<string | undefined> {
    const service = await this.#accountRequest<{ default_environment?: { script?: { migration_tag?: string } } }>(
      `workers/services/${worker}`,
    );
    return service.result?.default_environment?.script?.migration_tag;
  }

  /** The id of the account's zone that a domain is in. For `news.acme.example`, that may be `acme.example`. */
  async zoneOf(domain: string): Promise<Reply<string>> {
    let zones: Reply<{ id: string }[]> = {};
    for (let name = domain; name.includes('.'); name = name.slice(name.indexOf('.') + 1)) {
      zones = await this.#request(
        `zones?${new URLSearchParams({ name, 'account.id': (await this.accountId()).result ?? '' })}`,
      );
      if (zones.result?.[0]) return { result: zones.result[0].id };
    }
    return { fault: zones.fault };
  }

  /** Whether Cloudflare Email Service may send from a domain, and whether it keeps a copy of each mail. */
  async sendingDomain(zoneId: string, domain: string): Promise<Reply<{ sends: boolean; keepsPreviews: boolean }>> {
    type Domain = { name: string; enabled?: boolean; preview_enabled?: boolean };
    const { result: domains, fault } = await this.#request<Domain[]>(`zones/${zoneId}/email/sending/subdomains`);
    if (!domains) return { fault };
    const sending = domains.filter(({ enabled }) => enabled !== false);
    // `*.acme.example` stands for its subdomains.
    const found =
      sending.find(({ name }) => name === domain) ??
      sending.find(({ name }) => name.startsWith('*.') && domain.endsWith(name.slice(1)));
    return { result: { sends: Boolean(found), keepsPreviews: Boolean(found?.preview_enabled) } };
  }

  async #accountRequest<Result>(path: string, options?: RequestOptions): Promise<Reply<Result>> {
    const { result: id, fault } = await this.accountId();
    if (id) return this.#request(`accounts/${id}/${path}`, options);
    return {
      fault: fault ?? { why: 'the account is not known', remedy: `Set account_id at the top of ${configFile()}.` },
    };
  }

  async #request<Result>(
    path: string,
    { patch, jurisdiction, notFoundCodes = NO_WORKER, mustExist }: RequestOptions = {},
  ): Promise<Reply<Result>> {
    const base =
      process.env.CLOUDFLARE_API_BASE_URL ?? process.env.CF_API_BASE_URL ?? 'https://api.cloudflare.com/client/v4';
    let status = 0;
    try {
      const request = {
        method: patch ? 'PATCH' : 'GET',
        headers: {
          ...this.#headers,
          'content-type': 'application/json',
          ...(jurisdiction && { 'cf-r2-jurisdiction': jurisdiction }),
        },
        body: JSON.stringify(patch),
        timeoutMs: TIMEOUT_MS,
      };
      const response = await rereadWhile(
        () => exchange(`${base}/${path}`, request),
        (reply) => reply.status >= 400 && (NO_VERSION.test(reply.text) || Boolean(mustExist && reply.status === 404)),
      );
      status = response.status;
      const { result, errors }: Envelope<Result> = JSON.parse(response.text);
      if (notFoundCodes.includes(errors?.[0]?.code ?? 0)) return { isAbsent: true };
      if (result && status < 300) return { result };
      const codes = errors?.map(({ code, message }) => `, code ${code}: ${message}`) ?? [];
      return {
        fault: { why: `status ${status}${codes.join('')}`, remedy: remedyFor(status), code: errors?.[0]?.code },
      };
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
