// The CSV that `sealpost suppressions --file` writes, and how `sealpost suppress --file` reads what limits each of its
// lines: a family, an end, and whether requested families are spared. A line whose limits are in doubt is left out,
// because it would stop more mail without them.
import type { Field } from './reason.ts';
import { normalise, type Reason, TIME_COLUMN } from './words.ts';

export const ALL_FAMILIES = '*';
/** Stands for every family with an unsubscribe link. */
export const WITH_UNSUBSCRIBE = 'with-unsubscribe';
/** As long as the Worker blocks an address after such a bounce. */
const PASSING_BOUNCE_MS = 7 * 86_400_000;
/** Saved exports have these names, and are read by them. */
const HEADER = ['email', 'reason', 'family', 'until', 'suppression_type'];
const NO_EXCEPTION = 'no_exception';
const EXCEPT_REQUESTED = 'except_requested';
const TYPE_WORDS = [NO_EXCEPTION, EXCEPT_REQUESTED].map(normalise);
const LIMIT_COLUMNS = HEADER.slice(2).map(normalise);
/** Without it, Excel does not read UTF-8. */
const BYTE_ORDER_MARK = '\ufeff';
const FAMILY_NAME = /^[a-z][a-z\d_]{0,39}$/;
/** A day, or a time as RFC 3339 or a spreadsheet writes it. Without an offset it is UTC, as it was exported. */
const TIME = /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?) ?(?:Z|UTC|([+-]\d\d:?\d\d))?)?$/i;

/** One line of the file. */
export interface Exported {
  address: string;
  reason: string;
  family: string;
  until: string | null;
  sparesRequested: boolean;
}

/** How a row's suppression differs from what its reason alone would stop. */
export interface Limits {
  family?: string;
  /** In RFC 3339. */
  until?: string;
  /** For a complaint, which otherwise spares requested families. */
  stopsRequested?: true;
}

/** No cell needs quotation marks, because a valid address has no comma, semicolon or space. */
export function csvOf(lines: Exported[]): string {
  const rows = lines.map(({ address, reason, family, until, sparesRequested }) => [
    // A spreadsheet would run the first four as a formula, and the import would take the next two for a comment. It
    // removes one leading apostrophe.
    address.replace(/^(?=[=+@#/'-])/, "'"),
    reason,
    family,
    until ?? '',
    sparesRequested ? EXCEPT_REQUESTED : NO_EXCEPTION,
  ]);
  return BYTE_ORDER_MARK + [HEADER, ...rows].map((cells) => `${cells.join()}\r\n`).join('');
}

/** Whether the cell is a value of `suppression_type`. That marks a line as ours, even if its header is gone. */
export const isType = ({ word }: Field): boolean => TYPE_WORDS.includes(word);

/** Reads the limits of a row with this `reason`, or says why the row is left out. */
export function limitsOf(fields: Field[], reason: Reason): Limits | { why: string } {
  const cell = (name: RegExp) => fields.find((field) => name.test(field.name))?.text;
  const family = cell(/^family$/)?.toLowerCase();
  // Elsewhere, a column such as "End" may be about a contract, or about the provider's own next attempt.
  const end =
    cell(/^(suppressed|blocked)?until$/) ?? (family === undefined ? undefined : cell(/^(end|expire)s?(at)?$/));
  const type = fields.find(isType);
  if (type && (!family || end === undefined))
    return {
      why: "it is from Sealpost's export, and lacks the header, its family or the column until: export it again",
    };
  if (!type && LIMIT_COLUMNS.every((name) => fields.some((field) => field.name === name)))
    return { why: `it may be cut off: its suppression_type must be ${NO_EXCEPTION} or ${EXCEPT_REQUESTED}` };

  const limits: Limits = {};
  if (end) {
    limits.until = timeOf(end);
    if (!limits.until) return { why: 'its end cannot be read: write it as 2026-12-24T18:00:00Z' };
  }
  if (family && ![ALL_FAMILIES, WITH_UNSUBSCRIBE].includes(family) && !FAMILY_NAME.test(family))
    return { why: "its family is no family's name" };
  // In a hand-written table, `*` leaves the families to the reason, so that an unsubscriber keeps her sign-in codes.
  if (family && (type || family !== ALL_FAMILIES)) limits.family = family;

  const isSparingByDefault = reason === 'complained' && family === ALL_FAMILIES;
  const isSparing = type?.word === normalise(EXCEPT_REQUESTED);
  if (isSparing && !isSparingByDefault) return { why: 'only a complaint about all families can spare requested ones' };
  if (type && !isSparing && isSparingByDefault) limits.stopsRequested = true;
  return limits;
}

/** When the row's bounce happened, in Unix ms, or infinity if it does not say. */
export function timeOfBounce(fields: Field[]): number {
  const text = fields.find(({ name }) => TIME_COLUMN.test(name))?.text ?? '';
  // SendGrid writes Unix seconds, and Mailgun the date of an email's header. `04/05/2026` could be either month.
  if (/^\d{10}$/.test(text)) return Number(text) * 1000;
  return (/^\d{4}-\d\d-\d\d|^[a-z]{3}, \d/i.test(text) && Date.parse(text)) || Number.POSITIVE_INFINITY;
}

/** No bounce is newer than its file, so importing a file again does not begin the week anew. */
export function endOfPassingBounce({ passingSince }: { passingSince?: number }, savedAt: number): string | undefined {
  return passingSince ? new Date(Math.min(passingSince, savedAt) + PASSING_BOUNCE_MS).toISOString() : undefined;
}

function timeOf(text: string): string | undefined {
  const [, day = '', time = '00:00', offset = 'Z'] = text.match(TIME) ?? [];
  const at = new Date(`${day}T${time}${offset}`);
  // JavaScript would take the 31st of February for a day in March.
  const isReal = !Number.isNaN(at.getTime()) && new Date(day).toISOString().startsWith(day);
  // An offset can move the last day of 9999 into a year that RFC 3339 lacks.
  return isReal && /^\d/.test(at.toISOString()) ? at.toISOString() : undefined;
}
