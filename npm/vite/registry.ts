// Local Workers find each other in a dev registry: a folder with a file for each Worker's name. In the machine's registry, a second
// checkout would send through the first one's stack, and a killed Worker would keep its name for a while. So the app and the stack
// each have their own, and entries are copied between the three.
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Written } from '../init/config.ts';
import { bindingIn, environmentsOf, workerOf } from '../init/connect.ts';

/** Miniflare touches its entries, and drops those that nobody has touched for this long. */
const STALE_MS = 90_000;

interface Entry {
  text: string;
  touched: Date;
}

/** The names of a project's Workers. The local stack stands for all of them. */
export const workersOf = (project: Written): string[] => environmentsOf(project).map(([env]) => workerOf(project, env));

export class Registries {
  readonly #app: string;
  readonly #machine: string;
  /** What was written last, by path. */
  readonly #copies = new Map<string, Entry>();
  /** The app's Workers. Their names stay theirs while they restart. */
  readonly #appNames = new Set<string>();

  constructor(app: string, machine: string) {
    this.#app = app;
    this.#machine = machine;
  }

  /** Brings the copies up to date. `stack` is the registry of the stack that runs `project`. Returns a warning for each handler that is not found. */
  join(stack: string, project: Written): string[] {
    const [own, machine, names] = [this.#originals(this.#app), this.#originals(this.#machine), workersOf(project)];
    for (const name of own.keys()) this.#appNames.add(name);
    const others = new Map([...machine].filter(([name]) => this.#appNames.size > 0 && !this.#appNames.has(name) && !names.includes(name)));
    const worker = this.#originals(stack).get(workerOf(project, ''));
    const sealpost = worker ? names.filter((name) => !this.#appNames.has(name)).map((name) => [name, worker] as const) : [];

    const warnings: string[] = [];
    const wanted = new Map<string, Entry>();
    for (const [name, entry] of [...others, ...sealpost]) wanted.set(join(this.#app, name), entry);
    for (const [name, entry] of [...own, ...sealpost]) if (!machine.has(name)) wanted.set(join(this.#machine, name), entry);
    for (const { binding, service } of project.services ?? []) {
      // The stack runs the top level, and the app may run any environment.
      const targets = environmentsOf(project).map(([, table]) => bindingIn(table, binding)?.service ?? '');
      const entry = [own, others].flatMap((entries) => targets.flatMap((name) => entries.get(name) ?? []))[0];
      if (entry) wanted.set(join(stack, String(service)), entry);
      else if (/^APP_EVENTS/.test(binding) && own.size > 0) {
        warnings.push(`${binding} names the Worker ${service}, which does not run here, so its events wait. Vite runs ${[...own.keys()].join(', ')}.`);
      }
    }
    this.#keep(wanted);
    return warnings;
  }

  /** Removes the copies. Those of a killed process go stale. */
  part(): void {
    this.#keep(new Map());
  }

  #keep(wanted: Map<string, Entry>): void {
    for (const [path, { text }] of this.#copies) {
      if (wanted.has(path)) continue;
      if (entryAt(path)?.text === text) rmSync(path, { force: true });
      this.#copies.delete(path);
    }
    for (const [path, entry] of wanted) {
      const [present, last] = [entryAt(path), this.#copies.get(path)];
      // Of two dev servers on one stack, the later one keeps the events.
      if (present && last?.text === entry.text && (present.text !== entry.text || +last.touched === +entry.touched)) continue;
      unlessGone(() => {
        mkdirSync(dirname(path), { recursive: true });
        if (present?.text !== entry.text) writeFileSync(path, entry.text);
        this.#copies.set(path, entry);
        utimesSync(path, entry.touched, entry.touched);
      });
    }
  }

  #originals(folder: string): Map<string, Entry> {
    const entries = new Map<string, Entry>();
    for (const name of unlessGone(() => readdirSync(folder)) ?? []) {
      const entry = entryAt(join(folder, name));
      if (entry && entry.text !== this.#copies.get(join(folder, name))?.text) entries.set(name, entry);
    }
    return entries;
  }
}

function entryAt(path: string): Entry | undefined {
  const entry = unlessGone(() => ({ touched: statSync(path).mtime, text: readFileSync(path, 'utf8') }));
  return entry && Date.now() - +entry.touched < STALE_MS ? entry : undefined;
}

/** Other processes change these folders at any time. The next round sees what they did. */
function unlessGone<Value>(step: () => Value): Value | undefined {
  try {
    return step();
  } catch {
    return undefined;
  }
}
