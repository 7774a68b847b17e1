// `replace` and `cancel`, with which an app ends the earlier mails of a key. Under one key the last request wins.
import { type Keyed, lacksKey } from './outbox-ids.js';
import type { World } from './world.js';

/** Nothing has validated it. */
interface Change extends Keyed {
  replace?: unknown;
  cancel?: unknown;
  id?: unknown;
  requestedAt?: unknown;
}

/** Orders this process's replacements within a millisecond. In a Worker, the clock stands still between two IOs. */
let lastSeq = 0;

/** Gives a replacement its place among the others of its key, so that its late retry undoes no newer one. */
export function stamped(mail: Change, world: World): object {
  if (mail?.replace !== true || mail.requestedAt !== undefined) return mail;
  lastSeq += 1;
  return { ...mail, requestedAt: Math.floor(world.now()), seq: lastSeq };
}

/** Throws a `TypeError` for a row whose `replace` or `cancel` Sealpost could only refuse, after the commit. */
export function checkChange(row: Change): void {
  for (const flag of ['replace', 'cancel'] as const) {
    if (row[flag] !== undefined && typeof row[flag] !== 'boolean') refuse(`${flag} is neither true nor false.`);
  }
  if (!row.replace && !row.cancel) return;
  const needs = `${row.cancel ? 'cancel' : 'replace'} needs`;
  if (typeof row.family !== 'string' || row.family === '') refuse(`${needs} the family of the emails that it ends.`);
  if (lacksKey(row))
    refuse(`${needs} the key of the emails that it ends. Give idempotencyKey, or each field of key, a value.`);
  if (isGiven(row.key) && isGiven(row.idempotencyKey)) refuse(`${needs} key or idempotencyKey, and not both.`);
  if (row.cancel) return;
  if (isGiven(row.id)) refuse('a replacement cannot be merged into another email. Remove id.');
  if (Number(row.revision ?? 0) !== 0) refuse('replace ends the earlier emails of its key. Remove revision.');
}

function isGiven(value: unknown): boolean {
  return value !== undefined && value !== null;
}

function refuse(why: string): never {
  throw new TypeError(`Sealpost: nothing was stored, because ${why}`);
}
