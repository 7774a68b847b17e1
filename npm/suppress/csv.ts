// Splits the lines of a CSV file into cells, for `sealpost suppress --file`.
import { CsvError, parse } from 'csv-parse/sync';
import { WrongArguments } from '../lib/say.mjs';
import { refuseTooMany } from './rows.ts';

export interface CsvRecord {
  /** The indexes of its first and last line. They differ if a quoted cell has line breaks. */
  first: number;
  last: number;
  cells: string[];
}

/** Parses the lines from the index `start` on. */
export function recordsOf(lines: string[], start: number, delimiters: string[]): CsvRecord[] {
  const records: CsvRecord[] = [];
  let withAddress = 0;
  try {
    parse(lines.slice(start).join('\n'), {
      delimiter: delimiters,
      record_delimiter: '\n',
      // For `"Lovelace, Ada" <ada@example.com>` and `5" disk`.
      relax_quotes: true,
      relax_column_count: true,
      skip_empty_lines: true,
      ltrim: true,
      on_record(cells, info) {
        const last = start + info.lines - 1;
        const breaks = cells.join('').split('\n').length - 1;
        records.push({ first: last - breaks, last, cells });
        if (cells.some((cell) => cell.includes('@'))) withAddress += 1;
        refuseTooMany(withAddress);
        return null;
      },
    });
  } catch (error) {
    // The options allow all else. The library's own message names the file's last line, and may quote a cell.
    if (!(error instanceof CsvError)) throw error;
    const closed = records.at(-1)?.last ?? start - 1;
    const open = lines.findIndex((line, index) => index > closed && line.includes('"'));
    throw new WrongArguments(`A quotation mark in line ${open + 1} is never closed. Close it, or remove it.`);
  }
  return records;
}
