// Turso's protocol, Hrana over HTTP, without HTTP: pipelines of requests, on streams that may outlive one.
import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { BUSY, Connection, SqlError, type Result, type Statement } from './engine.ts';

/** How long a stream may idle between two pipelines; the real server's limit. */
const IDLE_MS_MAX = 10_000;

/** How long a transaction may keep other writers waiting; the real server's limit. */
const TRANSACTION_MS_MAX = 5_000;

/** How long a writer waits for its turn. */
const TURN_MS_MAX = 30_000;

/** How often a waiting writer tries again. */
const TRY_MS = 5;

type Text = { sql?: string | null; sql_id?: number | null };
type Stmt = Text & Omit<Statement, 'sql'>;

type Condition =
  | { type: 'ok' | 'error'; step: number }
  | { type: 'not'; cond: Condition }
  | { type: 'and' | 'or'; conds: Condition[] }
  | { type: 'is_autocommit' };

type Request =
  | { type: 'close' | 'get_autocommit' }
  | { type: 'execute'; stmt: Stmt }
  | { type: 'batch'; batch: { steps: Step[] } }
  | ({ type: 'sequence' } & Text)
  | { type: 'store_sql'; sql_id: number; sql: string }
  | { type: 'close_sql'; sql_id: number };

export interface Pipeline {
  baton?: string | null;
  requests: Request[];
}

interface BatchResult {
  step_results: (Result | null)[];
  step_errors: (object | null)[];
  replication_index: null;
}

interface Step {
  condition?: Condition | null;
  stmt: Stmt;
}

/** A batch whose rows come one by one. */
export interface Cursor {
  baton?: string | null;
  batch: { steps: Step[] };
}

interface Stream {
  connection: Connection;
  texts: Map<number, string>;
  /** Since when it has been in a transaction. */
  since?: number | undefined;
  /** Whether its transaction was ended for another writer, which its client must hear. */
  timedOut: boolean;
  expiry?: NodeJS.Timeout;
}

/** The client broke the protocol: the whole request is refused. */
export class ProtocolError extends Error {}

/** A database file behind the protocol. */
export class Hrana {
  readonly #file: string;
  /** Connections that nobody uses, with their compiled statements. */
  readonly #idle: Connection[] = [];
  /** Streams that wait for their next pipeline, by baton. */
  readonly #waiting = new Map<string, Stream>();

  constructor(file: string) {
    this.#file = file;
    this.#idle.push(new Connection(file));
  }

  /** Answers a pipeline. `busy` makes each BEGIN fail. Nothing else runs meanwhile, unless it waits for its turn to write. */
  async pipeline({ baton, requests }: Pipeline, busy = false): Promise<unknown> {
    const stream = this.#open(baton);
    const results = [];
    let open = true;
    try {
      for (const request of requests) {
        if (!open) throw new ProtocolError('Stream for this baton was closed');
        results.push(await this.#result(stream, request, busy));
        open = request.type !== 'close';
      }
    } catch (error) {
      this.#end(stream);
      throw error;
    }
    if (!open) this.#end(stream);
    return { baton: open ? this.#keep(stream) : null, base_url: null, results };
  }

  /** Answers a cursor: its baton, and then what happened in each step. */
  async cursor({ baton, batch }: Cursor): Promise<object[]> {
    const stream = this.#open(baton);
    const { step_results: results, step_errors: errors } = await this.#batch(stream, batch.steps, false).catch((error: unknown) => {
      this.#end(stream);
      throw error;
    });
    const entries = results.flatMap((result, step): object[] => {
      if (errors[step]) return [{ type: 'step_error', step, error: errors[step] }];
      if (!result) return [];
      const { cols, rows, ...end } = result;
      return [{ type: 'step_begin', step, cols }, ...rows.map((row) => ({ type: 'row', row })), { type: 'step_end', ...end }];
    });
    return [{ baton: this.#keep(stream), base_url: null }, ...entries];
  }

  /** Ends every stream; with `empty`, the database loses all that is in it. */
  close({ empty = false } = {}): void {
    for (const baton of this.#waiting.keys()) this.#end(this.#take(baton));
    for (const connection of this.#idle.splice(0)) connection.close();
    if (empty) for (const suffix of ['', '-wal', '-shm']) rmSync(this.#file + suffix, { force: true });
  }

  #open(baton: string | null | undefined): Stream {
    if (baton) return this.#take(baton);
    return { connection: this.#idle.pop() ?? new Connection(this.#file), texts: new Map(), timedOut: false };
  }

  #take(baton: string): Stream {
    const stream = this.#waiting.get(baton);
    if (!stream) throw new ProtocolError('Received an invalid baton');
    this.#waiting.delete(baton);
    clearTimeout(stream.expiry);
    return stream;
  }

  #keep(stream: Stream): string {
    const baton = randomUUID();
    this.#waiting.set(baton, stream);
    stream.expiry = setTimeout(() => this.#end(this.#take(baton)), IDLE_MS_MAX).unref();
    return baton;
  }

  #end({ connection }: Stream): void {
    if (connection.inTransaction) connection.run({ sql: 'ROLLBACK' });
    // Whoever had it may have turned them off.
    connection.run({ sql: 'PRAGMA foreign_keys = ON' });
    this.#idle.push(connection);
  }

  async #result(stream: Stream, request: Request, busy: boolean): Promise<unknown> {
    try {
      return { type: 'ok', response: { type: request.type, ...(await this.#response(stream, request, busy)) } };
    } catch (error) {
      return { type: 'error', error: toBody(error) };
    }
  }

  async #response(stream: Stream, request: Request, busy: boolean): Promise<object> {
    switch (request.type) {
      case 'close':
        return {};
      case 'get_autocommit':
        return { is_autocommit: !stream.connection.inTransaction };
      case 'execute':
        return { result: await this.#execute(stream, request.stmt, busy) };
      case 'batch':
        return { result: await this.#batch(stream, request.batch.steps, busy) };
      case 'sequence': {
        const sql = textOf(request, stream.texts);
        await this.#inTurn(stream, () => {
          const { connection } = stream;
          // The script may not stop in its middle because another one writes.
          if (!connection.inTransaction) for (const lock of ['BEGIN IMMEDIATE', 'ROLLBACK']) connection.run({ sql: lock });
          connection.runScript(sql);
        });
        return {};
      }
      case 'store_sql':
        stream.texts.set(request.sql_id, request.sql);
        return {};
      case 'close_sql':
        stream.texts.delete(request.sql_id);
        return {};
      default:
        throw new ProtocolError('Cannot deserialize client message from JSON: unknown variant');
    }
  }

  async #batch(stream: Stream, steps: Step[], busy: boolean): Promise<BatchResult> {
    const results: (Result | null)[] = steps.map(() => null);
    const errors: (object | null)[] = steps.map(() => null);
    for (const [index, { condition, stmt }] of steps.entries()) {
      if (condition && !holds(condition, results, !stream.connection.inTransaction)) continue;
      try {
        results[index] = await this.#execute(stream, stmt, busy);
      } catch (error) {
        errors[index] = toBody(error);
      }
    }
    return { step_results: results, step_errors: errors, replication_index: null };
  }

  #execute(stream: Stream, stmt: Stmt, busy: boolean): Promise<Result> {
    const sql = textOf(stmt, stream.texts);
    return this.#inTurn(stream, () => {
      if (busy && beginsTransaction(sql)) throw BUSY;
      return stream.connection.run({ ...stmt, sql });
    }, !busy);
  }

