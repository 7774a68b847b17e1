// During an upgrade, the Worker and the Durable Object run different releases for some minutes. These tests pair
// today's Worker with the previous release's recorded object, and today's object with that release's recorded calls.
//
// A claim is the transaction that reserves mails for sending. `TEST_PAGES` limits the object to 3 MB, and
// `fillFreeSpace(stack, n)` fills it with a table named `weight` until n bytes are free.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { mailHtml } from '../../benches/html.ts';
import { startSmtp } from '../../npm/local/mime/smtp.ts';
import { assertSentOnce, notices, record, settled, states } from '../e2e/checks.mjs';
import { openD1 } from '../e2e/d1.ts';
import { until } from '../e2e/harness.mjs';
import * as previousClient from '../outbox/recorded/client.mjs';
import { deployObject, fillFreeSpace, runCommand, startObjectStack, TEST_PAGES } from './small-object.mjs';

/**
 * Returns the source of an object that passes each call on. While the expression `isPrevious` holds, the previous
 * release's object gets it as today's Worker made it. Otherwise that release's `callObject` makes it to today's object.
 * Forwarded work is declined, because the two sides have different stamps.
 */
const mixedObject = (isPrevious) => `import { SealpostDatabase as Current } from './worker.js';
import { SealpostDatabase as Previous, callObject } from './previous.js';
export class SealpostDatabase extends Current {
  #previous = new Previous(this.ctx, this.env);
  perform(_, work) {
    return ${isPrevious} ? this.#previous.perform('another', work) : super.perform('another', work);
  }
  run(...all) {
    if (${isPrevious}) return this.#previous.run(...all);
    const [body, version, need, limitBytes, , freeBytesMin] = all;
    const DATABASE = { idFromName() {}, get: () => ({ run: (...passed) => super.run(...passed) }) };
    const text = new TextDecoder().decode(body);
    return callObject({ DATABASE }, text, version, 60_000, limitBytes, freeBytesMin, undefined, need);
  }
}`;

async function startMixedStack(context, isPrevious, vars) {
  const started = await startObjectStack(vars, { hasWorker: false });
  context.after(() => started.stack.stop());
  await deployObject(started.stack, mixedObject(isPrevious));
  return started;
}

for (const [name, isPrevious] of [
  ["today's Worker and the previous object", true],
  ["the previous calls and today's object", false],
]) {
  test(`${name} migrate, send, compress and restore short and long contents`, async (context) => {
    const { stack } = await startMixedStack(context, isPrevious);
    // The second HTML has over 2 MB. It is passed as a separate SQL parameter, and its stored request must be split.
    for (const html of [mailHtml(1), 'long '.repeat(410_000)]) {
      const ids = await record(stack, notices(`size-${html.length}`, 1, { content: { subject: 'News', html } }));
      await settled(stack, ids);
      await assertSentOnce(stack, ids);
      assert.ok((await stack.content((await stack.accepted()).at(-1))).html === html);
    }
    // `letters` holds the contents. Uncompressed, both are longer than 20,000 characters.
    const countCompressed = async () => (await stack.sql('SELECT 1 FROM letters WHERE length(body) < 20000')).length;
    assert.equal(await countCompressed(), 2);
    await runCommand(stack, 'backup --close --file mixed.db');
    await runCommand(stack, 'restore --file mixed.db');
    assert.equal(await countCompressed(), 2);
  });

  // Only the free plan's calls have every argument.
  test(`${name} agree on the size limit on the free plan`, async (context) => {
    const vars = { CLOUDFLARE_PLAN: 'free', DATABASE_LIMIT_MB: 500 };
    const { stack, asOperator, isFull } = await startMixedStack(context, isPrevious, vars);
    // Announcements are bulk mails, which wait until the scheduled job (`stack.tick`) runs.
    const ids = await record(stack, notices('bulk', 5, { family: 'announcement' }));
    await settled(stack, ids, { ticks: true });
    await assertSentOnce(stack, ids);
    // An argument that is mistaken for a refused commit would lower the limit to the present size.
    assert.equal((await asOperator('/health')).body.database.limitBytes, 500_000_000);
    assert.equal(await isFull(), false);
  });

  test(`${name} claim no mail whose outcome might not fit`, async (context) => {
    const { stack } = await startMixedStack(context, isPrevious, { TEST_PAGES });
    await record(stack, notices('waiting', 5, { family: 'announcement' }));
    await fillFreeSpace(stack, 100_000);
    await stack.tick();
    await until(() => /claim_failed.*database_full/.test(stack.workerLog()));
    assert.deepEqual(await stack.requests(), []);
  });
}

test('an object that is upgraded under traffic, with the previous client, sends each mail once, over SMTP', async (context) => {
  // SMTP has no idempotency key, so a repeated call would be a second mail. The server replies after the upgrade.
  const recipients = [];
  const upgraded = Promise.withResolvers();
  const onMail = async (_mime, [to]) => {
    const id = `smtp-${recipients.push(to)}`;
    await upgraded.promise;
    return { status: 200, isTaken: true, id };
  };
  const smtp = await startSmtp(0, onMail, async () => undefined);
  context.after(smtp.close);
  const isPrevious = `this.ctx.storage.sql.exec("SELECT 1 FROM sqlite_schema WHERE name = 'upgraded'").toArray().length === 0`;
  const { stack } = await startMixedStack(context, isPrevious, { PROVIDER: 'smtp', SMTP_URL: smtp.url });
  const { db, close } = await openD1(previousClient.OUTBOX_SCHEMA);
  context.after(close);
  const outbox = previousClient.createOutbox({ db, url: stack.settings.workerUrl, token: stack.secrets.producerToken });
  const submitted = [];
  const newMail = () => {
    const to = `person-${submitted.length}@example.org`;
    submitted.push(to);
    return { family: 'notice', idempotencyKey: to, to, content: { subject: 'News', text: 'Good news.' } };
  };
  const submit = async () => {
    for (let round = 0; round < 5; round += 1) {
      await db.batch([outbox.statement(newMail())]);
      await Promise.all([record(stack, [newMail()]), outbox.sweep()]);
    }
  };

  await submit();
  await until(() => recipients.length > 0);
  await Promise.all([submit(), stack.sql('CREATE TABLE upgraded (id)')]);
  upgraded.resolve();
  await submit();

  const ids = (await stack.sql('SELECT id FROM outbox')).map(({ id }) => id);
  await settled(stack, ids);
  assert.deepEqual(await states(stack, ids), { sent: submitted.length });
  assert.deepEqual(recipients.toSorted(), submitted.toSorted());
  assert.equal(await db.prepare('SELECT count(*) AS count FROM sealpost_outbox').first('count'), 0);
});
