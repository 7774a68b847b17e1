// Compresses what makes a letter large: its HTML and text, or its template data. The letter stays JSON, and keeps in the clear what
// statements read. So it needs no further row, and statements copy, cut and change it as on Turso:
//
//   {"bytes":30412,"MARK":"help@shop.example","content":{"html":{"MARK":"eJzt…","MARK-end":0},"subject":"Hi","text":{"MARK":"","MARK-end":1}},…}
//
// It begins with its full size, and with the addresses in its compressed parts, which `forget` looks for. The first part holds the
// stream of all, because a text repeats the words of the HTML.
import { deflateSync, inflateSync } from 'fflate';

/** A shorter letter stays as it is, in bytes. */
export const CONTENT_BYTES_MIN = 2_000;

/** Stands between the parts in a stream. A letter is JSON without white space, so it has none. */
const SEPARATOR = '\n';

/** Each `@` with all that may be an address around it. `Address::is_in` decides. */
const AROUND_AT = /@(?<=([^\s"(),:;<>@[\\\]]{1,254})@)[\w.-]{0,254}/g;

/** Where a value begins and ends. */
type Span = [start: number, end: number];

export class Compression {
  readonly #mark: string;
  readonly #head: RegExp;
  readonly #parts: RegExp;

  /** No mail may contain `mark`. */
  constructor(mark: string) {
    this.#mark = mark;
    this.#head = new RegExp(`^\\{"bytes":\\d+,"${mark}":"[^"]*",`);
    this.#parts = new RegExp(`\\{"${mark}":"([^"]*)",.*?"${mark}-end":(\\d)\\}`, 'gs');
  }

  /** The letter as it is stored. Any text that this would not make shorter stays as it is. */
  compressed(json: string): string {
    const bytes = byteLength(json);
    if (bytes < CONTENT_BYTES_MIN || json.includes(SEPARATOR) || this.#head.test(json)) return json;
    const spans = partsOf(json);
    const parts = spans.map((span) => json.slice(...span)).join(SEPARATOR);
    const addresses = new Set<string>();
    for (const [rest, local] of parts.matchAll(AROUND_AT)) addresses.add(`${local}${rest}`);
    const stream = deflateSync(new TextEncoder().encode(parts)).toBase64();
    let [short, done] = [`{"bytes":${bytes},"${this.#mark}":${JSON.stringify([...addresses].join(' '))},`, 1];
    for (const [place, [start, end]] of spans.entries()) {
      short += `${json.slice(done, start)}{"${this.#mark}":"${place === 0 ? stream : ''}",${secretOf(json.slice(start, end))}"${this.#mark}-end":${place}}`;
      done = end;
    }
    short += json.slice(done);
    return byteLength(short) < bytes ? short : json;
  }

  /** A stored letter, or what a statement has left of it, as it would be on Turso. Any other text stays as it is. */
  expanded(text: string): string {
    if (!text.includes(this.#mark)) return text;
    let parts: string[] = [];
    return text.replace(this.#head, '{').replace(this.#parts, (_, stream: string, place: string) => {
      if (stream)
        parts = new TextDecoder('utf-8', { ignoreBOM: true })
          .decode(inflateSync(Uint8Array.fromBase64(stream)))
          .split(SEPARATOR);
      const part = parts[Number(place)];
      if (part === undefined) throw new Error('a statement has separated the text of a mail from its HTML');
      return part;
    });
  }
}

const byteLength = (text: string): number => new TextEncoder().encode(text).length;

function partsOf(json: string): Span[] {
  const members = membersOf(json, 0);
  const content = membersOf(json, members.get('content')?.[0] ?? json.length);
  const spans = [content.get('html'), content.get('text'), members.get('data')];
  return spans.filter((span) => span !== undefined).sort(([one], [other]) => one - other);
}

/** Statements read the member `secret` of template data, and look for that name at any depth. */
function secretOf(part: string): string {
  if (!part.includes('"secret":')) return '';
  const span = membersOf(part, 0).get('secret');
  return `"secret":${span ? part.slice(...span) : null},`;
}

/** The values of the JSON object that begins at `from`, by name. `JSON.parse` would round numbers and reorder names. */
function membersOf(json: string, from: number): Map<string, Span> {
  const members = new Map<string, Span>();
  if (json[from] !== '{') return members;
  let [depth, before, colon] = [1, from, from];
  for (let at = from + 1; at < json.length && depth > 0; at += 1) {
    const character = json[at];
    if (depth === 1 && character === ':') colon = at;
    if (depth === 1 && (character === ',' || character === '}')) {
      if (colon > before) members.set(json.slice(before + 2, colon - 1), [colon + 1, at]);
      before = at;
    }
    if (character === '"') at = closingQuote(json, at);
    else if (character === '{' || character === '[') depth += 1;
    else if (character === '}' || character === ']') depth -= 1;
  }
  return members;
}

/** Where the JSON string ends that begins at `start`. */
export function closingQuote(json: string, start: number): number {
  let at = start + 1;
  while (at < json.length && json[at] !== '"') at += json[at] === '\\' ? 2 : 1;
  return at;
}
