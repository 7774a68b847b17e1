// Drives a Worker through its public API until its database has a mail in every state and stage. Days pass on a clock that
// this module moves, for the Worker and for the provider model alike.
import { createHmac } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { CLOCK_MODULE, clockControl } from '../e2e/clock-control.ts';
import { APP_SETTINGS, EARLIER_RULES, appsSend, appsWait, clubAsks, sendLargeFile } from './apps.ts';
import { mailboxesAreFull, mailsAreDeferred, mailsBounce, rowsAreNoted } from './arrival.ts';
import { providersFail } from './backup.ts';
import { chainsGrow, chainsWait, limitsAreReached, providerRefuses, sendCopy, useUpTries } from './guards.ts';
import { eventsAreDated, fieldIsRefused, unknownExpires } from './latest.ts';
import { lossIsDismissed, mailsAreLost, mailsArePutOff } from './losses.ts';
import { appReportsSweep, ordersComeLate } from './notes.ts';
import { mailStalls, quotaIsLearnt, stallEndsForNow } from './troubles.ts';
import { providersHold, rateLimitsHold } from './waits.ts';

const HOUR = 3_600_000;
const DAY = 24 * HOUR;

const base64 = (text) => Buffer.from(text).toString('base64');
const OLD_KEY = `k1:${base64('the first key secret of tests')}`;
const NEW_KEY = `k2:${base64('the later key secret of tests')}`;

/** The secrets of this stack. They stand in the recording, so they are for tests alone. */
const SECRETS = {
  producerToken: 'producer',
  operatorToken: 'operator',
  webhookSecret: `whsec_${base64('the webhook secret of tests')}`,
  keySecret: base64('replaced by KEY_SECRETS below'),
  recipientSecret: base64('the recipient secret of tests'),
  databaseToken: 'database',
  providerKey: 're_tests',
};

/** The settings that go on to count for the stored mails: whoever opens them needs the same. */
export const SETTINGS = {
  ENVIRONMENT: 'stored',
  PUBLIC_URL: 'https://mail.example.org',
  MAIL_FROM: 'Sealpost <mail@example.org>',
  TEAM_MAIL: 'team@example.com',
  RECIPIENT_SECRET: SECRETS.recipientSecret,
  WEBHOOK_SECRETS: SECRETS.webhookSecret,
  KEY_SECRETS: `${NEW_KEY},${OLD_KEY}`,
  PROVIDER: 'resend, report:cloudflare',
  EMAIL: 'binding',
  ...APP_SETTINGS,
  APP_WEBHOOK_URL: 'https://app.example.org/common, blog:https://app.example.org/blog',
  APP_WEBHOOK_SECRETS: `whsec_${base64('the secret of all apps')},blog:whsec_${base64('the secret of the blog')}`,
};

/** For the recording alone: unknown mails are looked up by nobody, and a mail that failed waits until the clock moves. */
const QUIET = { RESEND_READ_KEY: undefined, BACKOFF_BASE_MS: 600_000, DATABASE_TIMEOUT_MS: 30_000 };

/** A timeout that leaves no time for an inline send, so that a lone mail waits for the queue. */
const QUEUE_ONLY = { PROVIDER_TIMEOUT_MS: 21_000 };

/** A build's first module. It adds the clock. */
const MAIN_MODULE = `import './project.js';
import { withClock } from './clock.js';
import Worker from './worker.js';
export * from './worker.js';
export default withClock(Worker);
`;

/**
 * Makes all stages in a stack that has no Worker yet. `buildWith(modes)` gives the folder of a build whose families have these
 * modes, `until` is the function of the stack's harness, and `appUrl` is the server on this machine that takes the apps' events.
 * Returns `{ mails, now, look, goOn }`: the mails by the name of their stage, `{ id, request }` each, the clock, and a GET with an app's
 * token or the one that the path wants. `goOn` makes the stages that only the backup has.
 */
