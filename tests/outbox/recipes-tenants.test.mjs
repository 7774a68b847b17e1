// Runs the code of docs/tenants.md, and tests what the page says that tenants share.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { test } from 'node:test';
import {
  blocksOf,
  createSqlOutbox,
  importApp,
  newSealpost,
  notice,
  OUTBOX_SCHEMA,
  outboxRow,
  startMonitor,
  subjects,
  sweepHeader,
  writeApp,
} from './recipe-app.mjs';

const page = blocksOf('tenants.md');
const app = writeApp({
  'invoice.ts': page["2. Send in the tenant's name"][0],
  'sweep.ts': page['A database for each tenant'][0],
});
const { sendInvoice } = await importApp(join(app, 'invoice.ts'));
const { sweepTenants } = await importApp(join(app, 'sweep.ts'));

const acme = { id: 'acme', name: 'Acme, Inc.', replyTo: 'help@acme.example', verifiedSender: 'billing@acme.example' };
const beta = { id: 'beta', name: 'Beta', replyTo: 'help@beta.example' };
const invoice = { number: 1, to: 'ada@example.com' };

test("each tenant's first invoice goes out once, in its name", async () => {
  const sealpost = await newSealpost();
  for (const tenant of [acme, beta, acme]) await sendInvoice(sealpost, tenant, invoice);
  assert.deepEqual(
    sealpost.mails.map(({ from, replyTo }) => [from, replyTo]),
    [
      ['"Acme, Inc." <billing@acme.example>', [acme.replyTo]],
      ['"Beta" <mail@your-app.example>', [beta.replyTo]],
    ],
  );
  const verified = { ...beta, verifiedSender: 'billing@beta.example' };
  await assert.rejects(sendInvoice(sealpost, verified, invoice), { code: 'key_known_with_other_meaning' });
});

test("a complaint names its tenant, and stops another tenant's mail too", async () => {
  const sealpost = await newSealpost();
  await sendInvoice(sealpost, acme, invoice);
  const { data } = await (await sealpost.report(sealpost.mails[0], 'email.complained')).json();
  assert.equal(data.tags.tenant, 'acme');
  await sendInvoice(sealpost, beta, invoice);
  assert.equal(sealpost.mails.length, 1);
});

test('an unsubscribe link does not name its tenant, and stops the family for all', async () => {
  const sealpost = await newSealpost();
  const send = ({ id, name }) =>
    sealpost.send(notice('News', { family: 'mailing', idempotencyKey: id, from: `"${name}" <news@${id}.example>` }));
  await send(acme);
  const link = sealpost.mails[0].headers['List-Unsubscribe'].slice(1, -1);
  assert.doesNotMatch(await (await sealpost.fetch(link)).text(), /Acme, Inc/);
  await sealpost.fetch(link, { method: 'POST', body: new URLSearchParams('List-Unsubscribe=One-Click') });
  await send(beta);
  assert.equal(sealpost.mails.length, 1);
});

test("one tenant's failed sweep stops the heartbeat and no other tenant, and Sealpost expects no sweep", async (context) => {
  context.mock.method(console, 'error', () => {});
  const [sealpost, monitor, sweepHeaders] = [await newSealpost(), await startMonitor(), []];
  function fetch(url, init) {
    sweepHeaders.push(sweepHeader(init));
    return sealpost.binding.fetch(url, init);
  }
  const databases = [new DatabaseSync(':memory:'), new DatabaseSync(':memory:')];
  const fetcher = { fetch };
  const outboxes = databases.map((sqlite) => createSqlOutbox({ fetcher, watchSweep: false, sqlite }));
  const [withoutTable, good] = databases;
  good.exec(OUTBOX_SCHEMA.join(';'));
  const { id, intent } = outboxRow(notice('left behind'));
  good.prepare('INSERT INTO sealpost_outbox (id, intent) VALUES (?, ?)').run(id, intent);
  await sweepTenants(outboxes, monitor.url);
  assert.deepEqual([subjects(sealpost), monitor.calls], [['left behind'], 0]);
  withoutTable.exec(OUTBOX_SCHEMA.join(';'));
  await sweepTenants(outboxes, monitor.url);
  assert.deepEqual([monitor.calls, sweepHeaders], [1, [null]]);
});
