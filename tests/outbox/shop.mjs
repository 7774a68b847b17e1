// The real Worker, and a shop's outbox on either engine, for the tests of rows that another release has written.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import pg from 'pg';
import { buildStarter } from '../contract/builds.mjs';
import { openD1 } from '../e2e/d1.ts';
import { startStack, until } from '../e2e/harness.mjs';
import { startPostgres } from './server.ts';

/** Settings that refuse every `notice`, until a deployment without them cures its row. */
export const NO_NOTICES = { PRODUCER_RULES: 'shop: families=welcome' };

const token = 'token-of-the-shop';
const vars = { PACE_PER_SECOND: 0, PRODUCER_TOKENS: `shop:${createHash('sha256').update(token).digest('hex')}` };

export const stack = await startStack({ vars, build: buildStarter() });
export const settings = { url: stack.settings.workerUrl, token };

const server = await startPostgres();
const pool = new pg.Pool({ connectionString: server.url });
export const d1 = await openD1(['SELECT 1']);

export const stopShop = () => Promise.all([stack.stop(), d1.close(), pool.end().finally(server.stop)]);

/** `run` takes parameters such as `$1`, and returns the rows. `order` is the column that counts the inserts. */
export const ENGINES = {
  d1: {
    order: 'rowid',
    schemaOf: (client) => client.OUTBOX_SCHEMA,
    outboxOf: (client) => client.createOutbox({ ...settings, db: d1.db }),
    async run(sql, values = []) {
      const statement = d1.db.prepare(sql.replaceAll('$', '?'));
      return (await statement.bind(...values).all()).results;
    },
  },
  postgres: {
    order: 'seq',
    schemaOf: (client) => client.OUTBOX_SCHEMA_POSTGRES,
    outboxOf: (client) => client.createSqlOutbox({ ...settings, postgres: (sql, values) => pool.query(sql, values) }),
    run: async (sql, values) => (await pool.query(sql, values)).rows,
  },
};

/** Gives the engine a new, empty table. */
export async function createTable({ run }, schema) {
  for (const sql of ['DROP TABLE IF EXISTS sealpost_outbox', ...schema]) await run(sql);
}

/** Commits a row with the columns that it names. The table's defaults give it its time and its place. */
export function insert({ run }, row) {
  const parameters = Object.keys(row).map((_, index) => `$${index + 1}`);
  return run(`INSERT INTO sealpost_outbox (${Object.keys(row)}) VALUES (${parameters})`, Object.values(row));
}

/** Waits for the Worker, and compares what the provider has accepted since `stack.calm()`. */
export async function assertSent(subjects) {
  const unsent = "SELECT 1 FROM outbox WHERE status NOT IN ('sent', 'canceled')";
  await until(async () => (await stack.sql(unsent)).length === 0);
  assert.deepEqual((await stack.accepted()).map(({ subject }) => subject).sort(), subjects.toSorted());
}
