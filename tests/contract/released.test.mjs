// What the comparison with the released surface lets pass, and what it names; and the released codes.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { assertReleased, broken, shape } from './released.mjs';

const RELEASED = { 'GET /health': { 200: shape({ status: 'ok', troubles: [] }) }, purge: { flags: ['--yes', '--note'], default: 1000 } };

test('every released code is still there, and a refusal has its status', () => {
  const read = (path) => JSON.parse(readFileSync(new URL(path, import.meta.url), 'utf8'));
  const { schemas } = read('../../docs/openapi.json').components;
  const words = ['Alarm', 'AppEventType', 'Status', 'Trouble', 'Why'].map((name) => [name, schemas[name].enum]);
  assertReleased('codes', { ...read('../docs/codes.json'), ...Object.fromEntries(words) });
});

test('additions pass', () => {
  const current = { 'GET /health': { 200: shape({ status: 'ok', troubles: [], since: 1 }), 503: {} }, purge: { flags: ['--note', '--all', '--yes'], default: 1000 }, more: 1 };
  assert.deepEqual(broken(RELEASED, current), []);
});

test('a renamed field, a removed flag and another default are named', () => {
  const current = { 'GET /health': { 200: shape({ state: 'ok', troubles: [] }) }, purge: { flags: ['--yes'], default: 100 } };
  assert.deepEqual(broken(RELEASED, current), ['GET /health › 200 › status: is gone', 'purge › flags: "--note" is gone', 'purge › default: was 1000, is 100']);
});

test('what a caller must send may become less, and not more', () => {
  const route = (needs) => ({ purge: { needs } });
  assert.deepEqual(broken(route(['note', 'limit']), route(['note'])), []);
  assert.deepEqual(broken(route(['note']), route(['note', 'limit'])), ['purge › needs: limit is new']);
});

test('several answers make one shape', () => {
  assert.deepEqual(shape({ items: [{ id: 'a', at: null }, { id: 'b', at: 1 }] }), {
    items: 'list',
    'items[]': 'object',
    'items[].at': 'number',
    'items[].id': 'string',
  });
});

test('a member may be null at one time and not at another', () => {
  const [empty, full] = [shape({ at: null }), shape({ at: 'x' })];
  assert.deepEqual([broken(empty, full), broken(full, empty)], [[], []]);
  assert.deepEqual(broken(full, shape({ at: 1 })), ['at: was "string", is "number"']);
});
