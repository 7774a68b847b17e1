// SMTP and SES in front of the provider model. A mail's MIME becomes a request to Resend, and the answer to that becomes theirs: so
// their mails are in the same inbox, and the same faults hit them. Only a stack that uses one of them loads this.
import { randomUUID } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Change } from '../inbox/store.ts';
import type { Ask } from '../program.ts';
import type { Running } from '../serve.ts';
import { type Outcome, type Recipients, requestOf } from './request.ts';
import { answerSes, type SesCall } from './ses.ts';
import { startSmtp } from './smtp.ts';
import { type ResendEvent, Topic } from './sns.ts';

/** The tag that says which way a mail came. */
const TAG = 'sealpost_provider';
/** The kinds of fault with which a server refuses before it has seen a mail. */
const OUTAGE =
  /^(refuse_connection|service_unavailable|internal_error|bad_gateway_html|invalid_key.*|unverified_domain|rate_limit|.*_quota)$/;

/** What is read of a fault rule. */
interface Rule {
  kind: string;
  count: number;
  skip: number;
  skipped: number;
  accepts?: boolean | null;
  match?: { key?: string | null; to?: string | null };
}

export class MimeProviders {
  readonly #ask: Ask;
  /** The recipients of SES's mails by their keys, until the inbox has them. */
  readonly #recipients = new Map<string | null, Recipients>();
  #topic: Topic | undefined;

  constructor(ask: Ask) {
    this.#ask = ask;
    // The model posts Resend's events about every mail, with the global `fetch`.
    const post = fetch;
    globalThis.fetch = async (url, init) => {
      const event = JSON.parse(String(init?.body)) as Partial<ResendEvent>;
      const provider = event.data?.tags?.[TAG];
      if (!provider) return post(url, init);
      const body =
        provider === 'ses' &&
        this.#topic?.notification(event as ResendEvent, new Headers(init?.headers).get('svix-id') ?? '');
      return body
        ? post(new URL('ses', String(url)), { ...init, headers: { 'x-amz-sns-message-type': 'Notification' }, body })
        : new Response();
    };
  }

  listenForSmtp(port: number): Promise<Running> {
    return startSmtp(
      port,
      (mime, envelope) => this.#take('smtp', mime, envelope),
      () => this.#smtpOutage(),
    );
  }

  /** Answers a request below `/ses/`. */
  async answer({ method, url, headers }: IncomingMessage, body: Buffer, response: ServerResponse): Promise<unknown> {
    if (method === 'GET' && this.#topic && url === new URL(this.#topic.certificateUrl).pathname)
      return response.end(this.#topic.certificate);
    if (method !== 'POST' || url !== '/ses/v2/email/outbound-emails') return response.writeHead(404).end();
    // Any site in a developer's browser could otherwise put mails into the inbox.
    if (!headers.authorization) return response.writeHead(403).end();
    this.#topic ??= new Topic(`http://${headers.host}/ses`);
    const { Content, Destination, EmailTags = [] } = JSON.parse(body.toString()) as SesCall;
    const tags = EmailTags.map(({ Name, Value }) => ({ name: Name, value: Value }));
    return answerSes(
      await this.#take('ses', Buffer.from(Content.Raw.Data, 'base64'), Object.values(Destination).flat(), tags),
      response,
    );
  }

  /** Gives a mail of SES its `to`, `cc` and `bcc` back. */
  restore({ mail }: Change): void {
    if (!mail) return;
    Object.assign(mail, this.#recipients.get(mail.idempotencyKey));
    this.#recipients.delete(mail.idempotencyKey);
  }

  async #take(provider: string, mime: Buffer, envelope: string[], tags: object[] = []): Promise<Outcome> {
    // A fault for one provider matches the key's beginning.
    const key = `${provider}-${randomUUID()}`;
    const { to, cc, bcc, ...mail } = await requestOf(mime, envelope);
    // SES names each recipient in an event. The model does so only for those in `to`.
    if (provider === 'ses') this.#recipients.set(key, { to, cc, bcc });
    const recipients = provider === 'ses' ? { to: [...to, ...cc, ...bcc] } : { to, cc, bcc };
    const body = JSON.stringify({ ...mail, ...recipients, tags: [...tags, { name: TAG, value: provider }] });
    const headers = ['authorization', `Bearer re_${provider}`, 'user-agent', provider, 'idempotency-key', key];
    const { status, json } = await this.#ask('POST', '/emails', headers, body);
    const { id, name, message } = (json ?? {}) as Record<string, string | undefined>;
    const isTaken = Boolean(id) || (await this.#hasTaken(key));
    if (!isTaken) this.#recipients.delete(key);
    return { status, isTaken, id, name, message };
  }

  /** The model's answer to a mail for nobody, while a fault without an end refuses every mail by SMTP. */
  async #smtpOutage(): Promise<Outcome | undefined> {
    const { rules } = (await this.#ask('GET', '/_/faults')).json as { rules: Rule[] };
    const refusesAll = ({ kind, count, skip, skipped, accepts, match }: Rule): boolean =>
      OUTAGE.test(kind) &&
      count === -1 &&
      skipped >= skip &&
      !accepts &&
      !match?.to &&
      'smtp-'.includes(match?.key ?? '');
    return rules.some(refusesAll) ? this.#take('smtp', Buffer.alloc(0), []) : undefined;
  }

  async #hasTaken(key: string): Promise<boolean> {
    const requests = (await this.#ask('GET', '/_/requests')).json as {
      idempotencyKey: string | null;
      outcome: string;
    }[];
    return requests.some(({ idempotencyKey, outcome }) => idempotencyKey === key && outcome === 'accepted');
  }
}
