// Runs requests in Turso's protocol (Hrana) on the Durable Object's SQLite, so that the Worker needs only one database
// client. It supports the two requests that src/db/hrana/request.rs writes: a transaction and a migration script.
//
// Large values are transformed on the way in and restored on the way out: `StoredContents` compresses mails' contents,
// and `LongTexts` moves the parts of a text that exceeds a row's size limit into a separate table.
import type { Storage, Value } from 'cloudflare:workers';
import { isDailyLimit, isSpendingLimit } from './daily-limit.ts';
import { isFull } from './free-space.ts';
import { isTooLong, LongTexts } from './long-texts.ts';
import { BODY_START, CONTENT_LIST, LONG_TEXT } from './protocol.ts';
import { StoredContents } from './stored-contents.ts';

type WireValue =
  | { type: 'null' }
  | { type: 'integer' | 'text'; value: string }
  | { type: 'float'; value: number }
  | { type: 'blob'; base64: string };

interface Statement {
  sql: string;
  args?: WireValue[];
  named_args?: { name: string; value: WireValue }[];
}

type Request = { type: 'batch'; batch: { steps: { stmt: Statement }[] } } | { type: 'sequence'; sql: string };

type SqlError = { code: string; message: string };
type Outcome = { result: object; error?: SqlError | undefined };

/** A statement with numbered placeholders, and for each placeholder the name or index of its argument. */
interface Prepared {
  sql: string;
  parameters: (string | number)[];
}

/** Captures a parameter. It also matches strings, quoted names and comments, to skip any `:` or `?` inside them. */
const TOKEN = /'(?:[^']|'')*'|"(?:[^"]|"")*"|--.*|(:\w+|\?\d*)/g;

/** The size limit of the statement cache. Sealpost has fewer statements than this. */
const PREPARED_MAX = 1_000;

/**
 * A new column without constraints cannot violate a CHECK, yet SQLite would test every CHECK on every row. That triples
 * a migration's time, which the platform limits, so checks are turned off around such a statement.
 */
const ADDS_PLAIN_COLUMN = /^ALTER TABLE \w+ ADD COLUMN \w+ \w+;/gm;
const CHECKS_OFF = 'PRAGMA ignore_check_constraints = ON';
const CHECKS_ON = 'PRAGMA ignore_check_constraints = OFF';

/** What a parameter of each type is cast to. */
const CASTS = { null: 'TEXT', text: 'TEXT', integer: 'INTEGER', float: 'REAL', blob: 'BLOB' };

const I64_MAX = 2n ** 63n - 1n;
const NO_ROWS = { cols: [], rows: [], affected_row_count: 0 };

/** Thrown to roll a dry run back. */
const DRY_RUN = new Error('dry run');

export class Engine {
  readonly #storage: Storage;
  readonly longTexts: LongTexts;
  readonly contents: StoredContents;
  readonly #prepared = new Map<string, Prepared>();
  /** The schema version that `hasVersion` last accepted, cached to save its queries. */
  #version = 0;

  constructor(storage: Storage) {
    this.#storage = storage;
    this.longTexts = new LongTexts(storage.sql);
    this.contents = new StoredContents(storage, this.longTexts.mark);
  }

