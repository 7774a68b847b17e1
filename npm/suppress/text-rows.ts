// Turns CSV or plain text into rows, for `sealpost suppress --file`. The file may hold several pages, one after the
// other, each with a header.
import { WrongArguments } from '../lib/say.mjs';
import { type CsvRecord, recordsOf } from './csv.ts';
import { beginsPage, DELIMITERS, firstHeader, type Header, headerOf } from './header.ts';
import type { LeftOut, Row } from './rows.ts';
import { normalise } from './words.ts';

/** A line without any letter, digit or "@" is blank or decoration, such as "-----". */
const HAS_CONTENT = /[\p{L}\d@]/u;
/** A line that begins with "#" or "//", or Excel's "sep=;". */
const COMMENT = /^\s*(#|\/\/|"?sep=)/;
/** A line that begins with a member of a JSON object. */
const JSON_MEMBER = /^[\s[{]*"\w+": ?["[{]/;
const NO_ROW = 'it is a comment, or stands above the header';

/** Yields the rows, and a `LeftOut` with the reason wherever an address would otherwise be skipped unnoticed. */
export function* textRows(lines: string[]): Iterable<Row | LeftOut> {
  const top = firstHeader(lines);
  // The parser is several times slower for a record that has another length than its first, so it gets no preamble.
  const start =
    top?.index ??
    Math.max(
      0,
      lines.findIndex((line) => HAS_CONTENT.test(line) && !COMMENT.test(line)),
    );
  for (const [index, line] of lines.slice(0, start).entries())
    if (line.includes('@')) yield { at: index + 1, why: NO_ROW };

  // Only the header's delimiter counts, since a spreadsheet leaves the others unquoted, as in "smtp; 550 No such user".
  const delimiters = top?.delimiter ? [top.delimiter] : DELIMITERS;
  let header: Header | undefined = top;
  let titles: string[] = [];
  let names: string[] = [];
  for (const record of recordsOf(lines, start, delimiters)) {
    const at = record.first + 1;
    const ownLines = lines.slice(record.first, record.last + 1);
    const [line = ''] = ownLines;
    const candidate = headerOf(line);
    if (hasSwallowedRows(record, ownLines, delimiters, names.length)) {
      const why = `a quotation mark joins lines ${at} to ${record.last + 1}: close or remove it in line ${at}`;
      for (const [offset, text] of ownLines.entries()) if (HAS_CONTENT.test(text)) yield { at: at + offset, why };
    } else if (candidate && header && beginsPage(candidate, header)) {
      if (candidate.delimiter !== header.delimiter)
        throw new WrongArguments(
          `The header in line ${at} has another delimiter than the one above it. Import each table as a file of its own.`,
        );
      header = candidate;
      titles = header.delimiter ? record.cells.map((cell) => cell.trim()) : [];
      names = titles.map(normalise);
    } else if (JSON_MEMBER.test(line)) {
      throw new WrongArguments(`Line ${at} is JSON, but the file begins with other text. Remove that text.`);
    } else if (COMMENT.test(line)) {
      if (ownLines.some((text) => text.includes('@'))) yield { at, why: NO_ROW };
    } else if (ownLines.some((text) => HAS_CONTENT.test(text))) {
      yield { at, names, titles, cells: record.cells.map((cell) => cell.trim()) };
    }
  }
}

/** A stray quotation mark turns all lines up to the next one into one cell. Returns whether the record looks like it. */
function hasSwallowedRows({ cells }: CsvRecord, ownLines: string[], delimiters: string[], columns: number): boolean {
  if (ownLines.length === 1) return false;
  if (columns > 0 && cells.slice(columns).some(Boolean)) return true;
  const spanning = cells.filter((cell) => cell.includes('\n'));
  // The parser keeps a cell's opening mark if the closing one does not end the cell.
  if (spanning.some((cell) => cell.startsWith('"')) && !ownLines.some((line) => line.includes('"""'))) return true;
  // A row of its own has an address that has no cell in the record.
  const isSwallowed = (part: string) =>
    /^[^\s<]+@\S+$/.test(part) &&
    cells.every((cell) => cell.trim() !== part) &&
    spanning.some((cell) => cell.includes(part));
  const boundary = new RegExp(`[${delimiters.join('')}]`);
  return ownLines.some((line) => line.split(boundary).some((part) => isSwallowed(part.replaceAll('"', '').trim())));
}
