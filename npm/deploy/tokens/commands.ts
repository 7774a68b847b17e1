// `sealpost token add`, `list` and `remove`, which manage the API tokens of apps and operators. Standard output has
// only the token or the list; everything else goes to standard error.
//
// `token add shop --app --rules mails=own` stores `shop:HASH mails=own` in a new secret of the Worker, such as
// PRODUCER_TOKEN_SHOP_1A2B3C4D. Each added token has its own secret, so adding one cannot overwrite another. Other
// tokens share a secret that holds a list, such as PRODUCER_TOKENS.
//
// `token remove shop` cannot simply delete that secret, because `mails=own` must go on hiding shop's stored mails from
// other apps. It leaves a placeholder: the same name and rules, with a hash that no token has (`isUsable` is false).
// `token remove shop.removed` deletes that too.
//
// wrangler.toml takes precedence over the rules stored with a token: PRODUCER_RULES replaces an app's rules, and
// OPERATOR_RULES can lower an operator's role. A token's `ownRules` are the stored ones, and its `rules` those in
// force.
import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { droppedRules, parseSettings } from '../../lib/parser.mjs';
import { compileProject } from '../../lib/project.mjs';
import { Failure, say } from '../../lib/say.mjs';
import { findEnvironment } from '../environment.ts';
import { loadEnvFiles, rulesFault } from '../settings.ts';
import { type JsonResponse, reasonOf, requestWithTokens } from '../worker.ts';
import { deployedStore } from './deployed.ts';
import { localStore } from './local.ts';
import {
  droppedFromToken,
  hasOwnSecret,
  idOf,
  isBound,
  isList,
  isUsable,
  type Listing,
  listingFrom,
  normalizeRules,
  ownRulesOf,
  PREFIX,
  placeholderOf,
  secretStem,
  sha256,
  type Token,
  type TokenStore,
} from './token.ts';
import { aboutWaitingMails } from './waiting.ts';

/** The command's arguments. `env` names a deployment, or is absent for the local one. `wait` is in seconds. */
type Options = Record<string, string>;

const TOKEN_BYTES = 32;

/** The suffix by which a placeholder is addressed, so that repeating `remove NAME` does not remove it too. */
const REMOVED = '.removed';

/** Time between two requests to a Worker that has not applied a change yet. */
const POLL_MS = 250;

/** Creates and prints a token: an operator's if `role` is given, and otherwise an app's. */
export async function addToken({ name = '', role, rules: requestedRules, env, wait = '0' }: Options): Promise<void> {
  if (!/^[\w-]{1,32}$/.test(name)) throw new Failure("A token's name is 1 to 32 letters, digits, - and _.");
  const fault = requestedRules?.trim() && rulesFault(requestedRules);
  if (fault) throw new Failure(`--rules ${fault}.`);
  const store = await storeOf(env);
  const secretNames = await store.secretNames();
  const kind = role ? 'operator' : 'app';
  const rules = role ? `role=${role}` : await rulesForAppToken(store, secretNames, name, requestedRules);
  const token = `${PREFIX[kind].toLowerCase()}_${randomBytes(TOKEN_BYTES).toString('base64url')}`;
  const hash = sha256(token);
  const secretName = secretStem(kind, name) + idOf(hash).toUpperCase();
  const value = `${name}:${hash} ${rules}`.trimEnd();
  await store.put(secretName, value);

  report(
    `Added to ${store.title}: the ${kind} token "${name}" (id ${idOf(hash)}${rules && `, ${rules}`}). It is shown only now:`,
  );
  say(token);
  // Work out which rules the Worker will apply, since wrangler.toml may override those just stored.
  const preview = listingFrom(store.vars, { [secretName]: value });
  const effectiveRules = typeof preview === 'string' ? undefined : preview.items[0]?.rules;
  if (effectiveRules && effectiveRules !== rules)
    report(
      `${PREFIX[kind]}_RULES in wrangler.toml gives it "${effectiveRules}"${env ? ', once that is deployed' : ''}.`,
    );
  if (env && rules.includes('resend=') && !secretNames.includes('RESEND_ACCOUNT_KEY'))
    report(
      'The rule resend= needs a key of Resend with full access: deploy with it in the environment variable RESEND_ACCOUNT_KEY.',
    );
  if (role === 'support') report(supportRoleNotice());
  if (!env) report('For a deployment, add --env production.');
  // A GET on either path checks the token first and changes nothing, so it shows when the token works.
  const path = role ? '/v1/tokens' : '/v1/intents';
  // `door_closed` means that the Worker has no token of this kind yet.
  await untilApplied(store, wait, path, [token], ({ status, body }) => status !== 401 && body.code !== 'door_closed');
}

