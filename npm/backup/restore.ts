// `sealpost restore`: checks the file, empties the closed database, loads every table and file, and has the Worker open it.
import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Failure, say, sayPart } from '../lib/say.mjs';
import { BackupFile, type Info } from './file.ts';
import { type Cell, commandsFor, counted, type State, Worker } from './worker.ts';

/** Characters of the texts in one request, unless a single row has more. */
const REQUEST_CHARS_MAX = 500_000;

const AFTER_A_GAP = `The database lacks whatever happened after the backup, so all sending is paused.
  1. Mails that were still to be sent may have gone out since. They are unknown now: \`npx sealpost unknown\` lists them.
  2. Suppress and forget again whom you have since. Cancel again what was canceled; if it is unknown, resolve it as not sent.
  3. A request that an app first made after the backup is not known as a duplicate. Apps that read the feed must start it anew.
Then run \`npx sealpost lift-pause '*'\`. Give these commands the same --env or --url as now.`;

export async function restore(options: Record<string, string>): Promise<void> {
  const { file: path = '', reopen, url = '', token = '' } = options;
  const { command, deploy } = commandsFor(options);
  const worker = new Worker(url, token);
  if (reopen === 'true') {
    await worker.step('reopen');
    return sayPart('database', `of ${url} is open, and takes mail`);
  }
  const state = await worker.step<State>('state');
  const file = checked(path, state);
  const info = file.info();
  if (state.awaits && state.awaits !== info?.id)
    throw new Failure(`${path} is not the backup that closed the former database, so it lacks mails. Nothing was changed.
Restore the file of your last \`backup --close\`. If that is lost, put wrangler.toml back, run ${deploy} and ${command('restore --reopen')}, and begin the move again.
If the former database is lost too, see "A lost database" in docs/backups.md.`);
  if (info) checkSecrets(info, state);
  else sayPart('warning', `${path} was not written by sealpost backup, so nothing shows whether it was made with this deployment's secrets`);
  const keys = file.has('backup_files') ? file.column('SELECT key FROM backup_files').map(String) : [];
  if (keys.length > 0 && !state.hasFileStore)
    throw new Failure(`${path} has files for R2, and the Worker has no binding FILES. Add it, and deploy. Nothing was changed.`);

  worker.backup = info?.id ?? `bkp_${randomBytes(12).toString('hex')}`;
  await worker.step('begin-restore');
  sayPart('restore', `loading ${counted(file.count('outbox'), 'mail')}${info ? ` of ${info.takenAt}` : ''} into ${url}`);
  const isPaused = await load(worker, state, file, keys).catch((error: Error) => {
    throw new Failure(`${error.message}\nThe database stays closed, and takes no mail. Run this command again.`);
  });
  sayPart('database', `is open, and has ${counted(file.count('outbox'), 'mail')}`);
  say(isPaused ? `\n${AFTER_A_GAP}` : 'Nothing has happened since the backup, so waiting mails go on.');
}

/** Opens the file, with the Worker's schema. */
function checked(path: string, { migrations }: State): BackupFile {
  const refusal = (why: string): Failure => new Failure(`${path} ${why}. Nothing was changed.`);
  if (!statSync(path, { throwIfNoEntry: false })?.isFile()) throw refusal('is no file');
  let file: BackupFile;
  let applied: Cell[][];
  try {
    file = new BackupFile(path);
    applied = file.all('SELECT version, sha256 FROM schema_migrations ORDER BY version');
    if (String(file.column('PRAGMA quick_check')) !== 'ok' || file.all('PRAGMA foreign_key_check').length > 0 || applied.length === 0) throw new Error();
  } catch {
    throw refusal('is damaged, or no database of Sealpost');
  }
  if (!applied.every(([version, sha256]) => migrations[Number(version)]?.includes(`'${sha256}'`)))
    throw refusal('is of a newer release than the Worker: deploy that release first');
  if (applied.length === migrations.length - 1) return file;
  const folder = mkdtempSync(join(tmpdir(), 'sealpost-restore-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true })).once('SIGINT', () => process.exit(130));
  file.run(`VACUUM INTO '${join(folder, 'copy.db').replaceAll("'", "''")}'`);
  const copy = new BackupFile(join(folder, 'copy.db'));
  for (const script of migrations.slice(applied.length + 1)) copy.run(script);
  return copy;
}

function checkSecrets(info: Info, state: State): void {
  const others = [
    ...(info.keySecrets.some((proof) => state.keySecrets.includes(proof)) ? [] : ['KEY_SECRETS']),
    ...(info.recipientSecret === state.recipientSecret ? [] : ['RECIPIENT_SECRET']),
  ];
  if (others.length === 0) return;
  throw new Failure(`The backup was made with other values of ${others.join(' and ')}. With these, repeated requests would be second mails, and suppressions would not hold.
Set the earlier values with \`npx wrangler secret put\`; they are in .sealpost/deployed.json of that deployment. Nothing was changed.`);
}

/** Returns whether the Worker has paused sending. */
async function load(worker: Worker, { tables }: State, file: BackupFile, keys: string[]): Promise<boolean> {
  for (const [table] of tables.toReversed()) {
    while ((await worker.step<{ deleted: number }>('clear', () => ({ table }))).deleted > 0) worker.progress('restore', `emptying ${table}`);
  }
  const counts = Object.fromEntries(tables.map(([table]) => [table, file.count(table)]));
  const total = Object.values(counts).reduce((sum, count) => sum + count, 0);
  let done = 0;
  for (const [table] of tables) {
    const [columns, rows] = file.read(table);
    for (const waiting of requestsOf(rows, worker)) {
      for (let size = 0; waiting.length > 0; done += waiting.splice(0, size).length) {
        await worker.step('insert', () => {
          size = worker.rowsMax;
          return { table, columns, rows: waiting.slice(0, size) };
        });
      }
      worker.progress('restore', `${Math.floor((done * 100) / total)} % of ${counted(total, 'row')}`);
    }
  }
  for (const [place, key] of keys.entries()) {
    if (!(await worker.file('HEAD', key))) await worker.file('PUT', key, file.readFile(key));
    worker.progress('restore', `file ${place + 1} of ${keys.length}`);
  }
  const last = { isFinal: file.info()?.isFinal ?? false, counts, sequences: Object.fromEntries(file.all('SELECT name, seq FROM sqlite_sequence')) };
  for (;;) {
    const { isOpen, isPaused = false } = await worker.step<{ isOpen?: true; isPaused?: boolean }>('finish', () => last);
    if (isOpen) return isPaused;
    worker.progress('restore', 'setting the waiting mails aside');
  }
}

function* requestsOf(rows: Iterable<Cell[]>, worker: Worker): Generator<Cell[][]> {
  let request: Cell[][] = [];
  let chars = 0;
  for (const row of rows) {
    const own = row.reduce<number>((sum, cell) => sum + (typeof cell === 'string' ? cell.length : 0), 0);
    if (request.length >= worker.rowsMax || (request.length > 0 && chars + own > REQUEST_CHARS_MAX)) {
      yield request;
      [request, chars] = [[], 0];
    }
    request.push(row);
    chars += own;
  }
  yield request;
}
