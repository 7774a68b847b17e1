// What `sealpost token add` asks and says about an app's place among the others: whether it shares their mails and
// idempotency keys, and where its events go.
import { bindingsAsSettings, parseSettings } from '../../lib/parser.mjs';
import { Failure } from '../../lib/say.mjs';
import { shellWord } from '../../lib/shell.mjs';
import { hostOf } from '../url.ts';
import type { TokenStore } from './store.ts';
import { type ErrorMessage, type Listing, normalizeRules, saysWhoseMails } from './token.ts';

/** What is known about the tokens of a store before one is added. */
export interface KnownTokens {
  store: TokenStore;
  /** False for the local stack. */
  isDeployed: boolean;
  secretNames: string[];
  listing: Listing | ErrorMessage;
}

const appTokensOf = (listing: KnownTokens['listing']) =>
  typeof listing === 'string' ? undefined : listing.items.filter(({ kind }) => kind === 'app');

/**
 * Fails if an app that has neither a token nor a binding yet would share the keys of others without saying so. If two
 * apps have a user 1, only one of those users would get a welcome.
 */
export function requireSharingRule(known: KnownTokens, name: string, rules = ''): void {
  const { store, isDeployed, secretNames, listing } = known;
  const { apps, boundApps } = parseSettings(store.vars);
  const entry = apps.find((app) => app.name === name);
  // The local stack lacks the deployment's tokens, so there an entry is the only sign of a known app.
  if (saysWhoseMails(entry?.rules ?? rules) || (entry && !isDeployed)) return;
  const tokens = appTokensOf(listing);
  // Without a listing, assume that PRODUCER_TOKENS has the token `app`, which every first deployment creates.
  if (!tokens && name === 'app' && secretNames.includes('PRODUCER_TOKENS')) return;
  const hasTokens = tokens ? tokens.length > 0 : secretNames.some((each) => each.startsWith('PRODUCER_TOKEN'));
  if (!hasTokens && boundApps.length === 0) return;
  const problem = `${name} has no token, and ${store.title} has other apps. Nothing was added.`;
  if (entry)
    throw new Failure(`${problem}
Add mails=own to its entry in PRODUCER_RULES, to give it its own keys, emails and events, or mails=shared, to let it share them.`);
  const commandWith = (word: string): string =>
    store.command(`token add ${name} --app --rules ${shellWord(normalizeRules(`${word} ${rules}`))}`);
  throw new Failure(`${problem}
To give it its own keys, emails and events, run:
  ${commandWith('mails=own')}
To let it share them, so that the same key in both apps is one email, and each reads the other's events and addresses:
  ${commandWith('mails=shared')}
If ${name} has sent before, choose what it had then, which is mails=shared unless it had mails=own. Otherwise a repeated request is a second email.
For a further token of another app, use that app's name from \`${store.command('token list')}\`.`);
}

/** Says where the events of the app's mails go by wrangler.toml. `secret` is the stored value of its new token. */
export function describeEvents({ store, listing }: KnownTokens, name: string, secret: string): string {
  // The rules of another app's token can decide whom a handler serves.
  const others = appTokensOf(listing)?.map((token) => `${token.name}:${token.hash} ${token.ownRules}`) ?? [];
  const { tokens, endpoints, handlers } = parseSettings({
    ...store.vars,
    ...bindingsAsSettings(store.services.map(({ binding }) => binding)),
    ...Object.fromEntries([...others, secret].map((value, at) => [`PRODUCER_TOKEN_${at}`, value])),
  });
  const rules = (tokens as Listing | null)?.items.find((token) => token.kind === 'app' && token.name === name)?.rules;
  const shares = !(rules ?? secret).includes('mails=own');
  // The shared endpoint has an empty name.
  const endpointOf = (app: string): string | undefined => {
    const webhook = endpoints.find((each) => each.name === app);
    // The rest of the address may hold a secret.
    if (webhook) return `the webhook at ${hostOf(webhook.url) || 'the binding APP_WEBHOOK'}`;
    const handler = store.services.find(
      ({ binding }) => binding === handlers.find((each) => each.name === app)?.binding,
    );
    return handler && `the handler in ${handler.service}`;
  };
  const own = endpointOf(name);
  const shared = shares && endpointOf('');
  const feed = `the feed /v1/events, where ${shares ? 'every app without mails=own' : 'no other app'} reads them`;
  if (own) return `Its events go to ${own}, and to ${feed}.`;
  const where = shared ? `to ${shared}, which other apps share, and to ${feed}` : `only to ${feed}`;
  return `Its events go ${where}. For a webhook of its own, add "${name}:https://…" to APP_WEBHOOK_URL.`;
}
