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
const SETTINGS_WITH_NAMES: { setting: string; kind: Kind; namesIn(parsed: Parsed): string[]; meanwhile: string }[] = [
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
  warnings.push(...droppedAppRules(before, after, facts), ...newBoundAppWarnings(before, after, facts));
  // All tokens are known if the Worker has listed them, or if there is no Worker yet.
  const knowsAllTokens = Boolean(listing) || !runningVars;
  // Tokens are usually in secrets, but a variable in wrangler.toml may also list their hashes (`after.tokens`).
  const knownTokens = [...(listing?.items ?? []), ...((after.tokens as Listing | null)?.items ?? [])];
  for (const { setting, kind, namesIn, meanwhile } of SETTINGS_WITH_NAMES) {
    const oldNames = namesIn(before);
    const names = namesIn(after);
    const tokenNames = [
      ...knownTokens.flatMap((token) => (token.kind === kind ? token.name : [])),
      // The first deployment creates a token named `app`.
      ...(kind === 'app' && !listing ? ['app'] : []),
    ];
    // Apps that send over a service binding need no token.
    if (kind === 'app') tokenNames.push(...after.boundApps);
    // A secret such as PRODUCER_TOKEN_SHOP_1A2B3C4D reveals a token named `shop`.
    const namesInSecrets = secretNames.flatMap(
      (secret) => new RegExp(`^${PREFIX[kind]}_TOKEN_(.+)_\\w{8}$`).exec(secret)?.[1]?.toLowerCase() ?? [],
    );
    // Whether two names differ only in case, or in - and _.
    const isAlike = (a: string) => (b: string) => secretStem(kind, a) === secretStem(kind, b);
    // A name that has left the setting, or a token without an entry, may be what a new name was meant to be.
    const removedNames = oldNames.filter((name) => !names.includes(name));
    const tokensWithoutEntry = [
      ...tokenNames.filter((name) => !names.includes(name)),
      ...namesInSecrets.filter((name) => !names.some(isAlike(name))),
    ];
    for (const name of names) {
      // A secret's name is in upper case, so it counts as evidence only for the usual lower-case spelling.
      const isLowerCase = name === name.toLowerCase();
      const hasSecret = !listing && hasOwnSecret(secretNames, kind, name);
      const isNew = !oldNames.includes(name);
      const hasToken = tokenNames.includes(name) || (hasSecret && isLowerCase && !removedNames.some(isAlike(name)));
      const isWorthReporting = isNew || knowsAllTokens;
      if (hasToken || !isWorthReporting) continue;
      const intendedName =
        nearestName(name, [...removedNames, ...tokensWithoutEntry]) ?? (hasSecret ? undefined : removedNames[0]);
      const problem = `${setting} names ${name}, which has no token${knowsAllTokens ? '' : ' as far as the names of the secrets tell'}`;
      const add = `\`npx sealpost token add ${name} ${kind === 'app' ? '--app' : '--role ROLE'} --env ${title}\``;
      const remedy = `Correct the name, or run ${add}${runningVars ? '' : ' after a deployment without that entry'}${knowsAllTokens ? '' : `. ${HOW_TO_LOOK}`}`;
      // A new name is refused if it looks like a typo, or the Worker has confirmed that it has no token.
      if (isNew && (intendedName || listing))
        refusals.push(`${problem}${intendedName ? `, and ${intendedName} would have no entry there` : ''}. ${remedy}`);
      else warnings.push(`${problem}. Until it has one, ${meanwhile}, and /health reports it. ${remedy}`);
    }
  }
  return { refusals, warnings };
}

/**
 * Warns of each new name in `BINDING_APPS`, the apps that send over a service binding. If it is an existing app
 * renamed, that app loses its idempotency keys and rules.
 */
