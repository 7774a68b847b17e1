// Splits the lines of a CSV file into cells, for `sealpost suppress --file`. Each line is parsed alone if possible, so
// that an error in it cannot affect the next.
import { type CsvError, parse } from 'csv-parse/sync';

/** How many lines one quoted field may span. */
const RECORD_LINES_MAX = 100;

interface CsvRecord {
  cells: string[];
  /** The lines after the first, over which a quoted field continues. */
  continuationLines: string[];
}

/** Parses the record that begins in `lines[first]`. Returns undefined if a quotation mark is not closed properly. */
export function parseRecord(lines: string[], first: number, delimiters: string[]): CsvRecord | undefined {
  const cells = splitLine(lines[first] ?? '', delimiters);
  if (cells) return { cells, continuationLines: [] };
  // Only strictly valid CSV may continue on later lines. Try each line that could close the field.
  for (let last = first + 1; last < first + RECORD_LINES_MAX; last += 1) {
    if (!lines[last]?.includes('"')) continue;
    const recordLines = lines.slice(first, last + 1);
    try {
      const [cells] = parse(recordLines.join('\n'), { delimiter: delimiters, trim: true });
      return cells && { cells, continuationLines: recordLines.slice(1) };
    } catch (error) {
      if ((error as CsvError).code !== 'CSV_QUOTE_NOT_CLOSED') break;
    }
  }
  return undefined;
}

/** Splits one line at any of the delimiters. Returns undefined if it is not a whole record. */
export function splitLine(line: string, delimiters: string[]): string[] | undefined {
  try {
    // The CSV parser is slow to start, and a line without quotation marks does not need it.
    const [cells] = line.includes('"')
      ? parse(line, { delimiter: delimiters, relax_quotes: true, ltrim: true })
      : [delimiters.reduce((parts, candidate) => parts.flatMap((part) => part.split(candidate)), [line])];
    return cells?.map((cell) => cell.trim());
  } catch {
    return undefined;
  }
}

/** Counts the records with an address without parsing them, which would take a minute for a million. */
export function recordsWithAddress(lines: string[]): number {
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
