// Recognises the databases of an app, in which it may keep an outbox.
import type { WorkerApp } from './app.ts';
import { environmentsOf, type RawConfig } from './config.ts';
import { dependsOn } from './packages.ts';
import { isProductionName } from './production.ts';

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

const d1Of = (table?: RawConfig) => [table?.d1_databases ?? []].flat();
const hyperdrivesOf = (table?: RawConfig) => [table?.hyperdrive ?? []].flat();

/** Whether `table` names a D1 database or a Hyperdrive that the production of `config` has too. */
export function sharesProductionDatabase(config: RawConfig, table: RawConfig | undefined): boolean {
  const named = environmentsOf(config).flatMap(([env, worker]) => (isProductionName(env) ? [worker] : []));
  const live = named.length > 0 ? named : [config];
  const [liveD1, liveHyperdrives] = [live.flatMap(d1Of), live.flatMap(hyperdrivesOf)];
  const sharesD1 = d1Of(table).some(({ database_id: id, database_name: name }) =>
    liveD1.some((other) => (id && other.database_id ? id === other.database_id : name && name === other.database_name)),
  );
  return sharesD1 || hyperdrivesOf(table).some(({ id }) => id && liveHyperdrives.some((other) => id === other.id));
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
