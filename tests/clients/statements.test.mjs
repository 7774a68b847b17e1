// Runs every statement on sqld, the libSQL server. It has its own parser, which refuses some SQL that the embedded
// engine accepts.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { migrate } from '../../npm/lib/stack.mjs';
import { request } from '../e2e/control.mjs';
import { startSqld, Unavailable } from './sqld-server.mjs';
import { restoreTables, statements } from './statements.mjs';

test('a real sqld accepts every statement', async (context) => {
  const server = await startSqld().catch((error) =>
    error instanceof Unavailable ? context.skip(error.message) : Promise.reject(error),
  );
  if (!server) return;
  context.after(() => server.stop());
  await migrate(server.url);
  const prepare = [{ type: 'sequence', sql: restoreTables() }, { type: 'close' }];
  await request(`${server.url}/v2/pipeline`, { method: 'POST', body: { requests: prepare } });
  const refused = [];
  for (const { file, sql, names } of statements()) {
    const stmt = { sql, named_args: names.map((name) => ({ name, value: { type: 'null' } })) };
    // Closing without a COMMIT rolls the statement back. Its result is the second of the three.
    const requests = [{ type: 'execute', stmt: { sql: 'BEGIN' } }, { type: 'execute', stmt }, { type: 'close' }];
    const { body } = await request(`${server.url}/v2/pipeline`, { method: 'POST', body: { requests } });
    const { error } = body.results[1];
    // Every argument is NULL, so even a valid statement may break a constraint, or get a type mismatch for LIMIT NULL.
    if (error && !/CONSTRAINT|MISMATCH/i.test(error.code + error.message)) refused.push(`${file}: ${error.message}`);
  }
  assert.deepEqual(refused, []);
});