/** Lists the families (kinds of mail) whose content the role `support` can read. */
function supportRoleNotice(): string {
  const advice =
    'What the app sends as `secret` stays hidden, and such a mail cannot be redirected. Any other reset link or code lets its reader into the account. To close a family, set `sensitive = true` under its [family.NAME] in families.toml, and deploy.';
  let families: { name: string; sensitive?: boolean }[];
  try {
    families = compileProject().families;
  } catch {
    // The token is already stored, so a mistake in families.toml must not fail this command. `build` reports it.
    return `Support can read and redirect the mails of every family that is not sensitive.\n${advice}`;
  }
  const sensitiveFamilies = families.flatMap(({ name, sensitive }) => (sensitive ? name : []));
  // Mails sent through the Resend-compatible API have the family `emails`, even if families.toml omits it.
  const readableFamilies = [...new Set([...families.map(({ name }) => name), 'emails'])].filter(
    (name) => !sensitiveFamilies.includes(name),
  );
  return `By this folder's families.toml, support can read and redirect: ${readableFamilies.join(', ') || 'none'}. Closed to it: ${sensitiveFamilies.join(', ') || 'none'}.\n${advice}`;
}

/** Returns the rules for a new token of an app. All tokens with one name must have the same rules. */
async function rulesForAppToken(
  store: TokenStore,
  secretNames: string[],
  name: string,
  requestedRules: string | undefined,
): Promise<string> {
  // A string is the reason why the tokens could not be listed.
  const listing = await store.list();
  let existingToken: Token | undefined;
  if (typeof listing === 'string') {
    // Without a listing, only the secrets' names show whether the app has a token. They do not show the token `app`,
    // which `deploy` puts into PRODUCER_TOKENS, so that one is assumed to exist if rules are requested for it.
    const isTaken = hasOwnSecret(secretNames, 'app', name) || (name === 'app' && requestedRules !== undefined);
    if (isTaken) throw new Failure(`${name} has a token already, and a second one needs the same rules. ${listing}`);
    if (requestedRules)
      report(
        `If PRODUCER_TOKENS has a token called ${name}, these rules bind that one too. Without an admin's token that cannot be checked.`,
      );
  } else existingToken = listing.items.find((token) => token.kind === 'app' && token.name === name);
  const { apps, boundApps } = parseSettings(store.vars);
  // The rules in force: '' for a known app without rules, and undefined for a new app.
  const currentRules =
    existingToken?.rules ?? apps.find((app) => app.name === name)?.rules ?? (boundApps.includes(name) ? '' : undefined);
  if (
    requestedRules !== undefined &&
    currentRules !== undefined &&
    normalizeRules(requestedRules) !== normalizeRules(currentRules)
  )
    throw new Failure(
      `The app ${name} has ${currentRules ? `the rules "${currentRules}"` : 'no rules'}, and all its tokens share that. Leave out --rules. To change them, set PRODUCER_RULES in wrangler.toml.`,
    );
  // Rules from PRODUCER_RULES are not copied into the token, where they would outlive that entry.
  const inheritedRules = existingToken?.namedIn.includes('PRODUCER_RULES')
    ? existingToken.ownRules
    : existingToken?.rules;
  return normalizeRules(requestedRules ?? inheritedRules ?? '');
}

export async function listTokens({ env }: Options): Promise<void> {
  const store = await storeOf(env);
  const { items, bound, broken } = await listingOf(store);
  report(`The tokens of ${store.title}:`);
  say(formatTable(items.filter(isUsable), bound));
  for (const { name, hash, dropped = [] } of items)
    if (dropped.length > 0) report(`${idOf(hash)}: ${droppedFromToken(name, dropped)}.`);
  for (const { name, rules } of items.filter((token) => !isUsable(token)))
    report(`${name}${REMOVED} admits nobody, and keeps the name of a removed token${rules && ` with ${rules}`}.`);
  for (const secretName of broken)
    report(
      `The secret ${secretName} cannot be read, and admits nobody: \`${store.command(`token remove ${secretName}`)}\` removes it.`,
    );
}

