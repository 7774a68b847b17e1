// Turns CSV or plain text into rows, for `sealpost suppress --file`. The file may hold several exports, one after the
// other, each with its own header and delimiter. Both are detected.
import { parseRecord, recordsWithAddress, splitLine } from './csv.ts';
import { isOwnHeader, OWN_LINE } from './own-export.ts';
import { type LeftOut, type Row, refuseTooMany } from './rows.ts';
import { COLUMNS, normalise } from './words.ts';

const DELIMITERS = [',', ';', '\t', '|'];
/** A line without any letter, digit or "@" is blank or decoration, such as "-----". */
const HAS_CONTENT = /[\p{L}\d@]/u;
/** A line that begins with "#" or "//". */
const COMMENT = /^\s*(#|\/\/)/;

interface Header {
  names: string[];
  delimiter: string;
  /** Whether it is that of our own export, or most of its names, and at least two, are known column names. */
  isCertain: boolean;
}

/**
 * Yields the rows, and a `LeftOut` with the reason wherever an address would otherwise be skipped unnoticed. Each line
 * is the first of these that fits:
 *
 * - Blank or decoration, which is skipped.
 * - A header, which sets the column names and the delimiter for the rows below it.
 * - A comment, or a preamble above the first header. It is reported as left out if it has an "@".
 * - The start of a row, which takes up further lines if a quoted cell contains line breaks.
 */
export function* textRows(lines: string[]): Iterable<Row | LeftOut> {
  refuseTooMany(recordsWithAddress(lines));
  // Excel lets a first line such as `sep=;` declare the delimiter.
  const declaredDelimiter = lines[0]?.match(/^"?sep=([^"])/i)?.[1];
  const possibleDelimiters = declaredDelimiter ? [declaredDelimiter] : DELIMITERS;
  const firstHeaderIndex = lines.findIndex((line) => headerOf(line, possibleDelimiters));
  let header: Header | undefined;
  let isBeforeFirstRow = true;
  for (let index = declaredDelimiter ? 1 : 0; index < lines.length; index += 1) {
    const line = lines[index] ?? '';
    const lineNumber = index + 1;
    if (!HAS_CONTENT.test(line)) continue;

    const candidate = headerOf(line, possibleDelimiters);
    if (candidate && ((isBeforeFirstRow && !isOwnHeader(header?.names ?? [])) || startsNewExport(candidate, header))) {
      header = isLoneTitle(candidate) ? undefined : candidate;
      continue;
    }
    if (index < firstHeaderIndex || COMMENT.test(line)) {
      if (line.includes('@')) yield { at: lineNumber, why: 'it is a comment, or stands above the header' };
      continue;
    }

    isBeforeFirstRow = false;
    const delimiters = header ? [header.delimiter] : possibleDelimiters;
    const record = parseRecord(lines, index, delimiters);
    if (!record) {
      yield { at: lineNumber, why: 'a quotation mark is not closed' };
      continue;
    }
    yield { at: lineNumber, names: header?.names ?? [], cells: record.cells };
    for (const [offset, continuation] of record.continuationLines.entries()) {
      if (isSwallowedRow(continuation, delimiters, record.cells))
        yield { at: lineNumber + 1 + offset, why: `it is inside a quotation that begins in line ${lineNumber}` };
    }
    index += record.continuationLines.length;
  }
}

/**
 * A broken row with a word such as "Recipient" also looks like a header. So among rows, a header must be certain, or
 * repeat the current one.
 */
const startsNewExport = (candidate: Header, current?: Header) =>
  candidate.isCertain || candidate.names.join() === current?.names.join();

/** A lone title such as "Email" reveals no delimiter, so the lines below it are read as if they had no header. */
const isLoneTitle = ({ names }: Header) => names.length === 1 && COLUMNS.address.test(String(names));

/**
 * Two stray quotation marks turn all lines between them into one field. Returns whether such a line looks like a row of
 * its own: it has several cells, and one is an address that the enclosing record lacks.
 */
function isSwallowedRow(line: string, delimiters: string[], recordCells: string[]): boolean {
  const cells = splitLine(line.replaceAll('"', ''), delimiters) ?? [];
  return cells.length > 1 && cells.some((cell) => /^[^\s<]+@\S+$/.test(cell) && !recordCells.includes(cell));
}

/** Parses a line as a header, with the delimiter that gives the most columns. Returns undefined if it is not one. */
function headerOf(line: string, delimiters: string[]): Header | undefined {
  // A mail whose addresses are erased may have the family "emails".
  if (line.includes('@') || OWN_LINE.test(line)) return undefined;
  const readings = delimiters.map((delimiter) => ({
    delimiter,
    names: (splitLine(line, [delimiter]) ?? []).map(normalise),
  }));
  const { names, delimiter } = readings.reduce((best, candidate) =>
    candidate.names.length > best.names.length ? candidate : best,
  );
  const knownNames = names.filter((name) => Object.values(COLUMNS).some((column) => column.test(name)));
  const has = (column: RegExp): boolean => names.some((name) => column.test(name));
  // "Status" or "Reason" alone on a line does not make a header, but "Email" or "From" does.
  const isHeader =
    has(COLUMNS.address) || has(COLUMNS.sender) || (names.length > 1 && [COLUMNS.state, COLUMNS.reason].some(has));
  const isCertain = isOwnHeader(names) || knownNames.length > Math.max(1, names.length / 2);
  return isHeader ? { names, delimiter, isCertain } : undefined;
}
