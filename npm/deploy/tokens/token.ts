// A token as the Worker knows it: a hash with a name and rules.
import { createHash, randomBytes } from 'node:crypto';
import { parseSettings } from '../../lib/parser.mjs';

export type Kind = 'app' | 'operator';

/** An item of `GET /v1/tokens`. */
export interface Token {
  kind: Kind;
  name: string;
  hash: string;
  /** Those in force. */
  rules: string;
  /** Those in its own secret. A Worker of 0.4.0 gives neither this nor `dropped`. */
  ownRules?: string;
  /** The restrictions among those that are not in force. */
  dropped?: string[];
  /** Its own secret, or the list that it is in. */
  secret: string;
  /** The settings that have its name. */
  namedIn: string[];
}

export interface Listing {
  items: Token[];
  /** The apps of `BINDING_APPS`. A Worker of 0.4.0 has none. */
  bound?: { name: string; rules: string }[];
  /** The secrets that the Worker cannot read. */
  broken: string[];
}

/** Where tokens are: at a deployment, or in the local stack's folder. */
export interface TokenStore {
  title: string;
  /** The Worker's address, if it is known. */
  url: string | undefined;
  /** Whether a Worker that takes no connection is only starting again. */
  willListen?(): Promise<boolean>;
  /** The tokens that may be an admin's. */
  admins: string[];
  /** The variables of wrangler.toml. */
  vars: Record<string, unknown>;
  /** A whole command for this place. */
  command(words: string): string;
  /** The names of its secrets. Fails where they cannot be changed. */
  secretNames(): Promise<string[]>;
  /** Its tokens, or why they are not known. */
  list(): Promise<Listing | string>;
  put(secret: string, value: string): Promise<void>;
  /** Takes a token out of its secret, and keeps the `others` that are in it. */
  remove(secret: string, others: Token[]): Promise<void>;
  /** Drops this machine's copy of a token that was removed. */
  forget?(hash: string): void;
}

/** Marks a hash for which no token exists. */
const PLACEHOLDER_MARK = '0'.repeat(32);

/** How the Worker's settings and the tokens of each kind begin. */
export const PREFIX = { app: 'PRODUCER', operator: 'OPERATOR' } as const;

export const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex');

export const idOf = (hash: string): string => hash.slice(0, 8);

export const isList = (secret: string): boolean => /^(PRODUCER|OPERATOR)_TOKENS$/.test(secret);

/** Whether its app also sends through a service binding. */
export const isBound = ({ namedIn }: Token): boolean => namedIn.includes('BINDING_APPS');

/** Whether somebody has it. */
export const isUsable = ({ hash }: Token): boolean => !hash.includes(PLACEHOLDER_MARK);

/** What keeps the name, the id and the rules of a removed token, and admits nobody. Its end is random, because a hash signs sessions. */
export const placeholderOf = (token: Token): Token => ({
  ...token,
  hash: (idOf(token.hash) + PLACEHOLDER_MARK + randomBytes(32).toString('hex')).slice(0, token.hash.length),
});

/** The rules in a token's own secret, as far as the Worker tells. */
export const ownRulesOf = ({ kind, ownRules, secret, namedIn, rules }: Token): string | undefined =>
  ownRules ?? (isList(secret) ? '' : namedIn.includes(`${PREFIX[kind]}_RULES`) ? undefined : rules);

/** The name of a token's own secret, without the id at its end. */
export const secretStem = (kind: Kind, name: string): string =>
  `${PREFIX[kind]}_TOKEN_${name.toUpperCase().replaceAll('-', '_')}_`;

/** Whether one of these secrets is that of a token with this name, or with one that differs only in case, - and _. */
export const hasOwnSecret = (secrets: string[], kind: Kind, name: string): boolean =>
  secrets.some((secret) => secret.slice(0, -8) === secretStem(kind, name));

/** What a Worker with these tokens and the rules of `vars` would list. */
export function listingFrom(
  { BINDING_APPS, PRODUCER_RULES, OPERATOR_RULES }: Record<string, unknown>,
  secrets: Record<string, unknown>,
): Listing | string {
  const { tokens, faults } = parseSettings({ BINDING_APPS, PRODUCER_RULES, OPERATOR_RULES, ...secrets });
  return faults[0] ? `wrangler.toml: ${faults[0].message}.` : (tokens as Listing);
}

/** Says which restrictions of a token's own secret do not hold. */
export const droppedFromToken = (name: string, dropped: string[]): string =>
  `the app ${name} loses ${dropped.join(' ')} of its token: an entry in PRODUCER_RULES replaces all of a token's rules. If you did not mean to raise or drop that limit, write it into that entry`;

/** Rules in one spelling, so that they can be compared. */
export function normalizeRules(rules: string): string {
  const sorted = (rule: string): string => rule.replace(/(?<==).*/, (list) => list.split(',').sort().join(','));
  const words = rules.replace(/\s*,\s*/g, ',').match(/\S+/g) ?? [];
  return words.map(sorted).sort().join(' ');
}
