// Stores JSON bodies that exceed the Durable Object's 2 MB per row. A mail's content, an attachment or a stored
// provider request can have 5 MB.
//
// The long values of such a body, its *parts*, are moved out and replaced by references. MARK is a random string:
//
//   given          {"subject":"Hi","html":"…3 MB…"}
//   stored         {"subject":"Hi","html":{"MARK":"p1"}}
//   object_parts   one row for p1, which counts its references
//   object_pieces  the text of p1, cut into *pieces* that each fit into a row
//
// The stored body is still JSON, so SQL can read and change its short values. `whole` puts the parts back into query
// results. Triggers keep the count, and delete a part with its last reference.
import type { SqlStorage } from 'cloudflare:workers';
import { deflateSync, inflateSync } from 'fflate';
import { closingQuote } from './compression.ts';

/** Cloudflare's documented limit for one value. */
const VALUE_BYTES_MAX = 2_000_000;
/** Longer bodies are split. The margin is for the row's other columns. */
const BODY_BYTES_MAX = 1_800_000;
/**
 * Strings with fewer UTF-16 units stay in the body. SQL cannot follow a reference, and has to read short values such as
 * names, email addresses and one-time codes.
 */
const STRING_UNITS_MIN = 16_384;
/** A part is stored in pieces of this many UTF-16 units, each of which needs up to three bytes. */
const PIECE_UNITS_MAX = 500_000;

/** The tables with a column `body`. `letters` holds mails' contents. */
const TABLES = ['letters', 'attachments', 'provider_requests'];

export function isTooLong(text: string, bytesMax = VALUE_BYTES_MAX): boolean {
  // A UTF-16 unit takes one to three bytes, so the length alone usually decides, without encoding the text.
  return text.length * 3 > bytesMax && (text.length > bytesMax || new TextEncoder().encode(text).length > bytesMax);
}

export class LongTexts {
  readonly #sql: SqlStorage;
  /** The JSON member name in every reference. It is random and never leaves the database, so no mail can contain it. */
  readonly mark: string;
  readonly #references: RegExp;

  constructor(sql: SqlStorage) {
    this.#sql = sql;
    sql.exec(`CREATE TABLE IF NOT EXISTS object_mark (mark TEXT NOT NULL);
      INSERT INTO object_mark SELECT lower(hex(randomblob(16))) WHERE NOT EXISTS (SELECT 1 FROM object_mark);
      CREATE TABLE IF NOT EXISTS object_parts (id TEXT NOT NULL PRIMARY KEY, uses INTEGER NOT NULL) WITHOUT ROWID;
      CREATE INDEX IF NOT EXISTS object_parts_unused ON object_parts (id) WHERE uses = 0;
      CREATE TABLE IF NOT EXISTS object_pieces (id TEXT NOT NULL REFERENCES object_parts (id) ON DELETE CASCADE,
        start INTEGER NOT NULL, text TEXT NOT NULL, PRIMARY KEY (id, start))`);
    this.mark = String(sql.exec('SELECT mark FROM object_mark WHERE rowid = 1').one().mark);
    this.#references = new RegExp(`\\{"${this.mark}":"([\\w-]+)"\\}`, 'g');
  }