  /**
   * Whether the schema has this version or a later one. If so, it also ensures that the triggers of `LongTexts` exist.
   */
  hasVersion(version: number): boolean {
    if (this.#version >= version) return true;
    const found = this.#storedVersion();
    if (found < version) return false;
    this.longTexts.createTriggers();
    this.#version = found;
    return true;
  }

  /** Whether the database is closed for a restore or a move, which a `serves_from` above 1 in the first row marks. */
  isClosed(): boolean {
    const closing = 'SELECT 1 FROM schema_migrations WHERE version = 1 AND serves_from > 1';
    return this.#storedVersion() > 0 && this.#storage.sql.exec(closing).toArray().length > 0;
  }

  /** A new database has no table to ask. Looking for that in `sqlite_schema` would read all its rows at each waking. */
  #storedVersion(): number {
    try {
      return Number(this.#storage.sql.exec('SELECT max(version) AS version FROM schema_migrations').one().version);
    } catch (error) {
      if (String(error).includes('no such table')) return 0;
      throw error;
    }
  }

  /** Runs a request. If it fails, nothing is committed, and `error` repeats the error in the response. */
  run(body: string): { response: string; error: SqlError | undefined } {
    const [request] = (JSON.parse(body) as { requests: [Request] }).requests;
    const { result, error } =
      request.type === 'batch'
        ? this.#runTransaction(request.batch.steps.map(({ stmt }) => stmt))
        : this.#runScript(request.sql);
    return { response: JSON.stringify({ results: [result] }), error };
  }

  /**
   * Runs a batch whose steps are BEGIN, the statements, COMMIT (ROLLBACK for a dry run), and a ROLLBACK for failures.
   * The runtime forbids transaction statements, so `transactionSync` replaces them, and their results are made up.
   */
  #runTransaction(steps: Statement[]): Outcome {
    const statements = steps.slice(1, -2);
    const isDryRun = steps.at(-2)?.sql === 'ROLLBACK';
    // The first result stands for BEGIN. One for COMMIT is added after a success.
    const results: (object | null)[] = [NO_ROWS];
    let error: SqlError | undefined;
    try {
      this.#storage.transactionSync(() => {
        // These writes precede all statements, because a statement may read `changes()` of the one before it.
        const hasParts = statements.map((statement) => this.#shortenArguments(statement)).includes(true);
        for (const statement of statements) results.push(this.#runStatement(statement));
        if (isDryRun) throw DRY_RUN;
        if (hasParts) this.longTexts.deleteUnused();
      });
    } catch (thrown) {
      if (thrown !== DRY_RUN) error = toSqlError(thrown);
    }
    if (!error) results.push(NO_ROWS);
    const result = {
      step_results: steps.map((_, step) => results[step] ?? null),
      // The failed step is the first without a result.
      step_errors: steps.map((_, step) => (error && step === results.length ? error : null)),
    };
    return { result: { type: 'ok', response: { type: 'batch', result } }, error };
  }

