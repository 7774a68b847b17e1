// Part of the script (stages.mjs) that fills a release's database with sample mails, so that later versions can be
// tested against that recording. A stage is one named mail, brought into a particular state through the API.
//
// This file covers what is noted beside a mail or a block, and the apps' sweeps.
import assert from 'node:assert/strict';
import type { Steps } from './apps.ts';
import { bounce, DMARC, withReply } from './arrival.ts';

/** Leaves a bounced mail that its app has canceled too late, and a bounce's block that an operator has confirmed. */
export async function ordersComeLate(steps: Steps): Promise<void> {
  const { address, mails, order: postAsOperator, send } = steps;
  await bounce(steps, 'bounced_then_canceled', withReply(DMARC));
  await assert.rejects(send(`/v1/intents/${mails.bounced_then_canceled?.id}/cancel`, {}, 'producer'), /too_late/);
  await bounce(steps, 'bounced_then_blocked', withReply('550 5.1.1 User unknown'));
  await postAsOperator('/v1/suppressions', { address: address('bounced_then_blocked'), note: 'asked by phone' });
}

/** Has an app say that it will sweep its outbox, or that it has. */
export async function appReportsSweep({ send }: Steps, app: string, report: 'expected' | 'done'): Promise<void> {
  await send('/v1/outbox', { rows: [] }, app, { 'sealpost-sweep': report });
}
