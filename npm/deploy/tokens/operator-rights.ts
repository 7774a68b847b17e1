// Finds the rights that operators would gain by a deployment, perhaps by accident.
//
// An entry in the setting OPERATOR_RULES overrides the role of the token with that name. If the token `ada` has no
// role, which means admin, then removing the entry `ada: role=support` makes her an admin.
//
// `before` and `after` are the deployed and the new settings. `listing` has the Worker's tokens, if they could be read.
import { type Parsed, parseSettings } from '../../lib/parser.mjs';
import type { Review } from './findings.ts';
import { idOf, isPlaceholder, ownRulesOf, type Token } from './token.ts';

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
  // The token's own rules apply again, and without any it is an admin.
  const tokenRules = tokens.filter((token) => !isPlaceholder(token)).map(ownRulesOf);
  const knownRules = tokenRules.filter((rules) => rules !== undefined);
  const roles = knownRules.flatMap(
    (rules) => parseSettings({ OPERATOR_RULES: `${name}: ${rules || 'role=admin'}` }).operators,
  );
  const higherRole = roles.find((each) => each.rank > rank);
  const loses = `the operator ${name} loses role=${role} of the deployed OPERATOR_RULES`;
  const remove = `To shut it out, run \`npx sealpost token remove ${name} --env ${title}\``;
  if (higherRole)
    refusals.push(
      `${loses}, and its token would become ${higherRole.role}. ${remove} first. To raise it, write "${name}: role=${higherRole.role}"`,
    );
  else if (!listing || knownRules.length < tokenRules.length)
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
      !isPlaceholder(token) &&
      ownRulesOf(token) === '' &&
      token.namedIn.length === 0 &&
      !operatorEntry(after, token.name)
    );
  });
}
