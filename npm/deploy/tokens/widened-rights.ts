// Finds the rights that apps and operators would gain by a deployment, perhaps by accident.
//
// A token may carry rules of its own. An entry under its name in the setting PRODUCER_RULES (for apps) or
// OPERATOR_RULES overrides them. So both adding and removing an entry can widen its rights:
//
// - The token `shop` has `per_day=100`. Adding the entry `shop: mails=own` drops that daily limit.
// - The token `ada` has no role, which means admin. Removing the entry `ada: role=support` makes her an admin.
//
// `before` and `after` are the deployed and the new settings. `listing` has the Worker's tokens, if they could be read.
// Otherwise only the names of its secrets show which tokens exist (`hasOwnSecret`).
import { droppedRules, type Parsed, parseSettings } from '../../lib/parser.mjs';
import type { Review } from './findings.ts';
import { droppedFromToken, hasOwnSecret, idOf, isUsable, ownRulesOf, type Token } from './token.ts';

/**
 * Warns of each new name in `BINDING_APPS`, the apps that send over a service binding. If it is an existing app
 * renamed, that app loses its idempotency keys and rules.
 */
export function checkNewBoundApps({ before, after, runningVars, secretNames, listing, warnings }: Review): void {
  // `app` is the token that every first deployment creates.
  const appsWithToken = listing?.items.flatMap(({ kind, name }) => (kind === 'app' ? name : [])) ?? ['app'];
  const existingApps = [...new Set([...before.boundApps, ...appsWithToken])];
  const possibleFormerNames = existingApps.filter((name) => !after.boundApps.includes(name));
  // Nothing can have been renamed on a first deployment, or if all apps are known and each is in the new list.
  if (!runningVars || (listing && possibleFormerNames.length === 0)) return;
  for (const name of after.boundApps) {
    const isKnown = existingApps.includes(name) || (!listing && hasOwnSecret(secretNames, 'app', name));
    if (!isKnown)
      warnings.push(
        `BINDING_APPS names ${name}, which is a new app. If it has sent under another name${possibleFormerNames.length > 0 ? ` (${possibleFormerNames.join(', ')})` : ''}, write that name here and in its binding's props: otherwise it loses its rules, and a repeated request can send a second mail`,
      );
  }
}

/** Warns of each restriction, in an app's token or in the running `PRODUCER_RULES`, that the upload drops. */
export function checkAppRules({ before, after, secretNames, listing, warnings }: Review): void {
  for (const name of new Set([...before.apps, ...after.apps].map((app) => app.name))) {
    const [oldEntry, entry] = [before, after].map(({ apps }) => apps.find((app) => app.name === name)?.rules);
    // A removed token is not usable, but its rules still apply to an app that sends over a service binding.
    const tokens =
      listing?.items.filter(
        (token) => token.kind === 'app' && token.name === name && (isUsable(token) || after.boundApps.includes(name)),
      ) ?? [];
    // A Worker of 0.4.0 omits `ownRules`. Its `rules` are the token's own only if no entry replaces them.
    const tokenRules = tokens.flatMap(
      ({ ownRules, namedIn, rules }) => ownRules ?? (namedIn.includes('PRODUCER_RULES') ? [] : rules),
    );
    const areRulesUnknown = tokenRules.length === 0 && hasOwnSecret(secretNames, 'app', name);
    // `droppedRules(a, b)` returns the restrictions of `a` that `b` lacks or loosens.
    const lostTokenRules = entry ? [...new Set(tokenRules.flatMap((rules) => droppedRules(rules, entry)))] : [];
    // Compare the old entry with the rules that apply next: the new entry, or else the token's own.
    const lostEntryRules = droppedRules(oldEntry ?? '', entry ?? tokenRules.find(Boolean) ?? '').filter(
      (rule) => !lostTokenRules.includes(rule),
    );
    if (lostTokenRules.length > 0) warnings.push(droppedFromToken(name, lostTokenRules));
    if (lostEntryRules.length > 0)
      warnings.push(
        `the app ${name} loses ${lostEntryRules.join(' ')} of the deployed PRODUCER_RULES${areRulesUnknown && !entry ? ', unless its token has the same' : ''}`,
      );
    if (areRulesUnknown && entry !== undefined && entry !== oldEntry)
      warnings.push(
        `the rules of the token of ${name} could not be read, and its entry in PRODUCER_RULES replaces them: any mails=, families=, senders= or per_day= that "${entry}" lacks is dropped. \`npx sealpost token list\` with --env names each`,
      );
  }
}

