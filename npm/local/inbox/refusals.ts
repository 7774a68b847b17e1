// Shows in the local inbox and the terminal which mails the Worker has refused. For a row of an app's outbox, nothing
// else fails: the app's request has succeeded by then, and the mail just does not arrive.
import { sayPart } from '../../lib/say.mjs';
import { operate, runningStack } from './stack.ts';

const NOTES_MAX = 5;
/** How long the inbox shows a refusal. */
const NOTE_MS = 3_600_000;

/** Replaces the Worker's advice, which is for production and asks for a deployment. */
export const REFUSAL_ADVICE =
  'Correct that in the app, and send it again. If families.toml or a template is wrong, save the fix, which needs no deployment here: the next sweep offers the refused rows in sealpost_outbox again.';

/** An entry of `GET /v1/causes` about refused mails. There is one for each app and code. */
interface Refusal {
  app: string;
  cause: string;
  explanation: string;
  /** Includes those of earlier refusals, for as long as the Worker lists the entry. */
  families?: { family: string | null; fields: string[] }[];
  lastAt: string;
}

export class Refusals {
  readonly #home: string;
  readonly #print: typeof sayPart;
  readonly #now: () => number;
  readonly #startedAt: number;
  #dismissedAt = 0;
  /** The latest refusal of this run for each app and code. */
  readonly #latest = new Map<string, { at: number; note: string }>();

  /** `home` is the folder with the local state of `sealpost dev` (the "stack"). */
  constructor(home: string, print = sayPart, now = Date.now) {
    this.#home = home;
    this.#print = print;
    this.#now = now;
    this.#startedAt = now();
  }

  /** The notices for the inbox, newest first. */
  get notes(): string[] {
    const since = Math.max(this.#dismissedAt, this.#now() - NOTE_MS);
    const shown = [...this.#latest.values()].filter(({ at }) => at > since).sort((a, b) => b.at - a.at);
    return shown.slice(0, NOTES_MAX).map(({ note }) => note);
  }

  /** Hides the refusals so far. The terminal still gets each, because tests may empty the inbox between two refreshes. */
  dismiss(): void {
    this.#dismissedAt = this.#now();
  }

  /** Asks the Worker for its refusals, and prints the new ones. */
  async refresh(): Promise<void> {
    const stack = runningStack(this.#home);
    if (!stack) return;
    const { items = [] } = (await operate(stack, '/v1/causes')) as { items?: Partial<Refusal>[] };
    for (const refusal of items.filter(isAboutRefusedMails)) {
      const key = `${refusal.app} ${refusal.cause}`;
      const at = Date.parse(refusal.lastAt);
      if (at <= (this.#latest.get(key)?.at ?? this.#startedAt)) continue;
      const note = describe(refusal);
      this.#latest.set(key, { at, note });
      this.#print('refused', `${note} ${REFUSAL_ADVICE}`);
    }
  }
}

/** Only refusals have an `app`. Those of requests without a mail, such as for contacts, have no `explanation`. */
function isAboutRefusedMails(entry: Partial<Refusal>): entry is Refusal {
  return Boolean(entry.app && entry.explanation && entry.lastAt);
}

function describe({ app, cause, explanation, families = [], lastAt }: Refusal): string {
  const places = families.map(
    ({ family, fields }) => `${family ?? 'no known family'}${fields.length > 0 ? ` (${fields.join(', ')})` : ''}`,
  );
  const time = new Date(lastAt).toLocaleTimeString('en-GB');
  const where = places.length > 0 ? ` Seen so far in: ${places.join('; ')}.` : '';
  return `An email of "${app}" was refused at ${time} with ${cause}.${where} ${explanation}`;
}
