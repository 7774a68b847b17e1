// Invites colleagues, and invites again those whose last invitation has not arrived.
import type { InvitationOrder, InvitedColleague } from 'sealpost/flows';
import { isLost } from './mails';
import { flows, standings } from './sealpost.server';

/** The highest revision that the flow takes. */
const REVISION_MAX = 100;

/**
 * Returns a result for each colleague. A further email needs a higher `revision`, and this app stores none. So it goes up
 * through each person's revisions until one is new or not lost. That also makes a double click harmless: the second
 * request stops at the email of the first.
 */
export async function invite(order: InvitationOrder, revision = 0): Promise<InvitedColleague[]> {
  const { colleagues: results } = await flows.invite({ ...order, revision });
  if (revision === REVISION_MAX) return results;
  const earlierIds = new Set(results.flatMap((one) => (one.result === 'already_invited' ? one.id : [])));
  // Somebody who is listed twice is also `already_invited`, by this very request.
  for (const one of results) if (one.result === 'invited') earlierIds.delete(one.id);
  const lostIds = (await standings([...earlierIds], {})).filter(isLost).map(({ id }) => id);
  const needsRepeat = results.map((one) => one.result !== 'refused' && lostIds.includes(one.id));
  if (!needsRepeat.includes(true)) return results;
  const colleagues = order.colleagues.filter((_, index) => needsRepeat[index]);
  const repeats = await invite({ ...order, colleagues }, revision + 1);
  return results.map((one, index) => (needsRepeat[index] && repeats.shift()) || one);
}
