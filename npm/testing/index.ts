// `sealpost/testing`: an in-memory Sealpost for an app's own tests. A test sends through the ordinary client, inspects
// the mails that went out, advances the clock, and simulates provider events such as bounces.
import { createHmac, randomUUID } from 'node:crypto';
import {
  type Client,
  createClient,
  type EventDetails,
  type EventType,
  type FamilyName,
  type MailEvent,
} from 'sealpost';
import { findProject } from '../lib/folders.mjs';
import { parseSettings } from '../lib/parser.mjs';
import { serveClients } from './binding.ts';
import { linksOf } from './links.ts';
import { type AcceptedMail, type Core, oneAtATime, openMemory } from './memory.ts';
import { testClock } from './test-clock.ts';

export interface TestSettings {
  /** The folder with wrangler.toml, families.toml and templates/; by default the current one, or its mail/. */
  project?: string;
  /** Overrides the `[vars]` of wrangler.toml. */
  vars?: Record<string, string>;
  /** The initial time of Sealpost's clock, which stands still until `advance` moves it. The default is the present. */
  now?: Date;
  /** The secret that signs events; by default a random one. */
  secret?: string;
  /**
   * Receives each event before the call that caused it returns. If it throws, the current or else the next call of
   * `report` or `advance` rejects with that error.
   */
  onEvent?(event: MailEvent): unknown;
}

/** A mail as its recipient gets it. */
export interface TestMail {
  /** The id that `send` returned. */
  id: string;
  family: FamilyName;
  from: string;
  to: string[];
  cc: string[];
  bcc: string[];
  replyTo: string[];
  subject: string;
  html: string | undefined;
  text: string | undefined;
  headers: Record<string, string>;
  attachments: { filename: string; contentType?: string; contentId?: string; content?: Uint8Array; path?: string }[];
  /** The web addresses in its HTML and its text, each once. */
  links: string[];
}

/** The events that a provider can report about a mail that it has accepted. */
export type ReportType = Exclude<Extract<EventType, `email.${string}`>, 'email.sent'>;

export interface TestClient extends Client {
  /** The mails that have gone out, oldest first. A mail that is due is here as soon as `send` returns. */
  readonly mails: readonly TestMail[];
  /** For `verifyEvent`. */
  readonly secret: string;
  /** The app token, for an app that creates its own client. */
  readonly token: string;
  /** Replaces `env.SEALPOST`: a binding to `SealpostBinding` that names the first app of `BINDING_APPS`. */
  readonly binding: Pick<TestClient, 'fetch'>;
  /** Responds as the Worker does, for any host. It accepts `token`, and serves unsubscribe links. */
  fetch(input: string | URL | Request, init?: RequestInit): Promise<Response>;
  /** Advances Sealpost's clock, and sends the mails that become due. */
  advance(ms: number): Promise<void>;
  /** Simulates a provider event with all its effects. Returns the request that the app's webhook would get. */
  report<Type extends ReportType>(mail: { id: string }, type: Type, details?: EventDetails[Type]): Promise<Request>;
  /** Builds the signed webhook request for an event, such as one from `events()`. */
  sign(event: MailEvent): Request;
}

/** The URL of signed requests. It is arbitrary, because tests call their handler directly. */
const WEBHOOK_URL = 'http://localhost/webhooks/sealpost';

/**
 * Creates a client with a new, empty, in-memory Sealpost. It runs the Worker's real code, and opens no port and writes
 * no file.
 */