function newBoundAppWarnings(
  before: Parsed,
  after: Parsed,
  { runningVars, secretNames, listing }: TokenFacts,
): string[] {
  const appsWithToken = listing?.items.flatMap(({ kind, name }) => (kind === 'app' ? name : [])) ?? ['app'];
  const existingApps = [...new Set([...before.boundApps, ...appsWithToken])];
  const unboundApps = existingApps.filter((name) => !after.boundApps.includes(name));
  if (!runningVars || (listing && unboundApps.length === 0)) return [];
  return after.boundApps
    .filter((name) => !existingApps.includes(name) && (listing || !hasOwnSecret(secretNames, 'app', name)))
    .map(
      (name) =>
        `BINDING_APPS names ${name}, which is a new app. If it has sent under another name${unboundApps.length > 0 ? ` (${unboundApps.join(', ')})` : ''}, write that name here and in its binding's props: otherwise it loses its rules, and a repeated request can send a second mail`,
    );
}

/** Warns of each restriction, in an app's token or in the running `PRODUCER_RULES`, that the upload drops. */
function droppedAppRules(before: Parsed, after: Parsed, { secretNames, listing }: TokenFacts): string[] {
  return [...new Set([...before.apps, ...after.apps].map(({ name }) => name))].flatMap((name) => {
    const [oldEntry, entry] = [before, after].map(({ apps }) => apps.find((app) => app.name === name)?.rules);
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
    const unknownRulesWarning = `the rules of the token of ${name} could not be read, and its entry in PRODUCER_RULES replaces them: any mails=, families=, senders= or per_day= that "${entry}" lacks is dropped. \`npx sealpost token list\` with --env names each`;
    return [
      lostTokenRules.length > 0 && droppedFromToken(name, lostTokenRules),
      lostEntryRules.length > 0 &&
        `the app ${name} loses ${lostEntryRules.join(' ')} of the deployed PRODUCER_RULES${areRulesUnknown && !entry ? ', unless its token has the same' : ''}`,
      areRulesUnknown && entry !== undefined && entry !== oldEntry && unknownRulesWarning,
    ].flatMap((warning) => warning || []);
  });
}

/** Warns of each operator whose role rises. Refuses if a token's role would rise only because its rule is removed. */
function raisedOperators(before: Parsed, after: Parsed, { listing }: TokenFacts, title: string): Findings {
  const { refusals, warnings }: Findings = { refusals: [], warnings: [] };
  const entryOf = (name: string) => after.operators.find((other) => other.name === name);
  const operators = listing?.items.filter(({ kind }) => kind === 'operator') ?? [];
  // Tokens without a role are admins, but the Worker locks them out while a rule names a missing token, so removing
  // that rule would let them in. The first token in OPERATOR_TOKENS, which the first deployment creates, is never
  // locked out if it is unnamed, that is, listed under its id.
  const first = operators.find(({ secret }) => secret === 'OPERATOR_TOKENS');
  const tokensWithoutRole = operators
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
      for (const other of tokensWithoutRole)
        refusals.push(
          `the deployed OPERATOR_RULES names ${name}, which has no token. Without that rule, the token ${other.name} would be let in as admin. Write "${other.name}: role=${role}", or the role that it should have`,
        );
      continue;
    }
    // The token's own rules apply again. Empty ones mean admin, and undefined ones could not be read.
    const tokenRules = tokens.filter(isUsable).map(ownRulesOf);
    const roles = tokenRules.flatMap((rules) =>
      rules === undefined ? [] : parseSettings({ OPERATOR_RULES: `${name}: ${rules || 'role=admin'}` }).operators,
    );
    const higher = roles.find((each) => each.rank > rank);
    const loses = `the operator ${name} loses role=${role} of the deployed OPERATOR_RULES`;
    const remove = `To shut it out, run \`npx sealpost token remove ${name} --env ${title}\``;
    if (higher)
      refusals.push(
        `${loses}, and its token would become ${higher.role}. ${remove} first. To raise it, write "${name}: role=${higher.role}"`,
      );
    else if (!listing || tokenRules.includes(undefined))
      warnings.push(
        `${loses}, and is an admin unless its token has a role or is removed. ${remove}. If the name was misspelt, correct it instead`,
      );
  }
  return { refusals, warnings };
}
