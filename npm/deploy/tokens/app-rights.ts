// Finds the rights that apps would gain by a deployment, perhaps by accident.
//
// An app's rules are restrictions, and can be in two places: in the secret of its token, and in its entry in the
// setting PRODUCER_RULES. An entry replaces all of the token's own rules. So even a new entry can widen the app's
// rights: if the token `shop` has `per_day=100`, adding `shop: mails=own` drops that daily limit.
//
// `before` and `after` are the deployed and the new settings. `listing` has the Worker's tokens, if they could be read.
// Otherwise only the names of its secrets show which tokens exist (`hasOwnSecret`).
import { droppedRules } from '../../lib/parser.mjs';
import type { Review } from './findings.ts';
import { droppedRulesWarning, hasOwnSecret, isPlaceholder } from './token.ts';

/** Warns of each restriction, in an app's token or in the running `PRODUCER_RULES`, that the upload drops. */
export function checkAppRules(review: Review): void {
  const { before, after } = review;
  for (const name of new Set([...before.apps, ...after.apps].map((app) => app.name))) {
    const oldEntry = before.apps.find((app) => app.name === name)?.rules;
    const newEntry = after.apps.find((app) => app.name === name)?.rules;
    const tokenRules = readableTokenRules(review, name);
    const hasUnreadableToken = tokenRules.length === 0 && hasOwnSecret(review.secretNames, 'app', name);
    const app = { name, oldEntry, tokenRules, hasUnreadableToken };
    review.warnings.push(...(newEntry === undefined ? warningsWithoutEntry(app) : warningsWithEntry(app, newEntry)));
  }
}

/** The restrictions that an app has before the upload. */
interface AppRules {
  name: string;
  /** Its rules in the deployed PRODUCER_RULES, if that names it. */
  oldEntry?: string;
  /** The rules in the secret of each of its tokens. */
  tokenRules: string[];
  /** Whether a secret's name shows that it has a token, whose rules are unknown. */
  hasUnreadableToken: boolean;
}

/** Returns the own rules of each of the app's tokens, leaving out tokens for which the listing does not show them. */
function readableTokenRules({ listing, after }: Review, name: string): string[] {
  const tokens = listing?.items.filter((token) => token.kind === 'app' && token.name === name) ?? [];
  // A removed token can leave a placeholder, which keeps its rules but lets nobody in. Those rules matter only to a
  // bound app: another Worker that sends over a service binding, and so needs no token.
  const applicable = tokens.filter((token) => !isPlaceholder(token) || after.boundApps.includes(name));
  return applicable.flatMap(({ ownRules, namedIn, rules: rulesInForce }) => {
    // A Worker of release 0.4.0 lists no `ownRules`. The rules in force are the token's own only if no entry has
    // replaced them.
    const hasEntry = namedIn.includes('PRODUCER_RULES');
    return ownRules ?? (hasEntry ? [] : rulesInForce);
  });
}

/** The entry is removed, so the token's own rules apply again. */
function warningsWithoutEntry({ name, oldEntry = '', tokenRules, hasUnreadableToken }: AppRules): string[] {
  const lostRules = droppedRules(oldEntry, tokenRules.find(Boolean) ?? '');
  if (lostRules.length === 0) return [];
  return [droppedFromEntry(name, lostRules) + (hasUnreadableToken ? ', unless its token has the same' : '')];
}

/** The new `entry` replaces both the old one and the token's own rules. */
function warningsWithEntry({ name, oldEntry = '', tokenRules, hasUnreadableToken }: AppRules, entry: string): string[] {
  const lostTokenRules = [...new Set(tokenRules.flatMap((rules) => droppedRules(rules, entry)))];
  const lostEntryRules = droppedRules(oldEntry, entry).filter((rule) => !lostTokenRules.includes(rule));
  const warnings = [];
  if (lostTokenRules.length > 0) warnings.push(droppedRulesWarning(name, lostTokenRules));
  if (lostEntryRules.length > 0) warnings.push(droppedFromEntry(name, lostEntryRules));
  if (hasUnreadableToken && entry !== oldEntry)
    warnings.push(
      `the rules of the token of ${name} could not be read, and its entry in PRODUCER_RULES replaces them: any mails=, families=, senders= or per_day= that "${entry}" lacks is dropped. \`npx sealpost token list\` with --env names each`,
    );
  return warnings;
}

const droppedFromEntry = (name: string, rules: string[]): string =>
  `the app ${name} loses ${rules.join(' ')} of the deployed PRODUCER_RULES`;

/**
 * Warns of each name in `BINDING_APPS`, the list of bound apps, that may be a new name for an existing app.
 *
 * For example, an app has sent with the token `shop`, and switches to a service binding as `store`. It then counts as a
 * new app, and loses the rules and idempotency keys of `shop`.
 */
export function checkNewBoundApps({ before, after, isFirstDeployment, secretNames, listing, warnings }: Review): void {
  if (isFirstDeployment) return;
  // Without a listing, assume the token `app`, which every first deployment creates.
  const appsWithToken = listing?.items.flatMap(({ kind, name }) => (kind === 'app' ? name : [])) ?? ['app'];
  const existingApps = [...new Set([...before.boundApps, ...appsWithToken])];
  const possibleFormerNames = existingApps.filter((name) => !after.boundApps.includes(name));
  // Nothing was renamed if all apps are known, and each is in the new list.
  if (listing && possibleFormerNames.length === 0) return;
  for (const name of after.boundApps) {
    if (existingApps.includes(name)) continue;
    if (!listing && hasOwnSecret(secretNames, 'app', name)) continue;
    warnings.push(
      `BINDING_APPS names ${name}, which is a new app. If it has sent under another name${possibleFormerNames.length > 0 ? ` (${possibleFormerNames.join(', ')})` : ''}, write that name here and in its binding's props: otherwise it loses its rules, and a repeated request can send a second mail`,
    );
  }
}
