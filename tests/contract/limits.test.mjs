// Checks that two sending limits work in the built Worker, on either database. The test's family, `guarded`, allows one
// mail per recipient and hour, and is paused after too many bounces. tests/paths/ and the simulation test the detailed
// rules.
//
// `record` and `recorded` submit mails, and return their ids or their whole entries. `settled` waits for their final
// statuses, `arrived` returns what the mock provider accepted for each, and `stack.tick` runs the scheduled job.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { arrived, call, record, recorded, settled } from './calls.mjs';
import { drained, stack } from './stack.mjs';
import { notice, signed, somebody } from './steps.mjs';

describe('limits', () => {
  const guardedMail = (to, fields) => notice(to, { family: 'guarded', ...fields });
  const alarmCodesAfterTick = async () => {
    await stack.tick();
    return (await stack.sql('SELECT code FROM alarms')).map(({ code }) => code);
  };

  test('a recipient over the limit gets no mail, and is left out of a mail to several people', async () => {
    const to = somebody('flooded');
    const mails = await recorded([guardedMail(to), guardedMail(to), guardedMail([somebody('other'), to])]);
    const ids = mails.map(({ id }) => id);
    assert.equal(mails[1].cause, 'recipient_limit');
    assert.deepEqual(await settled(ids), ['sent', 'suppressed', 'sent']);
    const includesRecipient = (await arrived(ids)).map((accepted) => JSON.stringify(accepted).includes(to));
    assert.deepEqual(includesRecipient, [true, false, false]);
    assert.ok(!(await alarmCodesAfterTick()).includes('recipient_limit'));
    await recorded(Array.from({ length: 10 }, () => guardedMail(to)));
    assert.ok((await alarmCodesAfterTick()).includes('recipient_limit'), 'twelve stopped mails are a loop');
  });

  test('bounces pause their family, and the same bounces do not pause it again once it is resumed', async () => {
    const ids = await record(Array.from({ length: 50 }, () => guardedMail(somebody('bouncing'))));
    await settled(ids);
    // Five bounces in 50 mails exceed the threshold of 3%.
    for (const [{ id, to }] of await arrived(ids.slice(0, 5))) {
      const body = JSON.stringify({
        type: 'email.bounced',
        created_at: new Date().toISOString(),
        data: { email_id: id, to, bounce: { type: 'Permanent' } },
      });
      const response = await stack.fetch('/v1/receipts/resend', { method: 'POST', headers: signed(body), body });
      assert.equal(response.status, 200);
    }
    await stack.tick();
    assert.deepEqual(await stack.sql("SELECT reason FROM pauses WHERE scope = 'guarded'"), [
      { reason: 'bounces_high' },
    ]);
    const waitingIds = await record([guardedMail(somebody('later'))]);
    // Wait until the queue has processed the new mail.
    await drained();
    assert.equal((await stack.intent(waitingIds[0])).cause, 'paused');
    assert.equal((await call('POST /v1/pauses/guarded/lift', {})).status, 200);
    assert.deepEqual(await settled(waitingIds, { ticks: true }), ['sent']);
    await stack.tick();
    assert.deepEqual(await stack.sql("SELECT reason FROM pauses WHERE scope = 'guarded'"), []);
  });
});
