// Interprets a file for `sealpost suppress --file`: which addresses it suppresses, and for which reason. The file may
// be any provider's export or a hand-written list, so columns and values are recognised by the patterns in words.ts. A
// wrong suppression loses mail, so an ambiguous row is left out and reported.
import { WrongArguments } from '../lib/say.mjs';
import { DoubtfulColumns } from './doubtful-column.ts';
import { decodeFile, GARBLED_ADDRESS, isGarbled, rowsOf } from './file.ts';
import { isType, type Limits, limitsOf, timeOfBounce } from './limits.ts';
import { isOwnExport, suppressedIn } from './own-export.ts';
import { type Field, type FileHints, judgeRow, NO_REASON, REACTIVATED } from './reason.ts';
import { type ReplyReader, replyReader } from './replies.ts';
import { type LeftOut, type Row, refuseTooMany } from './rows.ts';
import { COLUMNS, FILES, MENTIONED_REASON, normalise, REASONS, type Reason } from './words.ts';

/** Captures an address, loosely: the Worker validates it. */
const EMAIL = String.raw`(?:mailto:)?([^\s<>@,;:"]{1,254}@[^\s<>@,;"'’”]{1,254})`;
/** Matches `Name <a@b>`. An unquoted name must not begin with three digits, as the SMTP reply `550 <a@b>` does. */
const NAMED_EMAIL = String.raw`(?:"[^"]*" *|(?!\d{3})[^<>@:;"]{0,256})<${EMAIL}>`;
const BARE_EMAIL = `["'‘“]?${EMAIL}["'’”]?`;
/** Matches either form, and the separator after it. */
const MAILBOX = new RegExp(String.raw`(?:${NAMED_EMAIL}|${BARE_EMAIL})(?:[\s,;]+|$)`, 'giy');

export interface Entry extends Limits {
  /** The number of the line or JSON entry, from 1. `List.unit` says which. */
  at: number;
  address: string;
  reason: Reason;
  /** For a bounce that may pass: the result of `timeOfBounce`. It is no part of the import's id. */
  passingSince?: number;
}

export interface List {
  unit: string;
  entries: Entry[];
  /** How many addresses came again with the same reason and limits. */
  repeated: number;
  leftOut: LeftOut[];
  /** An unknown column that seems to say who subscribes. An undo ignores it. */
  doubtfulColumn?: string;
}

/**
 * Reads the file's rows. `defaultReason` is the value of `--reason`, which applies to rows without a reason of their
 * own. Each row ends in one of these ways:
 *
 * - It gives an entry for each of its addresses.
 * - It is left out with a `why`, because it cannot be read or does not clearly call for a suppression.
 * - It says that its address was reactivated: the provider has lifted the suppression. Then all rows for that address
 *   are left out, because an old bounce would suppress it again.
 */
export function readList(bytes: Buffer, fileName: string, defaultReason?: Reason, readReply = replyReader()): List {
  const text = decodeFile(bytes);
  const { unit, rows } = rowsOf(text);
  const mentionsReason = MENTIONED_REASON.test(text);
  const list: List = { unit, entries: [], repeated: 0, leftOut: [] };
  const candidateEntries: Entry[] = [];
  const seen: Seen = { reactivated: new Set(), columns: new DoubtfulColumns() };
  let layout = layoutOf([], fileName, mentionsReason, defaultReason);
  for (const row of rows) {
    if ('why' in row) {
      list.leftOut.push(row);
      continue;
    }
    // The columns may change within a file.
    if (String(row.names) !== String(layout.names))
      layout = layoutOf(row.names, fileName, mentionsReason, defaultReason);
    const found = isOwnExport(row) ? suppressedIn(row) : readRow(row, layout, readReply, seen);
    if ('why' in found) list.leftOut.push({ at: row.at, why: found.why });
    else if (found.some(({ address }) => isGarbled(address))) list.leftOut.push({ at: row.at, why: GARBLED_ADDRESS });
    else for (const entry of found) candidateEntries.push({ at: row.at, ...entry });
    refuseTooMany(candidateEntries.length);
  }
  if (candidateEntries.length === 0 && list.leftOut.some(({ why }) => why === NO_REASON))
    throw new WrongArguments(
      `The file does not say why its addresses are suppressed; blocks, soft bounces and contacts should not be.\nIf you are sure of them, add --reason with one of: ${REASONS.join(', ')}.`,
    );
  addEntries(list, candidateEntries, seen.reactivated);
  if (seen.columns.first) list.doubtfulColumn = seen.columns.first;
  return list;
}

