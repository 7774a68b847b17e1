// The object's SQLite behind the two requests that src/db/hrana/request.rs writes: a transaction and a migration's script.
import type { Storage, Value } from 'cloudflare:workers';
import { isFull } from './free-space.ts';
import { Letters } from './letters.ts';
import { isTooLong, LongTexts } from './long-texts.ts';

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

/** A statement as the engine takes it, and for each of its places the name or the index of the argument. */
interface Prepared {
  sql: string;
  parameters: (string | number)[];
}

/** Strings, quoted names and comments, or else a parameter. */
const TOKEN = /'(?:[^']|'')*'|"(?:[^"]|"")*"|--.*|(:\w+|\?\d*)/g;

/** Statements whose prepared form is kept; the program has fewer. */
const PREPARED_MAX = 1_000;

/** The column in which a statement returns only the start of a body. It does not get its long parts back. */
const START_ONLY = 'body_start';

const INSERTS_LETTERS = /INSERT INTO letters\b/;

/** Such a column breaks no CHECK, yet SQLite would test all for each row. That triples a migration's time, which the platform limits. */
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
  readonly #longTexts: LongTexts;
  readonly #letters: Letters;
  readonly #prepared = new Map<string, Prepared>();
  #version = 0;

  constructor(storage: Storage) {
    this.#storage = storage;
    this.#longTexts = new LongTexts(storage.sql);
    this.#letters = new Letters(storage, this.#longTexts.mark);
  }

  /** Wins room from the next letters that release 0.4.0 stored, also in a full object. Returns false once it has seen all. */
  compressOldLetters(): boolean {
    return this.#letters.compressOld();
  }

  /** Wins room from files, and from letters that do not compress. It follows `compressOldLetters`, which keeps 0.4.0 from starting. */
  packLongTexts(): boolean {
    try {
      return this.#storage.transactionSync(() => this.#longTexts.pack());
    } catch (error) {
      if (isFull(error)) return false;
      throw error;
    }
  }

  /** Whether the schema has this version or a later one. */
  hasVersion(version: number): boolean {
    if (this.#version >= version) return true;
    const { sql } = this.#storage;
    if (sql.exec("SELECT 1 FROM sqlite_schema WHERE name = 'schema_migrations'").toArray().length === 0) return false;
    const found = Number(sql.exec('SELECT max(version) AS version FROM schema_migrations').one().version);
    if (found < version) return false;
    this.#longTexts.watchTables();
    this.#version = found;
    return true;
  }

  /** Runs a request. Returns the answer, and whether it was committed. */
  run(body: string): [string, boolean] {
    const [request] = (JSON.parse(body) as { requests: [Request] }).requests;
    const [result, isCommitted] =
      request.type === 'batch'
        ? this.#transaction(request.batch.steps.map(({ stmt }) => stmt))
        : this.#script(request.sql);
    return [JSON.stringify({ results: [result] }), isCommitted];
  }

  /** The steps are BEGIN, the statements, COMMIT or ROLLBACK, and a ROLLBACK for failures. The object allows none of these words. */
  #transaction(steps: Statement[]): [object, boolean] {
    const statements = steps.slice(1, -2);
    const isDryRun = steps.at(-2)?.sql === 'ROLLBACK';
    const results: (object | null)[] = [NO_ROWS];
    const errors: (object | null)[] = steps.map(() => null);
    let isCommitted = false;
    try {
      this.#storage.transactionSync(() => {
        // Before the first statement, because some ask for the changes of the one before.
        this.#compressLetters(statements);
        const hasLongTexts = this.#storeLongTexts(statements);
        for (const statement of statements) results.push(this.#statement(statement));
        if (isDryRun) throw DRY_RUN;
        if (hasLongTexts) this.#longTexts.deleteUnused();
      });
      isCommitted = true;
    } catch (error) {
      if (error !== DRY_RUN) errors[results.length] = described(error);
    }
    if (errors.every((error) => error === null)) results.push(NO_ROWS);
    const result = { step_results: steps.map((_, step) => results[step] ?? null), step_errors: errors };
    return [{ type: 'ok', response: { type: 'batch', result } }, isCommitted];
  }

  #script(sql: string): [object, boolean] {
    const script = sql
      .replace(/^BEGIN IMMEDIATE;|\s*COMMIT;\s*$/g, '')
      .replace(ADDS_PLAIN_COLUMN, `${CHECKS_OFF}; $& ${CHECKS_ON};`);
    try {
      this.#storage.transactionSync(() => this.#storage.sql.exec(script).toArray());
      return [{ type: 'ok', response: { type: 'sequence' } }, true];
    } catch (error) {
      this.#storage.sql.exec(CHECKS_ON);
      return [{ type: 'error', error: described(error) }, false];
    }
  }

  #compressLetters(statements: Statement[]): void {
    for (const { name, value } of statements
      .filter(({ sql }) => INSERTS_LETTERS.test(sql))
      .flatMap((statement) => statement.named_args ?? [])) {
      if (value.type === 'text') value.value = this.#letters.compressed(name, value.value);
    }
  }

  #storeLongTexts(statements: Statement[]): boolean {
    let hasAny = false;
    for (const { name, value } of statements.flatMap((statement) => statement.named_args ?? [])) {
      if (name !== 'long_text' || value.type !== 'text') continue;
      const short = this.#longTexts.shortened(value.value);
      hasAny ||= short !== value.value;
      value.value = short;
    }
    return hasAny;
  }

  #statement({ sql, args = [], named_args: named = [] }: Statement): object {
    const given = new Map<string | number, WireValue>([
      ...args.entries(),
      ...named.map(({ name, value }) => [name, value] as const),
    ]);
    const prepared = this.#prepare(sql, given);
    const cursor = this.#storage.sql.exec(
      prepared.sql,
      ...prepared.parameters.map((parameter) => bound(given.get(parameter))),
    );
    const rows = cursor.raw().toArray();
    // The cursor's own count includes indexes and triggers.
    const affected = cursor.rowsWritten > 0 ? this.#storage.sql.exec('SELECT changes() AS rows').one().rows : 0;
    const names = cursor.columnNames;
    const whole = (value: Value, column: number): Value =>
      typeof value === 'string' && names[column] !== START_ONLY
        ? this.#letters.expanded(this.#longTexts.whole(value))
        : value;
    return {
      cols: names.map((name) => ({ name })),
      rows: rows.map((row) => row.map((value, column) => toWire(whole(value, column)))),
      affected_row_count: affected,
    };
  }

  /**
   * Casts every parameter; the plus takes the cast's affinity away. The object binds every number as REAL, so an integer is bound as its
   * digits. And SQLite compiles a statement again at each run if it has compared a bare parameter with the condition of a partial index.
   */
  #prepare(text: string, given: Map<string | number, WireValue>): Prepared {
    const key = `${[...given.values()].map(({ type }) => CASTS[type][0]).join('')}${text}`;
    const known = this.#prepared.get(key);
    if (known) return known;
    const parameters: Prepared['parameters'] = [];
    const sql = text.replace(TOKEN, (token, parameter?: string) => {
      if (!parameter) return token;
      const name = parameter.startsWith(':')
        ? parameter.slice(1)
        : Number(parameter.slice(1) || parameters.length + 1) - 1;
      const place = `?${parameters.indexOf(name) + 1 || parameters.push(name)}`;
      return `(+CAST(${place} AS ${CASTS[given.get(name)?.type ?? 'null']}))`;
    });
    if (this.#prepared.size >= PREPARED_MAX) this.#prepared.clear();
    const prepared = { sql: sql.trimEnd(), parameters };
    this.#prepared.set(key, prepared);
    return prepared;
  }
}

