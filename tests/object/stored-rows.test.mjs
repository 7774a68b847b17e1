// Tests the shapes in which the Durable Object stores a mail: compressed content, and attachments that it deflated when
// it was full. `TEST_PAGES` limits the object to 3 MB, and `fillFreeSpace` fills it with a table named `weight`.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { test } from 'node:test';
import { HOUR_MS } from '../../crates/worker/src/object/growth.ts';
import { assertSentOnce, notices, record, settled } from '../e2e/checks.mjs';
import { until } from '../e2e/harness.mjs';
import {
  deployObject,
  fillFreeSpace,
  readRecording,
  runCommand,
  startObjectStack,
  TEST_PAGES,
} from './small-object.mjs';

/** The rows of one mail with `FILE` and `html`, and the object's mark and saved state; see tests/stored/README.md. */
const { html, mark, state, letter, attachment, piece } = JSON.parse(readRecording('object-21.json.gz'));
const FILE = createHash('shake256', { outputLength: 30_000 }).update('file').digest();

/** Today's object, which starts with the recorded mark and state. */
const RECORDED_OBJECT = `import { SealpostDatabase as Current } from './worker.js';
export class SealpostDatabase extends Current {
  constructor(context, env) {
    context.storage.sql.exec("CREATE TABLE IF NOT EXISTS object_mark AS SELECT '${mark}' AS mark UNION ALL SELECT '0'");
    if (!context.storage.kv.get('room')) context.storage.kv.put('room', ${JSON.stringify(state)});
    super(context, env);
  }
}`;

/** Submits mails with `FILE`, which a pause keeps waiting. */
async function holdMails({ stack, asOperator }, count, more) {
  const inAnHour = new Date((await stack.clock.now()) + HOUR_MS).toISOString();
  await asOperator('/v1/pauses', { scope: 'report', until: inAnHour, reason: 'manual' });
  const attachments = [{ filename: 'a.pdf', content: FILE.toString('base64') }];
  const mails = notices('file', count, { family: 'report', to: 'ada@example.org', attachments, ...more });
  const ids = await record(stack, mails);
  await until(async () => (await stack.sql('SELECT 1 FROM paused_mails')).length === ids.length);
  return ids;
}

async function assertSentWholeAndErased({ stack, asOperator }, ids) {
  await asOperator('/v1/pauses/report/lift', {});
  await settled(stack, ids, { ticks: true, timeoutMs: 60_000 });
  await assertSentOnce(stack, ids);
  const hashes = new Set((await stack.accepted()).map((mail) => mail.attachments[0].sha256));
  assert.deepEqual([...hashes], [createHash('sha256').update(FILE).digest('hex')]);
  await asOperator('/v1/recipients/forget', { address: 'ada@example.org' });
  assert.deepEqual(await stack.sql('SELECT id FROM object_pieces'), []);
}

test('attachments that a full object deflated are backed up, sent whole and erased', async (context) => {
  const started = await startObjectStack({ TEST_PAGES });
  const { stack } = started;
  context.after(() => stack.stop());
  const ids = await holdMails(started, 22);
  await fillFreeSpace(stack);
  assert.notDeepEqual(await stack.sql("SELECT id FROM object_pieces WHERE typeof(text) = 'blob'"), []);
  await runCommand(stack, 'backup --file deflated.db');
  await stack.sql('DROP TABLE weight');
  await assertSentWholeAndErased(started, ids);
});

test('the recorded content, attachment and state are read, backed up, sent whole and erased', async (context) => {
  const started = await startObjectStack({ TEST_PAGES }, { hasWorker: false });
  const { stack, asOperator } = started;
  context.after(() => stack.stop());
  await deployObject(stack, RECORDED_OBJECT);
  // For a minute after the recorded measurement, the object takes its limit from the saved state.
  await stack.clock.runAhead(state.reach.at - Date.now());
  assert.equal((await asOperator('/health')).body.database.limitBytes, state.reach.bytes);
  const ids = await holdMails(started, 1, { content: { subject: 'News', html } });
  await stack.sql('UPDATE letters SET body = ?', [letter]);
  await stack.sql('INSERT INTO object_parts (id, uses) VALUES (?, 0)', [piece.id]);
  await stack.sql('INSERT INTO object_pieces (id, start, text) VALUES (?, 0, unhex(?))', [piece.id, piece.hex]);
  await stack.sql('UPDATE attachments SET body = ?', [attachment]);
  await runCommand(stack, 'backup --file recorded.db');
  await assertSentWholeAndErased(started, ids);
  assert.ok((await stack.content((await stack.accepted())[0])).html === html);
});
