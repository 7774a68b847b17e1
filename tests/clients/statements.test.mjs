// sqld parses each statement itself, and refuses some that the embedded engine takes.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { root } from '../../npm/lib/paths.mjs';
import { migrate } from '../../npm/lib/stack.mjs';
import { request } from '../e2e/control.mjs';
import { startSqld, Unavailable } from './sqld-server.mjs';

const QUERIES = join(root, 'src', 'db', 'queries');

/** A statement as the Worker sends it: with its fragments. */
function statementText(path) {
  const text = readFileSync(path, 'utf8').replace(/^(--.*\n)+/, '');
  return text.replace(/\{(\w+)\}/g, (_, name) => statementText(join(QUERIES, '..', 'fragments', `${name}.sql`)));
}

test('a real sqld takes every statement', async (context) => {
  const server = await startSqld().catch((error) => (error instanceof Unavailable ? context.skip(error.message) : Promise.reject(error)));
  if (!server) return;
  context.after(() => server.stop());
  await migrate(server.url);
  const refused = [];
  for (const file of readdirSync(QUERIES, { recursive: true }).filter((name) => name.endsWith('.sql'))) {
    const sql = statementText(join(QUERIES, file));
    const names = new Set(sql.replace(/--.*|'[^']*'/g, '').match(/:[a-z_]\w*/g));
    const stmt = { sql, named_args: [...names].map((name) => ({ name, value: { type: 'null' } })) };
    const requests = [{ type: 'execute', stmt: { sql: 'BEGIN' } }, { type: 'execute', stmt }, { type: 'close' }];
    const { error } = (await request(`${server.url}/v2/pipeline`, { method: 'POST', body: { requests } })).body.results[1];
    // Every argument is NULL, so a statement that runs may break a constraint or have no LIMIT.
    if (error && !/CONSTRAINT|MISMATCH/i.test(error.code + error.message)) refused.push(`${file}: ${error.message}`);
  }
  assert.deepEqual(refused, []);
});
