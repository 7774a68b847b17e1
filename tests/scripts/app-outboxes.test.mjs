// Tests which of an app's source files count as opening an outbox. tests/package/environments.test.mjs has what follows.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { outboxesIn } from '../../npm/init/databases.ts';

test('an outbox is found under any name of its function, and one in SQLite is in no Hyperdrive', (context) => {
  const folder = mkdtempSync(join(tmpdir(), 'sealpost-outboxes-'));
  context.after(() => rmSync(folder, { recursive: true }));
  const renamed = "import { createSqlOutbox as open } from 'sealpost';";
  for (const [source, expected] of [
    [`${renamed} open({ postgres: pool });`, ['hyperdrive']],
    [`${renamed} open(settings);`, ['hyperdrive']],
    [`${renamed} open({ sqlite: storage.sql });`, []],
    [`${renamed} open({ sqlite }); open({ postgres });`, ['hyperdrive']],
    ["const { createSqlOutbox: open } = require('sealpost'); open({ postgres });", ['hyperdrive']],
    ["import * as sealpost from 'sealpost'; sealpost.createSqlOutbox({ fetcher: bind(env), sqlite });", []],
    ["import { createOutbox as open } from 'sealpost'; open({ db });", ['d1_databases']],
    ["fetch(url, { headers: { 'Sealpost-Sweep': 'done' } });", ['hyperdrive']],
  ]) {
    writeFileSync(join(folder, 'outbox.ts'), source);
    const kinds = outboxesIn(folder, {}).map(({ kind }) => kind);
    assert.deepEqual(kinds, expected, source);
  }
});
