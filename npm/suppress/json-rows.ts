// Turns a provider's JSON export of suppressed addresses into rows, one for each entry, for `sealpost suppress --file`.
import { WrongArguments } from '../lib/say.mjs';
import { type LeftOut, type Row, refuseTooMany } from './rows.ts';
import { COLUMNS, normalise } from './words.ts';

export function* jsonRows(text: string): Iterable<Row | LeftOut> {
  // Several pages of an API's response may follow each other in one file. If so, insert commas between them.
  const pages = parsedJson(`[${text}]`) ?? parsedJson(`[${text.replace(/([\]}])\s*(?=[[{])/g, '$1,')}]`);
  if (!pages)
    throw new WrongArguments('The file begins as JSON, but is not valid JSON. It may be cut off: export it again.');
  let at = 0;
  const entries = pages.flatMap(entriesOf);
  refuseTooMany(entries.length);
  for (const entry of entries) {
    const isObject = typeof entry === 'object' && entry !== null;
    const members = isObject && !Array.isArray(entry) ? membersOf(entry) : undefined;
    const names = members?.map(([name]) => name) ?? [];
    const values = members?.map(([, value]) => value) ?? (isObject ? Object.values(entry) : [entry]);
    const cells = values.map((value) => (typeof value === 'string' ? value.trim() : JSON.stringify(value)));
    at += 1;
    yield { at, names, cells };
  }
  // Providers' APIs announce a further page with one of these fields.
  const lastPage = Object(pages.at(-1));
  if (lastPage.has_more || lastPage.NextToken || lastPage.TotalCount > at || lastPage.count > at)
    yield { at: at + 1, why: 'the export goes on in another page: fetch and import that too' };
}

/**
 * An entry's members by their normalised names. Each part of a nested reason, as Brevo has it, is a reason of its own.
 */
function membersOf(entry: object): [string, unknown][] {
  return Object.entries(entry).flatMap(([key, value]) => {
    const name = normalise(key);
    const isNested = typeof value === 'object' && value !== null && COLUMNS.reason.test(name);
    return (isNested ? Object.values(value) : [value]).map((part): [string, unknown] => [name, part]);
  });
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
