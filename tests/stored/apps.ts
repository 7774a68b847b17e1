// Part of the script (stages.mjs) that fills a release's database with sample mails, so that later versions can be
// tested against that recording. A stage is one named mail, brought into a particular state through the API.
//
// This file covers the features of schema versions 8 to 11: apps with names and rules, Resend's API, several
// recipients, files in R2, and copies of mails.
import { createHash } from 'node:crypto';

type Json = Record<string, unknown>;

/** The token and extra headers of a request. The default token is `producer`. */
interface Caller {
  token?: string;
  headers?: Record<string, string>;
}

/** The helpers that `makeStages` in stages.mjs provides. */
export interface Steps {
  /** The mails created so far, by stage name. */
  mails: Record<string, { id: string }>;
  address(stage: string): string;
  /** Builds a plain mail for `/v1/intents`, addressed to the stage's own recipient. */
  notice(stage: string, more?: Json): Json;
  /** Returns the ISO time `ms` from now, on the simulated clock. */
  time(ms: number): string;
  /** Posts an app's request, and stores the mails in its response under these stage names, in order. */
  ask(stages: string[], path: string, body: unknown, caller?: Caller): Promise<unknown>;
  /** Posts a request without adding to `mails`. */
  send(path: string, body: unknown, token?: string, headers?: Caller['headers']): Promise<{ id: string }>;
  /** Posts an operation with the operator's token. */
  order(path: string, body?: Json): Promise<{ id: string }>;
  /** Waits until a stage's mail has this status and satisfies `fits`. `ticks` runs the scheduled job meanwhile. */
  reach(stage: string, status: string, how?: { ticks?: boolean; fits?(mail: Json): boolean }): Promise<unknown>;
  /** Posts a provider event about a stage's mail. */
  hear(type: string, stage: string, how: { data: Json }): Promise<unknown>;
  addFaults(faults: Json[]): Promise<void>;
  /** Advances the clock, and runs the scheduled job. */
  tickAfter(ms: number): Promise<void>;
  restart(vars: Json): Promise<void>;
}

const HOUR = 3_600_000;

/** The smallest file that goes into R2. */
const LARGE_FILE_BYTES = 64 * 1024 + 1;

const PAGE_ORIGIN = 'https://www.example.org';

const sha256 = (text: string) => createHash('sha256').update(text).digest('hex');
const base64 = (text: string) => Buffer.from(text).toString('base64');

/** The apps' rules at the start of the recording, before the app `club` gets a rule. */
export const EARLIER_RULES = 'blog: mails=own; store: senders=example.org';

/** A named app's token equals its name. The tokens `producer` and `bare` have no name, and `shop` has no rule. */
export const APP_SETTINGS = {
  PRODUCER_TOKENS: [
    sha256('producer'),
    sha256('bare'),
    ...['shop', 'blog', 'club', 'store', 'capped'].map((app) => `${app}:${sha256(app)}`),
  ].join(','),
  PRODUCER_RULES: `${EARLIER_RULES}; club: mails=own; capped: per_day=2`,
  FORM_ORIGINS: PAGE_ORIGIN,
};

/** Returns a caller with this token and idempotency key, and `more` headers. */
export const keyed = (token: string, key: string, more = {}): Caller => ({
  token,
  headers: { 'idempotency-key': key, ...more },
});

/** Builds a stage's mail in Resend's format, for `/emails`. */
export function email({ address }: Steps, stage: string, more: Json = {}): Json {
  return { from: 'mail@example.org', to: address(stage), subject: `The mail "${stage}"`, text: 'Good news.', ...more };
}

/**
 * Sends the requests of the app `club`. It is called before and after the app gets the rule `mails=own`, which
 * restricts it to its own mails.
 */
export async function clubAsks(steps: Steps): Promise<void> {
  await steps.ask(['club_intent'], '/v1/intents', { intents: [steps.notice('club_intent')] }, { token: 'club' });
  await steps.ask(['club_email'], '/emails', email(steps, 'club_email'), keyed('club', 'order-1'));
  for (const stage of ['club_intent', 'club_email']) await steps.reach(stage, 'sent');
}

/** Submits mails as one app through each endpoint. All apps use the same keys for `/emails`, where keys are per app. */
async function callEveryEndpoint(steps: Steps, token: string): Promise<void> {
  const { address, ask, notice, reach, time } = steps;
  // Prefixes a stage's name with the app's, as in "shop_email".
  const of = (name: string) => `${token}_${name}`;
  const person = (name: string) => ({ id: `form-${token}-${name}`, name: 'Ada', email: address(of(name)) });
  const renewal = (name: string, hours: number) => ({
    subscriptionId: of(name),
    periodStart: '2027-01-01',
    email: address(of(name)),
    name: 'Ada',
    chargeAt: time(hours * HOUR),
    plan: 'Tea',
    amount: 'EUR 9',
    manageUrl: 'https://www.example.org/m',
    cancelUrl: `https://www.example.org/cancel/${of(name)}`,
  });
  const invitation = {
    programmeId: of('programme'),
    programme: 'Mentoring',
    inviterName: 'Grace',
    acceptUrl: 'https://www.example.org/invitations/{invitation}',
    colleagues: [address(of('invited'))],
  };
  const batch = [of('batch_one'), of('batch_other')];
  const emails = batch.map((stage) => email(steps, stage));
  await ask([of('intent')], '/v1/intents', { intents: [notice(of('intent'))] }, { token });
  await ask([of('email')], '/emails', email(steps, of('email')), keyed(token, 'order-1'));
  await ask(batch, '/emails/batch', emails, keyed(token, 'batch-1'));
  // The endpoints under `/v1/flows/` turn a form or a business event into mails.
  await ask(
    [of('pledge')],
    '/v1/flows/pledges',
    { ...person('pledge'), amount: '5', currency: 'EUR', beneficiary: 'The library' },
    { token },
  );
  await ask([of('demo'), of('demo_held')], '/v1/flows/demo-requests', person('demo'), { token });
  await ask([of('invited')], '/v1/flows/invitations', invitation, { token });
  // A renewal notice is sent 72 to 24 hours before the charge, so the first is due and the second waits.
  await ask([of('renewal')], '/v1/flows/renewal-notices', { notices: [renewal('renewal', 60)] }, { token });
  await ask(
    [of('renewal_waiting')],
    '/v1/flows/renewal-notices',
    { notices: [renewal('renewal_waiting', 96)] },
    { token },
  );
  for (const name of ['intent', 'email', 'batch_one', 'batch_other', 'pledge', 'demo', 'invited'])
    await reach(of(name), 'sent');
  await reach(of('renewal'), 'sent', { ticks: true });
}

