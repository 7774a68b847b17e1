// Reads the dashboard's "Save as CSV" for `sealpost suppress --file`. That is a list of mails, and not of bad addresses:
// `bounced` may be a full mailbox, or be about somebody in `cc`. So neither `--reason` nor the file's name applies.
import type { Row } from './rows.ts';
import type { Reason } from './words.ts';

/** A line's id, time, family and state, with any delimiter and quotes. */
export const OWN_LINE =
  /^\W{0,4}[\w-]{16,64}\W{1,8}\d[^@]{3,40}\W[a-z]\w{0,63}\W{1,8}(waiting|sent|delayed|delivered|bounced|complained|failed|suppressed|expired|canceled|dead_letter|unknown|external|shadowed)\b/i;

/** Recognises the export even if columns have been moved, added or deleted, or its header is gone. */
export const isOwnExport = ({ names, cells }: Row): boolean =>
  names.length > 0 ? isOwnHeader(names) : OWN_LINE.test(cells.join());

export function isOwnHeader(names: string[]): boolean {
  const count = (...wanted: string[]) => wanted.filter((name) => names.includes(name)).length;
  return (
    count('leftout', 'recipientstates', 'recipientbouncetypes') > 0 ||
    count('to', 'family', 'state', 'cause', 'since', 'suppressions') >= 3 ||
    count('to', 'suppressions') === 2
  );
}

type Suppressed = { address: string; reason: Reason }[] | { why: string };

/** The recipients whom the row proves to be suppressed by Sealpost, or why it is left out. */
export function suppressedIn({ names, cells }: Row): Suppressed {
  if (names.length === 0)
    return { why: "it is from Sealpost's list of emails, whose header is missing: save it again" };
  if (cells.slice(names.length).some(Boolean)) return { why: 'it has more fields than the header' };
  if (!names.includes('suppressions'))
    return {
      why: 'it does not show whom Sealpost suppresses: save the list again with its recipients, and keep the column "suppressions"',
    };
  const suppressions = cells[names.indexOf('suppressions')] ?? '';
  const entries = [...suppressions.toLowerCase().matchAll(/(?:^|,\s*)(bounced|complained):\s+([^\s,]+@[^\s,]+)/gy)];
  return entries.length > 0
    ? entries.map(([, reason, address = '']) => ({ address, reason: reason as Reason }))
    : { why: 'Sealpost has suppressed none of its recipients for a bounce or a complaint' };
}
