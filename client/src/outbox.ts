// An outbox in the app's own database: a mail is a row in the app's transaction, and is handed over to Sealpost after
// the commit.
import type { KeySource } from './by-key.js';
import { connect, type Settings } from './connection.js';
import type { Cancellation, OutboxMail } from './intent.js';
import { toJson } from './json.js';
import { outboxByKey } from './outbox-by-key.js';
import { runnerOf, type SqliteDriver } from './outbox-drivers.js';
import { newRowId } from './outbox-ids.js';
import { MarkedPost } from './outbox-mark.js';
import { Poster, type SweepResult } from './outbox-poster.js';
import { postgresEngine } from './outbox-postgres.js';
import { sqliteEngine } from './outbox-sqlite.js';
import { Sweep } from './outbox-sweep.js';
import { type Engine, type OutboxRow, OutboxTable, type RefusedRow, type RunSql } from './outbox-table.js';
import { watchOf } from './outbox-watch.js';
import { checkChange } from './replace.js';
import { checkTimes } from './times.js';
import { platform, type World } from './world.js';

/** A row of D1 holds 2,000,000 bytes, with the reason of a refusal. A request to Sealpost holds this much when quoted. */
const INTENT_BYTES_MAX = 1_950_000;
const REFUSED_ROWS_DEFAULT = 20;

const INSERT = 'INSERT INTO sealpost_outbox (id, intent) VALUES (?, ?) ON CONFLICT (id) DO NOTHING';
/** The id of the row that each of `statement`'s results inserts. */
const insertedIds = new WeakMap<object, string>();

/** What the outbox uses of a `D1PreparedStatement`. */
export interface OutboxStatement {
  all(): Promise<{ results: unknown[] }>;
}

/** What the outbox uses of a `D1Database`. */
export interface OutboxDatabase<Statement extends OutboxStatement = OutboxStatement> {
  prepare(sql: string): { bind(...values: unknown[]): Statement };
}

interface SweepSettings extends Settings {
  /**
   * Whether Sealpost raises an alarm when this app's sweeps stop; true by default. Set it to false if the app has many
   * tables, as with its own Durable Objects or a database for each tenant, and monitor those sweeps yourself.
   */
  watchSweep?: boolean | undefined;
}

export interface OutboxSettings<Statement extends OutboxStatement = OutboxStatement> extends SweepSettings {
  /** The app's D1 binding, such as `env.DB`, also if the app uses Drizzle. */
  db: OutboxDatabase<Statement>;
}

export type SqlOutboxSettings = SweepSettings &
  ({ postgres: RunSql; sqlite?: never } | { sqlite: SqliteDriver | RunSql; postgres?: never });

/** A result of `outboxRow`, or of an outbox's `statement`. */
type OwnRow = OutboxRow | OutboxStatement;

export interface SqlOutbox extends Pick<KeySource, 'statusByKey'> {
  /** What the function `handOver` calls. */
  handOver(rows: OwnRow | readonly OwnRow[]): Promise<SweepResult>;
  /**
   * Hands all committed rows over to Sealpost. Call it from a scheduled job. It never rejects: it logs a failure, and
   * leaves the rows for the next sweep. If it meets no error, it reports to Sealpost that it has run.
   */
  sweep(): Promise<SweepResult>;
  /** The rows that Sealpost has refused, newest first; 20 by default. */
  refused(options?: { limit?: number }): Promise<RefusedRow[]>;
}

export interface D1Outbox<Statement = OutboxStatement> extends SqlOutbox {
  /**
   * The statement for your `batch`. The mail is stored if and only if that commits. Sealpost checks it afterwards, and
   * may still refuse it. It throws like `outboxRow`.
   */
  statement(mail: OutboxMail | Cancellation): Statement;
}

/**
 * The row of a mail, which the app inserts in its transaction. Without a key, each row is a mail of its own. With
 * `replace` it ends what still waits under its key, and takes its place; with `cancel` it only ends that.
 *
 * It throws a `TypeError` for either without a key, for a time that cannot be read and for a value outside `data` that
 * JSON would change, and a `RangeError` for a mail that is too large.
 */
export function outboxRow(mail: OutboxMail | Cancellation): OutboxRow {
  checkChange(mail);
  const { family, key, idempotencyKey, cancel } = mail;
  const keyed = cancel ? { family, key, idempotencyKey, cancel } : withKey(mail);
  const intent = toJson(keyed);
  checkTimes(keyed);
  const bytes = new TextEncoder().encode(intent).length;
  if (bytes > INTENT_BYTES_MAX) {
    throw new RangeError(
      `Sealpost: this email has ${bytes} bytes as JSON, and a row of the outbox takes ${INTENT_BYTES_MAX}. Link to its files instead of attaching them, or use send.`,
    );
  }
  return { id: newRowId(keyed), intent };
}

/**
 * A random key is stored with the mail, so every sweep posts the same one. A key that is `undefined` is left to be
 * refused: the app meant to give one, and its repeated request would be a second mail.
 */
