// The id of a row begins with a hash of its mail's key, so that the table's primary index finds the rows of one key.
import { toJson } from './json.js';

/** In hex. A colon and a UUID follow them. */
const KEY_HASH_DIGITS = 8;
const ROW_ID = /^[\da-f]{8}:[\da-f]{8}-/;

/** A broken row may end within a text. */
const TEXT_OR_LONG_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"?|(?<=:\s*)(-?\d{16,})(?=\s*[,}])/g;

const FNV_OFFSET = 0x811c9dc5;
const FNV_PRIME = 0x01000193;

/** What identifies a mail. Nothing has validated it. */
export interface Keyed {
  family?: unknown;
  key?: unknown;
  idempotencyKey?: unknown;
  revision?: unknown;
}

/** A row's key, and whether the row ends the earlier mails of that key. */
export interface Outline extends Keyed {
  replace: boolean;
  cancel: boolean;
}

/** The lowest and the highest id that a row of one key can have. */
export type KeyRange = [low: string, high: string];

/** The UUID begins with a digit, because a Danish collation sorts "aa" after "z", and so out of its range. */
export function newRowId(mail: Keyed): string {
  return `${hashOf(normalisedKey(mail))}:0${crypto.randomUUID().slice(1)}`;
}

/** Such an id says nothing about the row's key. */
export function isAppsOwnId({ id }: { id: string }): boolean {
  return !ROW_ID.test(id);
}

/** An id that the app has made itself is shared with no other row. */
export function rangeOfRow({ id }: { id: string }): KeyRange {
  return isAppsOwnId({ id }) ? [id, id] : rangeOf(id.slice(0, KEY_HASH_DIGITS));
}

/**
 * The ranges of all spellings. `keyField` is the family's only key field, for a mail with an `idempotencyKey`. A stored
 * row's id may also begin with the hash of its key as it is spelt, without `normalisedKey`.
 */
export function rangesOfKey(mail: Keyed, keyField?: string): KeyRange[] {
  const key = canonicalKey(mail);
  const other = keyField === undefined ? key : { [keyField]: key };
  return [normalisedKey(mail), other, mail.key ?? mail.idempotencyKey ?? ''].map(hashOf).map(rangeOf);
}

/** Reads a row as Sealpost does. SQL's functions for JSON write a flag that is on as 1. */
export function outlineOf({ intent }: { intent: string }): Outline {
  const { family, key, idempotencyKey, revision, replace, cancel } = membersOf(intent);
  const isOn = (flag: unknown): boolean => flag === true || flag === 1;
  return { family, key, idempotencyKey, revision, replace: isOn(replace), cancel: isOn(cancel) };
}

/** A number beyond 2^53 would be rounded to its neighbour's key, so it becomes a text. */
function membersOf(json: string): Record<string, unknown> {
  try {
    return JSON.parse(json.replace(TEXT_OR_LONG_NUMBER, (text, number) => (number ? `"${number}"` : text))) ?? {};
  } catch {
    // Sealpost refuses a row that is no JSON object, with its reason.
    return {};
  }
}

/** Whether the key or one of its fields has no value. */
export function lacksKey({ key, idempotencyKey }: Keyed): boolean {
  const values = typeof key === 'object' && key !== null ? Object.values(key) : [key ?? idempotencyKey];
  return values.length === 0 || values.some((value) => String(value ?? '').trim() === '');
}

/** A text that is equal for two keys if Sealpost takes them for one mail. */
export function keyText(mail: Keyed): string {
  return JSON.stringify([mail.family, canonicalKey(mail), mail.revision ?? 0], wholeNumbersAsText);
}

function wholeNumbersAsText(_: string, value: unknown): unknown {
  return typeof value === 'number' ? String(value) : value;
}

/** A piece of a key that its row's JSON contains, in any spelling and however a program escapes texts. */
export function clueOf(mail: Keyed): string {
  const key = normalisedKey(mail);
  const pieces = String(typeof key === 'object' ? Object.values(Object(key)) : key).split(/[^\w-]/);
  return pieces.reduce((longest, piece) => (piece.length > longest.length ? piece : longest));
}

/** A family's only key field is the same as an `idempotencyKey`. */
function canonicalKey(mail: Keyed): unknown {
  const key = normalisedKey(mail);
  const values = typeof key === 'object' && key !== null ? Object.values(key) : [];
  return values.length === 1 ? (values[0] ?? '') : key;
}

/** Sealpost ignores the order of a key's fields, the space around their texts, and how accents are encoded. */
function normalisedKey({ key, idempotencyKey }: Keyed): unknown {
  if (typeof key !== 'object' || key === null) return normalised(key ?? idempotencyKey ?? '');
  const fields = Object.entries(key).sort(([one], [other]) => (one < other ? -1 : 1));
  return Object.fromEntries(fields.map(([name, value]) => [name, normalised(value)]));
}

function normalised(value: unknown): unknown {
  return typeof value === 'string' ? value.trim().normalize() : value;
}

/** FNV-1a, equal for a number and its text. A collision only makes a sweep read another key's rows too. */
function hashOf(key: unknown): string {
  const parts = toJson(key).replace(/["{}]/g, '').split(',');
  let hash = FNV_OFFSET;
  for (const byte of new TextEncoder().encode(parts.sort().join(''))) hash = Math.imul(hash ^ byte, FNV_PRIME);
  return (hash >>> 0).toString(16).padStart(KEY_HASH_DIGITS, '0');
}

/** It ends with a letter, because Postgres's collations do not sort punctuation by its code. */
function rangeOf(hash: string): KeyRange {
  return [`${hash}:`, `${hash}:g`];
}