function bound(value: WireValue | undefined): Value {
  if (!value) throw new Error('an argument is missing');
  if (value.type === 'null') return null;
  if (value.type === 'blob') return Uint8Array.fromBase64(value.base64).buffer;
  // Cloudflare documents this limit, and its local runtime does not enforce it.
  if (value.type === 'text' && isTooLong(value.value)) throw new Error('SQLITE_TOOBIG');
  return value.value;
}

/** The object returns integers as doubles. The only stored ones beyond 2^53 are the bounds of i64. */
function toWire(value: Value): WireValue | { type: 'integer'; value: number } {
  if (value === null) return { type: 'null' };
  if (typeof value === 'string') return { type: 'text', value };
  if (typeof value !== 'number') return { type: 'blob', base64: new Uint8Array(value).toBase64() };
  if (Number.isSafeInteger(value)) return { type: 'integer', value };
  if (!Number.isInteger(value) || Math.abs(value) > 2 ** 63) return { type: 'float', value };
  return { type: 'integer', value: String(value === 2 ** 63 ? I64_MAX : BigInt(value)) };
}

function described(error: unknown): { code: string; message: string } {
  const message = error instanceof Error ? error.message : '';
  // The last code is the engine's; a trigger's own text comes before it.
  const code =
    message.match(/SQLITE_[A-Z]+/g)?.at(-1) ?? (/Exceeded allowed/.test(message) ? 'BLOCKED' : 'SQLITE_UNKNOWN');
  return { code: isFull(message) ? 'SQLITE_FULL' : code, message };
}
