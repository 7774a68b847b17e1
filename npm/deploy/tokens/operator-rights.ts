// Finds the rights that operators would gain by a deployment, perhaps by accident.
//
// An entry in the setting OPERATOR_RULES overrides the role of the token with that name. If the token `ada` has no
// role, which means admin, then removing the entry `ada: role=support` makes her an admin.
//
// An entry can also name the address or `@domain` of people who sign in through Cloudflare Access. A placeholder is
// what remains of a removed token, and admits nobody.
//
// `before` and `after` are the deployed and the new settings. `listing` has the Worker's tokens, if they could be read.
import { type Parsed, parseSettings } from '../../lib/parser.mjs';
import type { Review } from './findings.ts';
import { idOf, isPlaceholder, ownRulesOf, type Token } from './token.ts';

type Entry = Parsed['operators'][number];

/**
 * Checks what becomes of each deployed entry:
 * - A new entry gives a higher role. Somebody wrote that role down, so this only warns.
 * - A token's entry is removed. This refuses if the token's own role is higher, and warns if that is unknown.
 * - An entry that matches no token is removed. It may be a typo, so this refuses if another token would become admin.
 */
export function checkOperatorRoles(review: Review): void {
  const { before, after, listing, warnings } = review;
  const operatorTokens = listing?.items.filter(({ kind }) => kind === 'operator') ?? [];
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
    const liftsTokenRestriction = !entry && isToken && role !== 'admin';
    if (!liftsTokenRestriction) continue;
    const tokens = operatorTokens.filter((token) => token.name === name);
    if (listing && tokens.length === 0) checkMistypedEntry(review, oldEntry, operatorTokens);
    else checkRoleWithoutEntry(review, oldEntry, tokens);
  }
}

const operatorEntry = ({ operators }: Parsed, name: string) => operators.find((entry) => entry.name === name);

/** Without the entry, each of its `tokens` gets the role in its own secret, or admin if that has none. */
function checkRoleWithoutEntry(
  { listing, title, refusals, warnings }: Review,
  { name, role, rank }: Entry,
  tokens: Token[],
): void {
  let isAnyRoleUnknown = !listing;
  const ownRoles = [];
  for (const token of tokens) {
    if (isPlaceholder(token)) continue;
    // This is '' if the secret has no role, and undefined if the Worker is too old (0.4.0) to report it.
    const rules = ownRulesOf(token);
    if (rules === undefined) isAnyRoleUnknown = true;
    else ownRoles.push(...parseSettings({ OPERATOR_RULES: `${name}: ${rules || 'role=admin'}` }).operators);
  }
  const higherRole = ownRoles.find((each) => each.rank > rank);
  const loses = `the operator ${name} loses role=${role} of the deployed OPERATOR_RULES`;
  const remove = `To shut it out, run \`npx sealpost token remove ${name} --env ${title}\``;
  if (higherRole)
    refusals.push(
      `${loses}, and its token would become ${higherRole.role}. ${remove} first. To raise it, write "${name}: role=${higherRole.role}"`,
    );
  else if (isAnyRoleUnknown)
    warnings.push(
      `${loses}, and is an admin unless its token has a role or is removed. ${remove}. If the name was misspelt, correct it instead`,
    );
}

/**
 * Refuses the removal of an entry that matches no token, if that would let another token in as admin.
 *
 * Suppose that the token `ada` has no role of its own, and her entry is mistyped as `aad: role=support`. She would be
 * an admin by default, so the Worker refuses all tokens without a role for as long as an entry matches no token.
 * Deleting the entry, instead of correcting it, would end that protection.
 */
function checkMistypedEntry({ after, refusals }: Review, { name, role }: Entry, operatorTokens: Token[]): void {
  const firstInList = operatorTokens.find(({ secret }) => secret === 'OPERATOR_TOKENS');
  for (const token of operatorTokens) {
    // The token that the first deployment creates is exempt. It has no name, and so is listed under its id.
    const isInitialToken = token === firstInList && token.name === idOf(token.hash);
    if (isInitialToken || isPlaceholder(token)) continue;
    const isNamedInDeployedSettings = token.namedIn.length > 0;
    const hasNoRoleYet = ownRulesOf(token) === '' && !isNamedInDeployedSettings;
    if (hasNoRoleYet && !operatorEntry(after, token.name))
      refusals.push(
        `the deployed OPERATOR_RULES names ${name}, which has no token. Without that rule, the token ${token.name} would be let in as admin. Write "${token.name}: role=${role}", or the role that it should have`,
      );
  }
}
