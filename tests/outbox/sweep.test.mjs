// Tests the rules of a sweep on a real PostgreSQL server.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import pg from 'pg';
import { client } from '../client/hand.mjs';
import { testSweepRules } from '../client/sweep-rules.mjs';
import { startPostgres } from './server.ts';

const server = await startPostgres();
const pool = new pg.Pool({ connectionString: server.url });
after(() =>
  pool
    .on('error', () => {})
    .end()
    .then(server.stop),
);
await pool.query(client.OUTBOX_SCHEMA_POSTGRES.join(';'));

const { setUp, backlog } = testSweepRules({
  settings: { postgres: (sql, values) => pool.query(sql, values) },
  run: async (sql) => (await pool.query(sql)).rows,
  async insert(rows) {
    for (const { id, intent } of rows)
      await pool.query('INSERT INTO sealpost_outbox (id, intent) VALUES ($1, $2)', [id, intent]);
  },
  timeOf: (ms) => `to_timestamp(${ms} / 1000.0)`,
});

test("a backlog's pages are found without reading the table for each key", async () => {
  const rowsIn = ({ Plans = [], ...node }) =>
    Plans.map(rowsIn).reduce(
      (sum, rows) => sum + rows,
      node['Relation Name'] === 'sealpost_outbox'
        ? node['Actual Loops'] * (node['Actual Rows'] + (node['Rows Removed by Filter'] ?? 0))
        : (node['Rows Removed by Join Filter'] ?? 0),
    );
  let rowsRead = 0;
  async function postgres(sql, values) {
    if (sql.startsWith('SELECT')) {
      const { rows } = await pool.query(`EXPLAIN (ANALYZE, FORMAT JSON) ${sql}`, values);
      rowsRead += rowsIn(rows[0]['QUERY PLAN'][0].Plan);
    }
    return pool.query(sql, values);
  }
  await backlog(3_000);
  await pool.query('ANALYZE sealpost_outbox');
  assert.deepEqual(await setUp({}, { postgres }).sweep(), { handedOver: 3_000, refused: 0 });
  assert.ok(rowsRead < 30 * 3_000, `${rowsRead} rows`);
});
