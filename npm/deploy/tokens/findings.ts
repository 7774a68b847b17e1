// Checks for `deploy` how an upload changes the rights of tokens.
//
// Settings such as PRODUCER_RULES (the limits of apps) refer to tokens by name. If `shop: per_day=100` is mistyped as
// `shpo: per_day=100`, the real token becomes unrestricted. The Worker cannot distinguish that from a token that is yet
// to be added. `deploy` can, by comparing the running settings (`before`) with the new ones (`after`).
//
// It also reports restrictions that are dropped and roles that rise. A token may carry rules of its own, which an entry
// in a setting replaces. `namedIn` lists the settings with such an entry, and `isUsable` is false for a removed token.
import { droppedRules, nearestName, type Parsed, parseSettings } from '../../lib/parser.mjs';
import type { Environment } from '../environment.ts';
import {
  droppedFromToken,
  hasOwnSecret,
  idOf,
  isUsable,
  type Kind,
  type Listing,
  ownRulesOf,
  PREFIX,
  secretStem,
} from './token.ts';

export interface TokenFacts {
  /** Undefined on a first deployment. */
  runningVars: Record<string, string> | undefined;
  /** The names of the Worker's secrets after the upload. */
  secretNames: string[];
  /** The running Worker's tokens; undefined if they cannot be read. */
  listing: Listing | undefined;
}

interface Findings {
  refusals: string[];
  warnings: string[];
}

/** The settings that refer to tokens by name. `meanwhile` describes the effect of a name that has no token. */
const NAMING: { setting: string; kind: Kind; namesIn(parsed: Parsed): string[]; meanwhile: string }[] = [
  {
    setting: 'PRODUCER_RULES',
    kind: 'app',
    namesIn: ({ apps }) => apps.map(({ name }) => name),
    meanwhile: 'its rules bind nobody',
  },
  {
    setting: 'APP_WEBHOOK_URL',
    kind: 'app',
    namesIn: ({ endpoints }) => endpoints.flatMap(({ name }) => name || []),
    meanwhile: 'its endpoint gets no events about new mails',
  },
  {
    setting: 'OPERATOR_RULES',
    kind: 'operator',
    namesIn: ({ operators }) => operators.flatMap(({ name, isToken }) => (isToken ? name : [])),
    meanwhile: 'a token that was added by hand without a role may be refused',
  },
];

const HOW_TO_LOOK = "With an admin's token in SEALPOST_OPERATOR_TOKEN, deploy can ask the Worker";

