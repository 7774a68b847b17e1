// Recognises the databases of an app, in which it may keep an outbox.
import { type Dirent, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { GENERATED, type WorkerApp } from './app.ts';
import { environmentsOf, type RawConfig } from './config.ts';
import { dependsOn } from './packages.ts';
import { isProductionName } from './production.ts';
import { textOf } from './text.ts';

const POSTGRES_DRIVERS = [
  'pg',
  'postgres',
  '@neondatabase/serverless',
  '@prisma/adapter-neon',
  '@prisma/adapter-pg',
  '@supabase/supabase-js',
];

export const SHARED_DATABASE =
  "Previews and staging must not share production's database: production would send the emails in their outbox.";

export type DatabaseKind = 'd1_databases' | 'hyperdrive';
type Databases = Pick<RawConfig, DatabaseKind | 'account_id'>;

const d1Of = (table?: Databases) => [table?.d1_databases ?? []].flat();
const hyperdrivesOf = (table?: Databases) => [table?.hyperdrive ?? []].flat();

/** Whether `table` names a D1 database or a Hyperdrive that the production of `config` has too. */
export function sharesProductionDatabase(config: RawConfig, table: RawConfig | undefined): boolean {
  const named = environmentsOf(config).flatMap(([env, worker]) => (isProductionName(env) ? [worker] : []));
  return productionBindings(named.length > 0 ? named : [config], table).length > 0;
}

/** The bindings of `table` to a D1 database or a Hyperdrive that one of `live` has too. */
export function productionBindings(live: Databases[], table: Databases | undefined): string[] {
  // A name identifies a database only within its account.
  const neighbours = live.filter(({ account_id: id }) => !id || !table?.account_id || id === table.account_id);
  const d1 = d1Of(table).filter(({ database_id: id, database_name: name }) =>
    neighbours
      .flatMap(d1Of)
      .some((other) => (id && other.database_id ? id === other.database_id : name && name === other.database_name)),
  );
  const hyperdrives = hyperdrivesOf(table).filter(
    ({ id }) => id && live.flatMap(hyperdrivesOf).some((other) => id === other.id),
  );
  return [...d1, ...hyperdrives].map(({ binding }) => binding);
}

/** An import can rename the function, so its name counts wherever it stands, unless the file's only setting is `sqlite`. */
const opensPostgres = (words: Set<string>): boolean =>
  words.has('createSqlOutbox') && (words.has('postgres') || !words.has('sqlite'));

/** Whether a file opens an outbox in each kind of database. MySQL's recipe has no function of the client. */
const OPENS_OUTBOX: [DatabaseKind, (words: Set<string>, text: string) => boolean][] = [
  ['d1_databases', (words) => words.has('createOutbox')],
  ['hyperdrive', (words, text) => opensPostgres(words) || /\bsealpost-sweep\b/i.test(text)],
];

const SOURCE_FILE = /(?<!\.(d|test|spec))\.([cm]?[jt]sx?|svelte|vue|astro)$/;

/** A folder may be another user's, such as the volume of a database's container. */
function entriesOf(folder: string): Dirent[] {
  try {
    return readdirSync(folder || '.', { withFileTypes: true });
  } catch {
    return [];
  }
}

function sourcesIn(folder: string): string[] {
  return entriesOf(folder).flatMap((entry) => {
    const path = join(folder, entry.name);
    // React Router keeps server code in `.server`.
    if (entry.isDirectory()) return GENERATED.test(entry.name) && entry.name !== '.server' ? [] : sourcesIn(path);
    return entry.isFile() && SOURCE_FILE.test(entry.name) ? [path] : [];
  });
}

/**
 * The source files of the app in `folder` that open an outbox. Each has the bindings of `table` that may hold it: those
 * that the file names, or else all of its kind.
 */
export function outboxesIn(folder: string, table: Databases) {
  return sourcesIn(folder).flatMap((file) => {
    const text = textOf(file);
    if (!/sealpost/i.test(text)) return [];
    const words = new Set(text.match(/[\w$]+/g));
    return OPENS_OUTBOX.filter(([, opens]) => opens(words, text)).map(([kind]) => {
      const all = [table[kind] ?? []].flat().map(({ binding }) => binding);
      const named = all.filter((binding) => words.has(binding));
      return { kind, file, bindings: named.length > 0 ? named : all };
    });
  });
}

/** The kinds of database that the app seems to have, each with its page of the manual. */
export function databasesOf({ folder, config }: WorkerApp): { name: string; page: string }[] {
  const tables = environmentsOf(config).map(([, table]) => table);
  const usesMysql = dependsOn(folder, 'mysql', 'mysql2');
  // Hyperdrive also connects to MySQL.
  const bindsPostgres = tables.flatMap(hyperdrivesOf).length > 0 && !usesMysql;
  return [
    tables.flatMap(d1Of).length > 0 ? { name: 'D1', page: 'd1.md' } : [],
    bindsPostgres || dependsOn(folder, ...POSTGRES_DRIVERS) ? { name: 'Postgres', page: 'postgres.md' } : [],
    usesMysql ? { name: 'MySQL', page: 'mysql.md' } : [],
    dependsOn(folder, '@libsql/client', '@prisma/adapter-libsql') ? { name: 'libSQL', page: 'sqlite.md' } : [],
  ].flat();
}
