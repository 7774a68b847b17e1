// Decides whether one row of a file for `sealpost suppress --file` justifies a suppression, and with which reason. For
// example, `status: Hard Bounce` gives `bounced`, `unsubscribed_at: 2026-01-05` gives `unsubscribed`, and a row with
// `status: delivered` is left out.
import type { Reply, ReplyReader } from './replies.ts';
import { type COLUMNS, POSTAL_COLUMN, REASON_WORDS, REASONS, type Reason, UNSUBSCRIBING, WORDS } from './words.ts';

export const NO_REASON = 'it gives no reason that Sealpost knows: say which with --reason';
const NOT_SUPPRESSED = 'it does not say that the address is suppressed';
export const REACTIVATED = 'the file says that the address was reactivated';

/** One cell of the row. */
export interface Field {
  /** The column's name, in lower case and without punctuation. */
  name: string;
  /** That name as the file has it. */
  title: string;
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
type Verdict =
  | {
      reason: Reason;
      /** Whether only the whole file, and nothing in the row, gives that reason. */
      isOfFile?: true;
      /** For a bounce whose reply does not prove that the address is dead. */
      isPassing?: boolean;
    }
  | { why: string };

/** What the command's options, and the file's name and columns, say about all rows. */
export interface FileHints {
  /** The reason of a row that gives none. */
  reason?: Reason;
  /** Whether this is a plain list of addresses, in which nothing suggests a reason other than `manual`. */
  isPlain: boolean;
}

const SOFT_BOUNCE = 'it is a soft bounce, so the address may be good';
const OBJECTIONS: Partial<Record<Reply['verdict'], string>> = {
  sender: 'its reply blames the sender or the content, so the address may be good',
  full: SOFT_BOUNCE,
  temporary: SOFT_BOUNCE,
  listed: "its reply only names the provider's own list, so the address may be good",
};

const withRole = (fields: Field[], ...roles: (keyof typeof COLUMNS)[]) =>
  fields.filter((field) => roles.some((role) => role === field.role));
const isYes = ({ word }: Field) => WORDS.yes.test(word);
/** Also true for an unrecognised value, so that a doubtful row does not block somebody who wants mail. */
const mayBeYes = ({ word }: Field) => word !== '' && !WORDS.no.test(word);
const reasonNamed = (word: string) => REASONS.find((reason) => REASON_WORDS[reason].test(word));
/** A word such as "permanent" or "invalid", which names a bounce only if nothing speaks of an unsubscription. */
const isVagueBounce = ({ word }: Field) => reasonNamed(word) === 'bounced' && !word.includes('bounce');
const mentionsUnsubscribing = ({ text }: Field) => UNSUBSCRIBING.test(text) && !text.includes('://');
/** Whether the person has chosen it. They still get their sign-in codes then. */
const isChosen = (reason?: Reason) => reason === 'unsubscribed' || reason === 'complained';

/**
 * An export may also list good addresses, which would get no more mail if they were imported. So a row needs evidence,
 * and the first of these decides:
 *
 * 1. A sign that the address is good leaves the row out, such as a reply that is temporary or blames the sender.
 * 2. The row has its own reason: a cell such as "Hard Bounce", or a flag such as "is_bounced".
 * 3. It has such flags, and none is set. It is left out.
 * 4. A cell quotes a server's reply such as "User unknown", which is a bounce.
 * 5. The whole file has a reason, from `--reason` or from a name such as "bounces.csv". If a remark mentions
 *    unsubscribing, the row is only an unsubscription.
 * 6. The file has only addresses and remarks, as a hand-written list does. The reason is `manual`.
 *
 * A bounce blocks as long as an event with its reply does: for good only if the address is dead, or there is no reply.
 */
export function judgeRow(fields: Field[], file: FileHints, readReply: ReplyReader): Verdict {
  // The cells that may say what has happened: a fixed value such as a "status", or free text.
  const statements = withRole(fields, 'state', 'reason', 'origin');
  if (isReactivated(fields, statements)) return { why: REACTIVATED };

  const reply = replyIn(fields, readReply);
  const own = ownReason(fields, statements, reply, file.reason);
  const verdict = isChosen(own) ? 'other' : verdictOf(reply, own ?? file.reason);
  const isBounce = (own ?? file.reason) === 'bounced';
  const isPassing = isBounce && (verdict === 'full' || (verdict === 'other' && reply.isReply));
  const why = (isPassing ? undefined : OBJECTIONS[verdict]) ?? objectionTo(fields, statements, own ?? file.reason, own);
  if (why) return { why };

  if (own) return { reason: own, isPassing };
  if (withRole(fields, 'eventFlag').length > 0) return { why: NOT_SUPPRESSED };
  if (verdict === 'dead') return { reason: 'bounced' };
  if (file.reason) {
    const hasUnsubscribed = !isChosen(file.reason) && withRole(fields, 'remark').some(mentionsUnsubscribing);
    return hasUnsubscribed ? { reason: 'unsubscribed' } : { reason: file.reason, isOfFile: true, isPassing };
  }
  return file.isPlain && statements.length === 0 ? { reason: 'manual', isOfFile: true } : { why: NO_REASON };
}

const isReactivated = (fields: Field[], statements: Field[]): boolean =>
  // Postmark reports a reactivation as `SuppressSending: false`.
  fields.some((field) => field.name === 'suppresssending' && !isYes(field)) ||
  withRole(fields, 'reactivatedFlag').some(mayBeYes) ||
  statements.some(({ word }) => WORDS.reactivated.test(word));

/** Reads the row's free text as one reply, together with a code in a column of its own, such as SendGrid's "status". */
function replyIn(fields: Field[], readReply: ReplyReader): Reply & { isReply: boolean } {
  const parts = withRole(fields, 'state', 'reason', 'reply').filter(
    ({ role, word }) => (role === 'state' ? /^\d/.test(word) : word !== '') && !reasonNamed(word),
  );
  if (parts.length === 0) return { verdict: 'other', hasCode: false, isReply: false };
  const reply = readReply(parts.map(({ text }) => text).join(' '));
  // Without a header, a text may be a name or a date. Mailgun gives the code 550 to each address that is added by hand.
  const isReply = parts.some(({ name, word }) => (name !== '' || reply.hasCode) && !/^(\d{0,3}|null|none)$/.test(word));
  return { ...reply, isReply };
}

/**
 * What the reply shows, in a row that otherwise has this `reason`. Outside a list of bounces, a text without codes may
 * be a person's words: "too many emails" or "address no longer used" from somebody who left, or "spammer" from support.
 */
function verdictOf({ verdict, hasCode }: Reply, reason?: Reason): Reply['verdict'] {
  if (hasCode || reason === 'bounced') return verdict;
  return !isChosen(reason) && (verdict === 'dead' || verdict === 'full') ? verdict : 'other';
}

/** Describes the first sign in its columns that a row with this `reason` must not be imported, if it has one. */
function objectionTo(fields: Field[], statements: Field[], reason?: Reason, own?: Reason): string | undefined {
  const harmless = statements.find(({ word }) => WORDS.harmless.test(word));
  if (harmless) return `"${harmless.word}" is no reason to suppress an address`;

  // A list of contacts has columns of the team's own, such as "Marital status", or "State" with "OR" for Oregon.
  const isAboutThePerson = ({ name, text }: Field) =>
    (own === 'unsubscribed' && name !== 'status') ||
    (name === 'state' &&
      (reason === 'unsubscribed' ||
        /^(?!OK)[A-Z]{2}$/.test(text) ||
        fields.some((one) => POSTAL_COLUMN.test(one.name))));
  const unknownState = withRole(fields, 'state').find(
    (field) => field.word && !reasonNamed(field.word) && !WORDS.neutral.test(field.word) && !isAboutThePerson(field),
  );
  if (unknownState)
    return `its column "${unknownState.title}" names no hard bounce, complaint or unsubscription: if it is one, write bounced, complained or unsubscribed there`;

  const mayGetMail =
    !withRole(fields, 'suppressedFlag').every(isYes) || withRole(fields, 'subscribedFlag').some(mayBeYes);
  return mayGetMail ? NOT_SUPPRESSED : undefined;
}

/** The reason that the row itself gives. If its cells name several, the one that stops the least mail counts. */
function ownReason(fields: Field[], statements: Field[], reply: Reply, fileReason?: Reason): Reason | undefined {
  const flags = withRole(fields, 'eventFlag');
  const named = statements
    .filter((field) => fileReason !== 'unsubscribed' || !isVagueBounce(field))
    .map(({ word }) => reasonNamed(word));
  const isDenied = flags.some((flag) => reasonOfFlag(flag) === 'unsubscribed' && !isYes(flag));
  const hasOtherReason = named.includes('complained') || (named.includes('bounced') && !statements.some(isVagueBounce));
  if (!isDenied && !reply.hasCode && !hasOtherReason && describesUnsubscription(fields)) return 'unsubscribed';

  const stated = REASONS.find((reason) => named.includes(reason));
  if (stated && stated !== 'manual') return stated;
  // If several flags are set, each event has happened, and the last in `REASONS` wins: a bounce over a complaint, and a
  // complaint over an unsubscription.
  const flagged = REASONS.findLast((reason) => flags.some((flag) => isYes(flag) && reasonOfFlag(flag) === reason));
  if (flagged || !stated) return flagged;
  // "Manual" can describe an unsubscription: one may be entered by hand, and Postmark exports each as a manual
  // suppression whose origin is the recipient.
  return fileReason === 'unsubscribed' || statements.some(({ word }) => word === 'recipient')
    ? 'unsubscribed'
    : 'manual';
}

/** In columns such as "is_bounced" or "unsubscribed_at", the name gives the reason. */
const reasonOfFlag = ({ name }: Field) => reasonNamed(name.replace(/^(is|has)|(at|on)$/g, ''));

/**
 * Each provider has its own words for it: a value such as Brevo's "unsubscribedViaEmail", or a filled column such as
 * Mailchimp's "UNSUB_TIME" and "UNSUB_REASON".
 */
function describesUnsubscription(fields: Field[]): boolean {
  return withRole(fields, 'state', 'reason').some(mentionsUnsubscribing) || fields.some(isUnsubscriptionColumn);
}

/** Whether the cell is filled, and its column's name speaks of unsubscribing. */
export const isUnsubscriptionColumn = (field: Field): boolean =>
  field.role !== 'eventFlag' &&
  UNSUBSCRIBING.test(field.name) &&
  !/(url|link|token|key|hash|code|id)$/.test(field.name) &&
  (field.role === 'reason' ? mayBeYes(field) : isYes(field));