  /** Runs a migration script, with `transactionSync` in place of its own BEGIN and COMMIT. */
  #runScript(sql: string): Outcome {
    const script = sql
      .replace(/^BEGIN IMMEDIATE;|\s*COMMIT;\s*$/g, '')
      .replace(ADDS_PLAIN_COLUMN, `${CHECKS_OFF}; $& ${CHECKS_ON};`);
    try {
      this.#storage.transactionSync(() => this.#storage.sql.exec(script).toArray());
      return { result: { type: 'ok', response: { type: 'sequence' } } };
    } catch (thrown) {
      this.#storage.sql.exec(CHECKS_ON);
      const error = toSqlError(thrown);
      return { result: { type: 'error', error }, error };
    }
  }

  /** Compresses the statement's contents and splits its long text, in place. Returns whether any parts were stored. */
  #shortenArguments({ named_args: namedArgs = [] }: Statement): boolean {
    // Two parameter names are special: `LONG_TEXT` is one text of any size, and `CONTENT_LIST` a JSON list of mails'
    // contents. Only a statement that has both stores contents, so only then is anything compressed.
    const [contentList, longText] = [CONTENT_LIST, LONG_TEXT].map(
      (wanted) => namedArgs.find(({ name }) => name === wanted)?.value,
    );
    if (longText && contentList?.type === 'text') contentList.value = this.contents.compressedList(contentList.value);
    if (longText?.type !== 'text') return false;
    const text = contentList ? this.contents.compressed(longText.value) : longText.value;
    longText.value = this.longTexts.shortened(text);
    return longText.value !== text;
  }

  #runStatement({ sql, args = [], named_args: namedArgs = [] }: Statement): object {
    const values = new Map<string | number, WireValue>([
      ...args.entries(),
      ...namedArgs.map(({ name, value }) => [name, value] as const),
    ]);
    const prepared = this.#prepare(sql, values);
    const cursor = this.#storage.sql.exec(
      prepared.sql,
      ...prepared.parameters.map((parameter) => fromWire(values.get(parameter))),
    );
    const rows = cursor.raw().toArray();
    // The cursor's own count includes indexes and triggers.
    const affected = cursor.rowsWritten > 0 ? this.#storage.sql.exec('SELECT changes() AS rows').one().rows : 0;
    const names = cursor.columnNames;
    // The column `BODY_START` holds only the beginning of a text, and is returned as it is stored.
    const restoreText = (value: Value, column: number): Value =>
      typeof value === 'string' && names[column] !== BODY_START
        ? this.contents.expanded(this.longTexts.whole(value))
        : value;
    return {
      cols: names.map((name) => ({ name })),
      rows: rows.map((row) => row.map((value, column) => toWire(restoreText(value, column)))),
      affected_row_count: affected,
    };
  }

  /**
   * Rewrites each parameter as `(+CAST(?N AS type))`, where the plus removes the cast's affinity. There are two
   * reasons:
   * - The runtime binds every number as REAL, so integers are bound as text and must be cast back.
   * - SQLite recompiles a statement on every run if a bare parameter decides whether a partial index applies. The
   *   cast hides the value from the query planner.
   */
  #prepare(text: string, values: Map<string | number, WireValue>): Prepared {
    // The casts depend on the arguments' types, so the cache key starts with the initial of each type.
    const key = `${[...values.values()].map(({ type }) => CASTS[type][0]).join('')}${text}`;
    const cached = this.#prepared.get(key);
    if (cached) return cached;
    const parameters: Prepared['parameters'] = [];
    const sql = text.replace(TOKEN, (token, parameter?: string) => {
      if (!parameter) return token;
      // `:id` gives "id", `?3` gives the index 2, and a bare `?` gives the next index.
      const name = parameter.startsWith(':')
        ? parameter.slice(1)
        : Number(parameter.slice(1) || parameters.length + 1) - 1;
      if (!parameters.includes(name)) parameters.push(name);
      return `(+CAST(?${parameters.indexOf(name) + 1} AS ${CASTS[values.get(name)?.type ?? 'null']}))`;
    });
    if (this.#prepared.size >= PREPARED_MAX) this.#prepared.clear();
    const prepared = { sql: sql.trimEnd(), parameters };
    this.#prepared.set(key, prepared);
    return prepared;
  }
}

function fromWire(value: WireValue | undefined): Value {
  if (!value) throw new Error('an argument is missing');
  if (value.type === 'null') return null;
  if (value.type === 'blob') return Uint8Array.fromBase64(value.base64).buffer;
  // Cloudflare documents this limit, and its local runtime does not enforce it.
  if (value.type === 'text' && isTooLong(value.value)) throw new Error('SQLITE_TOOBIG');
  return value.value;
}

/**
 * Converts a result value. The runtime returns integers as doubles, which is safe because the only stored integers
 * beyond 2^53 are the bounds of i64.
 */
function toWire(value: Value): WireValue | { type: 'integer'; value: number } {
  if (value === null) return { type: 'null' };
  if (typeof value === 'string') return { type: 'text', value };
  if (typeof value !== 'number') return { type: 'blob', base64: new Uint8Array(value).toBase64() };
  if (Number.isSafeInteger(value)) return { type: 'integer', value };
  if (!Number.isInteger(value) || Math.abs(value) > 2 ** 63) return { type: 'float', value };
  // The largest i64 was rounded up to 2^63 as a double.
  return { type: 'integer', value: String(value === 2 ** 63 ? I64_MAX : BigInt(value)) };
}

function toSqlError(error: unknown): SqlError {
  const message = error instanceof Error ? error.message : '';
  // The runtime's errors have only a message. SQLite's code comes last in it, after any text from a trigger. An
  // exceeded platform limit has no such code, and becomes `BLOCKED_…`, which the Worker treats as a refusal.
  if (isDailyLimit(message)) return { code: isSpendingLimit(message) ? 'BLOCKED_SPENDING' : 'BLOCKED_TODAY', message };
  const code =
    message.match(/SQLITE_[A-Z]+/g)?.at(-1) ?? (/Exceeded allowed/.test(message) ? 'BLOCKED_OTHER' : 'SQLITE_UNKNOWN');
  return { code: isFull(message) ? 'SQLITE_FULL' : code, message };
}
