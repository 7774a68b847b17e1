// Reads and writes a backup file: a SQLite database with Sealpost's schema and rows, and the extra tables `backup_info`
// for its metadata and `backup_files` for the attachments from R2.
import Database from 'libsql';
import type { SecretHashes } from './state.ts';
import type { Cell, Rows } from './worker.ts';

/** The metadata in the table `backup_info`. `SecretHashes` adds the hashes of the secrets that a restore needs. */
interface Info extends SecretHashes {
  id: string;
  takenAt: string;
  /** Whether the database was closed to new mail for this backup (`--close`), so that no later change is missing. */
  isFinal: boolean;
}

/**
 * `finish` writes this value to `schema_migrations.serves_from`, which marks the file as a closed database (see
 * src/db/backup/mod.rs). Otherwise a Worker that used the file directly would send its waiting mails again.
 */
const CLOSED = 1_000_000;

export class BackupFile {
  readonly #engine: Database.Database;
  #triggers: string[] = [];

  constructor(path: string) {
    this.#engine = new Database(path);
  }

  all(sql: string, ...values: (Cell | Buffer)[]): Cell[][] {
    return this.#engine.prepare(sql).raw().all(values) as Cell[][];
  }

  /** The first column of a query's rows. */
  column(sql: string): Cell[] {
    return this.all(sql).map(([value = null]) => value);
  }

  has(table: string): boolean {
    return this.all("SELECT 1 FROM sqlite_schema WHERE type = 'table' AND name = ?", table).length > 0;
  }

  count(table: string): number {
    return Number(this.column(`SELECT count(*) FROM ${table}`)[0]);
  }

  run(script: string): void {
    this.#engine.exec(script);
  }

  /** Creates the schema. Its triggers would treat the copied rows as new ones, so they are dropped until `finish`. */
  begin(migrations: string[]): void {
    this.run('PRAGMA secure_delete = ON; PRAGMA foreign_keys = OFF');
    for (const script of migrations) this.run(script);
    const triggers = this.all("SELECT name, sql FROM sqlite_schema WHERE type = 'trigger' ORDER BY rowid");
    this.#triggers = triggers.map(([, sql]) => String(sql));
    this.run(`BEGIN; ${triggers.map(([name]) => `DROP TRIGGER ${name};`).join('')}
      CREATE TABLE backup_info (info TEXT NOT NULL); CREATE TABLE backup_files (key TEXT NOT NULL PRIMARY KEY, content BLOB NOT NULL)`);
  }

  write(table: string, [columns, ...rows]: Rows): void {
    const insert = this.#engine.prepare(
      `INSERT OR REPLACE INTO ${table} (${columns}) VALUES (${columns.map(() => '?')})`,
    );
    for (const row of rows) insert.run(row);
  }

  /** Deletes rows by primary key. `key` lists its columns, so `a,b` gives `WHERE (a,b) = (?,?)`. */
  delete(table: string, key: string, keys: Cell[][]): void {
    const remove = this.#engine.prepare(`DELETE FROM ${table} WHERE (${key}) = (${key.replace(/\w+/g, '?')})`);
    for (const values of keys) remove.run(values);
  }

  /** Returns the R2 keys (`attachments.object`) of the attachments that this backup still lacks. */
  missingFiles(): string[] {
    const notYetCopied = this.has('backup_files') ? 'AND object NOT IN (SELECT key FROM backup_files)' : '';
    return this.column(`SELECT DISTINCT object FROM attachments WHERE object IS NOT NULL ${notYetCopied}`).map(String);
  }

  attachmentKeys(): string[] {
    return this.has('backup_files') ? this.column('SELECT key FROM backup_files').map(String) : [];
  }

  writeFile(key: string, content: Buffer): void {
    this.#engine.prepare('INSERT INTO backup_files (key, content) VALUES (?, ?)').run([key, content]);
  }

  readFile(key: string): Buffer {
    const [[content]] = this.all('SELECT content FROM backup_files WHERE key = ?', key) as unknown as [[ArrayBuffer]];
    return Buffer.from(content);
  }

  /** Commits the file. `sequences` is a JSON object with each table's AUTOINCREMENT counter. */
  finish(info: Info, sequences: string): void {
    // Drop the files that no attachment refers to any more, and mark the database as closed. Also replace the counters
    // that copying has produced with the original's, or the numbers of deleted rows could be given out again.
    this.run(`DELETE FROM backup_files WHERE key NOT IN (SELECT object FROM attachments WHERE object IS NOT NULL);
      DELETE FROM sqlite_sequence; UPDATE schema_migrations SET serves_from = ${CLOSED} WHERE version = 1`);
    this.#engine
      .prepare(
        'INSERT INTO sqlite_sequence SELECT key, value FROM json_each(?) WHERE key IN (SELECT name FROM sqlite_schema)',
      )
      .run([sequences]);
    this.#engine.prepare('INSERT INTO backup_info (info) VALUES (?)').run([JSON.stringify(info)]);
    this.run(`${this.#triggers.join(';')}; COMMIT`);
  }

  /** Undefined for a file that `sealpost backup` did not write, such as an export from Turso. */
  info(): Info | undefined {
    return this.has('backup_info') ? JSON.parse(String(this.column('SELECT info FROM backup_info')[0])) : undefined;
  }

  columnNames(table: string): string[] {
    return this.column(`SELECT name FROM pragma_table_info('${table}')`).map(String);
  }

  *rows(table: string, columns: string[], offset = 0): Generator<Cell[]> {
    // Rows are read as JSON, because the library truncates a text at a NUL.
    const select = this.#engine.prepare(`SELECT json_array(${columns}) FROM ${table} LIMIT -1 OFFSET ${offset}`);
    for (const [row] of select.raw().iterate([]) as Iterable<[string]>) yield JSON.parse(row);
  }

  close(): void {
    this.#engine.close();
  }
}
