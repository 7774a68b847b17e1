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
  notice(stage: string, fields?: Json): Json;
  /** Returns the ISO time `ms` from now, on the simulated clock. */
  time(ms: number): string;
  /** Posts an app's request, and stores the mails in its response under these stage names, in order. */
  ask(stages: string[], path: string, body: unknown, caller?: Caller): Promise<unknown>;
  /** Posts a request without adding to `mails`. */
  send(path: string, body: unknown, token?: string, headers?: Caller['headers']): Promise<{ id: string }>;
  /** Posts an operation with the operator's token. */
  order<Answer = { id: string }>(path: string, body?: Json): Promise<Answer>;
  /** Waits until a stage's mail has this status and satisfies `fits`. `ticks` runs the scheduled job meanwhile. */
  reach(stage: string, status: string, how?: { ticks?: boolean; fits?(mail: Json): boolean }): Promise<unknown>;
  /** Posts a provider event about a stage's mail, dated `at` ms from now. */
  hear(type: string, stage: string, how: { data: Json; at?: number }): Promise<unknown>;
  addFaults(faults: Json[]): Promise<void>;
  /** Advances the clock. */
  advance(ms: number): Promise<void>;
  /** Advances the clock, and runs the scheduled job. */
  tickAfter(ms: number): Promise<void>;
  restart(vars: Json): Promise<void>;
}

const HOUR_MS = 3_600_000;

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

/** Returns a caller with this token and idempotency key. */
export const keyed = (token: string, key: string, extraHeaders = {}): Caller => ({
  token,
  headers: { 'idempotency-key': key, ...extraHeaders },
});

/** Builds a stage's mail in Resend's format, for `/emails`. */
export function email({ address }: Steps, stage: string, fields: Json = {}): Json {
  return {
    from: 'mail@example.org',
    to: address(stage),
    subject: `The mail "${stage}"`,
    text: 'Good news.',
    ...fields,
  };
}

/**
 * Sends the requests of the app `club`. It is called before and after the app gets the rule `mails=own`, which
 * restricts it to its own mails.
 */
export async function clubAsks(steps: Steps): Promise<void> {
  const { ask: submit, notice, reach: waitForStatus } = steps;
  await submit(['club_intent'], '/v1/intents', { intents: [notice('club_intent')] }, { token: 'club' });
  await submit(['club_email'], '/emails', email(steps, 'club_email'), keyed('club', 'order-1'));
  for (const stage of ['club_intent', 'club_email']) await waitForStatus(stage, 'sent');
}

/** Submits mails as one app through each endpoint. All apps use the same keys for `/emails`, where keys are per app. */
async function callEveryEndpoint(steps: Steps, token: string): Promise<void> {
  const { address, ask: submit, notice, reach: waitForStatus, time } = steps;
  // Prefixes a stage's name with the app's, as in "shop_email".
  const stageOf = (name: string) => `${token}_${name}`;
  const person = (name: string) => ({ id: `form-${token}-${name}`, name: 'Ada', email: address(stageOf(name)) });
  const renewal = (name: string, hours: number) => ({
    subscriptionId: stageOf(name),
    periodStart: '2027-01-01',
    email: address(stageOf(name)),
    name: 'Ada',
    chargeAt: time(hours * HOUR_MS),
    plan: 'Tea',
    amount: 'EUR 9',
    manageUrl: 'https://www.example.org/m',
    cancelUrl: `https://www.example.org/cancel/${stageOf(name)}`,
  });
  const invitation = {
    programmeId: stageOf('programme'),
    programme: 'Mentoring',
    inviterName: 'Grace',
    acceptUrl: 'https://www.example.org/invitations/{invitation}',
    colleagues: [address(stageOf('invited'))],
  };
  const batch = [stageOf('batch_one'), stageOf('batch_other')];
  const emails = batch.map((stage) => email(steps, stage));
  await submit([stageOf('intent')], '/v1/intents', { intents: [notice(stageOf('intent'))] }, { token });
  await submit([stageOf('email')], '/emails', email(steps, stageOf('email')), keyed(token, 'order-1'));
  await submit(batch, '/emails/batch', emails, keyed(token, 'batch-1'));
  // The endpoints under `/v1/flows/` turn a form or a business event into mails.
  await submit(
    [stageOf('pledge')],
    '/v1/flows/pledges',
    { ...person('pledge'), amount: '5', currency: 'EUR', beneficiary: 'The library' },
    { token },
  );
  await submit([stageOf('demo'), stageOf('demo_held')], '/v1/flows/demo-requests', person('demo'), { token });
  await submit([stageOf('invited')], '/v1/flows/invitations', invitation, { token });
  // A renewal notice is sent 72 to 24 hours before the charge, so the first is due and the second waits.
  await submit([stageOf('renewal')], '/v1/flows/renewal-notices', { notices: [renewal('renewal', 60)] }, { token });
  await submit(
    [stageOf('renewal_waiting')],
    '/v1/flows/renewal-notices',
    { notices: [renewal('renewal_waiting', 96)] },
    { token },
  );
  for (const name of ['intent', 'email', 'batch_one', 'batch_other', 'pledge', 'demo', 'invited'])
    await waitForStatus(stageOf(name), 'sent');
  await waitForStatus(stageOf('renewal'), 'sent', { ticks: true });
}

