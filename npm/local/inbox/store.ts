// Stores and searches the mails of the local development inbox, in a SQLite database on disk or in memory.
import Database from 'libsql';
import { unescaped } from '../../testing/links.ts';

/** Beyond either bound the oldest mails are deleted. */
const MAILS_MAX = 10_000;
const BYTES_MAX = 512 * 2 ** 20;

/** Search terms beyond this number are ignored. */
const TERMS_MAX = 32;

/** The length of the excerpt that the list shows for each mail. */
const SNIPPET_CHARS = 140;

/**
 * The columns from `sender` to `words` hold lower-case text for searching. Bodies have their own table, so that a
 * search does not read them.
 */
const SCHEMA = `
PRAGMA journal_mode = WAL; PRAGMA synchronous = OFF; PRAGMA foreign_keys = ON;
CREATE TABLE IF NOT EXISTS mails (
  seq INTEGER PRIMARY KEY AUTOINCREMENT, id TEXT NOT NULL UNIQUE, at INTEGER NOT NULL, bytes INTEGER NOT NULL, last_event TEXT NOT NULL,
  head TEXT NOT NULL, snippet TEXT NOT NULL, sender TEXT NOT NULL, recipients TEXT NOT NULL, addresses TEXT NOT NULL, subject TEXT NOT NULL,
  tags TEXT NOT NULL, files TEXT NOT NULL, words TEXT NOT NULL
);
CREATE TABLE IF NOT EXISTS bodies (seq INTEGER PRIMARY KEY REFERENCES mails ON DELETE CASCADE, body TEXT NOT NULL);
CREATE TABLE IF NOT EXISTS files (seq INTEGER REFERENCES mails ON DELETE CASCADE, place INTEGER, base64 TEXT NOT NULL, PRIMARY KEY (seq, place));
CREATE INDEX IF NOT EXISTS sizes ON mails (bytes);`;

/** Maps each search prefix, as in `from:ada`, to its column. */
const FIELDS: Record<string, string> = {
  from: 'sender',
  to: 'recipients',
  subject: 'subject',
  tag: 'tags',
  file: 'files',
  is: 'last_event',
};

export interface Attachment {
  filename: string;
  contentType: string | null;
  contentId?: string;
  path?: string;
  /** Unknown where the mail only has a `path`. */
  bytes: number | null;
}

/** A mail without its body, as the provider model's `/_/accepted` lists it. */
interface Head {
  id: string;
  idempotencyKey: string | null;
  bodySha256: string;
  from: string;
  to: string[];
  cc: string[];
  bcc: string[];
  replyTo: string[];
  subject: string;
  headers: Record<string, string>;
  tags: { name: string; value: string }[];
  scheduledAt: string | null;
  attachments?: Attachment[];
  acceptedAt: string;
}

interface Body {
  html: string | null;
  text: string | null;
}

export type Mail = Head & { lastEvent: string; snippet: string };

/**
 * A report from the simulated provider: a new event of a known mail, or a new mail. `contents` holds the new mail's
 * attachments in base64.
 */
export type Change = { id: string; lastEvent: string } & (
  | { mail?: undefined }
  | (Body & { mail: Head; contents: (string | null)[] })
);

/** Selects the mails that match all given fields. */
export interface Filter {
  id?: string;
  /** A whole address in To, Cc or Bcc. */
  to?: string;
  /** A part of the subject. */
  subject?: string;
  search?: string;
  sinceMs?: number;
  /** Only mails older than the one with this id. It has no effect if that mail has been deleted. */
  before?: string;
}

export class Store {
  readonly #database: Database.Database;
  readonly #limits: { mails: number; bytes: number };

  constructor(file = ':memory:', limits = { mails: MAILS_MAX, bytes: BYTES_MAX }) {
    this.#database = new Database(file);
    this.#database.exec(SCHEMA);
    this.#limits = limits;
  }