/** What the rows say together. */
interface Seen {
  reactivated: Set<string>;
  columns: DoubtfulColumns;
}

/** Reads a row of a provider's export or a hand-written list, and adds to what is seen. */
function readRow(row: Row, layout: Layout, readReply: ReplyReader, { reactivated, columns }: Seen) {
  const addresses = layout.names.length > 0 ? addressesByHeader(row, layout) : addressesWithoutHeader(row, readReply);
  if ('why' in addresses) return addresses;
  const fields = fieldsOf(row, layout, readReply);
  // A line of our own export means the same, whatever `--reason` and the file's name say.
  const others = fields.filter((field) => !isType(field));
  const isExported = others.length < fields.length;
  const verdict = judgeRow(others, isExported ? { isPlain: false } : layout, readReply);
  columns.note(others, 'isOfFile' in verdict);
  if ('why' in verdict) {
    if (isExported && verdict.why === NO_REASON) return { why: `its reason must be one of ${REASONS.join(', ')}` };
    if (verdict.why === REACTIVATED) for (const address of addresses) reactivated.add(address);
    return verdict;
  }
  const limits = limitsOf(fields, verdict.reason);
  if ('why' in limits) return limits;
  const passing = verdict.isPassing && !limits.until && { passingSince: timeOfBounce(fields) };
  return addresses.map((address) => ({ address, reason: verdict.reason, ...limits, ...passing }));
}

/** Equal for entries that have the same effect. Imports' ids are made of it, so it must stay as it is. */
export const keyOf = ({ reason, address, family, until, stopsRequested }: Entry): string =>
  [reason, address, family, until, stopsRequested].filter(Boolean).join(' ');

/** Adds each entry once, unless any row of the file, even a later one, reactivates its address. */
function addEntries(list: List, candidateEntries: Entry[], reactivated: Set<string>): void {
  const added = new Map<string, Entry>();
  for (const entry of candidateEntries) {
    const first = added.get(keyOf(entry));
    if (reactivated.has(entry.address)) list.leftOut.push({ at: entry.at, why: REACTIVATED });
    else if (!first) added.set(keyOf(entry), entry);
    else {
      list.repeated += 1;
      // Of two bounces, the one that blocks longer counts.
      if (first.passingSince && (!entry.passingSince || entry.passingSince > first.passingSince))
        added.set(keyOf(entry), entry);
    }
  }
  list.entries = [...added.values()];
}

/** The information that the header, the file's name and `--reason` give about all rows. */
interface Layout extends FileHints {
  /** The normalised column names. Empty if the file has no header. */
  names: string[];
  /** What each column holds, such as `address` or `remark`. Undefined if its name is not recognised. */
  roles: (string | undefined)[];
}

function layoutOf(names: string[], fileName: string, mentionsReason: boolean, defaultReason?: Reason): Layout {
  const roles = names.map((name) => Object.entries(COLUMNS).find(([, column]) => column.test(name))?.[0]);
  const sortedNames = names.filter(Boolean).sort().join(' ');
  const title = fileName.toLowerCase().replace(/[_\d]/g, ' ');
  const kinds = FILES.filter(({ name, columns }) => name.test(title) || columns?.test(sortedNames)).map(
    ({ kind }) => kind,
  );
  if (kinds.includes('allowlist'))
    throw new WrongArguments('By its name or its columns, this is an allowlist: its addresses must not be suppressed.');
  const isPlain =
    !mentionsReason &&
    kinds.length === 0 &&
    roles.every((role, column) => !names[column] || role === 'address' || role === 'remark');
  const implied = REASONS.find((reason) => kinds.length === 1 && kinds[0] === reason);
  // A list of unsubscribers outranks `--reason`, or one flag for all of a provider's files would stop their sign-in codes.
  const hasColumnsOfUnsubscribers = FILES.some(
    ({ kind, columns }) => kind === 'unsubscribed' && columns?.test(sortedNames),
  );
  const isOfUnsubscribers = implied === 'unsubscribed' || (hasColumnsOfUnsubscribers && defaultReason !== undefined);
  return { names, roles, isPlain, reason: isOfUnsubscribers ? 'unsubscribed' : (defaultReason ?? implied) };
}

