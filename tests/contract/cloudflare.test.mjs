// Mails through Cloudflare Email Service, by the built Worker in workerd: what the binding is given, what it throws, and events that
// come through a queue.
import assert from 'node:assert/strict';
import { after, before, beforeEach, describe, test } from 'node:test';
import { until } from '../e2e/harness.mjs';
import { MOVING } from './calls.mjs';
import { stack } from './stack.mjs';
import { notice, operator, somebody } from './steps.mjs';

describe('mails through Cloudflare Email Service', () => {
  let worker;
  before(async () => (worker = await stack.startNeighbour({ ...stack.profile.vars, PROVIDER: 'cloudflare', RESEND_API_KEY: undefined })));
  beforeEach(() => stack.calm());
  after(async () => {
    await stack.calm();
    await worker.killWorker();
  });

  /** Records a mail, and resolves with its intent when it is no longer on its way. */
  async function sent(intent) {
    const { body } = await worker.intents([intent]);
    const { id } = body.intents[0];
    return until(async () => {
      const found = await worker.intent(id);
      if (MOVING.includes(found.status)) throw new Error(`${found.status}, ${found.cause}`);
      return found;
    }, { what: 'the mail has come to an end' });
  }

  test('a mail goes out through the binding, and its events say that it was delivered', async () => {
    await worker.webhooks({ auto: true });
    const to = somebody();
    const { id } = await sent(notice({ email: to, name: 'Ada' }));
    const [mail] = (await stack.accepted()).filter((each) => each.to.includes(to));
    assert.equal(mail.headers['X-Sealpost-Id'], `${id}.local`);
    await until(async () => (await worker.intent(id)).delivery === 'delivered', { what: 'the event has come' });
  });

  test('a mail whose answer is lost is unknown, until an event proves it', async (context) => {
    // A lost answer pauses sending for some seconds.
    context.after(() => operator('/v1/pauses/*/lift', {}));
    const to = somebody();
    await stack.faults.provider({ kind: 'accept_then_drop', match: { to } });
    const { id, status } = await sent(notice(to));
    assert.equal(status, 'unknown');
    const mail = (await stack.accepted()).find((each) => each.to.includes(to));
    await worker.webhooks();
    await stack.deliver(mail.id, 'email.delivered');
    await until(async () => (await worker.intent(id)).status === 'sent', { what: 'the event has proved it' });
  });

  test('what the binding throws is read by its code', async () => {
    const to = somebody();
    await stack.faults.provider({ kind: 'refuse', match: { to } });
    const { status, cause } = await sent(notice(to));
    assert.deepEqual([status, cause], ['failed', 'validation_error']);
  });
});
