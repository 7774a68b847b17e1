// Reads a user's configuration files (JSON, JSON with comments or TOML), and looks up the environments and bindings of
// a wrangler file.
//
// A wrangler file has a *table* of settings for each environment, such as `[env.staging]`. Its top level counts as one
// more environment, whose name here is ''.
import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { type ParseError, parse, printParseErrorCode } from 'jsonc-parser';
import type { Bucket, Service } from '../deploy/environment.ts';
import { program } from '../lib/parser.mjs';
import { Failure } from '../lib/say.mjs';
import { textOf } from './text.ts';

/** The fields that `init` reads from a wrangler file or a tsconfig.json, without defaults or inheritance. */
export interface RawConfig {
  name?: string;
  main?: string;
  account_id?: string;
  vars?: Record<string, string>;
  services?: Service[];
  r2_buckets?: Bucket[];
  ratelimits?: { name?: string }[];
  send_email?: { name?: string }[];
  queues?: { consumers?: { queue?: string }[] };
  d1_databases?: { binding: string; database_id?: string; database_name?: string }[];
  hyperdrive?: { binding: string; id?: string }[];
  /** The settings of Previews, which inherit no binding. */
  previews?: RawConfig;
  env?: Record<string, RawConfig>;
  assets?: { directory?: string };
  pages_build_output_dir?: string;
  extends?: string | string[];
  files?: string[];
  include?: string[];
  exclude?: string[];
}

export const isToml = (path: string): boolean => path.endsWith('.toml');

/** Hides a byte order mark from the parsers. A space takes its place, so that their offsets match the original. */
export const withoutBom = (text: string): string => text.replace(/^\ufeff/, ' ');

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

/** Reads a file that the caller can do without. Returns an empty object if it is missing or invalid. */
export function readLeniently<Config = RawConfig>(path: string): Config {
  const parsed = parseConfig(path, textOf(path));
  return (typeof parsed === 'string' ? {} : parsed) as Config;
}

/** Reads a wrangler file. Throws an error for the user if its syntax or its `services` are invalid. */
export function readWrangler(path: string): RawConfig {
  const text = readFileSync(path, 'utf8');
  // NUL characters suggest that the file was saved as UTF-16.
  const parsed = text.includes('\0') ? 'save it as UTF-8' : parseConfig(path, text);
  const unreadable = (why: string) => new Failure(`${relative('', path)} cannot be read: ${why}. Nothing was written.`);
  if (typeof parsed === 'string') throw unreadable(parsed);
  for (const [, table] of environmentsOf(parsed)) {
    const lists = [table?.services ?? [], table?.previews?.services ?? []];
    if (!table || !lists.every((services) => Array.isArray(services) && services.every(Boolean)))
      throw unreadable('`services` must be a list of bindings');
  }
  return parsed;
}

/** The name of an environment's Worker. Unless it sets one, wrangler appends the environment: `shop-staging`. */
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
