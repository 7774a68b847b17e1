// `sealpost suppress --file` imports a list of addresses that must get no mail. This is what its parsers for text and
// JSON share: the rows that they produce, and the limit on a file's size.
import { WrongArguments } from '../lib/say.mjs';

export const ADDRESSES_MAX = 1_000_000;

export function refuseTooMany(addresses: number): void {
  if (addresses > ADDRESSES_MAX)
    throw new WrongArguments(`The file has more than ${ADDRESSES_MAX.toLocaleString('en')} addresses. Split it.`);
}

/** One record of the file, before it is known which of its cells has the address. */
export interface Row {
  /** The number of the line or JSON entry, from 1. */
  at: number;
  /**
   * The column name of each cell, in lower case and without punctuation. Empty if the file has no header. Each row
   * has its own names, because a file may join several exports with different columns.
   */
  names: string[];
  /** The same names as the file has them, for messages. */
  titles: string[];
  cells: string[];
}

/** A record that is not imported. The user is told where it is, and why. */
export interface LeftOut {
  /** The number of the line or JSON entry, from 1. */
  at: number;
  why: string;
}