  /** Stores changes until `next` returns undefined. Returns whether there were any. */
  collect(next: () => Change | undefined): boolean {
    let change = next();
    if (!change) return false;
    this.#database.transaction(() => {
      for (; change; change = next()) {
        if (change.mail) this.#add(change);
        else this.#run('UPDATE mails SET last_event = ? WHERE id = ?', [change.lastEvent, change.id]);
      }
      this.#prune();
    })();
    return true;
  }

  /** Newest first. */
  list(filter: Filter, limit: number): Mail[] {
    const [where, values] = conditions(filter);
    const rows = this.#rows<[string, string, string]>(
      `SELECT head, last_event, snippet FROM mails WHERE ${where} ORDER BY seq DESC LIMIT ${limit}`,
      values,
    );
    return rows.map(([head, lastEvent, snippet]) => ({ ...(JSON.parse(head) as Head), lastEvent, snippet }));
  }

  find(id: string): Mail | undefined {
    return this.list({ id }, 1)[0];
  }

  count(filter: Filter): number {
    const [where, values] = conditions(filter);
    return this.#rows<[number]>(`SELECT count(*) FROM mails WHERE ${where}`, values)[0]?.[0] ?? 0;
  }

  body({ id }: Mail): Body {
    return JSON.parse(
      this.#rows<[string]>('SELECT body FROM bodies JOIN mails USING (seq) WHERE id = ?', [id])[0]?.[0] ?? '{}',
    ) as Body;
  }

  file({ id }: Mail, index: number): Buffer | undefined {
    const [row] = this.#rows<[string]>('SELECT base64 FROM files JOIN mails USING (seq) WHERE id = ? AND place = ?', [
      id,
      index,
    ]);
    return row && Buffer.from(row[0], 'base64');
  }

  /** Returns how many mails were deleted. */
  delete(filter: Filter): number {
    const [where, values] = conditions(filter);
    return this.#run(`DELETE FROM mails WHERE ${where}`, values).changes;
  }

  close(): void {
    this.#database.close();
  }

  #add({ id, lastEvent, mail, html, text, contents }: Extract<Change, { mail: Head }>): void {
    const body = JSON.stringify({ html, text });
    const recipients = [...mail.to, ...mail.cc, ...mail.bcc];
    const tags = mail.tags.map(({ name, value }) => `${name}=${value}`);
    const files = (mail.attachments ?? []).map(({ filename }) => filename);
    const visible = visibleText(html ?? '');
    const words = [
      id,
      mail.from,
      ...recipients,
      ...mail.replyTo,
      mail.subject,
      ...tags,
      ...files,
      ...Object.values(mail.headers),
      visible,
      text ?? '',
    ];
    // The search columns, from `sender` to `words`, in the order of `SCHEMA`.
    const searchColumns = [
      [mail.from],
      recipients,
      // The empty strings put a line break on both sides of every address, so that whole addresses can be matched.
      ['', ...recipients.map(addressOf), ''],
      [mail.subject],
      tags,
      files,
      words,
    ].map((texts) => texts.map(normalise).join('\n'));
    const bytes = contents.reduce((sum, content) => sum + (content?.length ?? 0), Buffer.byteLength(body));
    const snippet = (visible || cleanText(text ?? '')).slice(0, SNIPPET_CHARS).toWellFormed();
    const values = [
      id,
      Date.parse(mail.acceptedAt) || 0,
      bytes,
      lastEvent,
      JSON.stringify(mail),
      snippet,
      ...searchColumns,
    ];
    const seq = Number(
      this.#run(`INSERT INTO mails VALUES (NULL${', ?'.repeat(values.length)})`, values).lastInsertRowid,
    );
    this.#run('INSERT INTO bodies VALUES (?, ?)', [seq, body]);
    for (const [index, content] of contents.entries())
      if (content) this.#run('INSERT INTO files VALUES (?, ?, ?)', [seq, index, content]);
  }

  /** Deletes the oldest mails until both limits are met. The newest mail stays, however large it is. */
  #prune(): void {
    for (;;) {
      const [[mails, bytes] = [0, 0]] = this.#rows<[number, number]>('SELECT count(*), total(bytes) FROM mails', []);
      if (mails <= 1 || (mails <= this.#limits.mails && bytes <= this.#limits.bytes)) return;
      this.#run(
        `DELETE FROM mails WHERE seq IN (SELECT seq FROM mails ORDER BY seq LIMIT ${Math.max(1, mails - this.#limits.mails)})`,
        [],
      );
    }
  }

  #rows<Row>(sql: string, values: unknown[]): Row[] {
    return this.#database.prepare(sql).raw().all(values) as Row[];
  }

  #run(sql: string, values: unknown[]) {
    return this.#database.prepare(sql).run(values);
  }
}

/** Translates a filter into a WHERE condition and its parameters. */
function conditions({ id, to, subject, search = '', sinceMs, before }: Filter): [string, unknown[]] {
  const clauses: [string, unknown][] = [];
  if (id !== undefined) clauses.push(['id = ?', id]);
  if (to !== undefined) clauses.push(['instr(addresses, ?)', `\n${normalise(addressOf(to))}\n`]);
  if (subject !== undefined) clauses.push(['instr(subject, ?)', normalise(subject)]);
  if (sinceMs !== undefined) clauses.push(['at >= ?', sinceMs]);
  if (before !== undefined) clauses.push(['coalesce(seq < (SELECT seq FROM mails WHERE id = ?), 1)', before]);
  // A term is an optional "-", an optional prefix such as "from:", and then a "quoted phrase" or a word.
  const terms = normalise(search).matchAll(
    new RegExp(`(-?)(?:(${Object.keys(FIELDS).join('|')}):)?(?:"([^"]*)"?|(\\S+))`, 'g'),
  );
  for (const [, not, field = '', phrase, word] of [...terms].slice(0, TERMS_MAX)) {
    clauses.push([`${not && 'NOT '}instr(${FIELDS[field] ?? 'words'}, ?)`, phrase ?? word]);
  }
  return [clauses.map(([condition]) => condition).join(' AND ') || '1', clauses.map(([, value]) => value)];
}

export function addressOf(mailbox: string): string {
  return /<([^<>]*)>\s*$/.exec(mailbox)?.[1] ?? mailbox.trim();
}

/** Strips the markup. Inline tags leave no space behind, since they may stand within a word. */
function visibleText(html: string): string {
  const inline = /<\/?(?:a|b|bdi|em|i|span|strong|u)\b[^<>]*>/gi;
  const shown = html.replace(/<!--.*?(?:-->|$)|<(style|script|title)\b.*?(?:<\/\1>|$)/gis, ' ').replace(inline, '');
  return cleanText(unescaped(shown.replace(/<[^<>]*>|&(?:nbsp|zwnj|shy);/g, ' ')));
}

/** Collapses white space, and removes invisible characters. */
function cleanText(text: string): string {
  return text
    .replace(/\p{Cf}|\u034f/gu, '')
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .trim();
}

export function normalise(text: string): string {
  return cleanText(text).normalize().toLowerCase().toWellFormed();
}