export function tokenFindings({ config, title }: Pick<Environment, 'config' | 'title'>, facts: TokenFacts): Findings {
  const { runningVars, secretNames, listing } = facts;
  const before = parseSettings(runningVars ?? {});
  const after = parseSettings(config.vars);
  const { refusals, warnings } = raisedOperators(before, after, facts, title);
  warnings.push(...droppedAppRules(before, after, facts), ...newlyBound(before, after, facts));
  // All tokens are known if the Worker has listed them, or if there is no Worker yet.
  const isCertain = Boolean(listing) || !runningVars;
  // A list of hashes may also be a variable.
  const listed = [...(listing?.items ?? []), ...((after.tokens as Listing | null)?.items ?? [])];
  for (const { setting, kind, namesIn, meanwhile } of NAMING) {
    const former = namesIn(before);
    const names = namesIn(after);
    const holders = [
      ...listed.flatMap((token) => (token.kind === kind ? token.name : [])),
      // The first deployment creates a token named `app`.
      ...(kind === 'app' && !listing ? ['app'] : []),
    ];
    // Apps that send over a service binding need no token.
    if (kind === 'app') holders.push(...after.boundApps);
    // A secret such as PRODUCER_TOKEN_SHOP_1A2B3C4D reveals a token named `shop`.
    const ofSecrets = secretNames.flatMap(
      (secret) => new RegExp(`^${PREFIX[kind]}_TOKEN_(.+)_\\w{8}$`).exec(secret)?.[1]?.toLowerCase() ?? [],
    );
    // Whether two names differ only in case, or in - and _.
    const isAlike = (a: string) => (b: string) => secretStem(kind, a) === secretStem(kind, b);
    // A name that has left the setting, or a token without an entry, may be what a new name was meant to be.
    const lost = former.filter((name) => !names.includes(name));
    const unnamed = [
      ...holders.filter((name) => !names.includes(name)),
      ...ofSecrets.filter((name) => !names.some(isAlike(name))),
    ];
    for (const name of names) {
      // A secret's name is in upper case, so it counts as evidence only for the usual lower-case spelling.
      const isPlain = name === name.toLowerCase();
      const hasSecret = !listing && hasOwnSecret(secretNames, kind, name);
      const isNew = !former.includes(name);
      if (holders.includes(name) || (hasSecret && isPlain && !lost.some(isAlike(name))) || !(isNew || isCertain))
        continue;
      const meant = nearestName(name, [...lost, ...unnamed]) ?? (hasSecret ? undefined : lost[0]);
      const lacks = `${setting} names ${name}, which has no token${isCertain ? '' : ' as far as the names of the secrets tell'}`;
      const add = `\`npx sealpost token add ${name} ${kind === 'app' ? '--app' : '--role ROLE'} --env ${title}\``;
      const remedy = `Correct the name, or run ${add}${runningVars ? '' : ' after a deployment without that entry'}${isCertain ? '' : `. ${HOW_TO_LOOK}`}`;
      // A new name is refused if it looks like a typo, or the Worker has confirmed that it has no token.
      if (isNew && (meant || listing))
        refusals.push(`${lacks}${meant ? `, and ${meant} would have no entry there` : ''}. ${remedy}`);
      else warnings.push(`${lacks}. Until it has one, ${meanwhile}, and /health reports it. ${remedy}`);
    }
  }
  return { refusals, warnings };
}

/**
 * Warns of each new name in `BINDING_APPS`, the apps that send over a service binding. If it is an existing app
 * renamed, that app loses its idempotency keys and rules.
 */
function newlyBound(before: Parsed, after: Parsed, { runningVars, secretNames, listing }: TokenFacts): string[] {
  const ofTokens = listing?.items.flatMap(({ kind, name }) => (kind === 'app' ? name : [])) ?? ['app'];
  const known = [...new Set([...before.boundApps, ...ofTokens])];
  const free = known.filter((name) => !after.boundApps.includes(name));
  if (!runningVars || (listing && free.length === 0)) return [];
  return after.boundApps
    .filter((name) => !known.includes(name) && (listing || !hasOwnSecret(secretNames, 'app', name)))
    .map(
      (name) =>
        `BINDING_APPS names ${name}, which is a new app. If it has sent under another name${free.length > 0 ? ` (${free.join(', ')})` : ''}, write that name here and in its binding's props: otherwise it loses its rules, and a repeated request can send a second mail`,
    );
}

