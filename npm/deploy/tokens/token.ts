// Types and helpers for the tokens of apps and operators, shared by `sealpost token` and `deploy`.
//
// The Worker's secrets never hold a token itself, only its hash. The token `shop` is stored in one of two ways:
//
// - In a secret of its own, with its rules. In the name PRODUCER_TOKEN_SHOP_1A2B3C4D, "producer" means app, and the
//   end is the token's id: the first 8 digits of its hash.
// - As an item without rules in a list, the secret PRODUCER_TOKENS (for operators, OPERATOR_TOKENS).
//
// Rules restrict what a token may do. Those in wrangler.toml replace those in the secret completely. If the secret has
// `per_day=100` (`ownRules`) and PRODUCER_RULES has `shop: mails=own`, then only `mails=own` applies (`rules`), and the
// daily limit is `dropped`.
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
  /** The rules in its own secret. */
  ownRules: string;
  /** The restrictions in `ownRules` that are not in force. */
  dropped: string[];
  /** The name of the secret that holds it. */
  secret: string;
  /** The settings that refer to this token by name, such as `PRODUCER_RULES`. */
  namedIn: string[];
}

export interface Listing {
  items: Token[];
  /** The apps that send over a service binding (`BINDING_APPS`). */
  bound: { name: string; rules: string }[];
  /** The secrets that the Worker cannot read. */
  broken: string[];
}

export type ErrorMessage = string;

/** Marks the hash of a placeholder: an entry that stands in for a removed token, and lets nobody in. */
const PLACEHOLDER_MARK = '0'.repeat(32);

/** The prefix of the settings and tokens of each kind. */
export const PREFIX = { app: 'PRODUCER', operator: 'OPERATOR' } as const;

export const sha256 = (text: string): string => digest('sha256', text);

export const idOf = (hash: string): string => hash.slice(0, 8);

export const isList = (secretName: string): boolean => /^(PRODUCER|OPERATOR)_TOKENS$/.test(secretName);

export const hasServiceBinding = ({ namedIn }: Token): boolean => namedIn.includes('BINDING_APPS');

export const isPlaceholder = ({ hash }: Token): boolean => hash.includes(PLACEHOLDER_MARK);

/**
 * A placeholder keeps the name, id and rules of a removed token, under a hash that no token has. It is needed while a
 * setting still has that name, or the rules still apply to the app's mails.
 *
 * The hash ends randomly: the dashboard signs sessions with tokens' hashes, so they must not be guessable.
 */
export const placeholderOf = (token: Token): Token => ({
  ...token,
  hash: (idOf(token.hash) + PLACEHOLDER_MARK + randomBytes(32).toString('hex')).slice(0, token.hash.length),
});

/** Spells a token's name as it appears within its secret's name: `my-shop` becomes `MY_SHOP`. */
export const toSecretName = (name: string): string => name.toUpperCase().replaceAll('-', '_');

/** The name of a token's own secret, without the id at its end. */
export const secretStem = (kind: Kind, name: string): string => `${PREFIX[kind]}_TOKEN_${toSecretName(name)}_`;

/**
 * Whether a token of this name has a secret, ignoring case, - versus _, and the 8-digit id that ends a secret's name.
 */
export const hasOwnSecret = (secretNames: string[], kind: Kind, name: string): boolean =>
  secretNames.some((secretName) => secretName.slice(0, -8) === secretStem(kind, name));

/** Computes what `GET /v1/tokens` would return for a Worker with these variables and secrets. */
export function listingFrom(
  { BINDING_APPS, PRODUCER_RULES, OPERATOR_RULES }: Record<string, unknown>,
  secrets: Record<string, unknown>,
): Listing | ErrorMessage {
  const { tokens, faults } = parseSettings({ BINDING_APPS, PRODUCER_RULES, OPERATOR_RULES, ...secrets });
  return faults[0] ? `wrangler.toml: ${faults[0].message}.` : (tokens as Listing);
}

/** Whether an app's rules say if it has its own mails and keys, or shares those of the other apps. */
export const saysWhoseMails = (rules = ''): boolean => /(^|\s)mails=/.test(rules);

/** Sorts rules and their lists for comparison: `per_day=5 families=b, a` becomes `families=a,b per_day=5`. */
export function normalizeRules(rules: string): string {
  const sorted = (rule: string): string => rule.replace(/(?<==).*/, (list) => list.split(',').sort().join(','));
  const words = rules.replace(/\s*,\s*/g, ',').match(/\S+/g) ?? [];
  return words.map(sorted).sort().join(' ');
}
