// Checks a backup file before `sealpost restore` changes anything: it must be intact, and fit the Worker. `State` is
// the Worker's report on its database.
import { statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Failure, sayPart } from '../lib/say.mjs';
import type { Commands } from './advice.ts';
import { BackupFile } from './file.ts';
import { Scratch } from './scratch.ts';
import { checkSecrets } from './secrets.ts';
import type { State } from './state.ts';
import type { Cell } from './worker.ts';

/** Opens and validates the file. If its schema is older than the Worker's, returns a migrated temporary copy. */
export function openBackup(path: string, { migrations }: State): BackupFile {
  const refusal = (why: string): Failure => new Failure(`${path} ${why}.`);
  if (!statSync(path, { throwIfNoEntry: false })?.isFile()) throw refusal('is no file');
  let file: BackupFile;
  let appliedMigrations: Cell[][];
  try {
    file = new BackupFile(path);
    appliedMigrations = file.all('SELECT version, sha256 FROM schema_migrations ORDER BY version');
    if (
      String(file.column('PRAGMA quick_check')) !== 'ok' ||
      file.all('PRAGMA foreign_key_check').length > 0 ||
      appliedMigrations.length === 0
    )
      throw new Error();
  } catch {
    throw refusal('is damaged, or no database of Sealpost');
  }
  // `migrations[N]` is the Worker's script for schema version N, and contains its checksum. Versions count from 1.
  if (!appliedMigrations.every(([version, sha256]) => migrations[Number(version)]?.includes(`'${sha256}'`)))
    throw refusal('is of a newer release than the Worker: deploy that release first');
  if (appliedMigrations.length === migrations.length - 1) return file;

  // Migrate a copy, so that the backup keeps its schema. An export from Turso may have rows in its write-ahead log,
  // which is not copied, so move those into the main file first.
  file.all('PRAGMA wal_checkpoint');
  const copy = new Scratch(join(tmpdir(), 'sealpost-restore'), path).file;
  for (const script of migrations.slice(appliedMigrations.length + 1)) copy.run(script);
  return copy;
}

/** Fails if the Worker waits for another backup, has other secrets, or lacks a bucket for the attachments. */
export function checkFits(
  file: BackupFile,
  state: State,
  options: Record<string, string>,
  { command, deploy }: Commands,
): void {
  const path = options.file;
  const info = file.info();
  // A move to another database begins with a backup that closes the former one to new mail. `awaits` is that backup's
  // id. An earlier backup would lack the mails that arrived in between.
  if (state.awaits && state.awaits !== info?.id)
    throw new Failure(`${path} is not the backup that closed the former database, so it lacks emails.
If that backup is lost, put wrangler.toml back, run ${deploy()} and ${command('restore --reopen')}, and begin the move again.
If the former database is lost too, see "A lost database" in docs/backups.md.`);
  if (info) checkSecrets(info, state, options);
  else
    sayPart(
      'warning',
      `${path} was not written by sealpost backup, so nothing shows whether it was made with this deployment's secrets`,
    );
  if (file.attachmentKeys().length > 0 && !state.hasFileStore)
    throw new Failure(`${path} has files for R2, and the Worker has no binding FILES. Add it, and run ${deploy()}.`);
}