  /** Runs what may have to wait for another writer. The engine's own way of waiting would stop the writer, too. */
  async #inTurn<T>(stream: Stream, work: () => T, patient = true): Promise<T> {
    for (const asked = Date.now(); ; await delay(TRY_MS)) {
      if (stream.timedOut) {
        stream.timedOut = false;
        throw new SqlError('TRANSACTION_TIMEOUT', 'Transaction timed out');
      }
      try {
        return work();
      } catch (error) {
        const mayWait = patient && !stream.connection.inTransaction && Date.now() - asked < TURN_MS_MAX;
        if (!(error instanceof SqlError && error.code === BUSY.code && mayWait)) throw error;
      } finally {
        stream.since = stream.connection.inTransaction ? (stream.since ?? Date.now()) : undefined;
      }
      this.#endOverdue();
    }
  }

  #endOverdue(): void {
    for (const stream of this.#waiting.values()) {
      if (stream.since === undefined || Date.now() - stream.since < TRANSACTION_MS_MAX) continue;
      stream.connection.run({ sql: 'ROLLBACK' });
      stream.since = undefined;
      stream.timedOut = true;
    }
  }
}

/** The text of every statement that a pipeline runs, in order; empty where an earlier pipeline stored it. */
export function textsOf({ requests }: Pipeline): string[] {
  const stored = new Map<number, string>();
  const said = ({ sql, sql_id: id }: Text): string => sql ?? stored.get(id ?? Number.NaN) ?? '';
  return requests.flatMap((request) => {
    if (request.type === 'store_sql') stored.set(request.sql_id, request.sql);
    if (request.type === 'execute') return [said(request.stmt)];
    if (request.type === 'batch') return request.batch.steps.map(({ stmt }) => said(stmt));
    return request.type === 'sequence' ? [said(request)] : [];
  });
}

/** Whether a text starts a transaction. */
export function beginsTransaction(sql: string): boolean {
  return /^\s*begin\b/i.test(sql);
}

function textOf({ sql, sql_id: id }: Text, stored: Map<number, string>): string {
  const text = sql ?? stored.get(id ?? Number.NaN);
  if (text === undefined) throw new ProtocolError(`SQL text ${id} not found`);
  return text;
}

/** Whether a condition holds. A step that was skipped counts as failed, as for the real server. */
function holds(condition: Condition, results: (Result | null)[], autocommit: boolean): boolean {
  const inner = (each: Condition): boolean => holds(each, results, autocommit);
  switch (condition.type) {
    case 'ok':
      return Boolean(results[condition.step]);
    case 'error':
      return !results[condition.step];
    case 'not':
      return !inner(condition.cond);
    case 'and':
      return condition.conds.every(inner);
    case 'or':
      return condition.conds.some(inner);
    case 'is_autocommit':
      return autocommit;
  }
}

function toBody(error: unknown): { message: string; code: string } {
  if (!(error instanceof SqlError)) throw error;
  return { message: error.message, code: error.code };
}
