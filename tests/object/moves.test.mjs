// Tests the steps of `/v1/backup/…` that keep two databases from sending the same mails when a deployment switches from
// one to the other (a move). A closed database accepts and sends no mail.
//
// Each move raises the Worker's `DATABASE_EPOCH`. For example, before `deploy` replaces epoch 5 with 6, it requests
// `retire`, which closes the old database and stores 6 in it. After a rollback to 5, `reopen` therefore fails with
// `database_moved`. `unretire` removes the 6 if the upload has failed.
//
// `stack.configure` imitates a deployment. Each call replaces the previous call's settings and keeps the data, so
// `configure({})` is a rollback to the initial settings, with epoch 0. `AWAITED_BACKUP` names the backup that brings
// the mails along, or starts with `none_` if there is none.
//
// The tests run in order, and each inherits the database and settings of the one before. They expect these errors:
//
// - `database_moved`: the database was retired for a higher epoch than the Worker's.
// - `database_in_use`: the move would leave mails behind.
// - `restore_incomplete`: the database cannot open until a backup is restored.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { objectOf } from '../../crates/worker/src/object/calls.ts';
import { notices, record, STEADY } from '../e2e/checks.mjs';
import { startStack } from '../e2e/harness.mjs';

const stack = await startStack({ vars: STEADY, isObject: true, isGated: false });
after(() => stack.stop());

const requestStep = async (name, body = {}) =>
  (await stack.fetch(`/v1/backup/${name}`, { method: 'POST', token: stack.secrets.operatorToken, body })).body;
/** Requests the step `name`, and asserts that it fails with `code`, or succeeds if that is 'ok'. */
const assertStep = async (code, name, body) => assert.equal((await requestStep(name, body)).code ?? 'ok', code, name);
const moveToEpoch = (epoch) => ({ epoch, to: 'another', awaited: null });
/** Requests `retire` for a move to this epoch, and asserts the result. */
const assertRetire = (code, epoch, overrides) =>
  assertStep(code, 'retire', { deployment: null, move: moveToEpoch(epoch), ...overrides });
const isClosed = async () => (await requestStep('state')).isClosed;

/** Closes the database to new mail, with the steps of `backup --close`. `backup` is the backup's id. */
async function closeWithBackup(backup) {
  for (const name of ['begin', 'close', 'end']) await assertStep('ok', name, { backup });
}

test('retiring needs the id of the running deployment, and a higher epoch', async () => {
  await stack.configure({ DEPLOYMENT_ID: 'one', DATABASE_EPOCH: '5' });
  // Here `backup_replaced` means a wrong deployment id, and `order_invalid` an epoch that is not higher.
  for (const deployment of [null, 'two']) await assertRetire('backup_replaced', 6, { deployment, force: true });
  await assertStep('backup_replaced', 'reopen', { deployment: 'two' });
  await assertRetire('order_invalid', 5, { deployment: 'one' });
  assert.equal(await isClosed(), false);
  for (const _ of ['once', 'again']) await assertRetire('ok', 6, { deployment: 'one' });
  await assertRetire('database_moved', 7, { deployment: 'one' });
  const { deployment, move, createdAt } = await requestStep('state');
  const [{ applied_at: appliedAt }] = await stack.sql('SELECT applied_at FROM schema_migrations WHERE version = 1');
  assert.deepEqual([deployment, move, createdAt], ['one', moveToEpoch(6), String(appliedAt)]);
  assert.equal((await stack.intents(notices('closed', 1))).status, 503);
  await assertStep('database_moved', 'reopen');

  // A later deployment may reopen the empty database, which clears the move.
  await stack.configure({ DATABASE_EPOCH: '7', AWAITED_BACKUP: 'none_empty' });
  await assertStep('ok', 'reopen');
  await stack.configure({});
  assert.deepEqual([(await requestStep('state')).move, await isClosed()], [null, false]);
});

test('a database with mails is retired only with its closing backup or by force, and unretire undoes that', async () => {
  // Submit one mail.
  await record(stack, notices('first', 1));
  await assertRetire('database_in_use', 10);
  // Reopening makes this backup outdated, so it cannot justify a move.
  await closeWithBackup('bkp_outdated');
  await assertStep('ok', 'reopen');
  await assertRetire('database_in_use', 10, { backup: 'bkp_outdated' });

  await stack.configure({ AWAITED_BACKUP: 'none_earlier' });
  await assertRetire('ok', 10, { force: true });
  // `unretire` with another epoch succeeds, but changes nothing.
  await assertStep('ok', 'unretire', { epoch: 9 });
  await assertStep('database_moved', 'reopen');
  await assertStep('ok', 'unretire', { epoch: 10 });
  // The database stays closed, but expects no backup, so it can be reopened.
  assert.deepEqual([await isClosed(), (await requestStep('state')).expects], [true, null]);
  await assertStep('ok', 'reopen');
  assert.equal(await isClosed(), false);
});

test('a moved database can be read, and opens again only for a later version that awaits its backup', async () => {
  await closeWithBackup('bkp_moving');
  await assertRetire('ok', 20, { backup: 'bkp_moving' });
  for (const name of ['begin', 'changes']) await assertStep('ok', name, { backup: 'bkp_reading' });
  for (const name of ['close', 'reopen', 'begin-restore'])
    await assertStep('database_moved', name, { backup: 'bkp_reading' });

  // A higher epoch alone is not enough, because the other database may have sent these mails.
  await stack.configure({ DATABASE_EPOCH: '21' });
  await assertStep('restore_incomplete', 'reopen');
  // Undoing a second move must leave the first in force.
  await assertRetire('ok', 22, { force: true });
  await assertStep('ok', 'unretire', { epoch: 22 });
  await stack.configure({});
  await assertStep('database_moved', 'reopen');
  await stack.configure({ DATABASE_EPOCH: '21', AWAITED_BACKUP: 'bkp_moving' });
  await assertStep('ok', 'reopen');
});

test('a move ends a restore that is under way', async () => {
  const backup = 'bkp_loading';
  // Another jurisdiction selects a new, empty Durable Object.
  await stack.configure({ DATABASE_JURISDICTION: 'eu', AWAITED_BACKUP: backup });
  assert.equal((await requestStep('state')).holdsData, false);
  // Although it is empty, it awaits mails, so retiring it needs their backup.
  await assertRetire('database_in_use', 30);
  await assertStep('ok', 'begin-restore', { backup });
  await assertRetire('ok', 30, { backup });
  // These are the remaining steps of a restore. The table is an arbitrary one.
  for (const name of ['clear', 'insert', 'finish']) await assertStep('database_moved', name, { backup, table: 'pace' });
  // The interrupted restore keeps the database closed, even when the move is undone and the Worker awaits no backup.
  await assertStep('ok', 'unretire', { epoch: 30 });
  await stack.configure({ DATABASE_JURISDICTION: 'eu' });
  await assertStep('restore_incomplete', 'reopen');
});

test('the object is in the configured jurisdiction, and an unknown one is an error', () => {
  const namespace = (place) => ({
    idFromName: (name) => [place, name],
    get: (id) => id,
    jurisdiction: (name) => (name === 'eu' ? namespace(name) : assert.fail('no such jurisdiction')),
  });
  const locationOf = (DATABASE_JURISDICTION) =>
    objectOf({ DATABASE: namespace('anywhere'), DATABASE_JURISDICTION }).join();
  assert.deepEqual([undefined, '', 'eu'].map(locationOf), ['anywhere,sealpost', 'anywhere,sealpost', 'eu,sealpost']);
  assert.throws(() => locationOf('mars'), /no such jurisdiction/);
});
