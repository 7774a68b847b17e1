// Recognises the header of a table by its column names, for `sealpost suppress --file`.
import { isOwnHeader, OWN_LINE } from './own-export.ts';
import { COLUMNS, normalise } from './words.ts';

export const DELIMITERS = [',', ';', '\t', '|'];

export interface Header {
  names: string[];
  /** What stands between its names. Undefined for a lone title such as "Email", whose lines are read as a plain list. */
  delimiter: string | undefined;
  /** How many of its names are known column names. */
  known: number;
}

/** Returns undefined if the line is not a header. */
export function headerOf(line: string): Header | undefined {
  // A mail whose addresses are erased may have the family "emails".
  if (line.includes('@') || OWN_LINE.test(line)) return undefined;
  const count = (delimiter: string) => line.replace(/"[^"]*"/g, '').split(delimiter).length;
  const delimiter = DELIMITERS.reduce((best, other) => (count(other) > count(best) ? other : best));
  const names = line.split(delimiter).map(normalise);
  const has = (column: RegExp): boolean => names.some((name) => column.test(name));
  // "Status" or "Reason" alone on a line does not make a header, but "Email" or "From" does.
  const isHeader =
    has(COLUMNS.address) || has(COLUMNS.sender) || (names.length > 1 && [COLUMNS.state, COLUMNS.reason].some(has));
  if (!isHeader) return undefined;
  const known = names.filter((name) => Object.values(COLUMNS).some((column) => column.test(name))).length;
  return { names, delimiter: names.length === 1 && has(COLUMNS.address) ? undefined : delimiter, known };
}

const nameCount = ({ names }: Header): number => names.filter(Boolean).length;

function rowAfter(lines: string[], index: number): string {
  let at = index + 1;
  while (at < lines.length && !lines[at]?.includes('@')) at += 1;
  return lines[at] ?? '';
}

/** Whether the row has an address in a column that the header names for one. */
function fits({ names, delimiter }: Header, row: string): boolean {
  const unquoted = row.replace(/"[^"]*"/g, (cell) => (cell.includes('@') ? '@' : ''));
  const cells = delimiter ? unquoted.split(delimiter) : [unquoted];
  return names.some((name, at) => COLUMNS.address.test(name) && cells[at]?.includes('@'));
}

/**
 * The header above the first row, with the index of its line. A title or a subheading may look like one too. One name
 * above several is a title. Otherwise a line that fits that row wins, then more known names, and then the later line.
 */
export function firstHeader(lines: string[]): (Header & { index: number }) | undefined {
  let first: ReturnType<typeof firstHeader>;
  let isAmongRows = false;
  for (const [index, line] of lines.entries()) {
    if (first && line.includes('@')) {
      // A lone "Suppressed emails" may head a plain list, or a preamble that names an account.
      if (first.delimiter) break;
      isAmongRows = true;
    }
    const header = headerOf(line);
    if (!header || header.names.join() === first?.names.join()) continue;
    const row = rowAfter(lines, index);
    const isBelowTitle = first && nameCount(first) === 1 && nameCount(header) > 1;
    if (
      first &&
      !isBelowTitle &&
      (Number(fits(header, row)) - Number(fits(first, row)) || header.known - first.known) < 0
    )
      continue;
    if (!first || !isAmongRows || (header.delimiter && beginsPage(header, first))) first = { ...header, index };
  }
  return first;
}

/**
 * A broken row with a word such as "Recipient" also looks like a header. So among rows, a header must repeat the
 * current one, be that of our own export, or have mostly known names, and at least two.
 */
export const beginsPage = ({ names, known }: Header, current: Header): boolean =>
  names.join() === current.names.join() || isOwnHeader(names) || known > Math.max(1, names.length / 2);