/** Warns of each restriction, in an app's token or in the running `PRODUCER_RULES`, that the upload drops. */
function droppedAppRules(before: Parsed, after: Parsed, { secretNames, listing }: TokenFacts): string[] {
  return [...new Set([...before.apps, ...after.apps].map(({ name }) => name))].flatMap((name) => {
    const [former, entry] = [before, after].map(({ apps }) => apps.find((app) => app.name === name)?.rules);
    const tokens =
      listing?.items.filter(
        (token) => token.kind === 'app' && token.name === name && (isUsable(token) || after.boundApps.includes(name)),
      ) ?? [];
    // A Worker of 0.4.0 omits `ownRules`. Its `rules` are the token's own only if no entry replaces them.
    const own = tokens.flatMap(
      ({ ownRules, namedIn, rules }) => ownRules ?? (namedIn.includes('PRODUCER_RULES') ? [] : rules),
    );
    const isUnread = own.length === 0 && hasOwnSecret(secretNames, 'app', name);
    // `droppedRules(a, b)` returns the restrictions of `a` that `b` lacks or loosens.
    const ofToken = entry ? [...new Set(own.flatMap((rules) => droppedRules(rules, entry)))] : [];
    const ofEntry = droppedRules(former ?? '', entry ?? own.find(Boolean) ?? '').filter(
      (rule) => !ofToken.includes(rule),
    );
    const unread = `the rules of the token of ${name} could not be read, and its entry in PRODUCER_RULES replaces them: any mails=, families=, senders= or per_day= that "${entry}" lacks is dropped. \`npx sealpost token list\` with --env names each`;
    return [
      ofToken.length > 0 && droppedFromToken(name, ofToken),
      ofEntry.length > 0 &&
        `the app ${name} loses ${ofEntry.join(' ')} of the deployed PRODUCER_RULES${isUnread && !entry ? ', unless its token has the same' : ''}`,
      isUnread && entry !== undefined && entry !== former && unread,
    ].flatMap((warning) => warning || []);
  });
}

/** Warns of each operator whose role rises. Refuses if a token's role would rise only because its rule is removed. */
function raisedOperators(before: Parsed, after: Parsed, { listing }: TokenFacts, title: string): Findings {
  const { refusals, warnings }: Findings = { refusals: [], warnings: [] };
  const entryOf = (name: string) => after.operators.find((other) => other.name === name);
  const operators = listing?.items.filter(({ kind }) => kind === 'operator') ?? [];
  // Tokens without a role are admins, but the Worker locks them out while a rule names a missing token. Only the
  // unnamed token of the first deployment is exempt.
  const first = operators.find(({ secret }) => secret === 'OPERATOR_TOKENS');
  const roleless = operators
    .filter((token) => token !== first || token.name !== idOf(token.hash))
    .filter(
      (token) => isUsable(token) && ownRulesOf(token) === '' && token.namedIn.length === 0 && !entryOf(token.name),
    );
  for (const { name, role, rank, isToken } of before.operators) {
    // A person without an entry falls under that of their `@domain`. A higher rank means more rights.
    const entry = entryOf(name) ?? entryOf(name.replace(/^.*@/, '@'));
    if (entry && entry.rank > rank) {
      const why =
        entry.name === name
          ? ''
          : `: without a rule of their own, that of ${entry.name} holds. To shut them out, change the policy of Cloudflare Access`;
      warnings.push(`OPERATOR_RULES raises ${name} from ${role} to ${entry.role}${why}`);
    }
    // The rest concerns a removed entry that restricted a token.
    if (entry || !isToken || role === 'admin') continue;
    const tokens = operators.filter((token) => token.name === name);
    if (listing && tokens.length === 0) {
      for (const other of roleless)
        refusals.push(
          `the deployed OPERATOR_RULES names ${name}, which has no token. Without that rule, the token ${other.name} would be let in as admin. Write "${other.name}: role=${role}", or the role that it should have`,
        );
      continue;
    }
    // The token's own rules apply again. Empty ones mean admin, and undefined ones could not be read.
    const own = tokens.filter(isUsable).map(ownRulesOf);
    const roles = own.flatMap((rules) =>
      rules === undefined ? [] : parseSettings({ OPERATOR_RULES: `${name}: ${rules || 'role=admin'}` }).operators,
    );
    const higher = roles.find((each) => each.rank > rank);
    const loses = `the operator ${name} loses role=${role} of the deployed OPERATOR_RULES`;
    const remove = `To shut it out, run \`npx sealpost token remove ${name} --env ${title}\``;
    if (higher)
      refusals.push(
        `${loses}, and its token would become ${higher.role}. ${remove} first. To raise it, write "${name}: role=${higher.role}"`,
      );
    else if (!listing || own.includes(undefined))
      warnings.push(
        `${loses}, and is an admin unless its token has a role or is removed. ${remove}. If the name was misspelt, correct it instead`,
      );
  }
  return { refusals, warnings };
}
