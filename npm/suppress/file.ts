// Detects the encoding and the format (JSON, CSV or plain text) of the file that `sealpost suppress --file` imports.
import { isUtf8 } from 'node:buffer';
import { WrongArguments } from '../lib/say.mjs';
import { jsonRows } from './json-rows.ts';
import type { LeftOut, Row } from './rows.ts';
import { textRows } from './text-rows.ts';

/** The start of a ZIP or .xlsx file ("PK" and a control character), or of PDF, RTF, XML or HTML. */
const UNSUPPORTED_FILE = /^(PK[^\P{Cc}\s]|%PDF|\{\\rtf|<(\?xml|!doctype|html>))/iu;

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

/** `unit` says whether each row's `at` is the number of a line or of a JSON entry. Both count from 1. */
export function rowsOf(text: string): { unit: 'line' | 'entry'; rows: Iterable<Row | LeftOut> } {
  // JSON begins with "{", or with "[" and then a bracket, a brace or a string.
  if (/^\s*(\{|\[\s*[[\]{"])/.test(text)) return { unit: 'entry', rows: jsonRows(text) };
  return { unit: 'line', rows: textRows(text.split(/\r{0,2}\n|\r/)) };
}
