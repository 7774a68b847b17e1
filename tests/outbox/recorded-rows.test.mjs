// Today's client takes over the rows that each release has left in an app's outbox. record.mjs wrote them into
// recorded/, and names each by its subject. Never change a recording, or what is expected of it.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, mock, test } from 'node:test';
import { client } from '../client/hand.mjs';
import { assertSent, createTable, ENGINES, insert, settings, stack, stopShop } from './shop.mjs';

after(stopShop);
mock.method(console, 'error', () => {});

const FOLDER = join(import.meta.dirname, 'recorded');
const KEYLESS = ['cured keyless', 'keyless', 'keyless'];
/** In this recording, a mail without a key was stored without a random one. Sealpost refuses such a row. */
const WITHOUT_RANDOM_KEYS = 'rows-0.8.0.json';

const subjectOf = ({ intent }) => JSON.parse(intent).content.subject;

for (const file of readdirSync(FOLDER).filter((name) => name.endsWith('.json'))) {
  for (const [name, { schema, rows }] of Object.entries(JSON.parse(readFileSync(join(FOLDER, file), 'utf8')))) {
    test(`the rows of ${file} in ${name} are found, canceled, sent once, or stay refused`, async () => {
      const engine = ENGINES[name];
      await stack.calm();
      await createTable(engine, schema);
      for (const row of rows) await insert(engine, row);
      const outbox = engine.outboxOf(client);
      const mail = (subject) => JSON.parse(rows.find((row) => subjectOf(row) === subject).intent);
      const statusOf = async (subject) => (await client.statusByKey(outbox, mail(subject))).status;

      const states = await Promise.all(['invalid', 'waiting', 'spelt'].map(statusOf));
      assert.deepEqual(states, ['refused', 'in_outbox', 'in_outbox']);
      const { family, key, idempotencyKey } = mail('spelt');
      await insert(engine, client.outboxRow({ family, key, idempotencyKey, cancel: true }));

      // An app that dies between the hand-over and the deletion leaves a row whose mail Sealpost has.
      const body = { rows: [{ committedAt: Date.now(), intent: JSON.stringify(mail('posted')) }] };
      const posted = await stack.fetch('/v1/outbox', { method: 'POST', token: settings.token, body });
      assert.ok(posted.body.rows[0].id);

      // A new row must not overtake a recorded one with its key.
      const own = client.outboxRow({ ...mail('waiting'), content: { subject: 'behind waiting', text: 'Thank you.' } });
      await insert(engine, own);
      for (const { error } of [await client.handOver(outbox, own), await outbox.sweep()]) assert.ifError(error);

      const [sent, refused] = file === WITHOUT_RANDOM_KEYS ? [[], KEYLESS] : [KEYLESS, []];
      await assertSent(['cured', 'waiting', 'posted', ...sent]);
      const left = ['invalid', 'behind cured', 'behind waiting', ...refused].sort();
      assert.deepEqual((await outbox.refused()).map(subjectOf).sort(), left);
      assert.equal((await engine.run('SELECT id FROM sealpost_outbox')).length, left.length);
      assert.deepEqual(await outbox.sweep(), { handedOver: 0, refused: 0 });
    });
  }
}
