// `sealpost token list` prints the API tokens of apps and operators, and notes on those that need attention.
import { say } from '../../lib/say.mjs';
import { listingOf, type Options, report, storeOf } from './store.ts';
import { idOf, isPlaceholder, type Listing, type Token } from './token.ts';

/**
 * Removing a token may leave a placeholder: an entry that admits nobody, but keeps the token's name and rules in force,
 * such as the daily limit on its waiting mails. Commands call it `NAME.removed`, so that repeating `remove NAME` does
 * not remove it too.
 */
export const REMOVED = '.removed';

export async function listTokens({ env }: Options): Promise<void> {
  // The store is where the tokens are kept: the secrets of a deployed Worker, or those of the local stack.
  const store = await storeOf(env);
  const { items: tokens, bound: appsWithBinding, broken: unreadableSecrets } = await listingOf(store);
  report(`The tokens of ${store.title}:`);
  say(
    formatTable(
      tokens.filter((token) => !isPlaceholder(token)),
      appsWithBinding,
    ),
  );
  // An app's rules in wrangler.toml replace all those stored with its token. `dropped` lists the restrictions so lost.
  for (const { name, hash, dropped } of tokens)
    if (dropped.length > 0)
      report(`${idOf(hash)}: the app ${name} loses ${dropped.join(' ')} of its token, and has the rules above.`);
  for (const { name, rules } of tokens.filter(isPlaceholder))
    report(`${name}${REMOVED} admits nobody, and keeps the name of a removed token${rules && ` with ${rules}`}.`);
  for (const secretName of unreadableSecrets)
    report(
      `The secret ${secretName} cannot be read, and admits nobody: \`${store.command(`token remove ${secretName}`)}\` removes it.`,
    );
}

/** An app that calls the Worker through a service binding needs no token, so its row has no id. */
export function formatTable(tokens: Token[], appsWithBinding: Listing['bound'] = []): string {
  const width = Math.max(4, ...[...tokens, ...appsWithBinding].map(({ name }) => name.length));
  const row = (id: string, kind: string, name: string, rules: string): string =>
    `${id.padEnd(8)}  ${kind.padEnd(8)}  ${name.padEnd(width)}  ${rules}`.trimEnd();
  return [
    row('ID', 'Kind', 'Name', 'Rules'),
    ...tokens.map(({ hash, kind, name, rules }) => row(idOf(hash), kind, name, rules)),
    ...appsWithBinding.map(({ name, rules }) => row('-', 'binding', name, rules)),
  ].join('\n');
}
