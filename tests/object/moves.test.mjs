// Tests the steps of `/v1/backup/…` that keep two databases from sending the same mails when a deployment switches from
// one to the other (a move). A closed database accepts and sends no mail.
//
// Each move raises the Worker's `DATABASE_EPOCH`. For example, before `deploy` replaces epoch 5 with 6, it requests
// `retire`, which closes the old database and stores 6 in it. After a rollback to 5, `reopen` therefore fails with
// `database_moved`. `unretire` removes the 6 if the upload has failed.
//
// The mails travel in a backup. The setting `AWAITED_BACKUP` names the one that must be restored before the Worker
// accepts mail. A value that starts with `none_` means that the mails were left behind on purpose.
//
// The tests run in order on one database. Each starts with that database open and the Worker at epoch 0, unless it
// deploys other settings first. They expect these errors:
//
// - `database_moved`: the database was retired for a higher epoch than the Worker's.
// - `database_in_use`: the move would leave mails behind.
// - `restore_incomplete`: the database cannot open until a backup is restored.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { objectOf } from '../../crates/worker/src/object/calls.ts';
import { isClosed } from '../../npm/backup/state.ts';
import { notices, record, STEADY } from '../e2e/checks.mjs';
import { startStack } from '../e2e/harness.mjs';

/** The request names another `DEPLOYMENT_ID` than the running Worker's. */
const WRONG_DEPLOYMENT = 'backup_replaced';
/** The move's epoch is not above the running Worker's. */
const EPOCH_NOT_HIGHER = 'order_invalid';

const stack = await startStack({ vars: STEADY, isObject: true, isGated: false });
after(() => stack.stop());

const requestStep = async (name, body = {}) =>
  (await stack.fetch(`/v1/backup/${name}`, { method: 'POST', token: stack.secrets.operatorToken, body })).body;
const assertSucceeds = async (step, body) => assert.equal((await requestStep(step, body)).code ?? 'ok', 'ok', step);
const assertFails = async (step, code, body) => assert.equal((await requestStep(step, body)).code, code, step);
/** Describes a move to a database named `another`, which awaits no backup. */
const moveToEpoch = (epoch) => ({ epoch, to: 'another', awaited: null });
/** Returns the body of a `retire` request. */
const forEpoch = (epoch, overrides) => ({ deployment: null, move: moveToEpoch(epoch), ...overrides });
/** Imitates a deployment, which replaces the settings of the one before and keeps the data. */
const deploy = (settings) => stack.configure(settings);
const rollBackToEpochZero = () => deploy({});
const refusesMail = async () => isClosed(await requestStep('state'));

/** Closes the database to new mail, with the steps of `backup --close`. `backup` is the backup's id. */
async function closeWithBackup(backup) {
  for (const name of ['begin', 'close', 'end']) await assertSucceeds(name, { backup });
}

test('retiring needs the id of the running deployment, and a higher epoch', async () => {
  await deploy({ DEPLOYMENT_ID: 'one', DATABASE_EPOCH: '5' });
  for (const deployment of [null, 'two'])
    await assertFails('retire', WRONG_DEPLOYMENT, forEpoch(6, { deployment, force: true }));
  await assertFails('reopen', WRONG_DEPLOYMENT, { deployment: 'two' });
  await assertFails('retire', EPOCH_NOT_HIGHER, forEpoch(5, { deployment: 'one' }));
  assert.equal(await refusesMail(), false);

  // The same request may be repeated, but a second move is refused.
  for (const _ of ['once', 'again']) await assertSucceeds('retire', forEpoch(6, { deployment: 'one' }));
  await assertFails('retire', 'database_moved', forEpoch(7, { deployment: 'one' }));
  // The state still has the first move. `createdAt`, which identifies the database, is its first migration's time.
  const { deployment, move, createdAt } = await requestStep('state');
  const [{ applied_at: appliedAt }] = await stack.sql('SELECT applied_at FROM schema_migrations WHERE version = 1');
  assert.deepEqual([deployment, move, createdAt], ['one', moveToEpoch(6), String(appliedAt)]);
  // The retired database refuses a new mail, and this version of the Worker cannot reopen it.
  assert.equal((await stack.intents(notices('closed', 1))).status, 503);
  await assertFails('reopen', 'database_moved');

  // A later deployment may reopen the empty database, which clears the move.
  await deploy({ DATABASE_EPOCH: '7', AWAITED_BACKUP: 'none_empty' });
  await assertSucceeds('reopen');
  await rollBackToEpochZero();
  assert.deepEqual([(await requestStep('state')).move, await refusesMail()], [null, false]);
});