/** `name` is a token's name or id, or the name of a secret that the Worker cannot read (`broken`). */
export async function removeToken({ name = '', env, wait = '0' }: Options): Promise<void> {
  const store = await storeOf(env);
  const secretNames = await store.secretNames();
  const { items, broken } = await listingOf(store);
  if (broken.includes(name)) {
    await store.remove(name, []);
    return report(`Removed from ${store.title}: the secret ${name}.`);
  }
  const token = findToken(store, items, name);
  const remainingTokens = items.filter(({ hash }) => hash !== token.hash);
  // The same token may be stored in several secrets.
  const removedEntries = items
    .filter(({ hash }) => hash === token.hash)
    // `namedIn` lists the settings that name the token. The local Worker (no `env`) ignores a name without a token, so
    // the list is cleared there, except for an app that also sends over a service binding (`isBound`).
    .map((each) => (env || isBound(each) ? each : { ...each, namedIn: [] }));
  for (const each of removedEntries) checkRemovable(store, each, remainingTokens, secretNames);

  // A token that still matters becomes a placeholder. If it is one already, it is removed with a warning.
  const entriesThatMatter = removedEntries.filter((each) => needsPlaceholder(each, remainingTokens));
  const placeholders = entriesThatMatter.filter(isUsable).map(placeholderOf);
  for (const each of entriesThatMatter) if (!isUsable(each)) report(placeholderWarning(store, each, remainingTokens));
  for (const secretName of new Set(removedEntries.map((each) => each.secret))) {
    const others = [...remainingTokens, ...placeholders].filter((other) => other.secret === secretName);
    // A token's own secret is overwritten with its placeholder, if it gets one. A list keeps its other entries.
    const [placeholder] = isList(secretName) ? [] : others;
    if (placeholder)
      await store.put(secretName, `${placeholder.name}:${placeholder.hash} ${ownRulesOf(placeholder) ?? ''}`.trimEnd());
    else await store.remove(secretName, others);
  }
  store.forget?.(token.hash);

  report(`Removed from ${store.title}: the ${token.kind} token "${token.name}" (id ${idOf(token.hash)}).`);
  if (placeholders.length > 0)
    report(
      `Its name and rules stay as ${token.name}${REMOVED}, which admits nobody, so that nobody else's rights change.`,
    );
  if (placeholders.some(({ rules }) => rules.includes('mails=own')))
    report('Leave that in place: removing it too opens the mails of this app to other apps.');
  if (isBound(token))
    report(
      `${token.name} can still send through its service binding, until you take it out of BINDING_APPS. Remove its bindings then, too.`,
    );

  // While the Worker still lists the token, another removal from the same list would write it back.
  await untilApplied(
    store,
    wait,
    '/v1/tokens',
    store.admins,
    ({ body }) => !body.items?.some(({ hash }) => hash === token.hash),
  );
  // The waiting mails are counted last, when the token can no longer add any. The Worker holds them back if the app has
  // a daily limit and only a placeholder is left.
  const areMailsHeld =
    isUsable(token) &&
    !isBound(token) &&
    token.rules.includes('per_day=') &&
    !tokensOfSameName(token, remainingTokens).some(isUsable) &&
    placeholders.length > 0;
  if (token.kind === 'app') report(await aboutWaitingMails(store, token.name, areMailsHeld));
}

/** The warning for removing a placeholder whose rules are still in force, with the way to restore them. */
function placeholderWarning(store: TokenStore, token: Token, remainingTokens: Token[]): string {
  const name = token.name;
  const rules = ownRulesOf(token);
  const undo =
    tokensOfSameName(token, remainingTokens).length > 0
      ? `write "${name}: ${rules}" into PRODUCER_RULES, and deploy.`
      : `run:\n  ${store.command(`token add ${name} --app --rules '${rules}'`)}`;
  return `warning    "${rules}" will no longer bind ${name}, or keep its mails from other apps. To undo that, ${undo}`;
}

function findToken(store: TokenStore, items: Token[], wanted: string): Token {
  const found = items.filter((token) =>
    [token.name, idOf(token.hash)].some((each) => each + (isUsable(token) ? '' : REMOVED) === wanted),
  );
  const [first] = found;
  if (!first)
    throw new Failure(
      `No token of ${store.title} has the name or id ${wanted}. \`${store.command('token list')}\` shows them.`,
    );
  if (found.some(({ hash }) => hash !== first.hash))
    throw new Failure(
      `Several tokens of ${store.title} are called ${wanted}. Nothing was removed; name one by its id:\n${formatTable(found)}`,
    );
  return first;
}

