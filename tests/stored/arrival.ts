// Part of the script (stages.mjs) that fills a release's database with sample mails, so that later versions can be
// tested against that recording. A stage is one named mail, brought into a particular state through the API.
//
// This file covers schemas 33 to 35: whom bounces blame and block, mails that do not arrive, and late rows of an outbox.
import assert from 'node:assert/strict';
import type { Steps } from './apps.ts';

type Found = { items: { id: string }[] };

const MINUTE_MS = 60_000;

/** The families that the recording's build marks as `urgent`. Only their mails raise `mails_deferred`. */
export const URGENT = ['pledge_receipt'];

const MAILBOX_FULL = '552 5.2.2 Mailbox full';
export const DMARC = "550 5.7.26 Unauthenticated email is not accepted due to the domain's DMARC policy";

/** The receiving server's reply to each stage's mail. */
const REPLIES = {
  bounced_no_address: '550 5.1.1 User unknown',
  bounced_disabled: '550 5.2.1 The email account that you tried to reach is disabled',
  bounced_full: MAILBOX_FULL,
  bounced_unclear: '550 Go away',
  bounced_authentication: DMARC,
  bounced_reputation: '554 5.7.1 Listed at a block list',
  bounced_content: '552 5.7.0 Message looks like spam',
  bounced_too_large: '552 5.3.4 Message size exceeds fixed limit',
};

export const withReply = (reply: string) => ({ subType: 'General', diagnosticCode: [`smtp; ${reply}`] });

/** Sends a stage's mail, and has the provider report a permanent bounce with these details. */
export async function bounce(steps: Steps, stage: string, details: object, to = steps.address(stage)): Promise<void> {
  const { ask: submit, hear, notice, reach: waitForStatus } = steps;
  await submit([stage], '/v1/intents', { intents: [notice(stage, { to })] });
  await waitForStatus(stage, 'sent');
  await hear('email.bounced', stage, { data: { to: [to], bounce: { type: 'Permanent', ...details } } });
  await waitForStatus(stage, 'sent', { fits: ({ delivery }) => delivery === 'bounced' });
}

/** Has two full mailboxes blocked for a week, which is over before the recording ends. */
export async function mailboxesAreFull(steps: Steps): Promise<void> {
  for (const stage of ['full_once', 'full_twice']) {
    await bounce(steps, stage, withReply(MAILBOX_FULL));
    // The record leaves out the request, because the test of the rotation expects only one under the first key secret.
    steps.mails[stage] = { id: String(steps.mails[stage]?.id) };
  }
}

/** Leaves a bounce for each blame, with the blocks and the alarm that follow, and a copy of a bounced mail. */
export async function mailsBounce(steps: Steps): Promise<void> {
  const { address, mails, order: postAsOperator, reach: waitForStatus } = steps;
  await bounce(steps, 'bounced_then_copied', withReply(DMARC));
  await postAsOperator('/v1/queues/main/retry-dead', { scope: 'bounced', note: 'the DMARC record is repaired' });
  // That response does not name the copy.
  const { items } = await postAsOperator<Found>('/v1/mails/search', { q: address('bounced_then_copied') });
  const copy = items.find(({ id }) => id !== mails.bounced_then_copied?.id);
  assert.ok(copy, 'retry-dead has made a copy');
  mails.copy_of_bounced = { id: copy.id };
  await waitForStatus('copy_of_bounced', 'sent', { ticks: true });

  for (const [stage, reply] of Object.entries(REPLIES)) await bounce(steps, stage, withReply(reply));
  await bounce(steps, 'bounced_listed', { subType: 'Suppressed' });
  await bounce(steps, 'full_again', withReply(MAILBOX_FULL), address('full_twice'));
}

/** Has one large mailbox provider put off urgent mails to three people. */
export async function mailsAreDeferred({ ask: submit, hear, reach: waitForStatus }: Steps): Promise<void> {
  for (const stage of ['deferred_one', 'deferred_other', 'deferred_last']) {
    const id = stage.replace('_', '-');
    const email = `${id}@gmail.com`;
    const pledge = { id, name: 'Ada', email, amount: '10.00', currency: 'EUR', beneficiary: 'The library' };
    await submit([stage], '/v1/flows/pledges', pledge);
    await waitForStatus(stage, 'sent');
    await hear('email.delivery_delayed', stage, { data: { to: [email] } });
  }
}

/** Hands over a row of an app's outbox that is late, and one whose invalid `replyTo` is left out. */
export async function rowsAreNoted({ ask: submit, notice, reach: waitForStatus, time }: Steps): Promise<void> {
  for (const { stage, ageMs, fields } of [
    { stage: 'row_late', ageMs: 11 * MINUTE_MS, fields: {} },
    { stage: 'row_without_reply_to', ageMs: 0, fields: { replyTo: 'nobody' } },
  ]) {
    const rows = [{ committedAt: Date.parse(time(-ageMs)), intent: JSON.stringify(notice(stage, fields)) }];
    await submit([stage], '/v1/outbox', { rows }, { token: 'shop' });
    await waitForStatus(stage, 'sent');
  }
}
