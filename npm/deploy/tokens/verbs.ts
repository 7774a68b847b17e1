// `sealpost token add`, `list` and `remove`. Each token that is added has a secret of its own, so adding one cannot lose another.
// Standard output has only the token or the list; everything else goes to standard error.
import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { droppedRules, parseSettings } from '../../lib/parser.mjs';
import { compileProject } from '../../lib/project.mjs';
import { Failure, say } from '../../lib/say.mjs';
import { findEnvironment } from '../environment.ts';
import { loadEnvFiles, rulesFault } from '../settings.ts';
import { type Answer, ask, askAsAdmin } from '../worker.ts';
import { deployedPlace } from './deployed.ts';
import { localPlace } from './local.ts';
import {
  droppedFromToken,
  hasOwnSecret,
  idOf,
  isBound,
  isList,
  isReal,
  type Listing,
  listingFrom,
  ownRulesOf,
  type Place,
  PREFIX,
  placeholderOf,
  plainRules,
  secretStem,
  sha256,
  type Token,
} from './token.ts';
import { aboutWaitingMails } from './waiting.ts';

type Options = Record<string, string>;

const TOKEN_BYTES = 32;

/** Follows a name to mean its placeholder, so that a repeated `remove` does not take that too. */
const REMOVED = '.removed';

/** Time between two questions to a Worker that has not followed a change yet. */
const POLL_MS = 250;

export async function addToken({ name = '', role, rules: given, env, wait = '0' }: Options): Promise<void> {
  if (!/^[\w-]{1,32}$/.test(name)) throw new Failure("A token's name is 1 to 32 letters, digits, - and _.");
  const fault = given?.trim() && rulesFault(given);
  if (fault) throw new Failure(`--rules ${fault}.`);
  const place = await placeOf(env);
  const secrets = await place.secretNames();
  const kind = role ? 'operator' : 'app';
  const rules = role ? `role=${role}` : await appRules(place, secrets, name, given);
  const token = `${PREFIX[kind].toLowerCase()}_${randomBytes(TOKEN_BYTES).toString('base64url')}`;
  const hash = sha256(token);
  const [secret, value] = [secretStem(kind, name) + idOf(hash).toUpperCase(), `${name}:${hash} ${rules}`.trimEnd()];
  await place.put(secret, value);

  tell(
    `Added to ${place.title}: the ${kind} token "${name}" (id ${idOf(hash)}${rules && `, ${rules}`}). It is shown only now:`,
  );
  say(token);
  const alone = listingFrom(place.vars, { [secret]: value });
  const set = typeof alone === 'string' ? undefined : alone.items[0]?.rules;
  if (set && set !== rules)
    tell(`${PREFIX[kind]}_RULES in wrangler.toml gives it "${set}"${env ? ', once that is deployed' : ''}.`);
  if (env && rules.includes('resend=') && !secrets.includes('RESEND_ACCOUNT_KEY'))
    tell(
      'The rule resend= needs a key of Resend with full access: deploy with it in the environment variable RESEND_ACCOUNT_KEY.',
    );
  if (role === 'support') tell(whatSupportReads());
  if (!env) tell('For a deployment, add --env production.');
  // Each of the two checks the token first, and changes nothing.
  const path = role ? '/v1/tokens' : '/v1/intents';
  await untilFollowed(place, wait, async (url) => {
    const answer = await ask(url + path, token);
    return {
      answer,
      hasFollowed: isOfWorker(answer) ? answer.status !== 401 && answer.body.code !== 'door_closed' : undefined,
    };
  });
}

function whatSupportReads(): string {
  const close =
    'What the app sends as `secret` stays hidden, and such a mail cannot be redirected. Any other reset link or code lets its reader into the account. To close a family, set `sensitive = true` under its [family.NAME] in families.toml, and deploy.';
  let families: { name: string; sensitive?: boolean }[];
  try {
    families = compileProject().families;
  } catch {
    // The token is stored by now, and `build` names the mistake.
    return `Support can read and redirect the mails of every family that is not sensitive.\n${close}`;
  }
  const closed = families.flatMap(({ name, sensitive }) => (sensitive ? name : []));
  // Mails of /emails have a family that families.toml need not name.
  const open = [...new Set([...families.map(({ name }) => name), 'emails'])].filter((name) => !closed.includes(name));
  return `By this folder's families.toml, support can read and redirect: ${open.join(', ') || 'none'}. Closed to it: ${closed.join(', ') || 'none'}.\n${close}`;
}

