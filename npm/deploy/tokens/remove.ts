// `sealpost token remove` revokes an API token, which is stored as a hash in a secret of the Worker.
//
// It cannot always just delete the hash. If the app `shop` has the rule `mails=own`, that must go on hiding its stored
// mails from other apps. So `token remove shop` leaves a placeholder: the same name and rules, with a hash that no
// token has. `token remove shop.removed` deletes that too.
//
// A secret holds either one token with its own rules (`ownRules`), or a list of tokens. Settings in wrangler.toml can
// also refer to a token by name, and its `namedIn` lists those. One of them, PRODUCER_RULES, can replace an app's own
// rules. A token's `rules` are those in force, from either source, but only its own rules are deleted with it.
//
// Without `--env`, the command acts on the local development Worker.
//
// Start at `removeToken`. The notice about the app's waiting mails, `aboutWaitingMails`, ends the file.
import { droppedRules } from '../../lib/parser.mjs';
import { Failure } from '../../lib/say.mjs';
import { reasonOf, requestWithTokens } from '../worker.ts';
import { formatTable, REMOVED } from './list.ts';
import { listingOf, type Options, report, storeOf, type TokenStore, untilApplied } from './store.ts';
import { hasServiceBinding, idOf, isList, isPlaceholder, placeholderOf, type Token } from './token.ts';

interface Removal {
  token: Token;
  /** The token's entries in the listing: one for each secret that holds it. */
  entries: Token[];
  remainingTokens: Token[];
  /** The placeholders that take the place of entries. */
  placeholders: Token[];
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
  // Several secrets may hold the same token, which is then listed once for each.
  let entries = items.filter(({ hash }) => hash === token.hash);
  // A deployed Worker takes a setting that names a missing token for a typo, so below, `namedIn` can lead to a
  // placeholder or a refusal. The local Worker ignores such a setting, so `namedIn` is emptied to avoid both. An app
  // with a service binding keeps it, because that app can send without a token, and its settings still apply.
  if (!env) entries = entries.map((entry) => (hasServiceBinding(entry) ? entry : { ...entry, namedIn: [] }));
  for (const entry of entries) checkRemovable(store, entry, remainingTokens, secretNames);

  const placeholders = [];
  for (const entry of entries) {
    if (!needsPlaceholder(entry, remainingTokens)) continue;
    // Removing a placeholder gives up its rules. The user may want that, so it only gets a warning. `checkRemovable`
    // has already refused a removal that would leave a setting with an unknown name, which can lock out other tokens.
    if (isPlaceholder(entry)) report(placeholderWarning(store, entry, remainingTokens));
    else placeholders.push(placeholderOf(entry));
  }
  const removal = { token, entries, remainingTokens, placeholders };
  await rewriteSecrets(store, removal);
  reportRemoval(store, removal);

  // While the Worker still lists the token, another removal from the same list would write it back.
  await untilApplied(
    store,
    wait,
    '/v1/tokens',
    store.possibleAdminTokens,
    ({ body }) => !body.items?.some(({ hash }) => hash === token.hash),
  );
  // The waiting mails are counted last, when the token can no longer add any.
  if (token.kind === 'app') report(await aboutWaitingMails(store, token.name, holdsMailsBack(removal)));
}