/** Warns of each operator whose role rises. Refuses if a token's role would rise only because its rule is removed. */
export function checkOperatorRoles(review: Review): void {
  const { before, after, warnings } = review;
  for (const oldEntry of before.operators) {
    const { name, role, rank, isToken } = oldEntry;
    // A person without an entry falls under that of their `@domain`. A higher rank means more rights.
    const entry = operatorEntry(after, name) ?? operatorEntry(after, name.replace(/^.*@/, '@'));
    if (entry && entry.rank > rank) {
      const why =
        entry.name === name
          ? ''
          : `: without a rule of their own, that of ${entry.name} holds. To shut them out, change the policy of Cloudflare Access`;
      warnings.push(`OPERATOR_RULES raises ${name} from ${role} to ${entry.role}${why}`);
    }
    if (!entry && isToken && role !== 'admin') checkRemovedEntry(review, oldEntry);
  }
}

const operatorEntry = ({ operators }: Parsed, name: string) => operators.find((entry) => entry.name === name);

/** Checks the removal of an entry in OPERATOR_RULES that has restricted a token. */
function checkRemovedEntry(
  { after, listing, title, refusals, warnings }: Review,
  { name, role, rank }: Parsed['operators'][number],
): void {
  const operators = listing?.items.filter(({ kind }) => kind === 'operator') ?? [];
  const tokens = operators.filter((token) => token.name === name);
  if (listing && tokens.length === 0) {
    // The entry named no token, so it may have been a typo for another one.
    for (const other of lockedOutTokens(operators, after))
      refusals.push(
        `the deployed OPERATOR_RULES names ${name}, which has no token. Without that rule, the token ${other.name} would be let in as admin. Write "${other.name}: role=${role}", or the role that it should have`,
      );
    return;
  }
  // The token's own rules apply again. Empty ones mean admin, and undefined ones could not be read.
  const tokenRules = tokens.filter(isUsable).map(ownRulesOf);
  const roles = tokenRules.flatMap((rules) =>
    rules === undefined ? [] : parseSettings({ OPERATOR_RULES: `${name}: ${rules || 'role=admin'}` }).operators,
  );
  const higherRole = roles.find((each) => each.rank > rank);
  const loses = `the operator ${name} loses role=${role} of the deployed OPERATOR_RULES`;
  const remove = `To shut it out, run \`npx sealpost token remove ${name} --env ${title}\``;
  if (higherRole)
    refusals.push(
      `${loses}, and its token would become ${higherRole.role}. ${remove} first. To raise it, write "${name}: role=${higherRole.role}"`,
    );
  else if (!listing || tokenRules.includes(undefined))
    warnings.push(
      `${loses}, and is an admin unless its token has a role or is removed. ${remove}. If the name was misspelt, correct it instead`,
    );
}

/**
 * Returns the tokens that would become admins if a mistyped entry were simply deleted.
 *
 * Suppose that the token `ada` has no role of its own, and her entry is mistyped as `aad: role=support`. She would be
 * an admin by default, so the Worker refuses all tokens without a role for as long as an entry matches no token.
 */
function lockedOutTokens(operators: Token[], after: Parsed): Token[] {
  const firstInList = operators.find(({ secret }) => secret === 'OPERATOR_TOKENS');
  return operators.filter((token) => {
    // The token that the first deployment creates is exempt. It has no name, and so is listed under its id.
    if (token === firstInList && token.name === idOf(token.hash)) return false;
    return (
      isUsable(token) && ownRulesOf(token) === '' && token.namedIn.length === 0 && !operatorEntry(after, token.name)
    );
  });
}
