// Checks for `deploy` how an upload changes the rights of tokens.
//
// Settings such as PRODUCER_RULES (the limits of apps) refer to tokens by name. If `shop: per_day=100` is mistyped as
// `shpo: per_day=100`, the real token becomes unrestricted. The Worker cannot distinguish that from a token that is yet
// to be added. `deploy` can, by comparing the running settings (`before`) with the new ones (`after`).
import { nearestName, type Parsed, parseSettings } from '../../lib/parser.mjs';
import type { Environment } from '../environment.ts';
import { hasOwnSecret, type Kind, type Listing, PREFIX, secretStem } from './token.ts';
import { checkAppRules, checkNewBoundApps, checkOperatorRoles } from './widened-rights.ts';

interface TokenFacts {
  /** Undefined on a first deployment. */
  runningVars: Record<string, string> | undefined;
  /** The names of the Worker's secrets after the upload. */
  secretNames: string[];
  /** The running Worker's tokens; undefined if they cannot be read. */
  listing: Listing | undefined;
}

/** The input of every check, and the two lists to which it adds its findings. */
export interface Review extends TokenFacts {
  /** The environment's name for `--env`. */
  title: string;
  before: Parsed;
  after: Parsed;
  refusals: string[];
  warnings: string[];
}

/** A setting that refers to tokens by name. */
interface SettingWithNames {
  setting: string;
  kind: Kind;
  namesIn(parsed: Parsed): string[];
  /** The effect of a name that has no token. */
  effectWithoutToken: string;
}

const SETTINGS_WITH_NAMES: SettingWithNames[] = [
  {
    setting: 'PRODUCER_RULES',
    kind: 'app',
    namesIn: ({ apps }) => apps.map(({ name }) => name),
    effectWithoutToken: 'its rules bind nobody',
  },
  {
    setting: 'APP_WEBHOOK_URL',
    kind: 'app',
    namesIn: ({ endpoints }) => endpoints.flatMap(({ name }) => name || []),
    effectWithoutToken: 'its endpoint gets no events about new mails',
  },
  {
    setting: 'OPERATOR_RULES',
    kind: 'operator',
    namesIn: ({ operators }) => operators.flatMap(({ name, isToken }) => (isToken ? name : [])),
    effectWithoutToken: 'a token that was added by hand without a role may be refused',
  },
];

const HOW_TO_LOOK = "With an admin's token in SEALPOST_OPERATOR_TOKEN, deploy can ask the Worker";

export function tokenFindings({ config, title }: Environment, facts: TokenFacts) {
  const before = parseSettings(facts.runningVars ?? {});
  const review: Review = { ...facts, title, before, after: parseSettings(config.vars), refusals: [], warnings: [] };
  checkOperatorRoles(review);
  checkAppRules(review);
  checkNewBoundApps(review);
  for (const setting of SETTINGS_WITH_NAMES) checkNamesHaveTokens(review, setting);
  return { refusals: review.refusals, warnings: review.warnings };
}

/** Returns the names that are known to have a token of this kind, or to need none. */
function knownNames({ listing, after }: Review, kind: Kind): string[] {
  // Tokens are usually in secrets, but a variable in wrangler.toml may also list their hashes (`after.tokens`).
  const tokens = [...(listing?.items ?? []), ...((after.tokens as Listing | null)?.items ?? [])];
  const names = tokens.flatMap((token) => (token.kind === kind ? token.name : []));
  if (kind === 'operator') return names;
  // The first deployment creates a token named `app`.
  if (!listing) names.push('app');
  // Apps that send over a service binding need no token.
  return [...names, ...after.boundApps];
}

/** A secret such as PRODUCER_TOKEN_SHOP_1A2B3C4D reveals a token named `shop`. */
function namesInSecrets(secretNames: string[], kind: Kind): string[] {
  const pattern = new RegExp(`^${PREFIX[kind]}_TOKEN_(.+)_\\w{8}$`);
  return secretNames.flatMap((secret) => pattern.exec(secret)?.[1]?.toLowerCase() ?? []);
}

/** Warns of each name in the setting that has no token. Refuses the deployment if a new name is probably a mistake. */
function checkNamesHaveTokens(review: Review, { setting, kind, namesIn, effectWithoutToken }: SettingWithNames): void {
  const { before, after, runningVars, secretNames, listing, title, refusals, warnings } = review;
  // All tokens are known if the Worker has listed them, or if there is no Worker yet.
  const knowsAllTokens = Boolean(listing) || !runningVars;
  const oldNames = namesIn(before);
  const names = namesIn(after);
  const tokenNames = knownNames(review, kind);
  // This ignores case, and the difference between - and _.
  const includesSimilar = (list: string[], name: string) =>
    list.some((other) => secretStem(kind, other) === secretStem(kind, name));
  const removedNames = oldNames.filter((name) => !names.includes(name));
  // A mistyped name was probably meant to be one that has left the setting, or that of a token without an entry.
  const typoCandidates = [
    ...removedNames,
    ...tokenNames.filter((name) => !names.includes(name)),
    ...namesInSecrets(secretNames, kind).filter((name) => !includesSimilar(names, name)),
  ];
  for (const name of names) {
    if (tokenNames.includes(name)) continue;
    // If the Worker could not list its tokens, go by the names of its secrets. PRODUCER_TOKEN_MY_SHOP_… fits `my-shop`,
    // `my_shop` and `My-Shop` alike. So accept only a lower-case name, unless it replaces another of these spellings.
    const hasSecret = !listing && hasOwnSecret(secretNames, kind, name);
    if (hasSecret && name === name.toLowerCase() && !includesSimilar(removedNames, name)) continue;
    const isNew = !oldNames.includes(name);
    // A name that is already deployed is reported only if its token is certainly missing.
    if (!isNew && !knowsAllTokens) continue;
    const intendedName = nearestName(name, typoCandidates) ?? (hasSecret ? undefined : removedNames[0]);
    const problem = `${setting} names ${name}, which has no token${knowsAllTokens ? '' : ' as far as the names of the secrets tell'}`;
    const add = `\`npx sealpost token add ${name} ${kind === 'app' ? '--app' : '--role ROLE'} --env ${title}\``;
    const remedy = `Correct the name, or run ${add}${runningVars ? '' : ' after a deployment without that entry'}${knowsAllTokens ? '' : `. ${HOW_TO_LOOK}`}`;
    // A new name is refused if it looks like a typo, or the Worker has confirmed that it has no token.
    if (isNew && (intendedName || listing))
      refusals.push(`${problem}${intendedName ? `, and ${intendedName} would have no entry there` : ''}. ${remedy}`);
    else warnings.push(`${problem}. Until it has one, ${effectWithoutToken}, and /health reports it. ${remedy}`);
  }
}
