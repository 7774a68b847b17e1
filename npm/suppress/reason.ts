// Decides whether one row of a file for `sealpost suppress --file` justifies a suppression, and with which reason. For
// example, `status: Hard Bounce` gives `bounced`, `unsubscribed_at: 2026-01-05` gives `unsubscribed`, and a row with
// `status: delivered` is left out.
import { type COLUMNS, REASON_WORDS, REASONS, REPLIES, type Reason, WORDS } from './words.ts';

export const NO_REASON = 'it gives no reason that Sealpost knows: say which with --reason';
const NOT_SUPPRESSED = 'it does not say that the address is suppressed';
export const REACTIVATED = 'the file says that the address was reactivated';

/** One cell of the row. */
export interface Field {
  /** The column's name, in lower case and without punctuation. */
  name: string;
  /**
   * What the column holds, judging by its name: a `state` (one of a fixed set of values), a `reason` (free text), or a
   * yes-or-no flag, such as the `eventFlag` "is_bounced". In a flag, a date counts as yes.
   */
  role?: string;
  text: string;
  /** The text in lower case, without spaces and punctuation. */
  word: string;
}

/** The reason for the suppression, or else `why` the row is left out. */
type Verdict = { reason: Reason } | { why: string };

const withRole = (fields: Field[], role: keyof typeof COLUMNS) => fields.filter((field) => field.role === role);
const isYes = ({ word }: Field) => WORDS.yes.test(word);
/** Also true for an unrecognised value, so that a doubtful row does not block somebody who wants mail. */
const mayBeYes = ({ word }: Field) => word !== '' && !WORDS.no.test(word);
const reasonNamed = (word: string) => REASONS.find((reason) => REASON_WORDS[reason].test(word));

/**
 * An export may also list good addresses, which would get no more mail if they were imported. So a row needs evidence,
 * and the first of these decides:
 *
 * 1. A sign that the address is good, such as a soft bounce, leaves the row out.
 * 2. A cell names the reason, as "Hard Bounce" does.
 * 3. The row has flags such as "is_bounced". If none is set, it is left out.
 * 4. A cell quotes a server's reply such as "User unknown", which is a bounce.
 * 5. The whole file has a reason (`fileReason`), from `--reason` or from a name such as "bounces.csv".
 * 6. The file has only addresses and remarks (`isPlainList`), as a hand-written list does. The reason is `manual`.
 */
export function judgeRow(fields: Field[], fileReason: Reason | undefined, isPlainList: boolean): Verdict {
  // The cells that may say what has happened: a fixed value such as a "status", or free text.
  const statements = [...withRole(fields, 'state'), ...withRole(fields, 'reason')];
  const why = objectionTo(fields, statements);
  if (why) return { why };

  const stated = statedReason(statements, fileReason);
  if (stated) return { reason: stated };
  const flags = withRole(fields, 'eventFlag');
  if (flags.length > 0) return judgeFlags(flags);
  if (statements.some(({ text }) => REPLIES.noSuchAddress.test(text))) return { reason: 'bounced' };
  if (fileReason) return { reason: fileReason };
  return isPlainList && statements.length === 0 ? { reason: 'manual' } : { why: NO_REASON };
}

/** Describes the first sign that the address must not be suppressed, if the row has one. */
function objectionTo(fields: Field[], statements: Field[]): string | undefined {
  const isReactivated =
    // Postmark reports a reactivation as `SuppressSending: false`.
    fields.some((field) => field.name === 'suppresssending' && !isYes(field)) ||
    withRole(fields, 'reactivatedFlag').some(mayBeYes) ||
    statements.some(({ word }) => WORDS.reactivated.test(word));
  if (isReactivated) return REACTIVATED;

  if (statements.some(({ text }) => REPLIES.softBounce.test(text)))
    return 'it is a soft bounce or a block, so the address may be good';

  const harmless = statements.find(({ word }) => WORDS.harmless.test(word));
  if (harmless) return `"${harmless.word}" is no reason to suppress an address`;

  const unknownState = withRole(fields, 'state').find(
    ({ word }) => word && !reasonNamed(word) && !WORDS.neutral.test(word),
  );
  if (unknownState) return `its column "${unknownState.name}" names no hard bounce, complaint or unsubscription`;

  const mayGetMail =
    !withRole(fields, 'suppressedFlag').every(isYes) || withRole(fields, 'subscribedFlag').some(mayBeYes);
  return mayGetMail ? NOT_SUPPRESSED : undefined;
}

/** The reason that a cell names, as "Hard Bounce" does. */
function statedReason(statements: Field[], fileReason?: Reason): Reason | undefined {
  const reason = REASONS.find((each) => statements.some(({ word }) => REASON_WORDS[each].test(word)));
  if (reason !== 'manual') return reason;
  // "Manual" can describe an unsubscription: one may be entered by hand, and Postmark exports each as a manual
  // suppression whose origin is the recipient.
  return fileReason === 'unsubscribed' || statements.some(({ word }) => word === 'recipient')
    ? 'unsubscribed'
    : 'manual';
}

/**
 * In columns such as "is_bounced" or "unsubscribed_at", the name gives the reason. If several are set, the last in
 * `REASONS` wins: a bounce over a complaint, and a complaint over an unsubscription.
 */
function judgeFlags(flags: Field[]): Verdict {
  const flagged = flags.filter(isYes).map(({ name }) => reasonNamed(name.replace(/^(is|has)|(at|on)$/g, '')));
  const reason = REASONS.findLast((each) => flagged.includes(each));
  return reason ? { reason } : { why: NOT_SUPPRESSED };
}
