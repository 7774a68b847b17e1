// The released surface: recorded in released/*.json, compared with what there is now. Additions pass; what is gone or
// has changed fails by its name.
import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const FOLDER = join(import.meta.dirname, 'released');

/** Set to 1, additions are recorded too: they are released from then on. Nothing that was recorded is ever replaced. */
const RECORDS = process.env.SEALPOST_RECORD === '1';

/**
 * Fails where `current` lacks or changes anything of the recorded surface `name`. A surface is a tree of objects whose
 * members have names that people know; leaves are compared as they are, and a list is a set. `leftOut` are members that
 * this run cannot have.
 */
export function assertReleased(name, current, leftOut = []) {
  const path = join(FOLDER, `${name}.json`);
  const released = existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : {};
  const now = JSON.parse(JSON.stringify(current));
  const expected = Object.fromEntries(Object.entries(released).filter(([member]) => !leftOut.includes(member)));
  assert.deepEqual(broken(expected, now), [], `the released ${name} must go on working`);
  if (RECORDS) writeFileSync(path, `${JSON.stringify(merged(released, now), null, 1)}\n`);
  else assert.ok(existsSync(path), `${path} is not there: record it with SEALPOST_RECORD=1`);
}

/**
 * What the released surface has and the current one lacks or has otherwise, each in one line that begins with its name. A
 * list called `needs` has what a caller must send: there, an addition breaks callers, and what is gone does not.
 */
export function broken(released, current, name = '') {
  if (current === undefined) return [`${name}: is gone`];
  if (name.endsWith(' › needs')) return current.filter((one) => !released.includes(one)).map((one) => `${name}: ${one} is new`);
  if (Array.isArray(released) && Array.isArray(current)) {
    const there = new Set(current.map((one) => JSON.stringify(one)));
    return released.map((one) => JSON.stringify(one)).filter((one) => !there.has(one)).map((one) => `${name}: ${one} is gone`);
  }
  if (isTree(released) && isTree(current)) {
    return Object.entries(released).flatMap(([member, value]) => broken(value, current[member], name ? `${name} › ${member}` : member));
  }
  if (released === UNKNOWN || current === UNKNOWN) return [];
  const [was, is] = [JSON.stringify(released), JSON.stringify(current)];
  return was === is ? [] : [`${name}: was ${was}, is ${is}`];
}

/** The type of a member that was only seen as null: it fits every other. */
const UNKNOWN = 'null';

/**
 * The shape of JSON values: each member's path with its type, such as `{ "intents[].seq": "number" }`. Several answers of
 * one kind make one shape; a member that has several types has them all, in the alphabet's order. Whether a member is null
 * depends on the moment, so null counts only where nothing else was seen.
 */
export function shape(...values) {
  const types = new Map();
  const see = (value, path) => {
    const type = value === null ? 'null' : Array.isArray(value) ? 'list' : typeof value;
    if (path) types.set(path, (types.get(path) ?? new Set()).add(type));
    if (type === 'list') for (const item of value) see(item, `${path}[]`);
    if (type === 'object') for (const [member, inner] of Object.entries(value)) see(inner, path ? `${path}.${member}` : member);
  };
  for (const value of values) see(value, '');
  return Object.fromEntries([...types].sort().map(([path, seen]) => [path, [...seen].filter((type) => type !== UNKNOWN).sort().join(' or ') || UNKNOWN]));
}

function merged(released, current, name) {
  if (name === 'needs') return current;
  if (Array.isArray(released) && Array.isArray(current)) {
    const known = new Set(released.map((one) => JSON.stringify(one)));
    return [...released, ...current.filter((one) => !known.has(JSON.stringify(one)))];
  }
  if (!isTree(released) || !isTree(current)) return released;
  const all = { ...current, ...Object.fromEntries(Object.entries(released).map(([member, value]) => [member, merged(value, current[member], member)])) };
  return Object.fromEntries(Object.entries(all).sort(([one], [other]) => (one < other ? -1 : 1)));
}

function isTree(value) {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
