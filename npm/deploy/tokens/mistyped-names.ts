// Finds the names in the settings that have no token, before `deploy` uploads them.
//
// Settings such as PRODUCER_RULES (the limits of apps) refer to tokens by name. If `shop: per_day=100` is mistyped as
// `shpo: per_day=100`, the real token becomes unrestricted. The Worker cannot distinguish that from a token that is yet
// to be added. `deploy` can, by comparing the running settings (`before`) with the new ones (`after`).
//
// What `deploy` knows about the existing tokens depends on the situation:
//
// - Before the first deployment, there is no Worker that could have any.
// - With an admin's token, it gets the Worker's full list of tokens (`listing`).
// - Otherwise it sees only the names of the Worker's secrets. PRODUCER_TOKEN_SHOP_1A2B3C4D reveals a token `shop`, but
//   the tokens inside a shared secret such as PRODUCER_TOKENS stay unseen.

import { nearestName, type Parsed } from '../../lib/parser.mjs';
import type { Review } from './findings.ts';
import { hasOwnSecret, type Kind, type Listing, PREFIX, toSecretName } from './token.ts';

/** A setting that refers to tokens by name. */
interface SettingWithNames {
  variable: string;
  kind: Kind;
  namesIn(parsed: Parsed): string[];
  /** The effect of a name that has no token. */
  effectWithoutToken: string;
}

const SETTINGS_WITH_NAMES: SettingWithNames[] = [
  {
    variable: 'PRODUCER_RULES',
    kind: 'app',
    namesIn: ({ apps }) => apps.map(({ name }) => name),
    effectWithoutToken: 'its rules bind nobody',
  },
  {
    variable: 'APP_WEBHOOK_URL',
    kind: 'app',
    namesIn: ({ endpoints }) => endpoints.flatMap(({ name }) => name || []),
    effectWithoutToken: 'its endpoint gets no events about new mails',
  },
  {
    variable: 'OPERATOR_RULES',
    kind: 'operator',
    namesIn: ({ operators }) => operators.flatMap(({ name, isToken }) => (isToken ? name : [])),
    effectWithoutToken: 'a token that was added by hand without a role may be refused',
  },
];

const HOW_TO_LOOK = "With an admin's token in SEALPOST_OPERATOR_TOKEN, deploy can ask the Worker";

/** Warns of each name that has no token. Refuses the deployment if a new name is probably a mistake. */
export function checkNamesHaveTokens(review: Review): void {
  for (const setting of SETTINGS_WITH_NAMES)
    for (const name of setting.namesIn(review.after))
      if (!hasToken(review, setting, name)) reportName(review, setting, name);
}

function hasToken(review: Review, setting: SettingWithNames, name: string): boolean {
  if (knownNames(review, setting.kind).includes(name)) return true;
  if (!secretSuggestsToken(review, setting.kind, name)) return false;
  // The secret PRODUCER_TOKEN_MY_SHOP_… fits `my-shop`, `my_shop` and `My-Shop` alike, but the token has only one of
  // these names. So capitals are suspect, and so is a change of the setting from `my-shop` to `my_shop`.
  const isRespelt = includesAnySpelling(removedNames(review, setting), name);
  return name === name.toLowerCase() && !isRespelt;
}

/**
 * Reports a name for which no token was found. The first case that applies decides:
 *
 * - The name is already deployed, and may have an unseen token: nothing is reported.
 * - It is new, and another name was probably intended: the deployment is refused.
 * - It is new, and the listing proves that it has no token: the deployment is refused.
 * - Any other name causes a warning.
 */
function reportName(review: Review, setting: SettingWithNames, name: string): void {
  const { before, isFirstDeployment, listing, title, refusals, warnings } = review;
  const { kind, effectWithoutToken } = setting;
  const isNew = !setting.namesIn(before).includes(name);
  const mayHaveUnseenToken = !isFirstDeployment && !listing;
  if (!isNew && mayHaveUnseenToken) return;

  const add = `\`npx sealpost token add ${name} ${kind === 'app' ? '--app' : '--role ROLE'} --env ${title}\``;
  let problem = `${setting.variable} names ${name}, which has no token`;
  let remedy = `Correct the name, or run ${add}`;
  if (isFirstDeployment) remedy += ' after a deployment without that entry';
  if (mayHaveUnseenToken) {
    problem += ' as far as the names of the secrets tell';
    remedy += `. ${HOW_TO_LOOK}`;
  }

  const intendedName = guessIntendedName(review, setting, name);
  if (isNew && intendedName) refusals.push(`${problem}, and ${intendedName} would have no entry there. ${remedy}`);
  else if (isNew && listing) refusals.push(`${problem}. ${remedy}`);
  else warnings.push(`${problem}. Until it has one, ${effectWithoutToken}, and /health reports it. ${remedy}`);
}

/** A mistyped name was probably meant to be one that has left the setting, or that of a token without an entry. */
function guessIntendedName(review: Review, setting: SettingWithNames, name: string): string | undefined {
  const { kind, namesIn } = setting;
  const names = namesIn(review.after);
  const removed = removedNames(review, setting);
  const candidates = [
    ...removed,
    ...knownNames(review, kind).filter((each) => !names.includes(each)),
    ...namesInSecrets(review.secretNames, kind).filter((each) => !includesAnySpelling(names, each)),
  ];
  const similarName = nearestName(name, candidates);
  if (secretSuggestsToken(review, kind, name)) return similarName;
  // Nothing suggests that this token exists. If its name has replaced another, as `store` might replace `shop`, the
  // token probably still has the old name, however different the two are.
  return similarName ?? removed[0];
}

const removedNames = ({ before, after }: Review, { namesIn }: SettingWithNames): string[] =>
  namesIn(before).filter((name) => !namesIn(after).includes(name));

/** Ignores case, and the difference between - and _, as the name of a secret does. */
const includesAnySpelling = (names: string[], name: string): boolean =>
  names.map(toSecretName).includes(toSecretName(name));

/** The names of the Worker's secrets count only if it could not list its tokens. */
const secretSuggestsToken = ({ listing, secretNames }: Review, kind: Kind, name: string): boolean =>
  !listing && hasOwnSecret(secretNames, kind, name);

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