const tokensOfSameName = ({ kind, name }: Token, tokens: Token[]): Token[] =>
  tokens.filter((other) => other.kind === kind && other.name === name);

/**
 * Whether removing a token must leave a placeholder:
 *
 * - If other tokens have the same name: when they lack one of its restrictions.
 * - If it is the last of its name: when its rules affect stored mails, or a setting names it. The Worker takes a name
 *   without a token for a typo, and refuses the tokens that may have been meant.
 */
function needsPlaceholder(token: Token, remainingTokens: Token[]): boolean {
  const sameName = tokensOfSameName(token, remainingTokens);
  const ownRules = token.kind === 'app' ? (ownRulesOf(token) ?? '') : '';
  const dropped = droppedRules(ownRules, sameName.map(ownRulesOf).find(Boolean) ?? '');
  return sameName.length > 0
    ? dropped.length > 0
    : token.namedIn.length > 0 || dropped.some((rule) => /^(mails|per_day)=/.test(rule));
}

/** Refuses to remove the last admin, a placeholder that a setting still names, or a token that is not in a secret. */
function checkRemovable(store: TokenStore, token: Token, remainingTokens: Token[], secretNames: string[]): void {
  const { name, namedIn, secret: secretName } = token;
  const isAdmin = (each: Token): boolean => each.kind === 'operator' && isUsable(each) && each.rules === 'role=admin';
  if (isAdmin(token) && !remainingTokens.some(isAdmin))
    throw new Failure(
      `${name} is the last admin token of ${store.title}. Add another first:\n  ${store.command('token add NAME --role admin')}`,
    );
  if (!isUsable(token) && namedIn.length > 0 && tokensOfSameName(token, remainingTokens).length === 0)
    throw new Failure(
      `${name} has no token any more, and is still named in ${namedIn.join(' and ')}. Take it out of wrangler.toml and deploy first.`,
    );
  if (!secretNames.includes(secretName))
    throw new Failure(
      `The token is in ${secretName}, which is no secret of ${store.title}. If wrangler.toml has it as a variable, change it there and deploy.`,
    );
}

/** Polls `path` with `tokens` until the Worker has applied a change. */
async function untilApplied(
  store: TokenStore,
  wait: string,
  path: string,
  tokens: string[],
  isApplied: (response: JsonResponse<Listing>) => boolean,
): Promise<void> {
  if (!store.url) return;
  for (const deadline = Date.now() + Number(wait) * 1_000; ; await sleep(POLL_MS)) {
    const response = await requestWithTokens<Listing>(store.url + path, tokens);
    // The response of a proxy, or a server error, proves nothing.
    const isConclusive = response.status === 200 || (response.status < 500 && response.body.code !== undefined);
    if (isConclusive && isApplied(response)) return;
    if (Date.now() < deadline && (response.error !== 'ECONNREFUSED' || (await store.willListen?.()))) continue;
    const why = isConclusive ? `it has not after ${wait} s` : `it does not tell (${reasonOf(response)})`;
    return report(`The change is stored, and the Worker at ${store.url} should follow it; ${why}.`);
  }
}

async function storeOf(env: string | undefined): Promise<TokenStore> {
  if (!env) return localStore();
  for (const warning of loadEnvFiles(env)) report(`warning    ${warning}`);
  return deployedStore(findEnvironment(env));
}

async function listingOf(store: TokenStore): Promise<Listing> {
  const listing = await store.list();
  if (typeof listing === 'string') throw new Failure(listing);
  return listing;
}

function formatTable(tokens: Token[], bound: Listing['bound'] = []): string {
  const width = Math.max(4, ...[...tokens, ...bound].map(({ name }) => name.length));
  const row = (id: string, kind: string, name: string, rules: string): string =>
    `${id.padEnd(8)}  ${kind.padEnd(8)}  ${name.padEnd(width)}  ${rules}`.trimEnd();
  return [
    row('ID', 'Kind', 'Name', 'Rules'),
    ...tokens.map(({ hash, kind, name, rules }) => row(idOf(hash), kind, name, rules)),
    ...bound.map(({ name, rules }) => row('-', 'binding', name, rules)),
  ].join('\n');
}

function report(text: string): void {
  process.stderr.write(`${text}\n`);
}
