// Builds the result of the client's `send`. The Worker responds with a `Receipt`: the mail's id and detailed status.
// This file adds an `outcome`, which reduces the many statuses to the few cases that an app has to handle.
import type { Receipt, Standing, Status } from './answers.js';
import type { Cause } from './schema.js';
import type { World } from './world.js';

/**
 * What was known of a mail when Sealpost responded.
 *
 * - `on_its_way`: it is stored, and nothing is known to hold it back. The provider may still refuse it.
 * - `waiting`: it is stored, and `reason` holds it back. If that is a suppressed or not allowed recipient, the mail
 *   is about to end unsent.
 * - `will_not_send`: Sealpost has not sent it, and will not unless an operator brings it back.
 * - `sent`: the request is a repeat, and the provider has accepted the mail in between.
 * - `merged`: the app gave a waiting mail the same `id` option, so only that mail is kept.
 * - `unknown`: it may have gone out. Sending it under another deduplication key could make a second mail.
 */
export type Outcome = 'on_its_way' | 'waiting' | 'will_not_send' | 'sent' | 'merged' | 'unknown';

export interface SendResult extends Receipt {
  outcome: Outcome;
  /**
   * Why it waits or will not be sent: a cause from docs/states.md, `scheduled` if its time has not come, or its status
   * if the Worker names no cause.
   */
  reason?: Cause | Status | 'scheduled';
}

const OUTCOMES: Record<Status, Outcome> = {
  pending: 'on_its_way',
  enqueued: 'on_its_way',
  processing: 'on_its_way',
  retry: 'waiting',
  // Nothing went out, and the mail can continue once an operator has fixed the cause.
  dead_letter: 'waiting',
  sent: 'sent',
  // `external` means that another system has sent the mail.
  external: 'sent',
  failed: 'will_not_send',
  suppressed: 'will_not_send',
  expired: 'will_not_send',
  canceled: 'will_not_send',
  shadowed: 'will_not_send',
  unknown: 'unknown',
};

/** The pause before each status request in `withStoredEnd`. The queue may take a second or two. */
const END_PAUSES_MS = [0, 100, 400, 1_000, 1_500];
/** No further pause begins after this time, in ms, so that slow status requests do not add up. */
const END_WAIT_MS = 3_000;

/**
 * If the recipient is suppressed or not allowed, polls briefly until the Worker has stored the mail's final state.
 * Until then the mail counts as waiting, because lifting the suppression would still let it go out. `world` supplies
 * the clock and the timer.
 */
export async function withStoredEnd(
  receipt: Receipt,
  fetchStatus: () => Promise<Standing[]>,
  world: World,
): Promise<Receipt> {
  const { waitsFor, ...rest } = receipt;
  if (waitsFor !== 'recipient_suppressed' && waitsFor !== 'recipient_not_allowed') return receipt;
  const deadline = world.now() + END_WAIT_MS;
  for (const ms of END_PAUSES_MS) {
    if (world.now() >= deadline) break;
    if (ms > 0) await new Promise<void>((resolve) => world.after(ms, resolve));
    // The mail is recorded, so a failed status request must not make `send` fail.
    const [found] = await fetchStatus().catch(() => []);
    if (!found?.status) break;
    if (found.status === 'suppressed') return { ...rest, status: found.status, stoppedBy: waitsFor };
    if (OUTCOMES[found.status] !== 'on_its_way') return { ...rest, status: found.status };
  }
  return receipt;
}

export function outcomeOf(receipt: Receipt): Pick<SendResult, 'outcome' | 'reason'> {
  // `stoppedBy` is why a mail has ended unsent, and `waitsFor` is what holds it back.
  const { status, stoppedBy, waitsFor } = receipt;
  // A later Worker may have a status that this client does not know.
  const outcome = Object.hasOwn(OUTCOMES, status) ? OUTCOMES[status] : 'unknown';
  if (outcome === 'unknown') return { outcome };
  if (outcome === 'will_not_send') return { outcome, reason: stoppedBy ?? status };
  // An app may name a send with the option `id`. A mail with that name was already waiting, so nothing was recorded,
  // and the receipt describes that mail.
  if (receipt.duplicateOf === 'id') return { outcome: 'merged' };
  if (outcome === 'sent') return { outcome };
  if (waitsFor || outcome === 'waiting') return { outcome: 'waiting', reason: waitsFor ?? status };
  return { outcome };
}
