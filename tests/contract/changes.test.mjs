// One fact is one mail while the Worker changes around it: another Worker mints with another secret, and a kind of mail is only
// watched, or on hold, before it is live.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { after, describe, test } from 'node:test';
import { arrived, call, notices, record, recorded, settled, states } from './calls.mjs';
import { buildOther } from './builds.mjs';
import { SHORT } from '../e2e/checks.mjs';
import { stack } from './stack.mjs';
import { restart } from './steps.mjs';

describe('a Worker that changes', () => {
  const { vars, build } = stack.profile;
  const deploy = (more, other = build) => restart({ ...vars, ...more }, other);
  after(() => (stack.profile.build === build ? stack.configure({}) : deploy()));
  const old = `k1:${stack.secrets.keySecret}`;
  const fresh = `new:${randomBytes(32).toString('base64')}`;

  /** Every one of the intents is known as the mail with its id. */
  const assertKnown = async (intents, ids) =>
    assert.deepEqual((await recorded(intents)).map(({ id, duplicate }) => [id, duplicate]), ids.map((id) => [id, true]));

  test('two Workers that mint with different secrets make one mail of a fact that both are told', async () => {
    await stack.configure({ KEY_SECRETS: `${old},${fresh}` });
    const neighbour = await stack.startNeighbour({ ...vars, KEY_SECRETS: `${fresh},${old}` });
    const ids = await Promise.all(
      notices('both', 20).map(async (intent) => {
        const answers = await Promise.all([stack, neighbour].map((worker) => worker.intents([intent])));
        const [one, other] = answers.map(({ body }) => body.intents[0]);
        assert.deepEqual([one.id, one.duplicate], [other.id, !other.duplicate]);
        return one.id;
      }),
    );
    await settled(ids);
    await neighbour.killWorker();
    assert.deepEqual((await arrived(ids)).map((mails) => mails.length), ids.map(() => 1));
  });

  test('in shadow mode mails are counted and never sent, and on hold they wait until their family is live', async () => {
    // With short times, since the relay leaves what was just recorded to the request that recorded it.
    await deploy(SHORT, await buildOther());
    const watched = notices('watched', 2);
    const held = ['report', 'announcement'].flatMap((family) => notices(`held-${family}`, 1, { family }));
    const [watchedIds, heldIds] = [await record(watched), await record(held)];
    await assertKnown(watched, watchedIds);
    const { body: figures } = await call('GET /metrics');
    assert.match(figures, /^sealpost_shadow_would_suppress_total\{family="notice",reason="duplicate"\} 2$/m);
    await stack.tick();
    const causes = await Promise.all([...watchedIds, ...heldIds].map(async (id) => (await stack.intent(id)).cause));
    assert.deepEqual(causes, ['shadow_mode', 'shadow_mode', 'held', 'held']);
    await deploy();
    await stack.configure(SHORT);
    assert.deepEqual(await settled(heldIds, { ticks: true }), ['sent', 'sent']);
    await assertKnown(watched, watchedIds);
    assert.deepEqual(await states(watchedIds), ['shadowed', 'shadowed']);
    assert.deepEqual((await arrived([...watchedIds, ...heldIds])).map((mails) => mails.length), [0, 0, 1, 1]);
  });
});
