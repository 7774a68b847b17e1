// Tests how the Durable Object ("the object") learns its size limit and predicts when it will be full, on fake storage.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { callObject } from '../../crates/worker/src/object/calls.ts';
import { Capacity } from '../../crates/worker/src/object/capacity.ts';
import { freeBytes } from '../../crates/worker/src/object/free-space.ts';
import { DAY_MS, daysLeft, HOUR_MS, withSize } from '../../crates/worker/src/object/growth.ts';

const GB = 1e9;
const fakeStorage = (sql) => ({ transactionSync: (work) => work(), sql, kv: { get() {}, put() {} } });

function throwSizeError() {
  throw new Error('Exceeded the maximum database size.');
}

/** Sends an empty request, as the Worker does, to a fake object that has only the method `run`. */
function callFakeObject(run) {
  const env = { DATABASE: { idFromName() {}, get: () => ({ run }) } };
  const schemaVersion = 1;
  const timeoutMs = 60_000;
  const configuredLimitBytes = 10 * GB;
  return callObject(env, '', schemaVersion, timeoutMs, configuredLimitBytes);
}

test('the estimate of days until the object is full uses the fastest growth of the last week', () => {
  const sizes = (...dailyBytes) =>
    dailyBytes.reduce((list, bytes, day) => withSize(list, { at: day * DAY_MS, bytes }), []);
  // The limit is 100 bytes. The first two cases grow by 10 a day; in the third, all growth is over a week old.
  assert.equal(daysLeft(sizes(0), { at: 12 * HOUR_MS, bytes: 5 }, 100), 9);
  assert.equal(daysLeft(sizes(90, 10, 20), { at: 2 * DAY_MS, bytes: 20 }, 100), 8);
  assert.equal(daysLeft(sizes(0, ...Array(8).fill(50)), { at: 8 * DAY_MS, bytes: 50 }, 100), Number.POSITIVE_INFINITY);
});

test("Cloudflare's own limit is recognised by its message", () => {
  assert.equal(freeBytes(fakeStorage({ exec: throwSizeError }), 1e6), 0);
});

test("the object learns Cloudflare's limit even if only the Worker gets the error", async () => {
  // This storage accepts every write, so the object cannot find the limit itself.
  const sql = { exec() {}, databaseSize: GB };
  const capacity = new Capacity(fakeStorage(sql));
  // Cloudflare refuses the first call. `callObject` remembers that, and sets `wasRefused` in its next call. The object
  // then takes its current size, 1 GB, as the limit of the account's plan.
  const run = async (_body, _version, _offer, _limitBytes, wasRefused) => {
    if (!wasRefused) throwSizeError();
    capacity.hitPlanLimit();
    return capacity.report();
  };
  await assert.rejects(
    () => callFakeObject(run),
    (fault) => fault === 'full',
  );
  // `isShort` means that space is so scarce that the Worker prunes finished mails early.
  assert.partialDeepStrictEqual(await callFakeObject(run), { limitBytes: GB, isFull: true, isShort: true });

  // The report of a refusal can arrive after space has been freed. The smaller size must not become the limit.
  sql.databaseSize = 0.9 * GB;
  capacity.hitPlanLimit();
  assert.equal(capacity.report().limitBytes, GB, 'a late report changes nothing');

  // After a plan upgrade, the owner changes DATABASE_LIMIT_MB. The object discards the learned 1 GB when it prepares
  // for the next request.
  capacity.settingBytes = 9 * GB;
  const requestBytes = 0;
  capacity.prepare(requestBytes);
  assert.equal(capacity.report().limitBytes, 9 * GB);
});
