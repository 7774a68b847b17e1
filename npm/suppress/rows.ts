// Parses the CSV, JSON or text file of `sealpost suppress --file` into rows of cells, which list.ts interprets.
// Encoding, delimiter and header are detected. A row that cannot be parsed is reported as `LeftOut`, with its position.
import { isUtf8 } from 'node:buffer';
import { type CsvError, parse } from 'csv-parse/sync';
import { WrongArguments } from '../lib/say.mjs';
import { COLUMNS, normalise } from './words.ts';

const DELIMITERS = [',', ';', '\t', '|'];
/** How many lines one quoted field may span. */
const RECORD_LINES_MAX = 100;

/** A line without any letter, digit or "@" is blank or decoration, such as "-----". */
const HAS_CONTENT = /[\p{L}\d@]/u;
/** A line that begins with "#" or "//". */
const COMMENT = /^\s*(#|\/\/)/;
/** The start of a ZIP or .xlsx file ("PK" and a control character), or of PDF, RTF, XML or HTML. */
const UNSUPPORTED_FILE = /^(PK[^\P{Cc}\s]|%PDF|\{\\rtf|<(\?xml|!doctype|html>))/iu;

export const ADDRESSES_MAX = 1_000_000;

export function refuseTooMany(addresses: number): void {
  if (addresses > ADDRESSES_MAX)
    throw new WrongArguments(`The file has more than ${ADDRESSES_MAX.toLocaleString('en')} addresses. Split it.`);
}

export interface Row {
  /** The number of the line or JSON entry, from 1. */
  at: number;
  /** The column names, in lower case and without punctuation. Empty if the file has no header. */
  names: string[];
  cells: string[];
}

export interface LeftOut {
  at: number;
  why: string;
}

/** `unit` says whether each row's `at` is the number of a line or of a JSON entry. Both count from 1. */
export function rowsOf(text: string): { unit: 'line' | 'entry'; rows: Iterable<Row | LeftOut> } {
  // JSON begins with "{", or with "[" and then a bracket, a brace or a string.
  if (/^\s*(\{|\[\s*[[\]{"])/.test(text)) return { unit: 'entry', rows: jsonRows(text) };
  return { unit: 'line', rows: textRows(text.split(/\r{0,2}\n|\r/)) };
}

/** Decodes the file. UTF-16 is recognised by its byte order mark, or by a zero byte in the first character. */
export function decodeFile(bytes: Buffer): string {
  const [first, second] = bytes;
  // The byte order marks begin with 0xef (UTF-8), 0xff (UTF-16LE) and 0xfe (UTF-16BE).
  let encoding = isUtf8(bytes) || first === 0xef ? 'utf-8' : 'windows-1252';
  if (first === 0xff || second === 0) encoding = 'utf-16le';
  if (first === 0xfe || first === 0) encoding = 'utf-16be';
  const text = new TextDecoder(encoding).decode(bytes);
  if (text.includes('\0') || UNSUPPORTED_FILE.test(text))
    throw new WrongArguments(
      'The file is not plain text, or has NUL bytes. Unpack it if it is an archive, or save it as CSV if it is a spreadsheet or a document.',
    );
  if (text.trim() === '') throw new WrongArguments('The file is empty. Its export may have failed.');
  return text;
}

function* jsonRows(text: string): Iterable<Row | LeftOut> {
  // Several pages of an API's response may follow each other in one file. If so, insert commas between them.
  const pages = parsedJson(`[${text}]`) ?? parsedJson(`[${text.replace(/([\]}])\s*(?=[[{])/g, '$1,')}]`);
  if (!pages)
    throw new WrongArguments('The file begins as JSON, but is not valid JSON. It may be cut off: export it again.');
  let at = 0;
  const entries = pages.flatMap(entriesOf);
  refuseTooMany(entries.length);
  for (const entry of entries) {
    const isObject = typeof entry === 'object' && entry !== null;
    const names = isObject && !Array.isArray(entry) ? Object.keys(entry).map(normalise) : [];
    const cells = (isObject ? Object.values(entry) : [entry]).map((value) =>
      typeof value === 'string' ? value.trim() : JSON.stringify(value),
    );
    at += 1;
    yield { at, names, cells };
  }
  // Providers' APIs announce a further page with one of these fields.
  const lastPage = Object(pages.at(-1));
  if (lastPage.has_more || lastPage.NextToken || lastPage.TotalCount > at)
    yield { at: at + 1, why: 'the export goes on in another page: fetch and import that too' };
}

function parsedJson(text: string): unknown[] | undefined {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** A page is a list, an object around one list, or a single entry. */
function entriesOf(page: unknown): unknown[] {
  if (Array.isArray(page)) return page;
  const members = Object.entries(Object(page));
  const lists = members.map(([, value]) => value).filter(Array.isArray);
  const isEntry = members.some(([name, value]) => COLUMNS.address.test(normalise(name)) && typeof value === 'string');
  return isEntry || lists.length !== 1 ? [page] : lists.flat();
}

/** Counts the records with an address without parsing them, which would take a minute for a million. */
function recordsWithAddress(lines: string[]): number {
  let records = 0;
  // The index of the line in which a quoted field was left open. It counts as closed after `RECORD_LINES_MAX` lines.
  let quoteOpenedAt: number | undefined;
  for (const [index, line] of lines.entries()) {
    const isQuoted = quoteOpenedAt !== undefined && index <= quoteOpenedAt + RECORD_LINES_MAX;
    if (!isQuoted && line.includes('@')) records += 1;
    // An odd number of quotation marks opens or closes a field that spans lines.
    const quotationMarks = line.split('"').length - 1;
    if (quotationMarks % 2 === 1) quoteOpenedAt = isQuoted ? undefined : index;
  }
  return records;
}

/** How to read the rows below one header. */
interface Format {
  names: string[];
  delimiters: string[];
}

/** Parses CSV or plain text. The file may hold several exports in a row, each with its own header and delimiter. */
function* textRows(lines: string[]): Iterable<Row | LeftOut> {
  refuseTooMany(recordsWithAddress(lines));
  // Excel lets a first line such as `sep=;` declare the delimiter.
  const declaredDelimiter = lines[0]?.match(/^"?sep=([^"])/i)?.[1];
  const possibleDelimiters = declaredDelimiter ? [declaredDelimiter] : DELIMITERS;
  const firstHeaderIndex = lines.findIndex((line) => headerOf(line, possibleDelimiters));
  const headerless: Format = { names: [], delimiters: possibleDelimiters };
  let format = headerless;
  // The number of the line in which the previous row ended, or 0 before the first row.
  let previousRowEnd = 0;
  for (const [index, line] of lines.entries()) {
    const at = index + 1;
    const isAlreadyRead = at <= previousRowEnd || (at === 1 && declaredDelimiter);
    if (isAlreadyRead || !HAS_CONTENT.test(line)) continue;

    // A broken row with a word such as "Recipient" also looks like a header. So after the first row, a header must
    // mostly consist of known names, or repeat the current one.
    const header = headerOf(line, possibleDelimiters);
    if (header && (previousRowEnd === 0 || header.isCertain || String(header.names) === String(format.names))) {
      // A lone title such as "Email" reveals no delimiter, so the lines below it are read as if they had no header.
      const isLoneTitle = header.names.length === 1 && COLUMNS.address.test(String(header.names));
      format = isLoneTitle ? headerless : { names: header.names, delimiters: [header.delimiter] };
    } else if (index < firstHeaderIndex || COMMENT.test(line)) {
      if (line.includes('@')) yield { at, why: 'it is a comment, or stands above the header' };
    } else {
      const { row, swallowedRows, lastLine } = rowAt(lines, index, format);
      yield row;
      yield* swallowedRows;
      previousRowEnd = lastLine;
    }
  }
}

/** Reads the row that begins at `index`. A quoted field may continue on later lines, up to line `lastLine`. */
function rowAt(lines: string[], index: number, { names, delimiters }: Format) {
  const at = index + 1;
  const { cells, continuationLines } = recordAt(lines, index, delimiters);
  const row: Row | LeftOut = cells ? { at, names, cells } : { at, why: 'a quotation mark is not closed' };
  const swallowedRows = continuationLines.flatMap((line, offset) =>
    isSwallowedRow(line, delimiters, cells)
      ? { at: at + 1 + offset, why: `it is inside a quotation that begins in line ${at}` }
      : [],
  );
  return { row, swallowedRows, lastLine: at + continuationLines.length };
}

/**
 * Two stray quotation marks turn all lines between them into one field. Returns whether such a line looks like a row of
 * its own: it has several cells, and one is an address that the enclosing record lacks.
 */
function isSwallowedRow(line: string, delimiters: string[], recordCells: string[] = []): boolean {
  const cells = cellsOf(line.replaceAll('"', ''), delimiters) ?? [];
  return cells.length > 1 && cells.some((cell) => /^[^\s<]+@\S+$/.test(cell) && !recordCells.includes(cell));
}

/**
 * Parses a line as a header, with the delimiter that gives the most columns. Returns undefined if it is not one.
 * `isCertain` means that most of its names, and at least two, are known column names.
 */
function headerOf(
  line: string,
  delimiters: string[],
): { names: string[]; delimiter: string; isCertain: boolean } | undefined {
  if (line.includes('@')) return undefined;
  const readings = delimiters.map((delimiter) => ({
    delimiter,
    names: (cellsOf(line, [delimiter]) ?? []).map(normalise),
  }));
  const { names, delimiter } = readings.reduce((best, candidate) =>
    candidate.names.length > best.names.length ? candidate : best,
  );
  const knownNames = names.filter((name) => Object.values(COLUMNS).some((column) => column.test(name)));
  const has = (column: RegExp): boolean => names.some((name) => column.test(name));
  const isHeader =
    has(COLUMNS.address) || has(COLUMNS.sender) || (names.length > 1 && [COLUMNS.state, COLUMNS.reason].some(has));
  return isHeader ? { names, delimiter, isCertain: knownNames.length > Math.max(1, names.length / 2) } : undefined;
}

/**
 * Parses the record at `index`. Each line is parsed alone, so that an error cannot affect the next. Only strictly valid
 * CSV may continue on later lines, which are returned as `continuationLines`.
 */
function recordAt(
  lines: string[],
  index: number,
  delimiter: string[],
): { cells?: string[]; continuationLines: string[] } {
  const cells = cellsOf(lines[index] ?? '', delimiter);
  for (let last = index + 1; !cells && last < index + RECORD_LINES_MAX; last += 1) {
    if (!lines[last]?.includes('"')) continue;
    try {
      const [record] = parse(lines.slice(index, last + 1).join('\n'), { delimiter, trim: true });
      return { cells: record, continuationLines: lines.slice(index + 1, last + 1) };
    } catch (error) {
      if ((error as CsvError).code !== 'CSV_QUOTE_NOT_CLOSED') break;
    }
  }
  return { cells, continuationLines: [] };
}

function cellsOf(line: string, delimiter: string[]): string[] | undefined {
  try {
    // The CSV parser is slow to start, and a line without quotation marks does not need it.
    const [cells] = line.includes('"')
      ? parse(line, { delimiter, relax_quotes: true, ltrim: true })
      : [delimiter.reduce((parts, candidate) => parts.flatMap((part) => part.split(candidate)), [line])];
    return cells?.map((cell) => cell.trim());
  } catch {
    return undefined;
  }
}
