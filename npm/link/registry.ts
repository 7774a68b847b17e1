// Lets an app's dev server and the local Sealpost (the "stack") call each other through service bindings.
//
// A local Worker finds others in its dev registry: a folder with one file, or entry, for each Worker's name. The stack
// has a private registry, and so does an app under Sealpost's Vite plugin, so that two checkouts can run at once. All
// other dev servers use the machine's. This file connects them by copying entries. For an app `shop`, its Sealpost
// `shop-mail`, and an unrelated Worker `auth`:
//
//   Registry    Original     Copies
//   app's       shop         shop-mail, auth
//   stack's     shop-mail    shop, because Sealpost has a binding to it
//   machine's   auth         shop and shop-mail, unless another checkout holds those names
//
// The one local Sealpost serves all environments, so its entry is also copied as `shop-mail-staging`, for example.
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { bindingIn, environmentsOf, type RawConfig, workerOf } from '../init/config.ts';

/** Miniflare regularly updates the modification time of its entries, and drops entries that are older than this. */
const STALE_MS = 90_000;

interface Entry {
  text: string;
  modifiedAt: Date;
  /**
   * Set only in a copy of a Sealpost's entry: the registry folder of its stack, and the process that wrote the copy.
   */
  owner?: { stack: string; pid: number };
}

/** The names of a project's Workers in all environments. */
export const workersOf = (project: RawConfig): string[] =>
  environmentsOf(project).map(([env]) => workerOf(project, env));

export class Registries {
  readonly #appRegistry: string | undefined;
  readonly #machineRegistry: string;
  /** The copies that this instance has written, by path. */
  readonly #copies = new Map<string, Entry>();
  /** The names of the app's Workers. They stay reserved while a restarting Worker has no entry. */
  readonly #appNames = new Set<string>();
  /** The last entry of the stack's Worker. It is kept during a restart, or another checkout would claim the name. */
  #workerEntry: Entry | undefined;

  /** Takes the folders of the machine's registry and, if it has one, of the app's private registry. */
  constructor(machine: string, app?: string) {
    this.#appRegistry = app;
    this.#machineRegistry = machine;
  }

