// Part of the script (stages.mjs) that fills a release's database with sample mails, so that later versions can be
// tested against that recording. A stage is one named mail, brought into a particular state through the API.
//
// This file creates mails that are due but held back. The caller must not run the scheduled job afterwards.
import type { Steps } from './apps.ts';

/** Short enough that the provider's rate limit begins no pause. */
const RETRY_AFTER_S = 2;

/** Submits a stage's mail, and waits until it is held back with this cause. */
async function hold({ ask: submit, notice, reach: waitForStatus }: Steps, stage: string, cause: string, fields = {}) {
  await submit([stage], '/v1/intents', { intents: [notice(stage, fields)] });
  await waitForStatus(stage, 'retry', { fits: (mail) => mail.cause === cause });
}

/** Leaves two mails waiting for Sealpost's own rate limit, and one for the provider's. */
export async function rateLimitsHold(steps: Steps): Promise<void> {
  const { addFaults, advance, ask: submit, notice, reach: waitForStatus, restart } = steps;
  await restart({ PACE_PER_DOMAIN_PER_MINUTE: 1, PACE_WAIT_MS: 0 });
  // No other stage writes to this domain, so its limit delays only these mails.
  await submit(['within_pace'], '/v1/intents', { intents: [notice('within_pace', { to: 'within-pace@example.net' })] });
  await waitForStatus('within_pace', 'sent');
  await hold(steps, 'paced_one', 'paced', { to: 'paced-one@example.net' });
  await hold(steps, 'paced_other', 'paced', { to: 'paced-other@example.net' });

  await restart({});
  await addFaults([{ kind: 'rate_limit', retryAfter: RETRY_AFTER_S, match: { to: 'rate-limited' } }]);
  await hold(steps, 'rate_limited', 'provider_rate_limited');
  // A restart empties the queue, so the mail stays as it is while the limit ends for the later stages.
  await restart({});
  await advance(RETRY_AFTER_S * 1_000);
}

/** Leaves mails behind paused providers. The caller has paused Resend, and here its fallback fails too. */
export async function providersHold(steps: Steps): Promise<void> {
  const { addFaults, ask: submit, notice, reach: waitForStatus } = steps;
  await addFaults([{ kind: 'daily_quota', match: { to: 'provider-down-tried' } }]);
  await hold(steps, 'provider_down_tried', 'provider_down');
  await hold(steps, 'provider_down_untried', 'provider_down');
  const bulk = ['pending_bulk_one', 'pending_bulk_other'];
  await submit(bulk, '/v1/intents', { intents: bulk.map((stage) => notice(stage, { family: 'campaign' })) });
  for (const stage of bulk) await waitForStatus(stage, 'pending');
}
