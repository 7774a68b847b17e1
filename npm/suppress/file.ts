// Turns the bytes of a file of addresses into text, and that into rows.
import { WrongArguments } from '../lib/say.mjs';
import { jsonRows } from './json-rows.ts';
import type { LeftOut, Row } from './rows.ts';
import { textRows } from './text-rows.ts';

/** UTF-16, archives and spreadsheets have NUL bytes. PDF, RTF, XML and HTML are known by their start. */
const NOT_PLAIN_TEXT = /\0|^(%PDF|\{\\rtf|<(\?xml|!doctype|html>))/i;

/** Whether the text had bytes that are not UTF-8. */
export const isGarbled = (text: string): boolean => text.includes('\ufffd');
export const GARBLED_ADDRESS = 'an address has a character that is not in UTF-8: save the file as "CSV UTF-8"';

/**
 * Bytes that are not UTF-8 become U+FFFD. In Excel's Windows-1252 they stand in names and notes, where that does no
 * harm, so the callers look for them only in addresses.
 */
export function decodeFile(bytes: Buffer): string {
  const text = new TextDecoder().decode(bytes);
  if (NOT_PLAIN_TEXT.test(text))
    throw new WrongArguments(
      'The file is not plain text in UTF-8. If it is a spreadsheet, a document or UTF-16 ("Unicode text"), save it as CSV in UTF-8. If it is an archive, unpack it.',
    );
  if (text.trim() === '') throw new WrongArguments('The file is empty. Its export may have failed.');
  return text;
}

export const linesOf = (text: string): string[] => text.split(/\r{0,2}\n|\r/);

/** `unit` says whether each row's `at` is the number of a line or of a JSON entry. Both count from 1. */
export function rowsOf(text: string): { unit: 'line' | 'entry'; rows: Iterable<Row | LeftOut> } {
  // JSON begins with "{", or with "[" and then a bracket, a brace or a string.
  if (/^\s*(\{|\[\s*[[\]{"])/.test(text)) return { unit: 'entry', rows: jsonRows(text) };
  return { unit: 'line', rows: textRows(linesOf(text)) };
}
