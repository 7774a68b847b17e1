// Tests that libSQL and the SQLite of a Durable Object ("the object") choose the same query plans.
// tests/paths/plans/ checks that those plans are efficient.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { restoreTables, statements } from '../statements.mjs';
import { libsql, object, queryRows, runScript, transact } from './setup.mjs';

test('the object runs every statement with the same indexes as libSQL, and no index of `outbox` is unused', async (context) => {
  const dropTables = Array.from(restoreTables().matchAll(/IF NOT EXISTS (\w+)/g), ([, name]) => `DROP TABLE ${name}`);
  for (const engine of [libsql, object]) {
    await runScript(engine, restoreTables());
    context.after(() => runScript(engine, dropTables.join(';')));
  }
  const differences = [];
  const listIndexes = "SELECT name FROM sqlite_schema WHERE tbl_name = 'outbox' AND sql LIKE 'CREATE INDEX%'";
  const unusedIndexes = new Set((await queryRows(object, listIndexes)).flat());
  for (const { file, sql, names } of statements()) {
    const args = Object.fromEntries(names.map((name) => [name.slice(1), 1]));
    // Keeps only the plan's table scans and index uses, without the wording that differs between the engines.
    const planOn = async (engine) => {
      const lines = (await queryRows(engine, `EXPLAIN QUERY PLAN ${sql}`, args)).map((row) =>
        row[3].replace(/COVERING |EXISTS | LEFT-JOIN|-\d+/g, ''),
      );
      return new Set(lines.filter((line) => /USING|^SCAN/.test(line) && !/VIRTUAL|CONSTANT|B-TREE/.test(line)));
    };
    // Every argument is 1, so even a valid statement may violate a constraint.
    const { code, message } = await transact(object, [[sql, args]], { end: 'ROLLBACK' });
    if (code && code !== 'SQLITE_CONSTRAINT') differences.push(`${file}: ${message}`);
    const objectPlan = await planOn(object);
    const libsqlPlan = await planOn(libsql);
    for (const line of objectPlan) unusedIndexes.delete(/INDEX (\w+)/.exec(line)?.[1]);
    for (const line of objectPlan.symmetricDifference(libsqlPlan)) {
      differences.push(`${file}, only in ${objectPlan.has(line) ? 'the object' : 'libSQL'}: ${line}`);
    }
  }
  assert.deepEqual([...differences, ...unusedIndexes], []);
});
