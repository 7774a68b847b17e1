// Imitates an SMTP server and Amazon SES for local development, and is loaded only if one of them is in use.
//
// A local imitation of Resend's API, called the model, already has an inbox and can fail on purpose. To reuse both,
// each SMTP or SES mail is converted to a `POST /emails` for the model. The response is converted back: for example,
// HTTP 429 becomes the SMTP reply 454.
import { randomUUID } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Change } from '../inbox/store.ts';
import type { Ask } from '../provider.ts';
import type { Running } from '../serve.ts';
import { type Outcome, type Recipients, requestOf } from './request.ts';
import { respondAsSes, type SesCall } from './ses.ts';
import { startSmtp } from './smtp.ts';
import { type ResendEvent, Topic } from './sns.ts';

/** The tag that records whether a mail came by SMTP or by SES. */
const TAG = 'sealpost_provider';
/** The kinds of fault with which a server refuses before it has seen a mail. */
const OUTAGE =
  /^(refuse_connection|service_unavailable|internal_error|bad_gateway_html|invalid_key.*|unverified_domain|rate_limit|.*_quota)$/;

/** The fields used here of a rule by which the provider model injects faults. A `count` of -1 means forever. */
interface Rule {
  kind: string;
  count: number;
  /** The rule lets `skip` requests pass before it applies, and has let `skipped` pass so far. */
  skip: number;
  skipped: number;
  /** Whether the model accepts the mail in spite of responding with an error. */
  accepts?: boolean | null;
  /** Restricts the rule to matching idempotency keys or recipients. */
  match?: { key?: string | null; to?: string | null };
}

export class MimeProviders {
  readonly #callModel: Ask;
  /**
   * SES reports events for every recipient, but the model names only addresses in `to`. So an SES mail is submitted
   * with `cc` and `bcc` merged into `to`. This map keeps the original lists for the inbox, by idempotency key.
   */
  readonly #unmergedRecipients = new Map<string | null, Recipients>();
  #topic: Topic | undefined;

  constructor(callModel: Ask) {
    this.#callModel = callModel;
    this.#interceptEvents();
  }

  /**
   * The model takes every mail for a Resend mail, and posts its events to the Worker with the global `fetch`. This
   * wraps that function to give each provider its own kind of event:
   *
   * - Resend (the mail has no `TAG`): the event is posted unchanged.
   * - SMTP: the event is dropped, since SMTP has none. The model gets a 200, so that it does not retry.
   * - SES: the event is posted as a notification of Amazon SNS, or dropped if it has no such form.
   */
  #interceptEvents(): void {
    const realFetch = fetch;
    globalThis.fetch = async (url, init) => {
      const event = JSON.parse(String(init?.body)) as Partial<ResendEvent>;
      const provider = event.data?.tags?.[TAG];
      if (!provider) return realFetch(url, init);
      if (provider !== 'ses') return new Response();
      const body = this.#topic?.notification(event as ResendEvent, new Headers(init?.headers).get('svix-id') ?? '');
      if (!body) return new Response();
      // The Worker's webhook for SES is beside that for Resend: the URL's last segment becomes "ses".
      const sesUrl = new URL('ses', String(url));
      return realFetch(sesUrl, { ...init, headers: { 'x-amz-sns-message-type': 'Notification' }, body });
    };
  }

  listenForSmtp(port: number): Promise<Running> {
    return startSmtp(
      port,
      (mime, envelope) => this.#submit('smtp', mime, envelope),
      () => this.#smtpOutage(),
    );
  }

  /** Handles a request below `/ses/`. */
  async answer({ method, url, headers }: IncomingMessage, body: Buffer, response: ServerResponse): Promise<unknown> {
    if (method === 'GET' && this.#topic && url === new URL(this.#topic.certificateUrl).pathname)
      return response.end(this.#topic.certificate);
    if (method !== 'POST' || url !== '/ses/v2/email/outbound-emails') return response.writeHead(404).end();
    // Any site in a developer's browser could otherwise put mails into the inbox.
    if (!headers.authorization) return response.writeHead(403).end();
    this.#topic ??= new Topic(`http://${headers.host}/ses`);
    const { Content, Destination, EmailTags = [] } = JSON.parse(body.toString()) as SesCall;
    const tags = EmailTags.map(({ Name, Value }) => ({ name: Name, value: Value }));
    return respondAsSes(
      await this.#submit('ses', Buffer.from(Content.Raw.Data, 'base64'), Object.values(Destination).flat(), tags),
      response,
    );
  }

  /** Gives an SES mail its original `to`, `cc` and `bcc` back, on its way from the model to the inbox. */
  restore({ mail }: Change): void {
    if (!mail) return;
    Object.assign(mail, this.#unmergedRecipients.get(mail.idempotencyKey));
    this.#unmergedRecipients.delete(mail.idempotencyKey);
  }

  async #submit(provider: string, mime: Buffer, envelope: string[], tags: object[] = []): Promise<Outcome> {
    // The prefix lets a fault rule select one provider by matching the key.
    const key = `${provider}-${randomUUID()}`;
    const { to, cc, bcc, ...mail } = await requestOf(mime, envelope);
    if (provider === 'ses') this.#unmergedRecipients.set(key, { to, cc, bcc });
    const recipients = provider === 'ses' ? { to: [...to, ...cc, ...bcc] } : { to, cc, bcc };
    const body = JSON.stringify({ ...mail, ...recipients, tags: [...tags, { name: TAG, value: provider }] });
    const headers = ['authorization', `Bearer re_${provider}`, 'user-agent', provider, 'idempotency-key', key];
    const { status, json } = await this.#callModel('POST', '/emails', headers, body);
    const { id, name, message } = (json ?? {}) as Record<string, string | undefined>;
    // An injected fault can hide an acceptance behind an error, so without an id consult the model's request log.
    const isTaken = Boolean(id) || (await this.#wasAccepted(key));
    if (!isTaken) this.#unmergedRecipients.delete(key);
    return { status, isTaken, id, name, message };
  }

  /**
   * Returns the error with which the SMTP server should refuse before it has received a mail, if any. The Worker's
   * health check sends no mail, and would otherwise miss a simulated outage. To learn the error, an empty mail is
   * submitted, but only if the model is set to refuse every SMTP mail indefinitely.
   */
  async #smtpOutage(): Promise<Outcome | undefined> {
    const { rules } = (await this.#callModel('GET', '/_/faults')).json as { rules: Rule[] };
    return rules.some(refusesAllSmtp) ? this.#submit('smtp', Buffer.alloc(0), []) : undefined;
  }

  async #wasAccepted(key: string): Promise<boolean> {
    const requests = (await this.#callModel('GET', '/_/requests')).json as {
      idempotencyKey: string | null;
      outcome: string;
    }[];
    return requests.some(({ idempotencyKey, outcome }) => idempotencyKey === key && outcome === 'accepted');
  }
}

function refusesAllSmtp({ kind, count, skip, skipped, accepts, match }: Rule): boolean {
  const appliesFromNowOn = count === -1 && skipped >= skip;
  // A rule matches the keys that contain `match.key`, and every SMTP mail's key begins with "smtp-".
  const matchesEveryMail = !match?.to && 'smtp-'.includes(match?.key ?? '');
  return OUTAGE.test(kind) && !accepts && appliesFromNowOn && matchesEveryMail;
}