/** The rules for a new token of an app. They belong to the name, so a further token gets those of the others. */
async function appRules(place: Place, secrets: string[], name: string, given: string | undefined): Promise<string> {
  const listing = await place.list();
  // `deploy` puts the token of `app` into the list, whose other names only the Worker knows.
  const isTaken = hasOwnSecret(secrets, 'app', name) || (name === 'app' && given !== undefined);
  if (typeof listing === 'string' && isTaken)
    throw new Failure(`${name} has a token already, and a second one needs the same rules. ${listing}`);
  if (typeof listing === 'string' && given)
    tell(
      `If PRODUCER_TOKENS has a token called ${name}, these rules bind that one too. Without an admin's token that cannot be checked.`,
    );
  const twin =
    typeof listing === 'string'
      ? undefined
      : listing.items.find((token) => token.kind === 'app' && token.name === name);
  const { apps, boundApps } = parseSettings(place.vars);
  const present =
    twin?.rules ?? apps.find((app) => app.name === name)?.rules ?? (boundApps.includes(name) ? '' : undefined);
  if (given !== undefined && present !== undefined && plainRules(given) !== plainRules(present))
    throw new Failure(
      `The app ${name} has ${present ? `the rules "${present}"` : 'no rules'}, and all its tokens share that. Leave out --rules. To change them, set PRODUCER_RULES in wrangler.toml.`,
    );
  // A copy of an entry of PRODUCER_RULES would outlive it.
  return plainRules(given ?? (twin?.namedIn.includes('PRODUCER_RULES') ? twin.ownRules : twin?.rules) ?? '');
}

export async function listTokens({ env }: Options): Promise<void> {
  const place = await placeOf(env);
  const { items, bound, broken } = await listingOf(place);
  tell(`The tokens of ${place.title}:`);
  say(table(items.filter(isReal), bound));
  for (const { name, hash, dropped = [] } of items)
    if (dropped.length > 0) tell(`${idOf(hash)}: ${droppedFromToken(name, dropped)}.`);
  for (const { name, rules } of items.filter((token) => !isReal(token)))
    tell(`${name}${REMOVED} admits nobody, and keeps the name of a removed token${rules && ` with ${rules}`}.`);
  for (const secret of broken)
    tell(
      `The secret ${secret} cannot be read, and admits nobody: \`${place.command(`token remove ${secret}`)}\` removes it.`,
    );
}

export async function removeToken({ name = '', env, wait = '0' }: Options): Promise<void> {
  const place = await placeOf(env);
  const secrets = await place.secretNames();
  const { items, broken } = await listingOf(place);
  if (broken.includes(name)) {
    await place.remove(name, []);
    return tell(`Removed from ${place.title}: the secret ${name}.`);
  }
  const token = findToken(place, items, name);
  const left = items.filter(({ hash }) => hash !== token.hash);
  // The local stack leaves out the names that it has no token for.
  const gone = items
    .filter(({ hash }) => hash === token.hash)
    .map((each) => (env || isBound(each) ? each : { ...each, namedIn: [] }));
  for (const each of gone) checkIsSpare(place, each, left, secrets);
  const needed = gone.filter((each) => isNeeded(each, left));
  const kept = needed.filter(isReal).map(placeholderOf);
  for (const each of needed) if (!isReal(each)) tell(whatOpens(place, each, left));
  for (const secret of new Set(gone.map((each) => each.secret))) {
    const others = [...left, ...kept].filter((other) => other.secret === secret);
    const [own] = isList(secret) ? [] : others;
    await (own
      ? place.put(secret, `${own.name}:${own.hash} ${ownRulesOf(own) ?? ''}`.trimEnd())
      : place.remove(secret, others));
  }
  place.forget?.(token.hash);
  tell(`Removed from ${place.title}: the ${token.kind} token "${token.name}" (id ${idOf(token.hash)}).`);
  if (kept.length > 0)
    tell(
      `Its name and rules stay as ${token.name}${REMOVED}, which admits nobody, so that nobody else's rights change.`,
    );
  if (kept.some(({ rules }) => rules.includes('mails=own')))
    tell('Leave that in place: removing it too opens the mails of this app to other apps.');
  if (isBound(token))
    tell(
      `${token.name} can still send through its service binding, until you take it out of BINDING_APPS. Remove its bindings then, too.`,
    );
  // Until then the Worker lists it, and the next removal from a list would bring it back.
  await untilFollowed(place, wait, async (url) => {
    const answer = await askAsAdmin<Listing>(`${url}/v1/tokens`, place.admins);
    return {
      answer,
      hasFollowed: isOfWorker(answer) ? !answer.body.items?.some(({ hash }) => hash === token.hash) : undefined,
    };
  });
  // Last, when the token records no more mails.
  const areHeld =
    isReal(token) &&
    !isBound(token) &&
    token.rules.includes('per_day=') &&
    !twinsOf(token, left).some(isReal) &&
    kept.length > 0;
  if (token.kind === 'app') tell(await aboutWaitingMails(place, token.name, areHeld));
}

