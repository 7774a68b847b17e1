// What wrangler has no command for, read from Cloudflare's API with wrangler's login.
import { exchange } from '../lib/http.mjs';

/** How long one answer may take. */
const ANSWER_MS = 15_000;

/** What `wrangler auth token --json` prints. */
export interface Login {
  token?: string;
  key?: string;
  email?: string;
}

export interface Binding {
  type: string;
  name: string;
  text?: string;
  script_name?: string;
}

/** Each method returns nothing where Cloudflare does not tell. */
export class Api {
  readonly #headers: Record<string, string>;
  #accountId: string | undefined;

  constructor({ token, key = '', email = '' }: Login, accountId: string | undefined) {
    this.#headers = token ? { authorization: `Bearer ${token}` } : { 'x-auth-key': key, 'x-auth-email': email };
    this.#accountId = accountId;
  }

  async subdomain(): Promise<string | undefined> {
    return (await this.#ofAccount<{ subdomain?: string }>('workers/subdomain'))?.subdomain;
  }

  /** The variables and bindings of a deployed Worker. */
  async bindings(worker: string): Promise<Binding[] | undefined> {
    return (await this.#ofAccount<{ bindings?: Binding[] }>(`workers/scripts/${worker}/settings`))?.bindings;
  }

  /** The Worker that reads a queue. */
  async consumerOf(queue: string): Promise<string | undefined> {
    const queues = await this.#ofAccount<{ consumers?: { script?: string; script_name?: string }[] }[]>(`queues?${new URLSearchParams({ name: queue })}`);
    const consumer = queues?.[0]?.consumers?.[0];
    return consumer?.script ?? consumer?.script_name;
  }

  /** The tag of the last of wrangler.toml's `[[migrations]]` that a Worker has had. */
  async migrationTag(worker: string): Promise<string | undefined> {
    const service = await this.#ofAccount<{ default_environment?: { script?: { migration_tag?: string } } }>(`workers/services/${worker}`);
    return service?.default_environment?.script?.migration_tag;
  }

  /** The id of the account's zone that a domain is in. */
  async zoneOf(domain: string): Promise<string | undefined> {
    for (let name = domain; name.includes('.'); name = name.slice(name.indexOf('.') + 1)) {
      const zones = await this.#get<{ id: string }[]>(`zones?${new URLSearchParams({ name, 'account.id': (await this.account()) ?? '' })}`);
      if (zones?.[0]) return zones[0].id;
    }
    return undefined;
  }

  /** Whether Cloudflare Email Service may send from a domain. */
  async sendsFrom(zoneId: string, domain: string): Promise<boolean | undefined> {
    const domains = await this.#get<{ name: string; enabled?: boolean }[]>(`zones/${zoneId}/email/sending/subdomains`);
    return domains?.some(({ name, enabled }) => name === domain && enabled !== false);
  }

  async account(): Promise<string | undefined> {
    if (this.#accountId) return this.#accountId;
    const accounts = await this.#get<{ id: string }[]>('accounts');
    if (accounts?.length === 1) this.#accountId = accounts[0]?.id;
    return this.#accountId;
  }

  async #ofAccount<Result>(path: string): Promise<Result | undefined> {
    const id = await this.account();
    return id ? this.#get(`accounts/${id}/${path}`) : undefined;
  }

  async #get<Result>(path: string): Promise<Result | undefined> {
    const base = process.env.CLOUDFLARE_API_BASE_URL ?? process.env.CF_API_BASE_URL ?? 'https://api.cloudflare.com/client/v4';
    try {
      const { text } = (await exchange(`${base}/${path}`, { headers: this.#headers, body: undefined, timeoutMs: ANSWER_MS })) as { text: string };
      return JSON.parse(text).result ?? undefined;
    } catch {
      return undefined;
    }
  }
}
