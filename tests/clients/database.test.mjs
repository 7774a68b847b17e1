// What the official client does not use of the development database: a token, and cursors.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { after, test } from 'node:test';
import { pinnedNode, sealpostCommand } from '../../npm/lib/paths.mjs';

const server = spawn(pinnedNode, [sealpostCommand, 'dev', 'database', '--listen', '127.0.0.1:0', '--auth-token', 'secret'], { stdio: ['ignore', 'pipe', 'inherit'] });
after(() => server.kill());
const [line] = await once(server.stdout, 'data');
const url = String(line).match(/http:\S+/)[0];

async function cursor(token, steps) {
  const body = JSON.stringify({ batch: { steps: steps.map((sql) => ({ stmt: typeof sql === 'string' ? { sql } : sql })) } });
  const answer = await fetch(`${url}/v3/cursor`, { method: 'POST', headers: { authorization: `Bearer ${token}` }, body });
  return { status: answer.status, text: await answer.text() };
}

test('a client without the token is refused', async () => {
  assert.equal((await cursor('other', ['SELECT 1'])).status, 401);
});

test('a cursor tells each step, with its rows or its error', async () => {
  const { status, text } = await cursor('secret', ['SELECT 7 AS n', 'SELECT nothing']);
  const [head, ...entries] = text.trim().split('\n').map((entry) => JSON.parse(entry));
  assert.equal(status, 200);
  assert.ok(head.baton);
  assert.deepEqual(entries.map(({ type, step }) => [type, step]), [['step_begin', 0], ['row', undefined], ['step_end', undefined], ['step_error', 1]]);
  assert.deepEqual(entries[1].row, [{ type: 'integer', value: '7' }]);
});

test('a cursor that breaks the protocol leaves nothing locked', async () => {
  assert.equal((await cursor('secret', ['BEGIN IMMEDIATE', { sql_id: 9 }])).status, 400);
  assert.match((await cursor('secret', ['CREATE TABLE a (b)'])).text, /step_end/);
});
