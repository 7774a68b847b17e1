// A temporary SQLite file for `backup` and `restore`. It is unlinked as soon as it is open, so the system frees it
// however the process ends, and no personal data is left on disk.
import { randomBytes } from 'node:crypto';
import {
  closeSync,
  existsSync,
  fsyncSync,
  openSync,
  readdirSync,
  readSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { Failure, WrongArguments } from '../lib/say.mjs';
import { BackupFile } from './file.ts';

const CHUNK_BYTES = 4 * 2 ** 20;
/** A `.part` file for a different destination counts as abandoned after this long without a write. */
const LEFT_OVER_MS = 600_000;
/** Where SQLite's header has the two bytes that are 1 for a file without a write-ahead log. */
const LOG_MODE_AT = 18;

export class Scratch {
  readonly file: BackupFile;
  /** The temporary name under which `save` writes the file before renaming it. */
  readonly part: string;
  readonly #descriptor: number;
  readonly #destination: string;

  /** Creates the file in the folder of `destination`, as a copy of `source` if that is given. */
  constructor(destination: string, source?: string) {
    removeLeftOvers(destination);
    const pathUntilUnlinked = newPartPath(destination);
    this.#destination = destination;
    this.part = newPartPath(destination);
    this.#descriptor = writing(destination, () => openSync(pathUntilUnlinked, 'wx+', 0o600));
    this.file = new BackupFile(pathUntilUnlinked);
    // Windows cannot unlink an open database, so there it is removed at exit.
    if (!remove(pathUntilUnlinked))
      process.once('exit', () => {
        this.file.close();
        remove(pathUntilUnlinked);
      });
    if (source) this.#fillFrom(source);
    this.file.run('PRAGMA journal_mode = OFF');
  }

  /** The file has no name by now, so it is written through its descriptor, before SQLite runs any statement on it. */
  #fillFrom(source: string): void {
    const from = openSync(source, 'r');
    writing(this.#destination, () => copy(from, this.#descriptor));
    closeSync(from);
    // Turn off the copy's write-ahead log, which would be a second file on disk.
    writeSync(this.#descriptor, Buffer.of(1, 1), 0, 2, LOG_MODE_AT);
  }

  /** Copies the database to its destination, where it appears completely or not at all. */
  save(): void {
    try {
      writing(this.#destination, () => {
        const to = openSync(this.part, 'wx', 0o600);
        copy(this.#descriptor, to);
        fsyncSync(to);
        closeSync(to);
      });
      requireNoFile(this.#destination);
      writing(this.#destination, () => renameSync(this.part, this.#destination));
    } finally {
      remove(this.part);
    }
  }
}

/** Throws if a file exists at `path`. */
export function requireNoFile(path: string): void {
  if (existsSync(path))
    throw new WrongArguments(`${path} is there already, and a backup replaces no file. Choose another name.`);
}

/** Runs `write`, and turns a file error into a message for the user. */
export function writing<Result>(path: string, write: () => Result): Result {
  try {
    return write();
  } catch (error) {
    throw new Failure(`${path} cannot be written (${(error as { code?: string }).code}).`);
  }
}

export const newId = (): string => `bkp_${randomBytes(12).toString('hex')}`;

const newPartPath = (path: string): string => `${path}.${newId()}.part`;

function copy(from: number, to: number): void {
  const chunk = Buffer.alloc(CHUNK_BYTES);
  for (let position = 0; ; ) {
    const bytes = readSync(from, chunk, 0, CHUNK_BYTES, position);
    if (bytes === 0) return;
    writeFileSync(to, chunk.subarray(0, bytes));
    position += bytes;
  }
}

function remove(path: string): boolean {
  try {
    rmSync(path, { force: true });
    return true;
  } catch {
    return false;
  }
}

/**
 * Removes the `.part` files that killed runs have left in the folder: all for `path`, and the abandoned ones of other
 * backups.
 */
function removeLeftOvers(path: string): void {
  for (const name of writing(path, () => readdirSync(dirname(path)))) {
    const part = join(dirname(path), name);
    const backupName = /^(.*)\.bkp_[0-9a-f]{24}\.part$/s.exec(name)?.[1];
    if (
      backupName === basename(path) ||
      (backupName && Date.now() - (statSync(part, { throwIfNoEntry: false })?.mtimeMs ?? 0) > LEFT_OVER_MS)
    )
      remove(part);
  }
}
