// Parses a user's configuration file (JSON, JSON with comments or TOML), and adds an item to one of its lists while
// preserving comments and layout. `sealpost init` uses this to add a service binding, for example. The last
// functions look up the environments and bindings of a parsed wrangler file.
import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import {
  findNodeAtLocation,
  type ParseError,
  parse,
  parseTree,
  printParseErrorCode,
  stripComments,
} from 'jsonc-parser';
import type { Bucket, Service } from '../deploy/environment.ts';
import { program } from '../lib/parser.mjs';
import { Failure } from '../lib/say.mjs';
import { append, indentAt, insert, textOf } from './text.ts';

/** The fields that `init` reads from a wrangler file or a tsconfig.json, without defaults or inheritance. */
export interface RawConfig {
  name?: string;
  main?: string;
  vars?: Record<string, string>;
  services?: Service[];
  r2_buckets?: Bucket[];
  env?: Record<string, RawConfig>;
  assets?: { directory?: string };
  pages_build_output_dir?: string;
  extends?: string | string[];
  files?: string[];
  include?: string[];
  exclude?: string[];
}

const isToml = (path: string): boolean => path.endsWith('.toml');

/** Replaces a byte order mark with a space, so that offsets do not shift. */
const withoutBom = (text: string): string => text.replace(/^\ufeff/, ' ');

/** Returns the parsed file, or a string that describes its first syntax error. */
export function parseConfig(path: string, text: string): RawConfig | string {
  if (isToml(path)) {
    try {
      // The TOML parser is in the package's Wasm program, which throws its errors as strings.
      return JSON.parse(program().tomlToJson(withoutBom(text)));
    } catch (error) {
      if (typeof error !== 'string') throw error;
      // The rest of the message quotes the faulty line, which may hold a secret.
      return error.split('\n')[0] ?? '';
    }
  }
  const errors: ParseError[] = [];
  const value = parse(withoutBom(text), errors, { allowTrailingComma: true });
  const [first] = errors;
  if (first) return `${printParseErrorCode(first.error)} in line ${text.slice(0, first.offset).split('\n').length}`;
  return value?.constructor === Object ? value : 'it is not an object';
}

/** Reads a file without complaint. All fields are undefined if it is missing or invalid. */
export function readLeniently<Config = RawConfig>(path: string): Config {
  return Object(parseConfig(path, textOf(path)));
}

export function readWrangler(path: string): RawConfig {
  const text = readFileSync(path, 'utf8');
  // NUL characters suggest that the file was saved as UTF-16.
  const parsed = text.includes('\0') ? 'save it as UTF-8' : parseConfig(path, text);
  const isValid = (table: RawConfig | null): boolean =>
    Boolean(table) && Array.isArray(table?.services ?? []) && (table?.services ?? []).every(Boolean);
  if (typeof parsed !== 'string' && [parsed, ...Object.values(parsed.env ?? {})].every(isValid)) return parsed;
  throw new Failure(
    `${relative('', path)} cannot be read: ${typeof parsed === 'string' ? parsed : '`services` must be a list of bindings'}. Nothing was written.`,
  );
}

function formatInline(value: unknown, asToml = false): string {
  if (typeof value !== 'object') return JSON.stringify(value);
  return `{ ${formatPairs(value as object, asToml).join(', ')} }`;
}

const formatPairs = (table: object, asToml: boolean): string[] =>
  Object.entries(table).map(([key, value]) => `${asToml ? `${key} =` : `"${key}":`} ${formatInline(value, asToml)}`);

/** Formats a list with one item as TOML or JSON, depending on the extension of `path`. */
export function listLines(path: string, keys: string[], item: object | string): string {
  return isToml(path)
    ? [`[[${keys.join('.')}]]`, ...formatPairs(item as object, true)].join('\n')
    : `"${keys.at(-1)}": [${formatInline(item)}]`;
}

/**
 * Adds an item to the list at `keys`, creating the list if necessary. The result is parsed again, and undefined is
 * returned unless the new item is the only difference.
 */
export function withItem(path: string, text: string, keys: string[], item: object | string): string | undefined {
  const changed = isToml(path) ? append(text, listLines(path, keys, item)) : withJsonItem(text, keys, item);
  // Make the same change to the parsed original: walk down `keys`, creating missing tables and finally the list.
  const expected = parseConfig(path, text);
  if (changed === text || typeof expected === 'string') return undefined;
  const list = keys.reduce(
    (table: unknown, key, at) => (Object(table)[key] ??= at < keys.length - 1 ? {} : []),
    expected,
  );
  if (Array.isArray(list)) list.push(item);
  return isDeepStrictEqual(parseConfig(path, changed), expected) ? changed : undefined;
}

/**
 * Inserts the item as text. jsonc-parser's `modify` would reformat the neighbouring lines, and separate a line from its
 * trailing comment.
 */
function withJsonItem(text: string, keys: string[], item: object | string): string {
  const root = parseTree(withoutBom(text), [], { allowTrailingComma: true });
  if (!root) return text;
  // `depth` counts the keys that exist already. The others are written as nested objects around the new list, which
  // `listLines` formats as JSON when given an empty path.
  const depth = keys.findLastIndex((_, at) => findNodeAtLocation(root, keys.slice(0, at + 1))) + 1;
  const parent = findNodeAtLocation(root, keys.slice(0, depth)) ?? root;
  const member = keys.slice(depth, -1).reduceRight((inner, key) => `"${key}": { ${inner} }`, listLines('', keys, item));
  const added = depth === keys.length ? formatInline(item) : member;
  const last = parent.children?.at(-1);
  if (!last) return insert(text, [[parent.offset + 1, added]]);
  const end = last.offset + last.length;
  const indent = indentAt(text, last.offset);
  // The last item does not begin its line, so continue that line.
  if (indent === undefined) return insert(text, [[end, `, ${added}`]]);
  // The list has one item per line. Insert after any trailing comments, and keep the use of trailing commas.
  const rest = text.slice(end, parent.offset + parent.length - 1).replace(/[\r\n]\s*$/, '');
  const hasComma = stripComments(rest).includes(',');
  return insert(text, [
    [end, hasComma ? '' : ','],
    [end + rest.length, `\n${indent}${added}${hasComma ? ',' : ''}`],
  ]);
}

/** The name of an environment's Worker; '' is the file's top level. */
export function workerOf(config: RawConfig, env: string): string {
  return env ? (config.env?.[env]?.name ?? `${config.name}-${env}`) : String(config.name);
}

/** The name and the table of each environment, beginning with the top level. */
export const environmentsOf = (config: RawConfig): [string, RawConfig][] => [
  ['', config],
  ...Object.entries(config.env ?? {}),
];

export const bindingIn = (table: RawConfig | undefined, name: string): Service | undefined =>
  table?.services?.find(({ binding }) => binding === name);
