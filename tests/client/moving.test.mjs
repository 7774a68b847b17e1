// Whether a page that waits for a mail looks again.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { root } from '../../npm/lib/paths.mjs';
import { client } from './hand.mjs';

const { isMoving } = client;

test('a mail is on its way in the states that are open, and in no other', () => {
  // As the Worker has them.
  const schema = readFileSync(join(root, 'client', 'src', 'schema.ts'), 'utf8');
  const [open, settled, asking] = ['Open', 'Settled', 'Asking'].map((name) => schema.match(new RegExp(`type ${name}Status =([^;]+);`))[1].match(/\w+/g));
  assert.equal([...open, ...settled, ...asking].length, 13);
  // A mail that the provider took is on its way until it says more.
  assert.deepEqual([...open, ...settled, ...asking].filter((status) => isMoving({ status })), [...open, 'sent']);
});

test('a mail that the provider took is on its way until it is known how that ended', () => {
  const still = (delivery) => isMoving({ status: 'sent', delivery });
  assert.deepEqual([null, 'scheduled', 'sent', 'delayed'].map(still), [true, true, true, true]);
  assert.deepEqual(['delivered', 'failed', 'suppressed', 'bounced', 'complained'].map(still), [false, false, false, false, false]);
});

test('a letter is on its way until it is refused', () => {
  assert.equal(isMoving({ status: null, delivery: null, cause: null }), true);
  assert.equal(isMoving({ status: null, delivery: null, cause: 'family_unknown' }), false);
});