function withKey(mail: object): object {
  const needsKey = Object.hasOwn(mail, 'family') && !('key' in mail || 'idempotencyKey' in mail);
  return needsKey ? { ...mail, idempotencyKey: crypto.randomUUID() } : mail;
}

/** The outbox in D1. It makes no request and no query, so it can be called for each of the app's requests. */
export function createOutbox<Statement extends OutboxStatement>(
  settings: OutboxSettings<Statement>,
  world: World = platform,
): D1Outbox<Statement> {
  const { db } = settings;
  if (typeof db?.prepare !== 'function') {
    throw new TypeError(
      "createOutbox needs the D1 binding itself as db, such as env.DB, and not an ORM's client. For another database, use createSqlOutbox: see Sealpost's docs/outbox.md.",
    );
  }
  const bound = (sql: string, values: string[]): Statement => db.prepare(sql).bind(...values);
  const engine = sqliteEngine(async (sql, values) => (await bound(sql, values).all()).results);
  function statement(mail: OutboxMail | Cancellation): Statement {
    const { id, intent } = outboxRow(mail);
    const insert = bound(INSERT, [id, intent]);
    insertedIds.set(Object(insert), id);
    return insert;
  }
  return { ...outboxIn(engine, settings, world, 'createOutbox'), statement };
}

/**
 * Like `createOutbox`, for Postgres or any SQLite. Pass SQLite's driver itself if you can: a function hides from the
 * outbox whether a transaction is open.
 */
export function createSqlOutbox(settings: SqlOutboxSettings, world: World = platform): SqlOutbox {
  const { postgres, sqlite } = settings;
  const run = postgres ?? (typeof sqlite === 'object' ? runnerOf(sqlite) : sqlite);
  if (typeof run !== 'function') {
    throw new TypeError(
      "createSqlOutbox needs a function that runs SQL, as postgres or sqlite. As sqlite, it also takes a database of node:sqlite (from Node.js 22.16), better-sqlite3 or Bun, a libSQL client, or ctx.storage.sql, but no transaction or ORM: see Sealpost's docs/outbox.md.",
    );
  }
  const engine = postgres ? postgresEngine(run) : sqliteEngine(run);
  return outboxIn(engine, settings, world, 'createSqlOutbox');
}

/**
 * Hands a request's own rows over to Sealpost, and a few that other requests have left behind. Call it after the
 * commit; in a Worker, inside `waitUntil`. Like `sweep`, it never rejects.
 */
export function handOver(outbox: SqlOutbox, rows: OwnRow | readonly OwnRow[]): Promise<SweepResult> {
  return outbox.handOver(rows);
}

function outboxIn(engine: Engine, settings: SweepSettings, world: World, caller: string): SqlOutbox {
  const connection = connect(settings, world, caller);
  const watch = watchOf(settings, settings.watchSweep !== false, world);

  /** Each call reads the mark anew, so that taking a table over needs no restart. */
  function open(): { table: OutboxTable; marked: MarkedPost } {
    const table = new OutboxTable(engine);
    return { table, marked: new MarkedPost(table, connection) };
  }

  /** Takes these rows, or else all. */
  async function run(rows?: { id: string }[]): Promise<SweepResult> {
    const { table, marked } = open();
    const poster = new Poster(table, marked.with(watch.headers), world);
    const [sweep, { result }] = [new Sweep(table, poster), poster];
    const fault = (): unknown => result.error ?? engine.warning ?? marked.warning;
    try {
      await (rows ? sweep.own(rows) : sweep.all());
      if (!rows && !fault()) await watch.report(table, marked);
    } catch (error) {
      result.error = error;
    }
    if (fault()) result.error = fault();
    if (result.error) console.error(adviceForSweep(result.error), result.error);
    return result;
  }

  return {
    ...outboxByKey(new OutboxTable(engine), connection),
    handOver: (own) => run(ownRows(own)),
    sweep: () => run(),
    refused: ({ limit = REFUSED_ROWS_DEFAULT } = {}) => open().table.refused(limit),
  };
}

/** Finds none unless each item names a row. A statement that the app has written itself does not. */
function ownRows(own: unknown): { id: string }[] | undefined {
  const items: Partial<OutboxRow>[] = [own].flat().map(Object);
  const ids = items.map((item) => insertedIds.get(item) ?? (item.intent?.[0] === '{' ? item.id : undefined));
  return ids.every((id) => typeof id === 'string') ? ids.map((id) => ({ id })) : undefined;
}

function adviceForSweep(error: unknown): string {
  const left = 'Sealpost: a sweep met an error. Any rows that are left in sealpost_outbox wait for the next one.';
  const migrate = "apply the migration in Sealpost's docs/outbox.md.";
  // Postgres says the same of a table in another schema. The migration would then add an empty one, and hide the fault.
  if (/"sealpost_outbox" does not exist/.test(String(error)))
    return `${left} If the table is in a schema of your own, create no second one. Add that schema to those that \`SHOW search_path\` lists for the app's role, as in \`ALTER ROLE my_role SET search_path = "$user", public, my_schema\`, and reconnect. If no schema has the table, ${migrate}`;
  return /no such table/.test(String(error)) ? `${left} To create the table, ${migrate}` : left;
}
