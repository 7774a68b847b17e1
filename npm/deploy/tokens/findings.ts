// Apps and operators authenticate with tokens, and the Worker's settings restrict each token by its name. Removing or
// mistyping a name can therefore give a token more rights. So before an upload, `deploy` compares the deployed settings
// with the new ones. A finding is either a refusal, which stops the upload, or a warning.
//
// What `deploy` knows about the existing tokens depends on the situation:
//
// - Before the first deployment, there is no Worker that could have any.
// - With an admin's token, it gets the Worker's full list of tokens (`listing`). That includes placeholders, which are
//   what remains of removed tokens, and admit nobody.
// - Otherwise it sees only the names of the Worker's secrets. PRODUCER_TOKEN_SHOP_1A2B3C4D reveals a token `shop`, but
//   the tokens inside a shared secret such as PRODUCER_TOKENS stay unseen.
//
// `tokenFindings` runs four independent checks, which are written in this order: operators' roles, apps' rules, new
// bound apps, and mistyped names.
import { droppedRules, nearestName, omittedRules, type Parsed, parseSettings } from '../../lib/parser.mjs';
import type { Environment } from '../environment.ts';
import {
  hasOwnSecret,
  idOf,
  isPlaceholder,
  type Kind,
  type Listing,
  PREFIX,
  saysWhoseMails,
  type Token,
  toSecretName,
} from './token.ts';

interface TokenFacts {
  /** The running Worker's variables; undefined on a first deployment. */
  runningVars: Record<string, string> | undefined;
  /** The names of the Worker's secrets after the upload. */
  secretNames: string[];
  /** The running Worker's tokens; undefined if they cannot be read. */
  listing: Listing | undefined;
}

/** The input of every check, and the two lists to which it adds its findings. */
interface Review extends TokenFacts {
  /** The environment's name for `--env`. */
  title: string;
  isFirstDeployment: boolean;
  /** The deployed settings, and the new ones. */
  before: Parsed;
  after: Parsed;
  refusals: string[];
  warnings: string[];
}

export function tokenFindings({ config, title }: Environment, facts: TokenFacts) {
  const review: Review = {
    ...facts,
    title,
    isFirstDeployment: !facts.runningVars,
    before: parseSettings(facts.runningVars ?? {}),
    after: parseSettings(config.vars),
    refusals: [],
    warnings: [],
  };
  checkOperatorRoles(review);
  // A mistyped name is reported before the findings about apps, which it can cause.
  checkNamesHaveTokens(review);
  checkAppRules(review);
  checkNewBoundApps(review);
  return { refusals: review.refusals, warnings: review.warnings };
}

type Entry = Parsed['operators'][number];

/**
 * An entry in OPERATOR_RULES overrides the role of the token with that name. If the token `ada` has no role, which
 * means admin, then removing the entry `ada: role=support` makes her an admin. An entry can also name the address or
 * `@domain` of people who sign in through Cloudflare Access.
 *
 * Checks what becomes of each deployed entry:
 * - A new entry gives a higher role. Somebody wrote that role down, so this only warns.
 * - A token's entry is removed. This refuses if the token's own role is higher, and warns if that is unknown.
 * - An entry that matches no token is removed. It may be a typo, so this refuses if another token would become admin.
 */
function checkOperatorRoles(review: Review): void {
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
  const ownRoles = tokens
    .filter((token) => !isPlaceholder(token))
    .flatMap(({ ownRules }) => parseSettings({ OPERATOR_RULES: `${name}: ${ownRules || 'role=admin'}` }).operators);
  const higherRole = ownRoles.find((each) => each.rank > rank);
  const loses = `the operator ${name} loses role=${role} of the deployed OPERATOR_RULES`;
  const remove = `To shut it out, run \`npx sealpost token remove ${name} --env ${title}\``;
  if (higherRole)
    refusals.push(
      `${loses}, and its token would become ${higherRole.role}. ${remove} first. To raise it, write "${name}: role=${higherRole.role}"`,
    );
  // Without a listing, the roles are unknown, so the deletion of the rule only warns.
  else if (!listing)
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
    // A role comes from the token's secret, or from a deployed setting that names it.
    const hasNoRoleYet = token.ownRules === '' && token.namedIn.length === 0;
    if (hasNoRoleYet && !operatorEntry(after, token.name))
      refusals.push(
        `the deployed OPERATOR_RULES names ${name}, which has no token. Without that rule, the token ${token.name} would be let in as admin. Write "${token.name}: role=${role}", or the role that it should have`,
      );
  }
}

/**
 * Refuses an entry that drops a rule of a token without saying so. Whoever edits a deployed entry sees what it drops,
 * so that only warns, unless the app would begin to share its mails without saying so.
 *
 * An app's rules can be in two places: in the secret of its token, and in its entry in PRODUCER_RULES. An entry replaces
 * all of the token's own rules, which its author does not see. So for a token `shop` with `mails=own`, the entry
 * `shop: per_day=100` must repeat that rule, or lift it with `mails=shared`.
 */
