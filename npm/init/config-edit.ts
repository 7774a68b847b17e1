// Adds an item to a list in a user's configuration file (JSON, JSON with comments or TOML), preserving comments and
// layout. `keys` is the path to the list: ['env', 'staging', 'services'] for a service binding, for example.
import { isDeepStrictEqual } from 'node:util';
import { findNodeAtLocation, type Node, parseTree, stripComments } from 'jsonc-parser';
import { isToml, parseConfig, withoutBom } from './config.ts';
import { append, indentAt, insert } from './text.ts';

export type Item = object | string;

/**
 * Returns the file's text with the item, creating the list if necessary. The result is parsed again, and undefined is
 * returned unless the new item is the only difference.
 */
export function withItem(path: string, text: string, keys: string[], item: Item): string | undefined {
  // In TOML, a `[[a.b]]` table at the end of the file adds an item to the list `a.b`, wherever its other items are.
  const changed = isToml(path) ? append(text, formatList(path, keys, item)) : withJsonItem(text, keys, item);
  const expected = parseConfig(path, text);
  // `parseConfig` returns a string if the file cannot be parsed.
  if (changed === text || typeof expected === 'string') return undefined;
  // Make the same edit in the parsed file, creating the missing tables and the list.
  let value: unknown = expected;
  for (const [depth, key] of keys.entries()) {
    const table = Object(value);
    table[key] ??= depth < keys.length - 1 ? {} : [];
    value = table[key];
  }
  if (Array.isArray(value)) value.push(item);
  return isDeepStrictEqual(parseConfig(path, changed), expected) ? changed : undefined;
}

/**
 * Inserts the item as text. jsonc-parser's `modify` would reformat the neighbouring lines, and separate a line from its
 * trailing comment.
 */
function withJsonItem(text: string, keys: string[], item: Item): string {
  let parent = parseTree(withoutBom(text), [], { allowTrailingComma: true });
  if (!parent) return text;
  for (const [depth, key] of keys.entries()) {
    const child = findNodeAtLocation(parent, [key]);
    if (!child) return withLastChild(text, parent, formatJsonMember(keys.slice(depth), item));
    parent = child;
  }
  return withLastChild(text, parent, formatInline(item));
}

/** Inserts `added` at the end of the JSON list or object `parent`. */
function withLastChild(text: string, parent: Node, added: string): string {
  const last = parent.children?.at(-1);
  if (!last) return insert(text, [[parent.offset + 1, added]]);
  const end = last.offset + last.length;
  const indent = indentAt(text, last.offset);
  // The last item does not begin its line, so continue that line.
  if (indent === undefined) return insert(text, [[end, `, ${added}`]]);
  // The list has one item per line. Insert after any trailing comments, and keep the use of trailing commas.
  const afterLast = text.slice(end, parent.offset + parent.length - 1).replace(/[\r\n]\s*$/, '');
  const hasTrailingComma = stripComments(afterLast).includes(',');
  return insert(text, [
    [end, hasTrailingComma ? '' : ','],
    [end + afterLast.length, `\n${indent}${added}${hasTrailingComma ? ',' : ''}`],
  ]);
}

/** Formats a list with one item, as TOML if `path` names a TOML file, and otherwise as JSON. */
export function formatList(path: string | undefined, keys: string[], item: Item): string {
  return path && isToml(path)
    ? [`[[${keys.join('.')}]]`, ...formatPairs(item as object, true)].join('\n')
    : formatJsonMember(keys.slice(-1), item);
}

/** For the keys a and b, returns `"a": { "b": [item] }`. */
export function formatJsonMember([key, ...innerKeys]: string[], item: Item): string {
  return innerKeys.length > 0
    ? `"${key}": { ${formatJsonMember(innerKeys, item)} }`
    : `"${key}": [${formatInline(item)}]`;
}

function formatInline(value: unknown, asToml = false): string {
  if (typeof value !== 'object') return JSON.stringify(value);
  return `{ ${formatPairs(value as object, asToml).join(', ')} }`;
}

const formatPairs = (table: object, asToml: boolean): string[] =>
  Object.entries(table).map(([key, value]) => `${asToml ? `${key} =` : `"${key}":`} ${formatInline(value, asToml)}`);
