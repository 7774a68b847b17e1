// `max_per_recipient` limits how many mails of one family an address gets. During local development, this file shows
// which mails the limit has stopped, and resets its counters. A stopped mail never reaches the local inbox, so the
// Worker's database is queried directly.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Failure, sayPart } from '../../lib/say.mjs';
import { readSettings } from '../../lib/settings.mjs';
import { pluralise } from '../pages/html.ts';
import { operate, runningStack, runSql, type Stack } from './stack.ts';

const NOTES_MAX = 5;
/** How long a stopped mail is reported. The Worker's alarm lasts equally long. */
const NOTE_MS = 3_600_000;

/**
 * For each family and recipient: the newest mail stopped after the given time, and the number of stopped mails.
 * `position` is the recipient's index among the addresses in the mail's content (`letters.body`).
 */
const STOPPED = `SELECT c.outbox_id, max(c.stopped_at), c.family, count(*), coalesce(r.position, 0), l.body
FROM outbox_recipient_counts c JOIN letters l USING (outbox_id) LEFT JOIN outbox_recipients r USING (outbox_id, recipient_hash)
WHERE c.stopped_at > CAST(? AS INTEGER) GROUP BY c.family, c.recipient_hash ORDER BY 2 DESC LIMIT ${NOTES_MAX}`;

export class Limits {
  /** One notice for each recipient and family with stopped mails, as of the last refresh. */
  notes: string[] = [];
  readonly #home: string;
  readonly #project: string;
  readonly #startedAt = Date.now();
  readonly #printed = new Set<string>();

  /** `home` is the folder with the stack's local state, and `project` the folder with families.toml. */
  constructor(home: string, project: string) {
    this.#home = home;
    this.#project = project;
    // Errors are ignored, because the stack's cron ticker already reports a Worker that does not respond.
    setInterval(() => this.#refresh().catch(() => {}), readSettings().tickMs).unref();
  }

  /**
   * Resets the counts of one address, or of all. The inbox calls this before it deletes their mails, and deletes none
   * if this throws.
   */
  async reset(address?: string): Promise<void> {
    try {
      const stack = this.#stack();
      if (!stack) return;
      if (address === undefined) await runSql(stack, 'DELETE FROM outbox_recipient_counts');
      else {
        // Counters are stored under a keyed hash of the address. This route is called only to obtain that hash.
        const { recipientHash, status } = await operate(stack, '/v1/suppressions/look-up', { address });
        // An invalid address has no counter to reset.
        if (status === 422) return;
        if (!recipientHash) throw new Error(`HTTP ${status}`);
        await runSql(stack, 'DELETE FROM outbox_recipient_counts WHERE recipient_hash = ?', recipientHash);
      }
      await this.#refresh();
    } catch (error) {
      throw new Failure(
        `no email was deleted, because the counts of max_per_recipient could not be reset (${(error as Error).message}); try again`,
      );
    }
  }

  async #refresh(): Promise<void> {
    const stack = this.#stack();
    const rows = stack ? await runSql(stack, STOPPED, String(Date.now() - NOTE_MS)) : [];
    this.notes = rows.map(([id, at, family, mails, position, content]) => {
      const { to, moreTo = [], cc = [], bcc = [] } = JSON.parse(String(content));
      const { email } = [to, ...moreTo, ...cc, ...bcc][Number(position)];
      const note = `Not sent: ${pluralise(Number(mails), 'email')} to ${email}, who has reached max_per_recipient of ${family}.`;
      // Print each notice to the terminal once, and not for mails that were stopped before this run.
      const isNew = Number(at) >= this.#startedAt && !this.#printed.has(id + note);
      this.#printed.add(id + note);
      if (isNew) sayPart('limit', `${note} To reset the count, choose "Delete all" at ${stack?.inboxUrl}`);
      return note;
    });
  }

  /** Returns the running stack that started this process, unless its project does not use `max_per_recipient`. */
  #stack(): Stack | undefined {
    const stack = runningStack(this.#home);
    if (!stack) return undefined;
    const families = readFileSync(join(this.#project, 'families.toml'), 'utf8');
    return /^[^#\n]*max_per_recipient/m.test(families) ? stack : undefined;
  }
}
