// Types and helpers for the tokens of apps and operators, shared by `sealpost token` and `deploy`.
//
// The Worker's secrets hold only a token's hash, with its name and rules. The token `shop` has a secret of its own,
// such as PRODUCER_TOKEN_SHOP_1A2B3C4D, or is an item in the list PRODUCER_TOKENS (for operators, OPERATOR_TOKENS).
//
// Rules in wrangler.toml replace those in the secret completely. If the secret has `per_day=100` (`ownRules`) and
// PRODUCER_RULES has `shop: mails=own`, then only `mails=own` applies (`rules`), and the daily limit is `dropped`.
import { hash as digest, randomBytes } from 'node:crypto';
import { parseSettings } from '../../lib/parser.mjs';

export type Kind = 'app' | 'operator';

/** An item of `GET /v1/tokens`. */
export interface Token {
  kind: Kind;
  name: string;
  hash: string;
  /** The rules in force. An entry in `PRODUCER_RULES` or `OPERATOR_RULES` replaces the token's own. */
  rules: string;
  /** The rules in its own secret. A Worker of 0.4.0 sends neither this nor `dropped`. */
  ownRules?: string;
  /** The restrictions in `ownRules` that are not in force. */
  dropped?: string[];
  /** The name of the secret that holds it. */
  secret: string;
  /** The settings that refer to this token by name, such as `PRODUCER_RULES`. */
  namedIn: string[];
}

export interface Listing {
  items: Token[];
  /** The apps that send over a service binding (`BINDING_APPS`). A Worker of 0.4.0 has none. */
  bound?: { name: string; rules: string }[];
  /** The secrets that the Worker cannot read. */
  broken: string[];
}

export type ErrorMessage = string;

/** Marks a hash for which no token exists. */
const PLACEHOLDER_MARK = '0'.repeat(32);

/** The prefix of the settings and tokens of each kind. */
export const PREFIX = { app: 'PRODUCER', operator: 'OPERATOR' } as const;

export const sha256 = (text: string): string => digest('sha256', text);

export const idOf = (hash: string): string => hash.slice(0, 8);

export const isList = (secretName: string): boolean => /^(PRODUCER|OPERATOR)_TOKENS$/.test(secretName);

export const hasServiceBinding = ({ namedIn }: Token): boolean => namedIn.includes('BINDING_APPS');

export const isPlaceholder = ({ hash }: Token): boolean => hash.includes(PLACEHOLDER_MARK);

/**
 * A placeholder keeps the name, id and rules of a removed token, under a hash that no token has. The end of that hash
 * is random: the dashboard signs sessions with tokens' hashes, so they must not be guessable.
 */
export const placeholderOf = (token: Token): Token => ({
  ...token,
  hash: (idOf(token.hash) + PLACEHOLDER_MARK + randomBytes(32).toString('hex')).slice(0, token.hash.length),
});

/** Returns the rules in a token's own secret, or undefined if they cannot be known. */
export function ownRulesOf({ kind, ownRules, secret, namedIn, rules }: Token): string | undefined {
  if (typeof ownRules === 'string') return ownRules;
  // A Worker of 0.4.0 omits `ownRules`, so they are inferred. A list has no room for rules.
  if (isList(secret)) return '';
  const areReplaced = namedIn.includes(`${PREFIX[kind]}_RULES`);
  return areReplaced ? undefined : rules;
}

/** Spells a token's name as the name of its secret does. */
export const toSecretName = (name: string): string => name.toUpperCase().replaceAll('-', '_');

/** The name of a token's own secret, without the id at its end. */
export const secretStem = (kind: Kind, name: string): string => `${PREFIX[kind]}_TOKEN_${toSecretName(name)}_`;

/**
 * Whether a token of this name has a secret, ignoring case, - versus _, and the 8-digit id that ends a secret's name.
 */
export const hasOwnSecret = (secrets: string[], kind: Kind, name: string): boolean =>
  secrets.some((secret) => secret.slice(0, -8) === secretStem(kind, name));

/** Computes the list that a Worker with these variables and secrets would return. */
export function listingFrom(
  { BINDING_APPS, PRODUCER_RULES, OPERATOR_RULES }: Record<string, unknown>,
  secrets: Record<string, unknown>,
): Listing | ErrorMessage {
  const { tokens, faults } = parseSettings({ BINDING_APPS, PRODUCER_RULES, OPERATOR_RULES, ...secrets });
  return faults[0] ? `wrangler.toml: ${faults[0].message}.` : (tokens as Listing);
}

/** The warning that some restrictions in a token's own secret are not in force. */
export const droppedRulesWarning = (name: string, dropped: string[]): string =>
  `the app ${name} loses ${dropped.join(' ')} of its token: an entry in PRODUCER_RULES replaces all of a token's rules. If you did not mean to raise or drop that limit, write it into that entry`;

/** Sorts rules and their lists for comparison: `per_day=5 families=b, a` becomes `families=a,b per_day=5`. */
export function normalizeRules(rules: string): string {
  const sorted = (rule: string): string => rule.replace(/(?<==).*/, (list) => list.split(',').sort().join(','));
  const words = rules.replace(/\s*,\s*/g, ',').match(/\S+/g) ?? [];
  return words.map(sorted).sort().join(' ');
}
