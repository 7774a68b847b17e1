// The recorded exchanges of client and Worker, `tests/vectors/*.json`. Each file is a story in a world of its own: a list of
//
//   { "name", "call": [method, ...arguments], "request": {...}, "answer": {...} }
//
// The client's tests write `request`, those of the endpoints (tests/paths/flows/vectors.rs) `answer`. Both only compare, unless
// SEALPOST_RENEW is set. `"from": "page"` is a call from a browser, without a token.
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../../npm/lib/paths.mjs';

const folder = join(root, 'tests', 'vectors');

/** Every story: `{ name, steps }`. */
export function stories() {
  const names = readdirSync(folder).filter((name) => name.endsWith('.json')).sort();
  return names.map((name) => ({ name, steps: JSON.parse(readFileSync(join(folder, name), 'utf8'), revived) }));
}

/** Whole numbers of 64 bits as bigints; members in the order of their names, as Rust writes them. */
function revived(_, value, { source }) {
  if (typeof value === 'number' && /^-?\d+$/.test(source) && !Number.isSafeInteger(value)) return BigInt(source);
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)));
}

/** Writes a story as Rust writes it. */
export function writeStory({ name, steps }) {
  const text = (value) => JSON.stringify(value, (_, member) => (typeof member === 'bigint' ? JSON.rawJSON(String(member)) : member), 2);
  writeFileSync(join(folder, name), `${text(JSON.parse(text(steps), revived))}\n`);
}

/** What the client returns for an answer: the list itself where there is nothing but a list. */
export function resultOf(method, body) {
  if (['recordIntents', 'status', 'wake'].includes(method)) return body.intents;
  return method === 'renewalNotices' ? body.notices : body;
}
