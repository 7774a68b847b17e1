// Turns SQLite's checks of foreign keys off for the free plan's deletion of old mails (src/db/relay/delete.rs). That has
// no index on the keys, so a check would read all of them for each mail. It deletes the dependent rows itself.
import type { Storage } from 'cloudflare:workers';

/** The start of the statement that asks for it. An argument cannot contain this, since its quotes are escaped. */
const MARK = `"sql":"INSERT INTO guards (broken) SELECT 'foreign_keys'`;
/** If the checks are still on after these, that statement refuses the deletion. A new instance always has them on. */
const TRIES_MAX = 100;

export const forbidsForeignKeys = (request: string): boolean => request.includes(MARK);

/** SQLite ignores the setting within a transaction, and the runtime keeps one open until the last writes are stored. */
async function setChecks(storage: Storage, value: 0 | 1): Promise<void> {
  for (let tries = 0; tries < TRIES_MAX; tries += 1) {
    await storage.sync();
    storage.sql.exec(`PRAGMA foreign_keys = ${value}`);
    if (storage.sql.exec('PRAGMA foreign_keys').one().foreign_keys === value) return;
  }
}

/** Other transactions may run unchecked until its commit is stored. None relies on a check to refuse it. */
export async function withoutForeignKeys<T>(storage: Storage, work: () => Promise<T>): Promise<T> {
  try {
    await setChecks(storage, 0);
    return await work();
  } finally {
    await setChecks(storage, 1);
  }
}
