// The embedded libSQL engine, with the values and the errors of Turso's protocol.
import Database from 'libsql';

/** Statements that a connection keeps compiled. */
const COMPILED_MAX = 500;

/** What is no code in a text: strings, quoted names and comments. */
const QUOTED = /'(?:[^']|'')*'|"(?:[^"]|"")*"|`[^`]*`|\[[^\]]*\]|--.*|\/\*[^]*?(?:\*\/|$)/g;

export type Value =
  | { type: 'null' }
  | { type: 'integer'; value: string }
  | { type: 'float'; value: number | null }
  | { type: 'text'; value: string }
  | { type: 'blob'; base64: string };

export interface Statement {
  sql: string;
  args?: Value[];
  named_args?: { name: string; value: Value }[];
}

export interface Result {
  cols: { name: string; decltype: string | null }[];
  rows: Value[][];
  affected_row_count: number;
  last_insert_rowid: string | null;
}

/** An error of one statement, as the protocol has it. */
export class SqlError extends Error {
  readonly code: string;

  constructor(code: string, message: string) {
    super(message);
    this.code = code;
  }
}

/** What a writer gets that could not have the lock. */
export const BUSY = new SqlError('SQLITE_BUSY', 'SQLite error: database is locked');

type Native = null | bigint | number | string | Buffer;
type Arguments = Native[] | Record<string, Native>;

interface Compiled {
  statement: Database.Statement<[Arguments]>;
  cols: Result['cols'];
  /** Positions from 1, and names without their sign. */
  parameters: (number | string)[];
  inserts: boolean;
  /** Whether other compiled statements may be wrong after it. */
  alters: boolean;
}

/** One connection to a database file. Everything here returns at once, or throws an `SqlError`. */
export class Connection {
  readonly #engine: Database.Database;
  readonly #compiled = new Map<string, Compiled>();
  readonly #counts: Database.Statement<[]>;
  #changes = 0n;

  constructor(file: string) {
    this.#engine = new Database(file, { timeout: 0 });
    // A killed process loses nothing. A power cut may damage the file: enough for development, and several times as fast.
    this.#engine.exec('PRAGMA journal_mode = WAL; PRAGMA synchronous = OFF');
    this.#counts = this.#engine.prepare<[]>('SELECT total_changes(), changes(), last_insert_rowid()').raw().safeIntegers();
  }

  get inTransaction(): boolean {
    return this.#engine.inTransaction;
  }

  /** Runs one statement. */
  run({ sql, args = [], named_args: named = [] }: Statement): Result {
    return this.#guarded(() => {
      const { statement, cols, parameters, inserts, alters } = this.#compile(sql);
      const values = bound(parameters, args, named);
      let rows: Native[][] = [];
      if (cols.length > 0) rows = statement.all(values) as Native[][];
      // A COMMIT that fails would hold its locks as long as it is kept compiled.
      else if (parameters.length === 0) this.#engine.exec(sql);
      else statement.run(values);
      if (alters) this.#compiled.clear();
      const [[total, changes, rowid]] = this.#counts.all() as [[bigint, bigint, bigint]];
      const changed = total !== this.#changes;
      this.#changes = total;
      return {
        cols,
        rows: rows.map((row) => row.map(toValue)),
        affected_row_count: changed ? Number(changes) : 0,
        last_insert_rowid: inserts ? String(rowid) : null,
      };
    });
  }

  /** Runs a script to its end or its first error. */
  runScript(sql: string): void {
    this.#guarded(() => this.#engine.exec(sql));
    this.#compiled.clear();
  }

  /** Ends it; an open transaction is rolled back. */
  close(): void {
    this.#engine.close();
  }

  #compile(sql: string): Compiled {
    const known = this.#compiled.get(sql);
    if (known) return known;
    const code = sql.replace(QUOTED, ' ');
    if (!/[^\s;]/.test(code)) throw new SqlError('SQL_NO_STATEMENT', 'SQL string does not contain any statement');
    if (/;\s*[^\s;]/.test(code) && !/^\s*create\s+trigger\b/i.test(code)) {
      throw new SqlError('SQL_MANY_STATEMENTS', 'SQL string contains more than one statement');
    }
    const statement = this.#engine.prepare<[Arguments]>(sql);
    if (statement.reader) statement.raw().safeIntegers();
    const compiled = {
      statement,
      cols: statement.reader ? statement.columns().map(({ name, type }) => ({ name, decltype: type })) : [],
      parameters: parametersOf(code),
      inserts: /\b(insert|replace)\b[^]*\binto\b/i.test(code),
      alters: /^\s*(create|drop|alter)\b/i.test(code),
    };
    if (this.#compiled.size >= COMPILED_MAX) this.#compiled.clear();
    this.#compiled.set(sql, compiled);
    return compiled;
  }

  #guarded<T>(work: () => T): T {
    try {
      return work();
    } catch (error) {
      throw error instanceof SqlError ? error : translated(error as { code?: string; message: string });
    }
  }
}

function parametersOf(code: string): (number | string)[] {
  const found: (number | string)[] = [];
  let last = 0;
  for (const [text] of code.matchAll(/\?\d*|[:@$]\w+/g)) {
    const parameter = text === '?' ? last + 1 : text.startsWith('?') ? Number(text.slice(1)) : text.slice(1);
    if (found.includes(parameter)) continue;
    found.push(parameter);
    last = typeof parameter === 'number' ? Math.max(last, parameter) : last + 1;
  }
  return found;
}

/** The arguments as the engine takes them. It would take NULL for a missing one and pass over one too many. */
function bound(parameters: (number | string)[], args: Value[], named: { name: string; value: Value }[]): Arguments {
  const byName = Object.fromEntries(named.map(({ name, value }) => [name.replace(/^[:@$]/, ''), toNative(value)]));
  const missing = parameters.find((parameter) => (typeof parameter === 'number' ? parameter > args.length : !(parameter in byName)));
  if (missing !== undefined) throw mismatch(`value for parameter ${missing} not found`);
  if (args.length > parameters.length) throw mismatch(`too many parameters, expected ${parameters.length} found ${args.length}`);
  return named.length > 0 ? byName : args.map(toNative);
}

function mismatch(message: string): SqlError {
  return new SqlError('ARGS_INVALID', `Arguments do not match SQL parameters: ${message}`);
}

function toNative(value: Value): Native {
  switch (value.type) {
    case 'null':
      return null;
    case 'integer':
      return BigInt(value.value);
    case 'blob':
      return Buffer.from(value.base64, 'base64');
    case 'float':
    case 'text':
      return value.value;
  }
}

function toValue(value: Native): Value {
  if (value === null) return { type: 'null' };
  if (typeof value === 'bigint') return { type: 'integer', value: String(value) };
  if (typeof value === 'number') return { type: 'float', value };
  if (typeof value === 'string') return { type: 'text', value };
  return { type: 'blob', base64: value.toString('base64').replace(/=+$/, '') };
}

/** An engine's error in the protocol's codes, which know no second part of the engine's. */
function translated({ code = '', message }: { code?: string; message: string }): SqlError {
  if (/syntax error|incomplete input|unrecognized token/.test(message)) {
    return new SqlError('SQL_PARSE_ERROR', `SQL string could not be parsed: ${message}`);
  }
  const name = /^SQLITE_[A-Z]+/.exec(code)?.[0] ?? 'SQLITE_ERROR';
  return new SqlError(name === 'SQLITE_ERROR' ? 'SQLITE_UNKNOWN' : name, `SQLite error: ${message}`);
}
