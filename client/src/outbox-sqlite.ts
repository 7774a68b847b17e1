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

const OUTLINED = ['family', 'key', 'idempotencyKey', 'revision', 'replace', 'cancel'];

/** Far more than the promises that an ORM or an async function puts around a result. No IO ends within any number. */
const MICROTASKS_MAX = 200;

async function needsNoIo(result: Promise<unknown>): Promise<boolean> {
  let isSettled = false;
  const settle = (): void => {
    isSettled = true;
  };
  result.then(settle, settle);
  for (let turn = 0; turn < MICROTASKS_MAX && !isSettled; turn++) await undefined;
  return isSettled;
}

export function sqliteEngine(run: RunSql): Engine {
  const query: Engine['read'] = async (sql, values) => {
    // A synchronous transaction, as in a Durable Object, ends first. Its rows could still be rolled back.
    await undefined;
    const result = Promise.resolve(run(sql, values));
    // In a Worker, only a Durable Object's own storage responds at once. No other environment can reach that table, and
    // the object's alarm would take a mark for a waiting row, and never sleep.
    const isPrivate = 'WebSocketPair' in globalThis && (await needsNoIo(result));
    const rows = rowsOf(await result);
    engine.isPrivate = isPrivate;
    return rows;
  };
  const engine: Engine = {
    seq: 'o.rowid',
    seqColumn: 'rowid',
    never: '253402214400000',
    // An app's own insert may have written the time as text.
    committedMs:
      "coalesce(CAST(iif(typeof(committed_at) = 'text', unixepoch(committed_at) * 1000, committed_at) AS INTEGER), 0)",
    nowMs: "unixepoch('subsec') * 1000",
    outline: `iif(json_valid(intent), json_object(${OUTLINED.map((name) => `'${name}', intent -> '$.${name}'`)}), '{}')`,
    items: 'json_each(?)',
    rowsById: (condition) => `sealpost_outbox o ON o.id ${condition}`,
    lock: (ids) => ids,
    read: query,
    write: query,
  };
  return engine;
}