/** Builds a mail to five recipients. Earlier stages have blocked (suppressed) `sent_bounced` and `until_next_month`. */
function mailToSeveral({ address, notice }: Steps, stage: string): Json {
  return notice(stage, {
    to: [address(stage), address('sent_bounced')],
    cc: address(`${stage}_cc`),
    bcc: [address('until_next_month'), address(`${stage}_bcc`)],
  });
}

/** Creates the apps' sent and scheduled mails. It needs the suppressions and dead letters of earlier stages. */
export async function appsSend(steps: Steps): Promise<void> {
  const {
    address,
    ask: submit,
    hear: postProviderEvent,
    mails,
    order: postAsOperator,
    reach: waitForStatus,
    send,
  } = steps;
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
  await submit(['page_pledge'], '/v1/flows/pledges', pledge, { token: 'shop' });

  // A rule refuses the first mail of one batch; the other batch has a wrong address in its middle.
  const permissive = (token: string) => keyed(token, 'batch-2', { 'x-batch-validation': 'permissive' });
  const afterRefused = [
    email(steps, 'refused_by_rule', { from: 'mail@example.net' }),
    email(steps, 'after_refused'),
    email(steps, 'last_after_refused'),
  ];
  await submit(['after_refused', 'last_after_refused'], '/emails/batch', afterRefused, permissive('store'));
  const aroundInvalid = [
    email(steps, 'before_invalid'),
    email(steps, 'invalid', { to: 'nobody' }),
    email(steps, 'after_invalid'),
  ];
  await submit(['before_invalid', 'after_invalid'], '/emails/batch', aroundInvalid, permissive('shop'));
  await submit(
    ['two_replies'],
    '/emails',
    email(steps, 'two_replies', { reply_to: ['a@example.org', 'b@example.org'] }),
    keyed('shop', 'order-2'),
  );
  await submit(
    ['email_scheduled'],
    '/emails',
    email(steps, 'email_scheduled', { scheduled_at: 'in 20 hours' }),
    keyed('shop', 'order-3'),
  );
  mails.email_without_key = { id: (await send('/emails', email(steps, 'email_without_key'), 'shop')).id };

  await submit(['several'], '/v1/intents', { intents: [mailToSeveral(steps, 'several')] });
  // An operator sends a mail again. `orderId` is that operation's idempotency key.
  const sendAgain = async (stage: string, fields: Json) => ({
    id: (await postAsOperator(`/v1/intents/${mails[stage]?.id}/send-again`, fields)).id,
  });
  mails.copy = await sendAgain('shop_intent', { to: address('copy'), whose: '1', orderId: 'copy-of-a-sent-mail' });
  mails.copy_of_dead = await sendAgain('dead_recipient_copied', { orderId: 'copy-of-a-dead-letter' });
  const sentStages = [
    'page_pledge',
    'after_refused',
    'last_after_refused',
    'before_invalid',
    'after_invalid',
    'two_replies',
    'email_without_key',
    'several',
    'copy',
    'copy_of_dead',
  ];
  for (const stage of sentStages) await waitForStatus(stage, 'sent');

  await postProviderEvent('email.delivered', 'blog_email', { data: {} });
  await postProviderEvent('email.clicked', 'shop_email', {
    data: { click: { link: 'https://www.example.org/news', ipAddress: '192.0.2.1', userAgent: 'A browser' } },
  });
  await postProviderEvent('email.clicked', 'shop_renewal', {
    data: { click: { link: 'https://www.example.org/cancel/shop_renewal' } },
  });
}

/** Submits a mail with one file in R2 and one in the database. The caller must make its first attempt fail. */
export async function sendLargeFile(steps: Steps): Promise<void> {
  const { ask: submit, reach: waitForStatus } = steps;
  const attachments = [
    { filename: 'large.txt', content: base64('0123456789'.repeat(LARGE_FILE_BYTES).slice(0, LARGE_FILE_BYTES)) },
    { filename: 'logo.png', content: base64('no picture'), content_id: 'logo' },
  ];
  await submit(['large_file'], '/emails', email(steps, 'large_file', { attachments }), keyed('shop', 'order-4'));
  await waitForStatus('large_file', 'retry');
}

/** Submits mails that stay waiting, because the caller has made the queue reject messages. */
export async function appsWait(steps: Steps): Promise<void> {
  const { ask: submit } = steps;
  await submit(['waiting_for_several'], '/v1/intents', { intents: [mailToSeveral(steps, 'waiting_for_several')] });
  const batch = ['waiting_batch_one', 'waiting_batch_other'];
  const emails = batch.map((stage) => email(steps, stage));
  await submit(batch, '/emails/batch', emails, keyed('blog', 'batch-3'));
}