export async function makeStages(stack, buildWith, until, appUrl) {
  const mails = {};
  let ahead = 0;
  let events = 0;
  let rules = EARLIER_RULES;
  const now = () => Date.now() + ahead;
  const time = (ms) => new Date(now() + ms).toISOString();
  stack.secrets = SECRETS;

  // ---- The clock and the Worker --------------------------------------------------------------------------------------
  const clock = clockControl(stack.settings.workerUrl);
  async function moveTo(moment) {
    ahead = moment - Date.now();
    await stack.provider.clock({ nowMs: moment });
    if (stack.worker) await clock.runAhead(ahead);
  }
  async function start(keys, modes = { demo_request_team: 'hold' }, more = {}) {
    const build = buildWith(modes);
    writeFileSync(join(build, 'index.js'), MAIN_MODULE);
    writeFileSync(join(build, 'clock.js'), CLOCK_MODULE);
    const APP_WEBHOOK_URL = SETTINGS.APP_WEBHOOK_URL.replaceAll('https://app.example.org', appUrl);
    await stack.startWorker({ ...SETTINGS, ...QUIET, KEY_SECRETS: keys, PRODUCER_RULES: rules, APP_WEBHOOK_URL, ...more }, { build });
    await clock.runAhead(ahead);
  }
  /** Lets the Worker die while the database holds a request of it; what was held and did not run never runs. */
  async function die() {
    await stack.killWorker();
    await stack.database.clearFaults();
    await stack.database.release({ discard: true });
  }

  // ---- Requests --------------------------------------------------------------------------------------------------------
  async function send(path, body, token, headers) {
    const answer = await stack.fetch(path, { method: 'POST', token, headers, body });
    if (answer.status >= 300) throw new Error(`${path} answered ${answer.status}: ${JSON.stringify(answer.body)}`);
    return answer.body;
  }
  const order = (path, body = {}) => send(path, body, SECRETS.operatorToken);
  async function look(path, app) {
    const token = app ?? (/^\/v1\/(intents|flows)/.test(path) ? SECRETS.producerToken : SECRETS.operatorToken);
    const { status, body } = await stack.fetch(path, { token });
    if (status !== 200) throw new Error(`${path} answered ${status}: ${JSON.stringify(body)}`);
    return body;
  }
  const address = (stage) => `${stage.replaceAll('_', '-')}@example.com`;
  const notice = (stage, more = {}) => ({
    family: 'notice',
    idempotencyKey: stage,
    to: address(stage),
    content: { subject: `The mail "${stage}"`, text: 'Good news.' },
    ...more,
  });
  /** Makes a request that owes one mail for each of these stages, in the order of the answer. */
  async function ask(stages, path, body, { token, headers } = {}) {
    const answer = await send(path, body, token ?? SECRETS.producerToken, headers);
    const list = answer.intents ?? answer.mails ?? answer.colleagues ?? answer.notices ?? answer.rows ?? answer.data ?? [answer.mail ?? answer];
    // Resend's API answers a repetition as it did the first time; only the words of an error may change.
    const again = path.startsWith('/emails') ? { ...answer, errors: answer.errors?.map(({ index }) => ({ index })) } : undefined;
    for (const [at, stage] of stages.entries()) mails[stage] = { id: list[at].id, request: { path, token, headers, body, answer: again } };
    return answer;
  }
  const owe = (stage, intent = notice(stage)) => ask([stage], '/v1/intents', { intents: [intent] });

  /** Waits until a mail is in a state (and its answer fits); with `ticks` the schedule runs meanwhile. */
  async function reach(stage, status, { ticks = false, fits = () => true } = {}) {
    const check = async () => {
      if (ticks) await stack.tick();
      const mail = await stack.intent(mails[stage].id);
      if (mail.status === status && fits(mail)) return mail;
      throw new Error(JSON.stringify(mail));
    };
    return until(check, { what: `${stage} is ${status}`, timeoutMs: 60_000 });
  }

  /** One signed event of the provider about a mail. */
  async function hear(type, stage, { messageId, data = {}, at = 0 } = {}) {
    const mail = await stack.intent(mails[stage].id);
    const tags = { sealpost_env: SETTINGS.ENVIRONMENT, sealpost_id: mail.id };
    const about = { email_id: messageId ?? mail.providerMessageId, to: [address(stage)], tags, ...data };
    const body = JSON.stringify({ type, created_at: time(at), data: about });
    const [id, seconds] = [`msg_${(events += 1)}`, Math.floor(now() / 1_000)];
    const secret = Buffer.from(SECRETS.webhookSecret.slice('whsec_'.length), 'base64');
    const signature = createHmac('sha256', secret).update(`${id}.${seconds}.${body}`).digest('base64');
    const answer = await stack.receipt(body, { 'svix-id': id, 'svix-timestamp': String(seconds), 'svix-signature': `v1,${signature}` });
    if (answer.status !== 200) throw new Error(`the event ${type} was answered ${answer.status}: ${JSON.stringify(answer.body)}`);
    return answer.body.result;
  }
  const parked = async (reason) => (await look('/v1/parking')).items.find((entry) => entry.reason === reason);
  const letter = (id, intent) =>
    stack.sql('INSERT INTO letterbox (id, intent, created_at) VALUES (?, ?, ?) ON CONFLICT (id) DO NOTHING', [id, JSON.stringify(intent), now()]);
  const wake = (id) => send('/v1/wake', { ids: [id] }, SECRETS.producerToken);
  const restart = (more) => stack.stopWorker().then(() => start(SETTINGS.KEY_SECRETS, undefined, more));
  const advance = (ms) => moveTo(now() + ms);
  const tickAfter = (ms) => advance(ms).then(() => stack.tick());
  const steps = { mails, address, notice, time, ask, send, order, reach, hear, restart, advance, tickAfter, addFaults: stack.faults.provider };

  // ---- Day 1: under the first key secret alone -------------------------------------------------------------------------
  // Tomorrow's morning, so that no campaign meets its quiet hours and nothing is older than the schema.
  const first = Math.ceil(Date.now() / DAY) * DAY + 8 * HOUR;
  await moveTo(first);
  await start(OLD_KEY);
  await owe('past_retention');
  await reach('past_retention', 'sent');
  await mailboxesAreFull(steps);
  await stack.stopWorker();

  // ---- Days 8 and 9: the second secret is known, the first one still makes the keys ------------------------------------
  await moveTo(first + 7 * DAY + HOUR);
  await start(`${OLD_KEY},${NEW_KEY}`);
  await reach('past_retention', 'sent', { ticks: true, fits: ({ attempts }) => attempts.length === 0 });
  await stack.faults.provider([
    { kind: 'refuse_connection', count: -1, match: { to: 'unknown-then-not-sent' } },
    { kind: 'accept_then_drop', count: -1, match: { to: 'unknown' } },
    { kind: 'security_error', count: -1, match: { to: 'dead-recipient' } },
  ]);
  const unknown = ['unknown', 'unknown_then_sent', 'unknown_then_not_sent', 'unknown_then_sent_again'];
  const report = (stage) => ({
    family: 'report_test',
    key: { reportId: 'weekly', testId: stage },
    to: address(stage),
    content: { subject: `The report "${stage}"`, text: 'See the attachment.' },
    attachments: [{ filename: 'report.csv', contentType: 'text/csv', content: base64('day,mails\nMonday,3\n') }],
  });
  const bound = (stage) => ({ ...report(stage), family: 'report', key: { reportId: 'weekly', period: '1', readerId: stage } });
  const campaign = (name) =>
    ['one', 'other'].map((contactId) => ({
      family: 'campaign',
      key: { campaignId: name, contactId },
      to: address(`${name}_${contactId}`),
      content: { subject: 'Spring', text: 'It is here.' },
    }));
  const dead = ['dead_recipient', 'dead_recipient_copied', 'dead_recipient_chain', 'dead_recipient_to_waiting'];
  for (const stage of dead) await owe(stage, report(stage));
  await useUpTries(steps, dead);
  await sendCopy(steps, 'dead_recipient_chain', 'copy_dead');
  await useUpTries(steps, ['copy_dead']);
  // Lost responses come last, because their retries would pause the provider.
  await moveTo(first + 8 * DAY);
  const wasTried = ({ attempts }) => attempts.length > 0;
  await ask(unknown, '/v1/intents', { intents: unknown.map((stage) => notice(stage)) });
  for (const stage of unknown) await reach(stage, 'retry', { fits: wasTried });
  // Two mails that share a call.
  const shared = ['shared_unknown_one', 'shared_unknown_other'];
  await ask(shared, '/v1/intents', { intents: campaign('shared_unknown') });
  for (const stage of shared) await reach(stage, 'retry', { ticks: true, fits: wasTried });
  // An event of tomorrow's evening is not believed today.
  await hear('email.delivered', 'past_retention', { at: 30 * HOUR });
  await stack.stopWorker();

  // ---- Day 10: the second secret makes the keys --------------------------------------------------------------------------
  await moveTo(first + 9 * DAY);
  await stack.provider.clearFaults();
  await start(SETTINGS.KEY_SECRETS, { report: 'shadow' });
  await owe('shadowed', bound('shadowed'));
  await clubAsks(steps);
  await stack.stopWorker();
  rules = SETTINGS.PRODUCER_RULES;
  await start(SETTINGS.KEY_SECRETS);
  for (const stage of [...unknown, ...shared]) await reach(stage, 'unknown', { ticks: true });
  await order(`/v1/parking/${(await parked('receipt_time_invalid')).hash}/replay`, { note: 'its time has come' });
  const judge = (stage, verdict) => order(`/v1/unknown/${mails[stage].id}/resolve`, { note: 'seen at the provider', ...verdict });
  for (const stage of ['unknown_then_sent', 'shared_unknown_one']) {
    const taken = (await stack.accepted()).find(({ to }) => to[0] === address(stage));
    await judge(stage, { verdict: 'sent', messageId: taken.id });
  }
  await judge('unknown_then_not_sent', { verdict: 'not_sent' });
  mails.sent_again = { id: (await judge('unknown_then_sent_again', { verdict: 'send_again' })).id };
  await reach('sent_again', 'sent');

  // What the provider says of mails that it took, and who is suppressed for it.
  const news = {
    scheduled: ['email.scheduled'],
    sent: ['email.sent'],
    delayed: ['email.delivery_delayed'],
    delivered: ['email.delivered'],
    failed: ['email.failed'],
    suppressed: ['email.suppressed'],
    bounced: ['email.bounced', { bounce: { type: 'Permanent', subType: 'General', message: 'no such mailbox' } }],
    complained: ['email.complained'],
  };
  await owe('sent');
  for (const name of Object.keys(news)) await owe(`sent_${name}`);
  await reach('sent', 'sent');
  for (const [name, [type, data]] of Object.entries(news)) {
    await reach(`sent_${name}`, 'sent');
    await hear(type, `sent_${name}`, { data });
    await reach(`sent_${name}`, 'sent', { fits: ({ delivery }) => delivery === name });
  }
  await owe('suppressed', notice('suppressed', { to: address('sent_bounced') }));
  await reach('suppressed', 'suppressed');
  for (const stage of ['until_next_month', 'lifted']) {
    await order('/v1/suppressions', { address: address(stage), until: time(30 * DAY), note: 'asked by phone' });
  }
  await order('/v1/suppressions/lift', { address: address('lifted'), note: 'asked again' });

  // Ends without a mail, and what the provider refuses.
  await stack.faults.provider([{ kind: 'refuse', match: { to: 'failed@' } }]);
  await owe('failed');
  await reach('failed', 'failed');
  await owe('expired', notice('expired', { notAfter: time(-HOUR) }));
  await owe('canceled', notice('canceled', { notBefore: time(DAY) }));
  await send(`/v1/intents/${mails.canceled.id}/cancel`, {}, SECRETS.producerToken);
  await ask(['external'], '/v1/replays', { batch: 'old-system', mode: 'backfill', intents: [notice('external')] });
  await ask(['replayed'], '/v1/replays', { batch: 'backlog', intents: [notice('replayed'), notice('sent')] });
  await owe('dead_pipeline', notice('dead_pipeline', { delay: 60_000 }));
  await stack.sql("UPDATE letters SET body = '{}' WHERE outbox_id = ?", [mails.dead_pipeline.id]);
  await moveTo(now() + HOUR / 10);
  await reach('dead_pipeline', 'dead_letter', { ticks: true });
  await owe('forgotten');
  await reach('forgotten', 'sent');
  await order('/v1/recipients/forget', { address: address('forgotten'), note: 'asked by phone' });

  // Through Cloudflare Email Service, where a lost answer cannot be repeated.
  await owe('bound_sent', bound('bound_sent'));
  await reach('bound_sent', 'sent');
  await stack.faults.provider([{ kind: 'accept_then_drop', match: { to: 'bound-unknown' } }]);
  await owe('bound_unknown', bound('bound_unknown'));
  await reach('bound_unknown', 'unknown');
  await order('/v1/pauses/report/lift');

  // Business rows. Of the two mails about a demo request, the team's is on hold.
  const person = (stage) => ({ id: `form-${stage.replaceAll('_', '-')}`, name: 'Ada', email: address(stage) });
  const demo = { ...person('demo_visitor'), organisation: 'Example Ltd', phone: '+49 30 1234', message: 'Next week?' };
  await ask(['demo_visitor', 'held'], '/v1/flows/demo-requests', demo);
  await ask(['pledged'], '/v1/flows/pledges', { ...person('pledged'), amount: '49.90', currency: 'EUR', beneficiary: 'The library' });
  for (const stage of ['undecided', 'decided']) {
    await send('/v1/flows/applications', { ...person(stage), programme: 'Mentoring', message: 'I would like to.' }, SECRETS.producerToken);
  }
  await ask(['decided'], `/v1/flows/applications/${person('decided').id}/decision`, { decision: 'accepted', message: 'Welcome.' });
  const invite = (stage) => ({
    programmeId: `programme-${stage}`,
    programme: 'Mentoring',
    inviterName: 'Grace',
    acceptUrl: 'https://www.example.org/invitations/{invitation}',
    colleagues: [{ email: address(stage), name: 'Ada' }],
  });
  await ask(['invited'], '/v1/flows/invitations', invite('invited'));
  for (const stage of ['demo_visitor', 'pledged', 'decided', 'invited']) await reach(stage, 'sent');

  // The letterbox, and input that nobody understands.
  await letter('letter-adopted', notice('letter_adopted'));
  await wake('letter-adopted');
  const mailOf = async (id) => ({ id: (await look(`/v1/intents?ids=${id}`)).intents[0].id });
  mails.letter_adopted = await mailOf('letter-adopted');
  await reach('letter_adopted', 'sent');
  for (const id of ['letter-refused', 'letter-discarded', 'letter-mended']) {
    await letter(id, notice(id.replace('-', '_'), { to: 'nobody' }));
    await wake(id);
  }
  await order('/v1/parking/box-letter-discarded/discard', { note: 'not needed' });
  await stack.sql("UPDATE letterbox SET intent = json_set(intent, '$.to', 'letter-mended@example.com') WHERE id = 'letter-mended'");
  await order('/v1/parking/box-letter-mended/replay');
  mails.letter_mended = await mailOf('letter-mended');
  await stack.knock('send', [{ type: 'text', body: 'no envelope' }, { type: 'text', body: '{"kind":"of another program"}' }]);
  await until(async () => (await parked('envelope_unreadable')) && (await parked('envelope_kind_unknown')), { what: 'both messages are parked' });
  await order(`/v1/parking/${(await parked('envelope_kind_unknown')).hash}/discard`, { note: 'it was a test' });
  await hear('email.of_a_new_kind', 'sent');
  await hear('email.delivered', 'sent', { at: 30 * HOUR });

  // Mails that the relay admits: a campaign in one call, an announcement whose recipient then wants no more, a code.
  const announcement = (stage, to = stage) => ({ ...notice(stage), family: 'announcement', to: address(to) });
  const charge = time(60 * HOUR);
  const renewal = (stage, revision) => ({
    family: 'renewal_notice',
    key: { subscriptionId: 'sub-1', periodStart: '2027-01-01', kind: 'first' },
    revision,
    to: address('one_time_code'),
    businessAt: charge,
    data: { company: 'Example', customerName: 'Ada', plan: 'Tea', renewsOn: 'soon', amount: 'EUR 9', manageUrl: 'https://www.example.org/m' },
    secret: { cancelUrl: `https://www.example.org/cancel/${stage}` },
  });
  await ask(['campaign_one', 'campaign_other'], '/v1/intents', { intents: campaign('campaign') });
  await owe('announced', announcement('announced'));
  await owe('one_time_code', renewal('first', 0));
  for (const stage of ['campaign_one', 'campaign_other', 'announced', 'one_time_code', 'replayed', 'letter_mended']) {
    await reach(stage, 'sent', { ticks: true });
  }
  const { headers } = (await stack.accepted()).find(({ to }) => to[0] === address('announced'));
  await send(new URL(headers['List-Unsubscribe'].slice(1, -1)).pathname, undefined);
  await owe('unsubscribed', announcement('unsubscribed', 'announced'));
  await reach('unsubscribed', 'suppressed', { ticks: true });

  // What an operator can take back: a purge and an import.
  await owe('purged', { ...announcement('purged'), notBefore: time(DAY) });
  await order('/v1/queues/main/purge', { scope: 'pending', family: 'announcement', note: 'a wrong date' });
  await reach('purged', 'canceled');
  await order('/v1/suppressions/import', { addresses: [address('imported')], reason: 'bounced', importId: 'former-provider' });

  await appsSend(steps);
  await chainsGrow(steps);
  await limitsAreReached(steps);
  await eventsAreDated(steps);
  await fieldIsRefused(steps);
  await unknownExpires(steps);
  await mailsBounce(steps);
  await ordersComeLate(steps);
  await appReportsSweep(steps, 'blog', 'expected');
  await mailsAreDeferred(steps);
  await rowsAreNoted(steps);
  await stallEndsForNow(steps);
  await lossIsDismissed(steps);
  await mailsAreLost(steps);
  await mailStalls(steps);
  await quotaIsLearnt(steps);
  await restart(QUEUE_ONLY);

  // A family is paused. The last tick of the recording links the log of orders so far, and brings what is to be frozen.
  await order('/v1/pauses', { scope: 'invitation', until: time(5 * HOUR), reason: 'wrong_content', note: 'a wrong link', orderId: 'pause-invitations' });
  await ask(['in_paused_family'], '/v1/flows/invitations', invite('in_paused_family'));
  await reach('in_paused_family', 'retry');
  await stack.knock('queue', { refuse: true });
  await owe('frozen_alone');
  await ask(['frozen_one', 'frozen_other'], '/v1/intents', { intents: campaign('frozen') });
  await stack.knock('queue', { refuse: false });
  // Past the time for which the relay leaves a mail to its own request.
  await moveTo(now() + HOUR);
  await stack.faults.database([{ kind: 'hold_after', match: 'INSERT INTO attempts', count: -1 }]);
  await stack.tick();
  for (const stage of ['frozen_alone', 'frozen_one', 'frozen_other']) {
    await reach(stage, 'processing', { fits: ({ attempts }) => attempts.length === 1 });
  }
  await die();

  // ---- No tick from here on: what is open stays as it is -----------------------------------------------------------------
  await start(SETTINGS.KEY_SECRETS);
  await stack.faults.provider([
    { kind: 'accept_then_drop', match: { to: 'answer-lost' } },
    { kind: 'security_error', match: { to: 'retry' } },
    { kind: 'internal_error', match: { to: 'large-file' } },
  ]);
  await owe('answer_lost');
  await owe('retry');
  await reach('answer_lost', 'retry');
  await reach('retry', 'retry');
  await sendLargeFile(steps);
  await stack.faults.provider([{ kind: 'unverified_domain', match: { to: 'bound-frozen' } }]);
  await owe('bound_frozen', bound('bound_frozen'));
  await reach('bound_frozen', 'retry');
  // The provider says that it has the mail. Without our tags nobody can tell which one it is.
  const lost = (await stack.accepted()).find(({ to }) => to[0] === address('answer_lost'));
  await hear('email.delivered', 'answer_lost', { messageId: lost.id, data: { tags: undefined } });
  await moveTo(now() + HOUR / 10);
  await restart(QUEUE_ONLY);
  await stack.knock('queue', { refuse: true });
  await owe('waiting');
  await owe('waiting_for_later', notice('waiting_for_later', { notBefore: time(DAY), id: 'weekly-digest' }));
  await owe('waiting_for_admission', announcement('waiting_for_admission'));
  await owe('waiting_with_attachment', report('waiting_with_attachment'));
  await owe('waiting_with_code', renewal('second', 1));
  await owe('waiting_to_suppressed', notice('waiting_to_suppressed', { to: address('sent_complained') }));
  await appsWait(steps);
  await chainsWait(steps);
  await stack.knock('queue', { refuse: false });
  // The first mail is claimed and its Worker goes no further; the next one is in the queue behind it.
  await stack.faults.database([{ kind: 'hold_before', match: 'INSERT INTO attempts' }]);
  await owe('claimed');
  await reach('claimed', 'processing');
  await stack.faults.database([{ kind: 'hold_before', match: "cause = 'claimed'", count: -1 }]);
  await owe('published');
  await reach('published', 'enqueued');
  await die();
  // A lone mail is claimed together with its attempt.
  await start(SETTINGS.KEY_SECRETS);
  await stack.faults.database([{ kind: 'hold_after', match: 'INSERT INTO attempts' }]);
  await owe('frozen_inline');
  await reach('frozen_inline', 'processing', { fits: ({ attempts }) => attempts.length === 1 });
  await die();
  await mailsArePutOff(steps);
  await rateLimitsHold(steps);
  await providerRefuses(steps);
  await providersHold(steps);

  // Everything is paused, for two reasons, and an app has just written a letter.
  await restart();
  await appReportsSweep(steps, 'store', 'done');
  await order('/v1/pauses', { scope: '*', until: time(2 * HOUR), reason: 'maintenance' });
  await order('/v1/pauses', { scope: '*', until: time(HOUR), reason: 'reputation' });
  await letter('letter-waiting', notice('letter_waiting'));

  async function goOn() {
    // The pauses of everything and the claims are over.
    await moveTo(now() + 3 * HOUR);
    return providersFail(steps);
  }
  return { mails, now, look, goOn };
}