test('a database with mails is retired only with its closing backup or by force, and unretire undoes that', async () => {
  // Submit one mail, which stays in the database for the next test too.
  await record(stack, notices('first', 1));
  await assertFails('retire', 'database_in_use', forEpoch(10));
  // Reopening makes this backup outdated, so it cannot justify a move.
  await closeWithBackup('bkp_outdated');
  await assertSucceeds('reopen');
  await assertFails('retire', 'database_in_use', forEpoch(10, { backup: 'bkp_outdated' }));

  // Force needs no backup. The Worker here is one whose own deployment left mails behind. It too must be able to reopen
  // its database once the move is undone.
  await deploy({ AWAITED_BACKUP: 'none_earlier' });
  await assertSucceeds('retire', forEpoch(10, { force: true }));
  // `unretire` with another epoch succeeds, but changes nothing.
  await assertSucceeds('unretire', { epoch: 9 });
  await assertFails('reopen', 'database_moved');
  await assertSucceeds('unretire', { epoch: 10 });
  // The database stays closed, but expects no backup, so it can be reopened.
  assert.deepEqual([await refusesMail(), (await requestStep('state')).expects], [true, null]);
  await assertSucceeds('reopen');
  assert.equal(await refusesMail(), false);
});

test('a moved database can be read, and opens again only for a later version that awaits its backup', async () => {
  await closeWithBackup('bkp_moving');
  await assertSucceeds('retire', forEpoch(20, { backup: 'bkp_moving' }));
  // Another backup may read the retired database, but closing, reopening and restoring are refused.
  for (const name of ['begin', 'changes']) await assertSucceeds(name, { backup: 'bkp_reading' });
  for (const name of ['close', 'reopen', 'begin-restore'])
    await assertFails(name, 'database_moved', { backup: 'bkp_reading' });

  // A higher epoch alone is not enough, because the other database may have sent these mails.
  await deploy({ DATABASE_EPOCH: '21' });
  await assertFails('reopen', 'restore_incomplete');
  // Undoing a second move must leave the first in force.
  await assertSucceeds('retire', forEpoch(22, { force: true }));
  await assertSucceeds('unretire', { epoch: 22 });
  await rollBackToEpochZero();
  await assertFails('reopen', 'database_moved');
  // This version awaits the very backup that closed the database, so the right data is already here.
  await deploy({ DATABASE_EPOCH: '21', AWAITED_BACKUP: 'bkp_moving' });
  await assertSucceeds('reopen');
});

test('a move ends a restore that is under way', async () => {
  const backup = 'bkp_loading';
  // Another jurisdiction selects a new, empty Durable Object.
  await deploy({ DATABASE_JURISDICTION: 'eu', AWAITED_BACKUP: backup });
  assert.equal((await requestStep('state')).holdsData, false);
  // Although it is empty, it awaits mails, so retiring it needs their backup.
  await assertFails('retire', 'database_in_use', forEpoch(30));
  await assertSucceeds('begin-restore', { backup });
  await assertSucceeds('retire', forEpoch(30, { backup }));
  // These are the remaining steps of a restore. The table is an arbitrary one.
  for (const name of ['clear', 'insert', 'finish'])
    await assertFails(name, 'database_moved', { backup, table: 'pace' });
  // The interrupted restore keeps the database closed, even when the move is undone and the Worker awaits no backup.
  await assertSucceeds('unretire', { epoch: 30 });
  await deploy({ DATABASE_JURISDICTION: 'eu' });
  await assertFails('reopen', 'restore_incomplete');
});

test('the object is in the configured jurisdiction, and an unknown one is an error', () => {
  // A fake Durable Object namespace, whose objects are just the pair of their place and name.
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
