// The outbox's table in SQLite: D1, libSQL or a Durable Object. Apps have it in their own migrations, so it cannot change.
import { type Engine, type RunSql, rowsOf } from './outbox-table.js';

/** The statements that create the table in SQLite, for the app's migration or its tests. */
export const OUTBOX_SCHEMA: readonly [table: string, index: string] = [
  `CREATE TABLE IF NOT EXISTS sealpost_outbox (
  id TEXT PRIMARY KEY NOT NULL,
  committed_at INTEGER NOT NULL DEFAULT (CAST(unixepoch('subsec') * 1000 AS INTEGER)),
  refused_by TEXT,
  refusal TEXT,
  intent TEXT NOT NULL
)`,
  'CREATE INDEX IF NOT EXISTS sealpost_outbox_sweep ON sealpost_outbox (refused_by)',
];

export function sqliteEngine(run: RunSql): Engine {
  const query: Engine['read'] = async (sql, values) => {
    // A synchronous transaction, as in a Durable Object, ends first. Its rows could still be rolled back.
    await undefined;
    return rowsOf(await run(sql, values));
  };
  return {
    seq: 'o.rowid',
    // An app's own insert may have written the time as text.
    committedMs:
      "coalesce(CAST(iif(typeof(committed_at) = 'text', unixepoch(committed_at) * 1000, committed_at) AS INTEGER), 0)",
    nowMs: "unixepoch('subsec') * 1000",
    items: 'json_each(?)',
    rowsById: (condition) => `sealpost_outbox o ON o.id ${condition}`,
    lock: (ids) => ids,
    read: query,
    write: query,
  };
}
