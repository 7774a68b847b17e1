// `sealpost token add` creates an API token for an app or an operator.
//
// `token add shop --app --rules mails=own` stores `shop:HASH mails=own` in a new secret of the Worker, such as
// PRODUCER_TOKEN_SHOP_1A2B3C4D. Each added token has its own secret, so adding one cannot overwrite another. Other
// tokens share a secret that holds a list, such as PRODUCER_TOKENS.
//
// wrangler.toml takes precedence over the rules stored with a token: PRODUCER_RULES replaces an app's rules, and
// OPERATOR_RULES can lower an operator's role. A token's `ownRules` are the stored ones, and its `rules` those in
// force. A listing of tokens is an object with `items`, or else a string that says why there is none.
import { randomBytes } from 'node:crypto';
import { parseSettings } from '../../lib/parser.mjs';
import { compileProject } from '../../lib/project.mjs';
import { Failure, say } from '../../lib/say.mjs';
import { rulesFault } from '../settings.ts';
import { describeEvents, type KnownTokens, requireSharingRule } from './sharing.ts';
import { type Options, report, storeOf, untilApplied } from './store.ts';
import { hasOwnSecret, idOf, listingFrom, normalizeRules, PREFIX, secretStem, sha256, type Token } from './token.ts';

const TOKEN_BYTES = 32;

/** Creates and prints a token: an operator's if `role` is given, and otherwise an app's. */
export async function addToken({ name = '', role, rules: requestedRules, env, wait = '0' }: Options): Promise<void> {
  if (!/^[\w-]{1,32}$/.test(name)) throw new Failure("A token's name is 1 to 32 letters, digits, - and _.");
  const fault = requestedRules?.trim() && rulesFault(requestedRules);
  if (fault) throw new Failure(`--rules ${fault}.`);
  const store = await storeOf(env);
  const secretNames = await store.secretNames();
  const kind = role ? 'operator' : 'app';
  const known = role ? undefined : { store, isDeployed: Boolean(env), secretNames, listing: await store.list() };
  const rules = known ? rulesForAppToken(known, name, requestedRules) : `role=${role}`;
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
  const listingOrError = listingFrom(store.vars, { [secretName]: value });
  const effectiveRules = typeof listingOrError === 'string' ? undefined : listingOrError.items[0]?.rules;
  if (effectiveRules && effectiveRules !== rules)
    report(
      `${PREFIX[kind]}_RULES in wrangler.toml gives it "${effectiveRules}"${env ? ', once that is deployed' : ''}.`,
    );
  if (known) report(describeEvents(known, name, value));
  if (env && /resend=(?!none)/.test(rules) && !secretNames.includes('RESEND_ACCOUNT_KEY'))
    report(
      'The rule resend= needs a key of Resend with full access: deploy with it in the environment variable RESEND_ACCOUNT_KEY.',
    );
  if (role === 'support') report(supportRoleNotice());
  if (!env) report('For a deployment, use --env production.');
  // A GET on either path checks the token first and changes nothing, so it shows when the token works.
  const path = role ? '/v1/tokens' : '/v1/intents';
  // `door_closed` means that the Worker has no token of this kind yet.
  await untilApplied(store, wait, path, [token], ({ status, body }) => status !== 401 && body.code !== 'door_closed');
}

/** Lists the families whose content the role `support` can read. */
function supportRoleNotice(): string {
  const advice =
    'What the app sends as `secret` stays hidden, and such an email cannot be redirected. Any other reset link or code lets its reader into the account. To close a family, set `sensitive = true` under its [family.NAME] in families.toml, and deploy.';
  let families: { name: string; sensitive?: boolean | null }[];
  try {
    families = compileProject().families;
  } catch {
    // The token is already stored, so a mistake in families.toml must not fail this command. `build` reports it.
    return `Support can read and redirect the emails of every family that is not sensitive.\n${advice}`;
  }
  // The family `emails` of the Resend-compatible API exists even if families.toml omits it, and is closed by default.
  if (!families.some(({ name }) => name === 'emails')) families.push({ name: 'emails' });
  const sensitiveFamilies = families.flatMap(({ name, sensitive }) => ((sensitive ?? name === 'emails') ? name : []));
  const readableFamilies = families.map(({ name }) => name).filter((name) => !sensitiveFamilies.includes(name));
  return `By this folder's families.toml, support can read and redirect: ${readableFamilies.join(', ') || 'none'}. Closed to it: ${sensitiveFamilies.join(', ') || 'none'}.\n${advice}`;
}

/**
 * Returns the rules to store with a new token of an app. All tokens of one app must have the same rules, so:
 *
 * - For a new app, it gets those of `--rules`. Beside other apps, they must say whether it shares their mails.
 * - For a known app without `--rules`, it inherits those of the app's existing token, if any.
 * - For a known app with `--rules`, they must equal the rules in force. An app is known if it has a token, is named in
 *   PRODUCER_RULES (`apps`), or sends through a service binding without a token (`boundApps`).
 */
export function rulesForAppToken(known: KnownTokens, name: string, requestedRules: string | undefined): string {
  const existingToken = findAppToken(known, name, requestedRules);
  const { apps, boundApps } = parseSettings(known.store.vars);
  const knownApp = existingToken ?? apps.find((app) => app.name === name);
  const isNewApp = !knownApp && !boundApps.includes(name);
  if (!existingToken && !boundApps.includes(name)) requireSharingRule(known, name, requestedRules);
  const currentRules = knownApp?.rules ?? '';
  // An entry may not be deployed yet, and the app must not share its keys until then.
  const firstRules = known.isDeployed && currentRules.includes('mails=own') ? 'mails=own' : '';
  if (requestedRules === undefined) return existingToken ? inheritedRules(existingToken) : firstRules;
  // An app without `mails=own` shares, whether or not it says so.
  const effectOf = (rules: string): string => normalizeRules(rules.replace('mails=shared', ''));
  if (!isNewApp && effectOf(requestedRules) !== effectOf(currentRules))
    throw new Failure(
      `The app ${name} has ${currentRules ? `the rules "${currentRules}"` : 'no rules'}, and all its tokens share that. Leave out --rules. To change them, set PRODUCER_RULES in wrangler.toml.`,
    );
  return normalizeRules(requestedRules);
}

/** Rules from PRODUCER_RULES are not copied into the token, where they would outlive that entry. */
const inheritedRules = ({ namedIn, ownRules, rules }: Token): string =>
  normalizeRules(namedIn.includes('PRODUCER_RULES') ? ownRules : rules);

/**
 * Returns a token that the app has already. Listing the tokens can fail, as when this machine has no admin's token.
 * The app's rules are then unknown, so this fails if the app seems to have a token, and otherwise warns of `--rules`.
 */
function findAppToken(
  { secretNames, listing: listingOrError }: KnownTokens,
  name: string,
  requestedRules: string | undefined,
): Token | undefined {
  if (typeof listingOrError === 'object')
    return listingOrError.items.find((token) => token.kind === 'app' && token.name === name);
  // Without a listing, only the secrets' names show whether the app has a token. They do not show the token `app`,
  // which `deploy` puts into PRODUCER_TOKENS, so that one is assumed to exist if rules are requested for it.
  const isTaken = hasOwnSecret(secretNames, 'app', name) || (name === 'app' && requestedRules !== undefined);
  if (isTaken)
    throw new Failure(`${name} has a token already, and a second one needs the same rules. ${listingOrError}`);
  if (requestedRules)
    report(
      `If PRODUCER_TOKENS has a token called ${name}, these rules bind that one too. Without an admin's token that cannot be checked.`,
    );
  return undefined;
}