/** A row's addresses, or why the row is left out. */
type Addresses = string[] | { why: string };

function addressesByHeader({ cells }: Row, { roles }: Layout): Addresses {
  if (!roles.includes('address')) return { why: 'no column is known as that of the recipients: name it "email"' };
  if (cells.slice(roles.length).some(Boolean)) return { why: 'it has more fields than the header' };
  return agreedAddresses(cells.filter((_, column) => roles[column] === 'address').map(mailboxes));
}

function addressesWithoutHeader({ cells }: Row, readReply: ReplyReader): Addresses {
  const addressesByCell = cells.filter(Boolean).map((cell) => mailboxesUnlessReply(cell, readReply));
  const isOnlyAddresses = addressesByCell.length > 0 && addressesByCell.every((list) => list.length > 0);
  if (isOnlyAddresses) return addressesByCell.flat();
  const addresses = agreedAddresses(addressesByCell);
  if ('why' in addresses) return addresses;
  const hasUnreadable = cells.some((cell) => /^\S*@\S*$/.test(cell) && mailboxes(cell).length === 0);
  return hasUnreadable ? { why: 'one of its addresses cannot be read' } : addresses;
}

/** All cells that hold addresses must hold the same ones. Otherwise one may be no recipient, but the sender. */
function agreedAddresses(addressesByCell: string[][]): Addresses {
  const lists = addressesByCell.filter((list) => list.length > 0);
  if (lists.length === 0) return { why: 'it has no address that can be read' };
  if (new Set(lists.map(String)).size > 1)
    return { why: 'it has several addresses among other fields, and one may not be a recipient' };
  return lists.flat();
}

/** Returns the addresses of a cell that holds nothing else. An address inside a sentence is ignored. */
function mailboxes(cell: string): string[] {
  // Remove invisible characters, a list bullet and a trailing comment.
  const text = cell.replace(/[\u200b\u200e\u200f\u202a-\u202e\ufeff]|^([-*•]|\d+[.)]) |\s#[^@]*$/g, '').trim();
  const matches = [...text.matchAll(MAILBOX)];
  // The matches must cover the whole cell.
  if (matches.map(([whole]) => whole).join('') !== text) return [];
  return matches.map(([, named, bare]) =>
    (named ?? bare ?? '').replace(/[A-Z]+/g, (capitals) => capitals.toLowerCase()),
  );
}

/** Without a header, what looks like a name and an address may be a server's reply, such as "user unknown <a@b>". */
function mailboxesUnlessReply(cell: string, readReply: ReplyReader): string[] {
  const addresses = mailboxes(cell);
  if (addresses.length === 0 || !cell.includes('<')) return addresses;
  const { verdict, hasCode } = readReply(cell);
  return hasCode || verdict === 'dead' || verdict === 'full' ? [] : addresses;
}

/** Labels each cell with its column. Without a header, every cell that is not an address may state a reason. */
function fieldsOf({ cells, titles }: Row, { names, roles }: Layout, readReply: ReplyReader): Field[] {
  const cell = (text = '') => ({ text, word: normalise(text) });
  if (names.length > 0)
    return names.map((name, at) => ({ name, title: titles[at] ?? name, role: roles[at], ...cell(cells[at]) }));
  return cells
    .filter((text) => text && mailboxesUnlessReply(text, readReply).length === 0)
    .map((text) => ({ name: '', title: '', role: 'reason', ...cell(text) }));
}
