// Turns a provider's JSON export of suppressed addresses into rows, one for each entry, for `sealpost suppress --file`.
import { WrongArguments } from '../lib/say.mjs';
import { type LeftOut, type Row, refuseTooMany } from './rows.ts';
import { COLUMNS, normalise } from './words.ts';

/** A string, or the end of a page that another follows. Within one JSON value, a comma would stand between them. */
const STRING_OR_END_OF_PAGE = /"[^"\\]*(?:\\.[^"\\]*)*"|([\]}])\s*(?=[[{])/g;

export function* jsonRows(text: string): Iterable<Row | LeftOut> {
  const pages = pagesOf(text);
  let at = 0;
  const entries = pages.flatMap(entriesOf);
  refuseTooMany(entries.length);
  for (const entry of entries) {
    const isObject = typeof entry === 'object' && entry !== null;
    const members = isObject && !Array.isArray(entry) ? membersOf(entry) : undefined;
    const titles = members?.map(([title]) => title) ?? [];
    const values = members?.map(([, value]) => value) ?? (isObject ? Object.values(entry) : [entry]);
    const cells = values.map((value) => (typeof value === 'string' ? value.trim() : JSON.stringify(value)));
    at += 1;
    yield { at, names: titles.map(normalise), titles, cells };
  }
  // Providers' APIs announce a further page with one of these fields.
  const lastPage = Object(pages.at(-1));
  if (lastPage.has_more || lastPage.NextToken || lastPage.TotalCount > at || lastPage.count > at)
    yield { at: at + 1, why: 'the export goes on in another page: fetch and import that too' };
}

/** An entry's members. Each part of a nested reason, as Brevo has it, is a reason of its own. */
function membersOf(entry: object): [string, unknown][] {
  return Object.entries(entry).flatMap(([key, value]) => {
    const isNested = typeof value === 'object' && value !== null && COLUMNS.reason.test(normalise(key));
    return (isNested ? Object.values(value) : [value]).map((part): [string, unknown] => [key, part]);
  });
}

/** The file holds the pages of an API's list, one after the other. It is read as an array of them. */
function pagesOf(text: string): unknown[] {
  try {
    return JSON.parse(`[${text.replace(STRING_OR_END_OF_PAGE, (whole, end?: string) => (end ? `${end},` : whole))}]`);
  } catch {
    // The parser's own message quotes the file.
    throw new WrongArguments(
      'The file begins as JSON, but is not valid JSON. It may be cut off, or have a comment or a stray comma: export it again.',
    );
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