  /**
   * Brings the copies up to date. `stack` is the folder of the stack's registry, and `project` its wrangler.toml.
   * Returns a warning for each binding that does not reach its target.
   */
  sync(stack: string, project: RawConfig): string[] {
    const appEntries = this.#originals(this.#appRegistry);
    const machineEntries = this.#originals(this.#machineRegistry);
    const sealpostNames = workersOf(project);
    // Look for another Sealpost under one of our names in the machine's registry: an app without a private registry
    // would send its mails there. An entry whose `owner` is our stack is no conflict, because it is a copy by a second
    // dev server that shares the stack.
    const conflictingName = sealpostNames.find(
      (name) => machineEntries.has(name) && machineEntries.get(name)?.owner?.stack !== stack,
    );
    if (conflictingName && !this.#appRegistry) {
      this.removeCopies();
      const pid = machineEntries.get(conflictingName)?.owner?.pid;
      return [
        `Another ${conflictingName} runs on this machine${pid ? ` (process ${pid})` : ''}, and gets the app's mails. End it, and this stack takes over.`,
      ];
    }

    for (const name of appEntries.keys()) this.#appNames.add(name);
    // Until the app has registered, an entry on the machine could be the same app in another checkout.
    const hasAppRegistered = !this.#appRegistry || this.#appNames.size > 0;
    const unrelatedEntries = new Map(
      [...machineEntries].filter(
        ([name]) => hasAppRegistered && !this.#appNames.has(name) && !sealpostNames.includes(name),
      ),
    );
    const sealpostEntries = this.#sealpostEntries(stack, project);

    const warnings: string[] = [];
    const wantedCopies = new Map<string, Entry>();
    // The copies for the app's registry.
    if (this.#appRegistry)
      for (const [name, entry] of [...unrelatedEntries, ...sealpostEntries])
        wantedCopies.set(join(this.#appRegistry, name), entry);
    // The copies for the machine's registry.
    for (const [name, entry] of [...appEntries, ...sealpostEntries])
      if (!machineEntries.has(name)) wantedCopies.set(join(this.#machineRegistry, name), entry);
    // The copies for the stack's registry.
    for (const { binding, service } of project.services ?? []) {
      // The stack runs the top level of wrangler.toml, but the app may run under any environment's name. Use the
      // first such Worker that runs, and prefer the app's own registry.
      const targets = environmentsOf(project).map(([, table]) => bindingIn(table, binding)?.service ?? '');
      const firstTargetIn = (entries: Map<string, Entry>) => targets.map((name) => entries.get(name)).find(Boolean);
      const entry = firstTargetIn(appEntries) ?? firstTargetIn(unrelatedEntries);
      if (entry) wantedCopies.set(join(stack, String(service)), entry);
      else if (/^APP_EVENTS/.test(binding) && appEntries.size > 0) {
        warnings.push(
          `${binding} names the Worker ${service}, which does not run here, so its events wait. Vite runs ${[...appEntries.keys()].join(', ')}.`,
        );
      }
    }
    this.#writeCopies(wantedCopies);
    return warnings;
  }

  /** Removes the copies. If the process is killed instead, they expire after `STALE_MS`. */
  removeCopies(): void {
    this.#writeCopies(new Map());
  }

  /** Returns the entry of the stack's Worker, marked with its owner, once under each environment's Worker name. */
  #sealpostEntries(stack: string, project: RawConfig): [name: string, entry: Entry][] {
    // The Worker registers under the name at the top level of wrangler.toml, which is the environment ''.
    const original = this.#originals(stack).get(workerOf(project, ''));
    if (original) {
      const owner = { stack, pid: process.pid };
      this.#workerEntry = { ...original, text: JSON.stringify({ ...JSON.parse(original.text), sealpost: owner }) };
    }
    const entry = this.#workerEntry;
    if (!entry) return [];
    return workersOf(project)
      .filter((name) => !this.#appNames.has(name))
      .map((name) => [name, entry]);
  }

  /** Writes these copies, by path. Deletes all earlier ones, unless another process has overwritten them. */
  #writeCopies(wantedCopies: Map<string, Entry>): void {
    for (const [path, { text }] of this.#copies) {
      if (wantedCopies.has(path)) continue;
      if (entryAt(path)?.text === text) rmSync(path, { force: true });
      this.#copies.delete(path);
    }
    for (const [path, entry] of wantedCopies) {
      const onDisk = entryAt(path);
      const lastWritten = this.#copies.get(path);
      // Skip a copy that is current, or that another process has overwritten. So if two dev servers share a stack, the
      // one that started later keeps receiving the events.
      if (onDisk && lastWritten?.text === entry.text) {
        const isOverwritten = onDisk.text !== entry.text;
        const isCurrent = +lastWritten.modifiedAt === +entry.modifiedAt;
        if (isOverwritten || isCurrent) continue;
      }
      ignoringErrors(() => {
        mkdirSync(dirname(path), { recursive: true });
        if (onDisk?.text !== entry.text) writeFileSync(path, entry.text);
        this.#copies.set(path, entry);
        utimesSync(path, entry.modifiedAt, entry.modifiedAt);
      });
    }
  }

  /**
   * Reads all entries of a registry that this instance did not write, by name. Besides the Workers' own entries, these
   * include the copies made by other dev servers.
   */
  #originals(folder: string | undefined): Map<string, Entry> {
    const entries = new Map<string, Entry>();
    if (!folder) return entries;
    for (const name of ignoringErrors(() => readdirSync(folder)) ?? []) {
      const entry = entryAt(join(folder, name));
      if (entry && entry.text !== this.#copies.get(join(folder, name))?.text) entries.set(name, entry);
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

/** Ignores errors, because other processes change these folders at any time. The next `sync` sees the new state. */
function ignoringErrors<Value>(step: () => Value): Value | undefined {
  try {
    return step();
  } catch {
    return undefined;
  }
}
