// Compiles every statement in a Durable Object, whose SQLite has lower limits than the native one, as on the depth of
// an expression and the length of a statement's program.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { statements } from '../clients/statements.mjs';
import { startObjectStack } from './small-object.mjs';

test('a Durable Object compiles every statement', async (context) => {
  const { stack } = await startObjectStack({});
  context.after(() => stack.stop());
  await stack.fetch('/health');
  const refused = [];
  for (const { file, sql, names } of statements()) {
    // Unlike a constant, this leaves the compiler nothing to remove.
    const text = sql.replace(/:(\w+)/g, (whole, name) =>
      names.includes(whole) || names.includes(name) ? 'changes()' : whole,
    );
    await stack
      .sql(`EXPLAIN QUERY PLAN ${text}`)
      .catch((error) => refused.push(`${file}: ${error.message.slice(0, 200)}`));
  }
  assert.deepEqual(refused, []);
});
