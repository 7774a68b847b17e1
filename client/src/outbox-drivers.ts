// Runs the outbox's statements with the SQLite driver that an app has passed, and never in an open transaction.
import type { RunSql } from './outbox-table.js';

/** `node:sqlite` from Node.js 22.16, better-sqlite3 or `bun:sqlite`. All requests share its one connection. */
type OneConnection = { prepare(sql: string): unknown } & (
  | { readonly isTransaction: boolean }
  | { readonly inTransaction: boolean }
);

/** A client of `@libsql/client`, whose transactions have connections of their own. */
interface LibsqlClient {
  execute(statement: { sql: string; args: string[] }): Promise<{ rows: Iterable<unknown> }>;
  transaction: unknown;
}

/** A Durable Object's `ctx.storage.sql`. */
interface ObjectSql {
  exec(sql: string, ...values: string[]): { toArray(): unknown[] };
  readonly databaseSize: number;
}

export type SqliteDriver = OneConnection | LibsqlClient | ObjectSql;

interface Prepared {
  all(...values: string[]): ReturnType<RunSql>;
}

/** Finds none for a driver that cannot tell whether a transaction is open, and for a transaction itself. */
export function runnerOf(driver: SqliteDriver): RunSql | undefined {
  if (typeof driver !== 'object' || driver === null) return undefined;
  if ('isTransaction' in driver || 'inTransaction' in driver) return onOneConnection(driver);
  if ('databaseSize' in driver) return (sql, values) => driver.exec(sql, ...values).toArray();
  // Some ORMs have these two methods as well, but no `executeMultiple`.
  const isLibsql = ['execute', 'transaction', 'executeMultiple'].every((name) => name in driver);
  return isLibsql ? (sql, args) => driver.execute({ sql, args }) : undefined;
}

function onOneConnection(db: OneConnection): RunSql {
  function assertNoTransaction(): void {
    if (('isTransaction' in db ? db.isTransaction : db.inTransaction) === false) return;
    throw new Error(
      "Sealpost: a transaction is open on the outbox's connection, and its emails may still be rolled back. Use the outbox after the commit. If your transactions await anything, give it a second connection.",
    );
  }
  return (sql, values) => {
    assertNoTransaction();
    const rows = (db.prepare(sql) as Prepared).all(...values);
    // With an asynchronous driver, a transaction may have begun before the statement ran.
    return rows instanceof Promise ? rows.finally(assertNoTransaction) : rows;
  };
}
