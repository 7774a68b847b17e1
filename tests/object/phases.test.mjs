// Leads a real Worker's database through every phase of a restore, or of a move to another database.
// `stack.configure` imitates a deployment with other settings.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isClosed } from '../../npm/backup/state.ts';
import { notices, record, STEADY } from '../e2e/checks.mjs';
import { startStack } from '../e2e/harness.mjs';

test('the Worker reports each phase, and refuses mail in those that the command takes for closed', async (context) => {
  const stack = await startStack({ vars: STEADY, isObject: true, isGated: false });
  context.after(() => stack.stop());
  async function step(name, overrides) {
    const request = {
      method: 'POST',
      token: stack.secrets.operatorToken,
      body: { backup: 'bkp_closing', ...overrides },
    };
    return (await stack.fetch(`/v1/backup/${name}`, request)).body;
  }
  async function assertPhase(expected) {
    const state = await step('state');
    const { troubles } = (await stack.fetch('/health')).body;
    assert.deepEqual([state.phase, troubles.includes('database_closed')], [expected, isClosed(state)]);
    assert.equal(state.isClosed, isClosed(state));
  }

  await assertPhase('empty');
  // Submit one mail.
  await record(stack, notices('first', 1));
  await assertPhase('in_use');
  // The Worker is told that its database was lost and needs a backup, although the database has a mail.
  await stack.configure({ AWAITED_BACKUP: 'any_lost' });
  await assertPhase('conflict');
  await stack.configure({});
  // These are the steps of `backup --close`, after which the database accepts no mail.
  for (const name of ['begin', 'close', 'end']) await step(name);
  await assertPhase('closed');
  // `deploy` marks the database as replaced. The epoch rises with each change of database.
  await step('retire', { move: { epoch: 1, to: 'another', awaited: 'bkp_closing' } });
  await assertPhase('moved');

  // A later version returns to this database. The other one has been in use, so this one is outdated.
  await stack.configure({ DATABASE_EPOCH: '2' });
  await assertPhase('needs_backup');
  await stack.configure({ DATABASE_EPOCH: '2', AWAITED_BACKUP: 'bkp_returning' });
  await assertPhase('awaits_move');
  await step('begin-restore', { backup: 'bkp_returning' });
  await assertPhase('restoring');
});
