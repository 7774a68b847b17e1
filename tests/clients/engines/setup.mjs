// Starts and migrates both database engines, libSQL and a Durable Object's SQLite, and lets tests run SQL on them.
import assert from 'node:assert/strict';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after } from 'node:test';
import { root } from '../../../npm/lib/paths.mjs';
import { startDatabase } from '../../../npm/local/database.ts';
import { fromHrana, request, toHrana } from '../../e2e/control.mjs';
import { startObject } from '../object-server.mjs';

const home = mkdtempSync(join(tmpdir(), 'sealpost-engines-'));
export const libsql = await startDatabase({ listen: '127.0.0.1:0', file: join(home, 'a.db'), latencyMs: 0 });
export const object = await startObject();
after(async () => {
  await Promise.all([libsql.close(), object.stop()]);
  rmSync(home, { recursive: true });
});

/** Sends one request in Hrana, libSQL's HTTP protocol. `version` is the schema version that the caller needs. */
export async function post({ url }, hranaRequest, version = 0) {
  const body = { requests: [hranaRequest, { type: 'close' }] };
  const response = await request(`${url}/v3/pipeline`, { method: 'POST', headers: { version }, body });
  return response.body?.results[0];
}

export const runScript = (engine, sql) =>
  post(engine, { type: 'sequence', sql: `BEGIN IMMEDIATE;\n${sql}\n;\nSELECT 1;\nCOMMIT;\n` });

/**
 * Runs a transaction in the form that src/db/hrana/request.rs writes. Each statement is `[sql, arguments by name]`.
 * Returns a result for each statement, or else the error with the index of the `failed` statement.
 */
export async function transact(engine, sqlAndArgs, { end = 'COMMIT', version } = {}) {
  const toStatement = ([sql, args = {}]) => ({
    sql,
    named_args: Object.entries(args).map(([name, value]) => ({ name, value: toHrana(value) })),
  });
  // Each step runs only if the previous one succeeded. The final ROLLBACK runs if the transaction is still open.
  const steps = [{ sql: 'BEGIN IMMEDIATE' }, ...sqlAndArgs.map(toStatement), { sql: end }].map((stmt, index) => ({
    stmt,
    condition: index > 0 ? { type: 'ok', step: index - 1 } : null,
  }));
  steps.push({ stmt: { sql: 'ROLLBACK' }, condition: { type: 'not', cond: { type: 'is_autocommit' } } });
  const { response } = await post(engine, { type: 'batch', batch: { steps } }, version);
  const { step_results: results, step_errors: errors } = response.result;
  const failed = errors.findIndex(Boolean);
  // Leave out the steps added above: BEGIN at the start, and `end` and ROLLBACK at the end.
  if (failed >= 0) return { failed: failed - 1, ...errors[failed] };
  return results.slice(1, -2).map(({ cols, rows, affected_row_count: affected }) => ({
    columns: cols.map(({ name }) => name),
    rows: rows.map((row) => row.map(fromHrana)),
    affected,
  }));
}

export async function queryRows(engine, sql, args) {
  const [result] = await transact(engine, [[sql, args]], { end: 'ROLLBACK' });
  return result.rows;
}

/** Returns a Lehmer generator, each call of which gives a pseudo-random number below `count`. */
export function seededRandom(seed) {
  let state = seed;
  return (count) => {
    state = (state * 48_271) % 2_147_483_647;
    return state % count;
  };
}

for (const engine of [libsql, object]) {
  await runScript(
    engine,
    'CREATE TABLE schema_migrations (version INTEGER PRIMARY KEY, serves_from, applied_at); INSERT INTO schema_migrations VALUES (1, 1, 1)',
  );
  for (const name of readdirSync(join(root, 'migrations')).filter((file) => /^\d/.test(file))) {
    assert.equal((await runScript(engine, readFileSync(join(root, 'migrations', name), 'utf8'))).type, 'ok', name);
  }
}
