// The file of `sealpost suppress --file` is parsed into these rows, whatever its format. A row that cannot be used is
// reported to the user as `LeftOut`.
import { WrongArguments } from '../lib/say.mjs';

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
