// `sealpost token list` prints the API tokens of apps and operators, and notes on those that need attention.
import { say } from '../../lib/say.mjs';
import { listingOf, type Options, report, storeOf } from './store.ts';
import { droppedRulesWarning, idOf, isPlaceholder, type Listing, type Token } from './token.ts';

/**
 * A removed token may leave a placeholder, which keeps its name and rules in force. That is addressed as
 * `NAME.removed`, so that repeating `remove NAME` does not remove it too.
 */
export const REMOVED = '.removed';

export async function listTokens({ env }: Options): Promise<void> {
  const store = await storeOf(env);
  const { items: tokens, bound: appsWithBinding, broken: unreadableSecrets } = await listingOf(store);
  report(`The tokens of ${store.title}:`);
  say(
    formatTable(
      tokens.filter((token) => !isPlaceholder(token)),
      appsWithBinding,
    ),
  );
  for (const { name, hash, dropped = [] } of tokens)
    if (dropped.length > 0) report(`${idOf(hash)}: ${droppedRulesWarning(name, dropped)}.`);
  for (const { name, rules } of tokens.filter(isPlaceholder))
    report(`${name}${REMOVED} admits nobody, and keeps the name of a removed token${rules && ` with ${rules}`}.`);
  for (const secretName of unreadableSecrets)
    report(
      `The secret ${secretName} cannot be read, and admits nobody: \`${store.command(`token remove ${secretName}`)}\` removes it.`,
    );
}

export function formatTable(tokens: Token[], bound: Listing['bound'] = []): string {
  const width = Math.max(4, ...[...tokens, ...bound].map(({ name }) => name.length));
  const row = (id: string, kind: string, name: string, rules: string): string =>
    `${id.padEnd(8)}  ${kind.padEnd(8)}  ${name.padEnd(width)}  ${rules}`.trimEnd();
  return [
    row('ID', 'Kind', 'Name', 'Rules'),
    ...tokens.map(({ hash, kind, name, rules }) => row(idOf(hash), kind, name, rules)),
    ...bound.map(({ name, rules }) => row('-', 'binding', name, rules)),
  ].join('\n');
}