/** What follows from removing a placeholder whose rules still hold, and how to get them back. */
function whatOpens(place: Place, token: Token, left: Token[]): string {
  const [name, rules] = [token.name, ownRulesOf(token)];
  const undo =
    twinsOf(token, left).length > 0
      ? `write "${name}: ${rules}" into PRODUCER_RULES, and deploy.`
      : `run:\n  ${place.command(`token add ${name} --app --rules '${rules}'`)}`;
  return `warning    "${rules}" will no longer bind ${name}, or keep its mails from other apps. To undo that, ${undo}`;
}

function findToken(place: Place, items: Token[], wanted: string): Token {
  const found = items.filter((token) =>
    [token.name, idOf(token.hash)].some((each) => each + (isReal(token) ? '' : REMOVED) === wanted),
  );
  const [first] = found;
  if (!first)
    throw new Failure(
      `No token of ${place.title} has the name or id ${wanted}. \`${place.command('token list')}\` shows them.`,
    );
  if (found.some(({ hash }) => hash !== first.hash))
    throw new Failure(
      `Several tokens of ${place.title} are called ${wanted}. Nothing was removed; name one by its id:\n${table(found)}`,
    );
  return first;
}

const twinsOf = ({ kind, name }: Token, tokens: Token[]): Token[] =>
  tokens.filter((other) => other.kind === kind && other.name === name);

/** Whether others depend on a token's entry: a rule without a token locks some out, and an app's rules also bind its twins and its mails. */
function isNeeded(token: Token, left: Token[]): boolean {
  const twins = twinsOf(token, left);
  const own = token.kind === 'app' ? (ownRulesOf(token) ?? '') : '';
  const dropped = droppedRules(own, twins.map(ownRulesOf).find(Boolean) ?? '');
  return twins.length > 0
    ? dropped.length > 0
    : token.namedIn.length > 0 || dropped.some((rule) => /^(mails|per_day)=/.test(rule));
}

/** Fails unless the Worker and its admins can do with the tokens that are `left`. */
function checkIsSpare(place: Place, token: Token, left: Token[], secrets: string[]): void {
  const { name, namedIn, secret } = token;
  const isAdmin = (each: Token): boolean => each.kind === 'operator' && isReal(each) && each.rules === 'role=admin';
  if (isAdmin(token) && !left.some(isAdmin))
    throw new Failure(
      `${name} is the last admin token of ${place.title}. Add another first:\n  ${place.command('token add NAME --role admin')}`,
    );
  if (!isReal(token) && namedIn.length > 0 && twinsOf(token, left).length === 0)
    throw new Failure(
      `${name} has no token any more, and is still named in ${namedIn.join(' and ')}. Take it out of wrangler.toml and deploy first.`,
    );
  if (!secrets.includes(secret))
    throw new Failure(
      `The token is in ${secret}, which is no secret of ${place.title}. If wrangler.toml has it as a variable, change it there and deploy.`,
    );
}

/** Waits until the Worker has a change. `hasFollowed` is undefined where its answer does not tell. */
async function untilFollowed(
  place: Place,
  wait: string,
  look: (url: string) => Promise<{ answer: Answer<object>; hasFollowed?: boolean }>,
): Promise<void> {
  if (!place.url) return;
  for (const deadline = Date.now() + Number(wait) * 1_000; ; await sleep(POLL_MS)) {
    const { answer, hasFollowed } = await look(place.url);
    if (hasFollowed) return;
    if (Date.now() < deadline && (answer.error !== 'ECONNREFUSED' || (await place.willListen?.()))) continue;
    const why =
      hasFollowed === false
        ? `it has not after ${wait} s`
        : `it does not tell (${answer.body.code ?? answer.error ?? answer.status})`;
    return tell(`The change is stored, and the Worker at ${place.url} should follow it; ${why}.`);
  }
}

function isOfWorker({ status, body }: Answer<object>): boolean {
  return status === 200 || (status < 500 && body.code !== undefined);
}

async function placeOf(env: string | undefined): Promise<Place> {
  if (!env) return localPlace();
  for (const warning of loadEnvFiles(env)) tell(`warning    ${warning}`);
  return deployedPlace(findEnvironment(env));
}

async function listingOf(place: Place): Promise<Listing> {
  const listing = await place.list();
  if (typeof listing === 'string') throw new Failure(listing);
  return listing;
}

function table(tokens: Token[], bound: Listing['bound'] = []): string {
  const width = Math.max(4, ...[...tokens, ...bound].map(({ name }) => name.length));
  const row = (id: string, kind: string, name: string, rules: string): string =>
    `${id.padEnd(8)}  ${kind.padEnd(8)}  ${name.padEnd(width)}  ${rules}`.trimEnd();
  return [
    row('ID', 'Kind', 'Name', 'Rules'),
    ...tokens.map(({ hash, kind, name, rules }) => row(idOf(hash), kind, name, rules)),
    ...bound.map(({ name, rules }) => row('-', 'binding', name, rules)),
  ].join('\n');
}

function tell(text: string): void {
  process.stderr.write(`${text}\n`);
}
