// Compares a part of Sealpost's surface with its snapshot in snapshots/. Any difference fails, so that no change for
// users goes without its line in the changelog.
//
// A snapshot must be the same in every stage and every run, so it holds nothing that depends on the database, on the
// moment, or on other tests.
import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const ADVICE =
  'If you mean this change, give it its line in CHANGELOG.md, and run `SEALPOST_RENEW=1 npm test -- --only contract`.';

/** `current` is a tree of objects, in which a list is a set. `leftOut` names members that this stage cannot have. */
export function assertSnapshot(name, current, leftOut = []) {
  const path = join(import.meta.dirname, 'snapshots', `${name}.json`);
  const stored = existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : {};
  const whole = { ...current, ...Object.fromEntries(leftOut.map((member) => [member, stored[member]])) };
  const text = `${JSON.stringify(whole, inOrder, 1)}\n`;
  if (process.env.SEALPOST_RENEW === '1') return writeFileSync(path, text);
  const found = differences(stored, JSON.parse(text));
  assert.ok(found.length === 0, [`tests/contract/snapshots/${name}.json differs:`, ...found, ADVICE].join('\n'));
}

/** One line for each value that only one of the trees has. */
export function differences(stored, current) {
  const [was, is] = [stored, current].map((tree) => new Set(linesOf(tree, [])));
  return [
    ...[...was.difference(is)].map((line) => `gone: ${line}`),
    ...[...is.difference(was)].map((line) => `new: ${line}`),
  ];
}

function linesOf(value, path) {
  const members = typeof value === 'object' && value !== null ? Object.entries(value) : [];
  if (members.length === 0) return [[...path, JSON.stringify(value)].join(' › ')];
  if (Array.isArray(value)) return value.map((item) => [...path, `[${JSON.stringify(item)}]`].join(' › '));
  return members.flatMap(([name, member]) => linesOf(member, [...path, name]));
}

function inOrder(_, value) {
  if (Array.isArray(value)) return value.toSorted();
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)));
}

/**
 * A schema of docs/openapi.json without its explanations and bounds. A member that may be absent ends with `?`, and a
 * component is given by its name. calls.mjs holds each real response to these schemas.
 */
export function outline(schema) {
  const { $ref, enum: words, properties, required = [], items, type = 'any', format } = schema;
  if ($ref) return $ref.split('/').at(-1);
  if (words) return words;
  if (schema.const !== undefined) return [schema.const];
  if (items) return { '[]': outline(items) };
  const members = Object.entries(properties ?? {}).map(([name, member]) => [
    required.includes(name) ? name : `${name}?`,
    outline(member),
  ]);
  for (const word of ['allOf', 'anyOf', 'oneOf'])
    for (const [index, part] of (schema[word] ?? []).entries()) members.push([`${word} ${index}`, outline(part)]);
  if (schema.additionalProperties) members.push(['*', outline(schema.additionalProperties)]);
  if (members.length > 0) return Object.fromEntries(members);
  return [type].flat().join(' or ') + (format ? ` (${format})` : '');
}