export async function createTestClient(settings: TestSettings = {}): Promise<TestClient> {
  // `core` is the Worker's code as Wasm. `host` is its environment: database, clock, and a fake provider.
  const { core, host } = await openMemory(
    settings.project ?? findProject(),
    settings.vars ?? {},
    settings.now?.getTime() ?? Date.now(),
  );
  const { producerToken: token, webhookSecret: providerSecret, appWebhookSecret } = host.secrets;
  const secret = settings.secret ?? appWebhookSecret;
  const mails: TestMail[] = [];
  const clock = testClock(host.nowMs());
  // A request and the delivery that follows it run under this lock, so that concurrent calls do not interleave.
  const withLock = oneAtATime();
  // An app calls Sealpost either with a token, or through a service binding if BINDING_APPS lists it. The test acts as
  // the first listed app, and uses the token if there is none.
  const [boundApp] = parseSettings({ BINDING_APPS: host.setting('BINDING_APPS') }).boundApps;
  // This client bypasses the lock, because `deliver` uses it while the lock is already held.
  const unlockedClient = createClient({
    token,
    fetcher: { fetch: (url, init) => respond(core, new Request(url, init), boundApp) },
  });
  // A feed lists Sealpost's events in order. Each loop over it continues where the previous one ended.
  const onEventFeed = settings.onEvent ? unlockedClient.events() : [];
  const onEventQueue = eventQueue(settings);

  /** Sends the mails that are due, adds them to `mails`, and collects the new events for `onEvent`. */
  async function deliver(): Promise<void> {
    await core.deliver();
    const newMails = host.accepted.slice(mails.length);
    const families = new Map((await unlockedClient.status(newMails.map(idOf))).map(({ id, family }) => [id, family]));
    mails.push(...newMails.map((mail) => testMail(mail, families.get(idOf(mail)) as FamilyName)));
    for await (const event of onEventFeed) onEventQueue.pending.push(event);
  }

  /**
   * Returns a `fetch` that calls through the binding of `app`, or as plain HTTP if that is undefined. Before it
   * resolves, due mails are sent and `onEvent` has run, so that a test never has to poll.
   */
  function fetchAs(app: string | undefined): TestClient['fetch'] {
    return async (input, init) => {
      const response = await withLock(async () => {
        const request = await clock.translate(new Request(input, init));
        const result = await respond(core, request, app);
        if (request.method !== 'GET') await deliver();
        return clock.translateBack(request, result);
      });
      await onEventQueue.drain();
      return response;
    };
  }

  const fetch = fetchAs(undefined);
  // Without BINDING_APPS, the name 'app' is only a stand-in: requests through the binding are refused, as in
  // production.
  const binding = { fetch: fetchAs(boundApp ?? 'app') };
  const client = createClient(boundApp ? { fetcher: binding } : { token, fetcher: { fetch } });
  // This uses the real time, because the app checks a signature's age by its own clock.
  const sign = (event: MailEvent): Request =>
    signedRequest(WEBHOOK_URL, event.id, webhookBody(event), secret, Date.now());

  /** Posts an event to Sealpost as the provider Resend would. Returns the resulting webhook request for the app. */
  async function report({ id }: { id: string }, type: ReportType, details?: unknown): Promise<Request> {
    const mail = host.accepted.find((each) => idOf(each) === id);
    if (!mail)
      throw new Error(
        `No email with the id ${id} has gone out, so no provider can report on it. \`status\` returns its state.`,
      );
    // Give each provider event its own timestamp, so that their order is defined.
    host.pass(1);
    const providerEvent = resendEvent(mail, type, new Date(host.nowMs()).toISOString(), details);
    const feed = client.events();
    // Skip the existing events, so that the loop below sees only new ones.
    for await (const _ of feed);
    const response = await fetch(
      signedRequest('http://localhost/v1/receipts/resend', randomUUID(), providerEvent, providerSecret, host.nowMs()),
    );
    onEventQueue.throwNextError();
    for await (const event of feed) if (event.type === type && event.data.email_id === id) return sign(event);
    throw new Error(`Sealpost created no event "${type}" from this report: ${await response.text()}`);
  }

  function advance(ms: number): Promise<void> {
    if (!(ms >= 0 && Number.isFinite(ms))) throw new TypeError('advance needs a number of milliseconds, 0 or more.');
    const delivered = withLock(() => {
      host.pass(ms);
      clock.movedTo(host.nowMs());
      return deliver();
    });
    return delivered.then(onEventQueue.drain).then(onEventQueue.throwNextError);
  }

  return { ...client, mails, secret, token, binding, fetch, advance, report, sign };
}

/** Each version of Miniflare has its own types for requests and responses, and this fits them all. */
export type TestBinding = (request: object, miniflare: object) => Promise<never>;

/**
 * Replaces Sealpost in tests that run inside workerd: `miniflare: { serviceBindings: { SEALPOST: testBinding() } }`.
 * Such tests read their mails with `testInbox` from `sealpost/testing/inbox`.
 */
