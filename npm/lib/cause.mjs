// @ts-check
// Extracts the error message from the output of a failed child process, such as wrangler, to show it in one line.
import { stripVTControlCharacters } from 'node:util';

const CAUSE_CHARS_MAX = 600;

/** An error of wrangler or esbuild, with the indented lines that explain it. */
const MARKED_ERROR = /\[ERROR\] (.*(?:\n(?: .*)?$)*)/gm;

/** Wrangler colours its errors even with NO_COLOR. @param {string} output */
const plain = (output) => stripVTControlCharacters(output).replaceAll('\r', '');

/** @param {string} text */
const oneLine = (text) => text.replace(/\s+/g, ' ').trim().slice(0, CAUSE_CHARS_MAX);

/**
 * Returns the errors that wrangler or esbuild printed with the prefix `[ERROR]`, each as one line.
 * @param {string} output
 * @returns {string[]}
 */
export function markedErrors(output) {
  return [...plain(output).matchAll(MARKED_ERROR)].map(([, text = '']) => oneLine(text));
}

/**
 * The last error of any program, or else its last line.
 * @param {string} output
 * @returns {string}
 */
export function lastError(output) {
  const lines = plain(output).trim().split('\n');
  const isError = (/** @type {string} */ line) => /error/i.test(line) && !/^\s+at /.test(line);
  return markedErrors(output).at(-1) ?? oneLine(lines.findLast(isError) ?? lines.at(-1) ?? '');
}
