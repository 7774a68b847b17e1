// Finds every address in a file, for `sealpost suppressions --file`. An address that is missed loses its block, while
// one too many only costs a look-up. So columns, headers and quotation marks are not interpreted, and any text will do:
// a table of users with other columns, JSON, or a database's dump.
import { decodeFile, GARBLED_ADDRESS, isGarbled, linesOf } from './file.ts';
import { type LeftOut, refuseTooMany } from './rows.ts';

/** What ends an address. A local part may have a `|`, but far more often that stands between cells. */
const BOUNDARY = /[\s,;:|"<>()[\]\\‘’“”„«»]+/;
/** What ends an address within a log line or a URL, as in `email=ann@example.org&id=7`. A local part may have these too. */
const SEPARATOR = /(?<=[\w/])[=&?/#]/g;
const INVISIBLE = /[\u00ad\u200b-\u200f\u202a-\u202e\u2060\ufeff]/g;
/** An escape of JSON, or of a dump such as Postgres's. */
const ESCAPE = /\\(?:u([\da-f]{4})|([/'])|[nrt])/gi;
/** Loosely, since the Worker validates it. Punctuation after it is no part of it. */
const ADDRESS = /^([^@]{1,254}@[^@]{0,253}[\p{L}\p{M}\d])(['`.!?*}]{0,4})$/u;

export interface Addresses {
  /** The addresses of each line that has an "@", by the line's number from 1. */
  byLine: Map<number, string[]>;
  /** Each address once, with its ASCII letters in lower case. */
  distinct: string[];
  /** The numbers of the lines in which an address is not UTF-8. */
  garbled: Set<number>;
}

export function readAddresses(bytes: Buffer): Addresses {
  const byLine = new Map<number, string[]>();
  const distinct = new Set<string>();
  const garbled = new Set<number>();
  for (const [index, line] of linesOf(decodeFile(bytes)).entries()) {
    const text = plain(line);
    if (!text.includes('@')) continue;
    const words = text.split(BOUNDARY).filter((word) => word.includes('@'));
    if (words.some(isGarbled)) garbled.add(index + 1);
    const addresses = words
      .filter((word) => !isGarbled(word))
      .flatMap(readingsOf)
      .flatMap(addressesOf);
    byLine.set(index + 1, addresses);
    for (const address of addresses) distinct.add(address);
    refuseTooMany(distinct.size);
  }
  return { byLine, distinct: [...distinct], garbled };
}

/** The lines with a garbled address, or with an "@" but no valid address. An "@" beside a valid one may be anything. */
export function linesWithout({ byLine, garbled }: Addresses, invalid: Set<string>): LeftOut[] {
  const lines = [...byLine].filter(([at, found]) => garbled.has(at) || found.every((address) => invalid.has(address)));
  return lines.map(([at]) => ({ at, why: garbled.has(at) ? GARBLED_ADDRESS : 'it has no valid address' }));
}

/** Resolves escapes, also that of a URL, and full-width characters, and removes invisible ones. */
const plain = (line: string): string =>
  line
    .replace(ESCAPE, (_, code?: string, character = ' ') =>
      code ? String.fromCharCode(Number.parseInt(code, 16)) : character,
    )
    .replaceAll('%40', '@')
    .replace(INVISIBLE, '')
    .normalize('NFKC');

/** The word up to the end of each domain in it, from each place at which an address may begin. */
function readingsOf(word: string): string[] {
  return [...word.matchAll(/([^@]{1,254})(@[^@=&?/#]+)/g)].flatMap(([, before = '', domain = '']) => {
    const starts = [0, ...[...before.matchAll(SEPARATOR)].map(({ index }) => index + 1)];
    return starts.map((start) => before.slice(start) + domain);
  });
}

function addressesOf(word: string): string[] {
  const [, found, after = ''] = word.match(ADDRESS) ?? [];
  if (!found) return [];
  // SQL doubles an apostrophe between its quotes.
  const address = found.replace(/[A-Z]+/g, (capitals) => capitals.toLowerCase()).replace(/(?<=.)''/g, "'");
  const unquoted = address[1] === '@' ? [] : [address.slice(1)];
  if (/^['`*{]/.test(address) && after !== '') return unquoted;
  // A leading apostrophe is a spreadsheet's mark for text, and a brace opens an array, unless they are a part of the address.
  return /^['{]/.test(address) ? [...unquoted, address] : [address];
}