export function testBinding(settings: TestSettings = {}): TestBinding {
  // Preload the Wasm and the templates, so that this does not count towards a test's timeout. If loading fails, the
  // first request reports the error.
  if (process.env.VITEST) createTestClient(settings).catch(() => {});
  return serveClients(() => createTestClient(settings)) as TestBinding;
}

/** Passes a request to the core. `app` is the caller's name if it comes through a service binding. */
async function respond(core: Core, request: Request, app: string | undefined): Promise<Response> {
  const { pathname, search } = new URL(request.url);
  const bytes = new Uint8Array(await request.arrayBuffer());
  const text = await core.respond(
    request.method,
    pathname,
    search.slice(1) || undefined,
    [...request.headers].flat(),
    bytes,
    app,
  );
  const { status, headers, body } = JSON.parse(text) as { status: number; headers: [string, string][]; body: string };
  return new Response(body || null, { status, headers });
}

/** Holds the events for the test's `onEvent`, and its errors. As in the Worker, an error fails no request. */
function eventQueue(settings: TestSettings) {
  const pending: MailEvent[] = [];
  const errors: unknown[] = [];
  return {
    pending,
    /** Must run outside the client's lock, because a handler may send a mail. */
    async drain() {
      for (const event of pending.splice(0)) {
        try {
          await settings.onEvent?.(event);
        } catch (error) {
          errors.push(error);
        }
      }
    },
    throwNextError() {
      if (errors.length > 0) throw errors.shift();
    },
  };
}

/** Builds the event that the provider Resend would post about a mail. */
function resendEvent(
  mail: AcceptedMail & { messageId: string },
  type: ReportType,
  at: string,
  details: unknown,
): object {
  const defaults = {
    bounce: { type: 'Permanent', subType: 'General' },
    click: { link: linksOf(mail.html, mail.text)[0], timestamp: at },
  };
  const tags = Object.fromEntries(mail.tags.map(({ name, value }) => [name, value]));
  const data = { email_id: mail.messageId, to: [mail.to].flat(), tags, ...defaults, ...(details as object) };
  return { type, created_at: at, data };
}

function idOf({ tags }: AcceptedMail): string {
  return tags.find(({ name }) => name === 'sealpost_id')?.value ?? '';
}

function testMail(mail: AcceptedMail, family: FamilyName): TestMail {
  const { from, to, cc = [], bcc = [], reply_to: replyTo = [], subject, html, text, headers = {} } = mail;
  const attachments = (mail.attachments ?? []).map(
    ({ filename, content_type: contentType, content_id: contentId, content, path }) => ({
      filename,
      ...(contentType && { contentType }),
      ...(contentId && { contentId }),
      ...(content === undefined ? { path } : { content: new Uint8Array(Buffer.from(content, 'base64')) }),
    }),
  );
  const links = linksOf(html, text);
  return {
    id: idOf(mail),
    family,
    from,
    to: [to].flat(),
    cc,
    bcc,
    replyTo: [replyTo].flat(),
    subject,
    html,
    text,
    headers,
    attachments,
    links,
  };
}

/**
 * Returns an event's webhook body. A mail from the Resend-compatible API can have a UUID as its id. The body then
 * imitates Resend's, which omits the event's own `id`.
 */
function webhookBody({ id, ...rest }: MailEvent): object {
  return /^[\da-f-]{36}$/.test(rest.data.email_id) ? rest : { id, ...rest };
}

/** Builds a webhook request with a signature in the format of Svix, which both Resend and Sealpost use. */
function signedRequest(url: string, id: string, event: object, secret: string, nowMs: number): Request {
  const timestamp = String(Math.floor(nowMs / 1_000));
  const body = JSON.stringify(event);
  const key = Buffer.from(secret.replace(/^whsec_/, ''), 'base64');
  const signature = createHmac('sha256', key).update(`${id}.${timestamp}.${body}`).digest('base64');
  const headers = new Headers({ 'content-type': 'application/json' });
  for (const [name, value] of Object.entries({ id, timestamp, signature: `v1,${signature}` })) {
    for (const scheme of ['svix', 'webhook']) headers.set(`${scheme}-${name}`, value);
  }
  return new Request(url, { method: 'POST', headers, body });
}
