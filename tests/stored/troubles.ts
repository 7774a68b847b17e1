// Part of the script (stages.mjs) that fills a release's database with sample mails, so that later versions can be
// tested against that recording. A stage is one named mail, brought into a particular state through the API.
//
// This file covers schema 32: a learnt quota with its backlog, and stalls that last or have ended.
import assert from 'node:assert/strict';
import type { Steps } from './apps.ts';

const MINUTE_MS = 60_000;

/** Has Resend refuse one mail for its daily quota. Once a probe has ended the pause, the other mails are the backlog. */
export async function quotaIsLearnt(steps: Steps): Promise<void> {
  const { addFaults, advance, ask: submit, notice, reach: waitForStatus, tickAfter } = steps;
  // With one provider for all families, there is only one pause to end.
  await steps.restart({ PROVIDER: 'resend' });
  // The backlog is the mail that was due by the refusal. No tick queues these before it.
  const backlog = ['quota_backlog_one', 'quota_backlog_other', 'quota_backlog_last'];
  await submit(backlog, '/v1/intents', { intents: backlog.map((stage) => notice(stage, { delay: 5 * MINUTE_MS })) });
  await advance(5 * MINUTE_MS);
  await addFaults([{ kind: 'daily_quota', match: { to: 'quota-refused' } }]);
  await submit(['quota_refused'], '/v1/intents', { intents: [notice('quota_refused')] });
  await waitForStatus('quota_refused', 'retry');
  // The pause has run out by then, and the backlog's first turn is still to come.
  await advance(16 * MINUTE_MS);
  // An accepted probe would exceed the quota, which would then be forgotten. A wrong address ends the pause too.
  await addFaults([{ kind: 'refuse', match: { to: 'quota-probe-failed' } }]);
  await submit(['quota_probe_failed'], '/v1/intents', { intents: [notice('quota_probe_failed')] });
  await waitForStatus('quota_probe_failed', 'failed');
  await tickAfter(0);
  for (const stage of backlog) await waitForStatus(stage, 'retry', { fits: ({ cause }) => cause === 'quota_backlog' });
}

async function askForMissingFamily({ notice, send }: Steps): Promise<void> {
  for (const person of ['no_family_one', 'no_family_other'])
    await assert.rejects(send('/v1/intents', { intents: [notice(person, { family: 'missing' })] }, 'shop'), /422/);
}

/** Has an operator dismiss a stall of refused requests. `mailStalls` brings it back within the hour. */
export async function stallEndsForNow(steps: Steps): Promise<void> {
  await askForMissingFamily(steps);
  await steps.tickAfter(3 * MINUTE_MS);
  await steps.order('/v1/alarms/requests_refused/dismiss', { note: 'the app is being corrected' });
}

/** Leaves a stall that an operator has dismissed, and the refusals from which the next tick makes another. */
export async function mailStalls(steps: Steps): Promise<void> {
  const { addFaults, ask: submit, notice, order: postAsOperator, reach: waitForStatus, tickAfter } = steps;
  await addFaults([{ kind: 'unverified_domain', match: { to: 'sender-refused' } }]);
  const intents = [notice('sender_refused', { from: 'mail@unverified.example.net' })];
  await submit(['sender_refused'], '/v1/intents', { intents });
  await waitForStatus('sender_refused', 'failed');
  await tickAfter(3 * MINUTE_MS);
  await postAsOperator('/v1/alarms/sender_refused/dismiss', { note: 'the app has another sender now' });
  await askForMissingFamily(steps);
}
