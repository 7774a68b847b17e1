// Copies entries between dev registries, so that an app and the local Sealpost (the stack) can call each other. A dev
// registry is a folder in which local Workers find each other, with one file, or entry, for each Worker.
//
// Other processes write to the same folders, so `Copies` remembers what it has written, and deletes nothing else.
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** Miniflare regularly updates the modification time of its entries, and drops entries that are older than this. */
const STALE_MS = 90_000;

export interface Entry {
  text: string;
  modifiedAt: Date;
  /**
   * Set only in a copy of a Sealpost's entry: the registry folder of its stack, and the process that wrote the copy.
   */
  owner?: { stack: string; pid: number };
}

/** The entries of one registry, by the Worker's name. */
export type Entries = Map<string, Entry>;

export class Copies {
  /** The copies that this instance has written, by path. */
  readonly #written = new Map<string, Entry>();

  /**
   * Makes `wantedCopies`, by path, this instance's only copies. It is called repeatedly, and each copy is in one of
   * these cases:
   *
   * - It is no longer wanted: it is deleted, unless another process has overwritten it.
   * - It is new, is missing on disk, or its original has a new text: it is written.
   * - Another process has overwritten it: it is left alone. That happens if two dev servers of an app share a stack.
   *   The later one keeps the entry, or the two would take it from each other forever.
   * - Otherwise it only follows its original's modification time, so that it does not go stale.
   */
  replaceWith(wantedCopies: Map<string, Entry>): void {
    for (const [path, { text }] of this.#written) {
      if (wantedCopies.has(path)) continue;
      if (entryAt(path)?.text === text) rmSync(path, { force: true });
      this.#written.delete(path);
    }
    for (const [path, entry] of wantedCopies) {
      const onDisk = entryAt(path);
      const lastWritten = this.#written.get(path);
      if (onDisk && lastWritten?.text === entry.text) {
        const isOverwritten = onDisk.text !== entry.text;
        const isCurrent = +lastWritten.modifiedAt === +entry.modifiedAt;
        if (isOverwritten || isCurrent) continue;
      }
      ignoringErrors(() => {
        mkdirSync(dirname(path), { recursive: true });
        if (onDisk?.text !== entry.text) writeFileSync(path, entry.text);
        this.#written.set(path, entry);
        utimesSync(path, entry.modifiedAt, entry.modifiedAt);
      });
    }
  }

  /**
   * Reads all entries of a registry that this instance did not write, by name. Besides the Workers' own entries, these
   * include the copies made by other dev servers.
   */
  entriesExceptOwnCopies(folder: string | undefined): Entries {
    const entries = new Map<string, Entry>();
    if (!folder) return entries;
    for (const name of ignoringErrors(() => readdirSync(folder)) ?? []) {
      const entry = entryAt(join(folder, name));
      if (entry && entry.text !== this.#written.get(join(folder, name))?.text) entries.set(name, entry);
    }
    return entries;
  }
}

/** Reads an entry. Returns undefined if it is stale, half written, or left by a stack that was killed. */
function entryAt(path: string): Entry | undefined {
  return ignoringErrors(() => {
    const modifiedAt = statSync(path).mtime;
    const text = readFileSync(path, 'utf8');
    const owner = JSON.parse(text).sealpost;
    const isAlive = Date.now() - +modifiedAt < STALE_MS && (!owner || isRunning(owner.pid));
    return isAlive ? { modifiedAt, text, owner } : undefined;
  });
}

export const isRunning = (pid: number): boolean => ignoringErrors(() => process.kill(pid, 0)) ?? false;

/** Ignores errors, because other processes change these folders at any time. The next round sees the new state. */
function ignoringErrors<Value>(step: () => Value): Value | undefined {
  try {
    return step();
  } catch {
    return undefined;
  }
}