function checkAppRules(review: Review): void {
  const { before, after, secretNames, listing, refusals, warnings } = review;
  for (const name of new Set([...before.apps, ...after.apps].map((app) => app.name))) {
    const oldEntry = before.apps.find((app) => app.name === name)?.rules;
    const newEntry = after.apps.find((app) => app.name === name)?.rules;
    const tokenRules = readableTokenRules(review, name);
    // A secret's name shows that the app has a token, whose rules are unknown.
    const hasUnreadableToken = !listing && hasOwnSecret(secretNames, 'app', name);
    const canSend = tokenRules.length > 0 || after.boundApps.includes(name) || (!listing && name === 'app');
    const judgeEdit = (lostRules: string[], caveat = ''): void => {
      if (lostRules.includes('mails=own') && canSend && !saysWhoseMails(newEntry))
        refusals.push(
          `the app ${name} would lose mails=own of the deployed PRODUCER_RULES, and share keys, emails and events with the other apps. Put that rule back, or write mails=shared in its place`,
        );
      else if (lostRules.length > 0)
        warnings.push(`the app ${name} loses ${lostRules.join(' ')} of the deployed PRODUCER_RULES${caveat}`);
    };
    if (newEntry === undefined) {
      // The entry is removed, so the token's own rules apply again.
      const lostRules = droppedRules(oldEntry ?? '', tokenRules.find(Boolean) ?? '');
      judgeEdit(lostRules, hasUnreadableToken ? ', unless its token has the same' : '');
      continue;
    }
    // Of an unreadable token's rules, only those that a deployed entry repeats can still be lost.
    const omitted = (hasUnreadableToken ? [oldEntry ?? null] : tokenRules).flatMap((rules) =>
      omittedRules(rules, newEntry),
    );
    const [rules, lifts] = (['rule', 'lift'] as const).map((key) =>
      [...new Set(omitted.map((each) => each[key]))].join(' '),
    );
    if (omitted.length === 0) judgeEdit(droppedRules(oldEntry ?? '', newEntry));
    else if (hasUnreadableToken)
      refusals.push(
        `the entry of ${name} in PRODUCER_RULES replaces all rules of its token, which could not be read. ${HOW_TO_LOOK}. Or give each of these a value in the entry; as written here, they lift the rule: ${lifts}`,
      );
    else
      refusals.push(
        `the app ${name} would lose ${rules} of its token, because its entry in PRODUCER_RULES replaces all of those rules. To keep that, write "${name}: ${rules} ${newEntry}". To drop it, write "${name}: ${lifts} ${newEntry}"`,
      );
  }
}

/** Returns the own rules of each of the app's tokens in the listing. */
function readableTokenRules({ listing, after }: Review, name: string): string[] {
  const tokens = listing?.items.filter((token) => token.kind === 'app' && token.name === name) ?? [];
  // A removed token can leave a placeholder, which keeps its rules but lets nobody in. Those rules matter only to a
  // bound app: another Worker that sends over a service binding, and so needs no token.
  const applicable = tokens.filter((token) => !isPlaceholder(token) || after.boundApps.includes(name));
  return applicable.map(({ ownRules }) => ownRules);
}

/**
 * Checks each new name in `BINDING_APPS`, the list of bound apps, which is one of two things:
 *
 * - A further app. As with `token add`, it is refused unless its rules say whether it shares the others' mails.
 * - A new name for an existing app. For example, an app has sent with the token `shop`, and switches to a service
 *   binding as `store`. It then loses the rules and idempotency keys of `shop`. If the only bound app gets another
 *   name, there are no more apps than before, so that only warns.
 */
function checkNewBoundApps(review: Review): void {
  const { before, after, isFirstDeployment, listing, refusals, warnings } = review;
  // Without a listing, assume the token `app`, which every first deployment creates.
  const appsWithToken = listing?.items.flatMap(({ kind, name }) => (kind === 'app' ? name : [])) ?? ['app'];
  const existingApps = isFirstDeployment
    ? after.boundApps.slice(0, 1)
    : [...new Set([...before.boundApps, ...appsWithToken])];
  if (existingApps.length === 0) return;
  const newApps = after.boundApps.filter(
    (name) => !existingApps.includes(name) && !secretSuggestsToken(review, 'app', name),
  );
  const possibleFormerNames = existingApps.filter((name) => !after.boundApps.includes(name));
  const isRenaming = before.boundApps.length === 1 && after.boundApps.length === 1;
  const ifRenamed = `If it has sent under another name${possibleFormerNames.length > 0 ? ` (${possibleFormerNames.join(', ')})` : ''}, write that name here and in its binding's props: otherwise it loses its rules, and a repeated request can send a second email`;
  for (const name of newApps) {
    const problem = `BINDING_APPS names ${name}, which is a new app`;
    if (isRenaming) warnings.push(`${problem}. ${ifRenamed}`);
    else if (!saysWhoseMails(after.apps.find((app) => app.name === name)?.rules))
      refusals.push(
        `${problem}. In PRODUCER_RULES, write "${name}: mails=own" to give it its own keys, emails and events, or "${name}: mails=shared" to share them with the other apps${isFirstDeployment ? '' : `. ${ifRenamed}`}`,
      );
  }
}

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
    effectWithoutToken: 'its endpoint gets no events about new emails',
  },
  {
    variable: 'OPERATOR_RULES',
    kind: 'operator',
    namesIn: ({ operators }) => operators.flatMap(({ name, isToken }) => (isToken ? name : [])),
    effectWithoutToken: 'a token that was added by hand without a role may be refused',
  },
];

const HOW_TO_LOOK = "With an admin's token in SEALPOST_OPERATOR_TOKEN, deploy can ask the Worker";

/**
 * Warns of each name that has no token. Refuses the deployment if a new name is probably a mistake.
 *
 * If `shop: per_day=100` is mistyped as `shpo: per_day=100`, the real token becomes unrestricted. The Worker cannot
 * distinguish that from a token that is yet to be added, but `deploy` can compare the settings with the deployed ones.
 */
function checkNamesHaveTokens(review: Review): void {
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