/** Builds a mail to five recipients. Earlier stages have blocked (suppressed) `sent_bounced` and `until_next_month`. */
function toSeveral({ address, notice }: Steps, stage: string): Json {
  return notice(stage, {
    to: [address(stage), address('sent_bounced')],
    cc: address(`${stage}_cc`),
    bcc: [address('until_next_month'), address(`${stage}_bcc`)],
  });
}

/** Creates the apps' sent and scheduled mails. It needs the suppressions and dead letters of earlier stages. */
export async function appsSend(steps: Steps): Promise<void> {
  const { address, ask, hear, mails, order, reach, send } = steps;
  for (const token of ['bare', 'shop', 'blog']) await callEveryEndpoint(steps, token);
  await clubAsks(steps);

  const pledge = {
    id: 'form-page-pledge',
    name: 'Ada',
    email: address('page_pledge'),
    amount: '7',
    currency: 'EUR',
    beneficiary: 'The library',
  };
  // Submit the same form twice: from a web page, and then as an app.
  await send('/v1/flows/pledges', pledge, undefined, { origin: PAGE_ORIGIN });
  await ask(['page_pledge'], '/v1/flows/pledges', pledge, { token: 'shop' });

  // A rule refuses the first mail of one batch; the other batch has a wrong address in its middle.
  const permissive = (token: string) => keyed(token, 'batch-2', { 'x-batch-validation': 'permissive' });
  const afterRefused = [
    email(steps, 'refused_by_rule', { from: 'mail@example.net' }),
    email(steps, 'after_refused'),
    email(steps, 'last_after_refused'),
  ];
  await ask(['after_refused', 'last_after_refused'], '/emails/batch', afterRefused, permissive('store'));
  const aroundInvalid = [
    email(steps, 'before_invalid'),
    email(steps, 'invalid', { to: 'nobody' }),
    email(steps, 'after_invalid'),
  ];
  await ask(['before_invalid', 'after_invalid'], '/emails/batch', aroundInvalid, permissive('shop'));
  await ask(
    ['two_replies'],
    '/emails',
    email(steps, 'two_replies', { reply_to: ['a@example.org', 'b@example.org'] }),
    keyed('shop', 'order-2'),
  );
  await ask(
    ['email_scheduled'],
    '/emails',
    email(steps, 'email_scheduled', { scheduled_at: 'in 20 hours' }),
    keyed('shop', 'order-3'),
  );
  mails.email_without_key = { id: (await send('/emails', email(steps, 'email_without_key'), 'shop')).id };

  await ask(['several'], '/v1/intents', { intents: [toSeveral(steps, 'several')] });
  // An operator sends a mail again. `orderId` is that operation's idempotency key.
  const copy = async (stage: string, more: Json) => ({
    id: (await order(`/v1/intents/${mails[stage]?.id}/send-again`, more)).id,
  });
  mails.copy = await copy('shop_intent', { to: address('copy'), orderId: 'copy-of-a-sent-mail' });
  mails.copy_of_dead = await copy('dead_recipient_copied', { orderId: 'copy-of-a-dead-letter' });
  const last =
    'page_pledge after_refused last_after_refused before_invalid after_invalid two_replies email_without_key several copy copy_of_dead';
  for (const stage of last.split(' ')) await reach(stage, 'sent');

  await hear('email.delivered', 'blog_email', { data: {} });
  await hear('email.clicked', 'shop_email', {
    data: { click: { link: 'https://www.example.org/news', ipAddress: '192.0.2.1', userAgent: 'A browser' } },
  });
  await hear('email.clicked', 'shop_renewal', {
    data: { click: { link: 'https://www.example.org/cancel/shop_renewal' } },
  });
}

/** Submits a mail with one file in R2 and one in the database. The caller must make its first attempt fail. */
export async function sendLargeFile(steps: Steps): Promise<void> {
  const attachments = [
    { filename: 'large.txt', content: base64('0123456789'.repeat(LARGE_FILE_BYTES).slice(0, LARGE_FILE_BYTES)) },
    { filename: 'logo.png', content: base64('no picture'), content_id: 'logo' },
  ];
  await steps.ask(['large_file'], '/emails', email(steps, 'large_file', { attachments }), keyed('shop', 'order-4'));
  await steps.reach('large_file', 'retry');
}

/** Submits mails that stay waiting, because the caller has made the queue reject messages. */
export async function appsWait(steps: Steps): Promise<void> {
  await steps.ask(['waiting_for_several'], '/v1/intents', { intents: [toSeveral(steps, 'waiting_for_several')] });
  const batch = ['waiting_batch_one', 'waiting_batch_other'];
  const emails = batch.map((stage) => email(steps, stage));
  await steps.ask(batch, '/emails/batch', emails, keyed('blog', 'batch-3'));
}