function findToken(store: TokenStore, items: Token[], wanted: string): Token {
  const found = items.filter((token) =>
    [token.name, idOf(token.hash)].some((each) => each + (isPlaceholder(token) ? REMOVED : '') === wanted),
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

// Admins who sign in with Cloudflare Access do not count as a remaining admin.
/** Refuses to remove the last admin, a placeholder that a setting still names, or a token that is not in a secret. */
function checkRemovable(store: TokenStore, token: Token, remainingTokens: Token[], secretNames: string[]): void {
  const { name, namedIn, secret: secretName } = token;
  const isAdmin = (each: Token): boolean =>
    each.kind === 'operator' && !isPlaceholder(each) && each.rules === 'role=admin';
  if (isAdmin(token) && !remainingTokens.some(isAdmin))
    throw new Failure(
      `${name} is the last admin token of ${store.title}. Add another first:\n  ${store.command('token add NAME --role admin')}`,
    );
  if (isPlaceholder(token) && namedIn.length > 0 && tokensOfSameName(token, remainingTokens).length === 0)
    throw new Failure(
      `${name} has no token any more, and is still named in ${namedIn.join(' and ')}. Take it out of wrangler.toml and deploy first.`,
    );
  if (!secretNames.includes(secretName))
    throw new Failure(
      `The token is in ${secretName}, which is no secret of ${store.title}. If wrangler.toml has it as a variable, change it there and deploy.`,
    );
}

/**
 * Whether deleting the token outright would change anybody else's rights. For a token `shop`, there are three ways:
 *
 * - Other tokens are called `shop`, and only this one has a rule such as `per_day=100`. Tokens of the same name share
 *   their rules, so the others would lose that limit.
 * - It is the last `shop`, and a setting has that name. The Worker would take the name for a typo, and refuse the
 *   tokens that may have been meant.
 * - It is the last `shop`, and its rules hide its stored mails (`mails`) or limit its waiting ones (`per_day`).
 */
function needsPlaceholder(token: Token, remainingTokens: Token[]): boolean {
  const sameName = tokensOfSameName(token, remainingTokens);
  const ownRules = token.kind === 'app' ? token.ownRules : '';
  const remainingRules = sameName.find((each) => each.ownRules)?.ownRules ?? '';
  const lostRules = droppedRules(ownRules, remainingRules);
  if (sameName.length > 0) return lostRules.length > 0;

  const isNamedInSetting = token.namedIn.length > 0;
  const affectsStoredMails = lostRules.some((rule) => /^(mails|per_day)=/.test(rule));
  return isNamedInSetting || affectsStoredMails;
}

/** The warning for removing a placeholder whose rules are still in force, with the way to restore them. */
function placeholderWarning(store: TokenStore, token: Token, remainingTokens: Token[]): string {
  const { name, ownRules: rules } = token;
  const undo =
    tokensOfSameName(token, remainingTokens).length > 0
      ? `write "${name}: ${rules}" into PRODUCER_RULES, and deploy.`
      : `run:\n  ${store.command(`token add ${name} --app --rules '${rules}'`)}`;
  return `warning    "${rules}" will no longer bind ${name}, or keep its events from other apps. To undo that, ${undo}`;
}

async function rewriteSecrets(store: TokenStore, { token, entries, remainingTokens, placeholders }: Removal) {
  for (const secretName of new Set(entries.map((each) => each.secret))) {
    const keptEntries = [...remainingTokens, ...placeholders].filter((each) => each.secret === secretName);
    if (isList(secretName)) {
      // The list is written back with only these entries.
      await store.remove(secretName, keptEntries);
    } else if (keptEntries[0]) {
      // The secret held only this token, so all that it can keep is the placeholder.
      const placeholder = keptEntries[0];
      await store.put(secretName, `${placeholder.name}:${placeholder.hash} ${placeholder.ownRules}`.trimEnd());
    } else {
      await store.remove(secretName, []);
    }
  }
  // Drop this machine's copy of the token, if it has one.
  store.forget?.(token.hash);
}

function reportRemoval(store: TokenStore, { token, placeholders }: Removal): void {
  report(`Removed from ${store.title}: the ${token.kind} token "${token.name}" (id ${idOf(token.hash)}).`);
  if (placeholders.length > 0)
    report(
      `Its name and rules stay as ${token.name}${REMOVED}, which admits nobody, so that nobody else's rights change.`,
    );
  if (placeholders.some(({ rules }) => rules.includes('mails=own')))
    report('Leave that in place: removing it too opens the events of this app to other apps.');
  if (hasServiceBinding(token))
    report(
      `${token.name} can still send through its service binding, until you take it out of BINDING_APPS. Remove its bindings then, too.`,
    );
}

/** The Worker holds an app's waiting mails back if it has a daily limit, and only a placeholder is left of it. */
function holdsMailsBack({ token, remainingTokens, placeholders }: Removal): boolean {
  const isOnlyPlaceholderLeft =
    placeholders.length > 0 && tokensOfSameName(token, remainingTokens).every(isPlaceholder);
  return isOnlyPlaceholderLeft && !hasServiceBinding(token) && /per_day=\d/.test(token.rules);
}

const tokensOfSameName = ({ kind, name }: Token, tokens: Token[]): Token[] =>
  tokens.filter((other) => other.kind === kind && other.name === name);

/** The Worker stops counting at this number. */
const COUNTED_MAILS_MAX = 10_000;

/** The mails that a purge (a bulk cancellation) cancels, leaves for the next call, and cannot cancel at present. */
type Purged = Record<'purged' | 'remaining' | 'passedOver', number>;

/**
 * Returns a notice about the app's waiting mails. Removing a token does not cancel them, which matters if it has
 * leaked. They are counted with the dry run of a purge, whose three counts add up to the total whatever its `limit`.
 *
 * `areHeld` is set if the app has a daily limit (`per_day`) and no token left. The Worker then treats the limit as 0,
 * and sends none of the app's mails.
 */
async function aboutWaitingMails(store: TokenStore, app: string, areHeld: boolean): Promise<string> {
  const trial = { app, scope: 'all', limit: 1, dryRun: true, note: 'token removed' };
  const response = store.url
    ? await requestWithTokens<Purged>(`${store.url}/v1/queues/main/purge`, store.possibleAdminTokens, trial)
    : undefined;
  const { purged, remaining = 0, passedOver = 0 } = response?.body ?? {};
  const advice = `${areHeld ? 'Its per_day holds them back until it has a token again' : 'Removing a token does not stop them'}. If the token has leaked, cancel them before you add another or change the app's rules, and repeat that until none remains. --recorded-from spares those from before the leak:
  ${store.command(`purge --app=${app} --scope all --note "leaked token"`)}`;
  if (purged === undefined)
    return `Emails of ${app} may still wait: the Worker did not say how many (${response ? reasonOf(response) : 'it does not run'}). ${advice}`;
  const mails = purged + remaining + passedOver;
  if (mails === 0) return `No email of ${app} waits.`;
  const count = mails >= COUNTED_MAILS_MAX ? `at least ${COUNTED_MAILS_MAX}` : mails;
  return `Emails of ${app} that still wait, dead letters and scheduled ones included: ${count}${passedOver > 0 ? ` (${passedOver} cannot be canceled now)` : ''}. ${advice}`;
}
