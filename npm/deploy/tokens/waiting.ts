// The notice of `sealpost token remove` about the app's waiting mails. Removing a token does not cancel them, which
// matters if the token has leaked.
import { reasonOf, requestWithTokens } from '../worker.ts';
import type { TokenStore } from './store.ts';

/** The Worker stops counting at this number. */
const COUNTED_MAILS_MAX = 10_000;

/** The mails that a purge (a bulk cancellation) cancels, leaves for the next call, and cannot cancel at present. */
type Purged = Record<'purged' | 'remaining' | 'passedOver', number>;

/**
 * Returns the notice. It counts the mails with the dry run of a purge, whose three counts add up to the total whatever
 * its `limit`.
 *
 * `areHeld` is set if the app has a daily limit (`per_day`) and no token left. The Worker then treats the limit as 0,
 * and sends none of the app's mails.
 */
export async function aboutWaitingMails(store: TokenStore, app: string, areHeld: boolean): Promise<string> {
  const trial = { app, scope: 'all', limit: 1, dryRun: true, note: 'token removed' };
  const response = store.url
    ? await requestWithTokens<Purged>(`${store.url}/v1/queues/main/purge`, store.possibleAdminTokens, trial)
    : undefined;
  const { purged, remaining = 0, passedOver = 0 } = response?.body ?? {};
  const advice = `${areHeld ? 'Its per_day holds them back until it has a token again' : 'Removing a token does not stop them'}. If the token has leaked, cancel them before you add another or change the app's rules, and repeat that until none remains. --recorded-from spares those from before the leak:
  ${store.command(`purge --app=${app} --scope all --note "leaked token"`)}`;
  if (purged === undefined)
    return `Mails of ${app} may still wait: the Worker did not say how many (${response ? reasonOf(response) : 'it does not run'}). ${advice}`;
  const mails = purged + remaining + passedOver;
  if (mails === 0) return `No mail of ${app} waits.`;
  const count = mails >= COUNTED_MAILS_MAX ? `at least ${COUNTED_MAILS_MAX}` : mails;
  return `Mails of ${app} that still wait, dead letters and scheduled ones included: ${count}${passedOver > 0 ? ` (${passedOver} cannot be canceled now)` : ''}. ${advice}`;
}