  /** Creates the triggers that count references. The migrations must have created the tables first. */
  createTriggers(): void {
    const hasReference = (row: string): string => `instr(${row}.body, '${this.mark}')`;
    const isReferencedBy = (row: string): string =>
      `id IN (SELECT atom FROM json_tree(${row}.body) WHERE key = '${this.mark}')`;
    const addUses = `UPDATE object_parts SET uses = uses + 1 WHERE ${isReferencedBy('NEW')};`;
    const releaseUses = `UPDATE object_parts SET uses = uses - 1 WHERE ${isReferencedBy('OLD')}; DELETE FROM object_parts WHERE uses = 0 AND ${isReferencedBy('OLD')};`;
    for (const table of TABLES) {
      this.#sql.exec(`CREATE TRIGGER IF NOT EXISTS object_${table}_inserted AFTER INSERT ON ${table} WHEN ${hasReference('NEW')} BEGIN ${addUses} END;
        CREATE TRIGGER IF NOT EXISTS object_${table}_updated AFTER UPDATE OF body ON ${table} WHEN ${hasReference('OLD')} OR ${hasReference('NEW')} BEGIN ${addUses} ${releaseUses} END;
        CREATE TRIGGER IF NOT EXISTS object_${table}_deleted AFTER DELETE ON ${table} WHEN ${hasReference('OLD')} BEGIN ${releaseUses} END`);
    }
  }

  /** If the body is too long, stores its parts and returns it with references in their place. */
  shortened(body: string): string {
    if (!isTooLong(body, BODY_BYTES_MAX)) return body;
    let shortBody = '';
    let copiedUpTo = 0;
    for (const [start, end] of partsOf(body)) {
      shortBody += `${body.slice(copiedUpTo, start)}{"${this.mark}":"${this.#store(body.slice(start, end))}"}`;
      copiedUpTo = end;
    }
    return shortBody + body.slice(copiedUpTo);
  }

  /**
   * Stores one attachment's base64 as deflated bytes, which frees at least a quarter of its space even in a full
   * database. Returns false if there is none left. The caller must provide a transaction.
   */
  deflateAttachment(): boolean {
    // The body also has the file's name. Requiring 2000 extra bytes ensures that the base64 alone is long enough to be
    // a part.
    const findLarge = 'SELECT body, outbox_id, position FROM attachments WHERE octet_length(body) > ? + 2000 LIMIT 1';
    const [value, ...key] = this.#sql.exec(findLarge, STRING_UNITS_MIN).raw().toArray()[0] ?? [];
    const body = String(value ?? '');
    const [span] = partsOf(body);
    if (!span) return false;
    const id = crypto.randomUUID();
    // `slice` copies the result into a buffer of exactly its size.
    const bytes = deflateSync(new TextEncoder().encode(body.slice(...span))).slice().buffer;
    const shortBody = `${body.slice(0, span[0])}{"${this.mark}":"${id}"}${body.slice(span[1])}`;
    // The row shrinks first, to free space for the inserts. The part does not exist yet when the row's trigger runs, so
    // its `uses` is set to 1 by hand.
    //
    // If a plain single-row write finds the database full, Cloudflare resets the Durable Object. With a SELECT, only
    // the statement fails. That is the sole purpose of these SELECTs, which each yield one row.
    this.#sql.exec('UPDATE attachments SET body = ? WHERE outbox_id IN (SELECT ?) AND position = ?', shortBody, ...key);
    this.#sql.exec('INSERT INTO object_parts (id, uses) SELECT ?, 1 FROM json_each(0)', id);
    this.#sql.exec('INSERT INTO object_pieces (id, start, text) SELECT ?, 0, ? FROM json_each(0)', id, bytes);
    return true;
  }

  /** Deletes parts whose body was never inserted, for example because the mail was a duplicate. */
  deleteUnused(): void {
    this.#sql.exec('DELETE FROM object_parts WHERE uses = 0');
  }

  /** Replaces each reference in the text with its part. */
  whole(text: string): string {
    if (!text.includes(this.mark)) return text;
    return text.replace(this.#references, (_, id: string) => {
      const pieces = this.#sql.exec('SELECT text FROM object_pieces WHERE id = ? ORDER BY start', id);
      // A piece is a blob if it was deflated to free space.
      return pieces
        .raw()
        .toArray()
        .map(([piece]) =>
          piece instanceof ArrayBuffer ? new TextDecoder().decode(inflateSync(new Uint8Array(piece))) : piece,
        )
        .join('');
    });
  }

  #store(part: string): string {
    const id = crypto.randomUUID();
    this.#sql.exec('INSERT INTO object_parts (id, uses) VALUES (?, 0)', id);
    for (let start = 0, end = 0; start < part.length; start = end) {
      end = start + PIECE_UNITS_MAX;
      // Do not split a surrogate pair.
      if (/[\udc00-\udfff]/.test(part.charAt(end))) end -= 1;
      this.#sql.exec('INSERT INTO object_pieces (id, start, text) VALUES (?, ?, ?)', id, start, part.slice(start, end));
    }
    return id;
  }
}

/**
 * Yields the start and end of each part. In an array, which is a batch request, each mail is a part. In any other body,
 * each long string value is.
 */
function* partsOf(json: string): Generator<[number, number]> {
  const isList = json.startsWith('[');
  let depth = 0;
  let itemStart = 0;
  for (let at = 0; at < json.length; at += 1) {
    const character = json[at];
    if (character === '"') {
      const start = at;
      at = closingQuote(json, at);
      // A string before a colon is a member's name.
      if (!isList && at - start >= STRING_UNITS_MIN && json[at + 1] !== ':') yield [start, at + 1];
    } else if (character === '{' || character === '[') {
      depth += 1;
      if (depth === 2) itemStart = at;
    } else if (character === '}' || character === ']') {
      depth -= 1;
      // An empty object stands for an erased mail. It stays in the body, where SQL statements test for it.
      if (isList && depth === 1 && at > itemStart + 1) yield [itemStart, at + 1];
    }
  }
}
