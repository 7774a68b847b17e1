// Finds mails that may still be rows of the app's outbox. The table is read before their states: a row that has left it
// by then is recorded in Sealpost.
import { type KeyAnswer, type KeySource, type KeyState, keyJson, lookUp, oneOrMany, stateOf } from './by-key.js';
import type { Connection } from './connection.js';
import { SealpostError } from './error.js';
import type { Options } from './exchange.js';
import type { MailKey } from './intent.js';
import { clueOf, keyText, lacksKey, type Outline, outlineOf, rangesOfKey } from './outbox-ids.js';
import type { OutboxTable, PageRow } from './outbox-table.js';

/** A row whose `intent` has been parsed. */
type Row = PageRow & { mail: Outline };
type Order = Pick<PageRow, 'committedAt' | 'seq'>;

export function outboxByKey(table: OutboxTable, connection: Connection): Pick<KeySource, 'statusByKey'> {
  /** A row may have an `idempotencyKey` as its family's only key field, and only Sealpost knows that field's name. */
  async function keyFieldsOf(mails: readonly MailKey[], options?: Options): Promise<Map<string, string | undefined>> {
    const named = mails.filter(({ idempotencyKey }) => idempotencyKey !== undefined);
    const samples = [...new Set(named.map(({ family }) => family))].map((family) => ({ family, idempotencyKey: 0 }));
    const answers = samples.length > 0 ? await lookUp(connection, samples, options) : [];
    return new Map(samples.map(({ family }, at) => [family, answers[at]?.keyField]));
  }

  async function rowsByKey(mails: readonly MailKey[], options?: Options): Promise<Map<string, Row[]>> {
    const keyFields = await keyFieldsOf(mails, options);
    const ranges = mails.flatMap((mail) =>
      rangesOfKey(mail, mail.idempotencyKey === undefined ? undefined : keyFields.get(mail.family)),
    );
    const found = await table.outlines(ranges, mails.map(clueOf));
    table.assertNoneHidden();
    const byKey = new Map<string, Row[]>();
    for (const row of found.sort(compare)) {
      const mail = outlineOf(row);
      const rows = byKey.get(keyText(mail)) ?? [];
      rows.push({ ...row, mail });
      byKey.set(keyText(mail), rows);
    }
    return byKey;
  }

  async function find(mails: readonly MailKey[], options?: Options): Promise<(KeyAnswer & { rows: Row[] })[]> {
    const byKey = await rowsByKey(mails, options);
    const answers = await lookUp(connection, mails, options);
    return mails.map((mail, at) => {
      const answer = answers[at] ?? {};
      // The rows that lack the same value are other people's. Sealpost takes the key if the family has no such field.
      const rows = answer.refusal && lacksKey(mail) ? [] : byKey.get(keyText(outlineOf({ intent: keyJson(mail) })));
      return { ...answer, rows: rows ?? [] };
    });
  }

  async function one(mail: MailKey, options?: Options): Promise<KeyState> {
    const [found = { rows: [] }] = await find([mail], options);
    // Without a row, a refused key is the caller's mistake. With one, its family may merely await its deployment.
    if (found.refusal && found.rows.length === 0)
      throw new SealpostError(found.refusal.code === 'not_allowed' ? 403 : 422, found.refusal, false);
    return newestState(found);
  }

  return { statusByKey: oneOrMany(one, async (mails, options) => (await find(mails, options)).map(newestState)) };
}

/**
 * The state of a key's newest mail, which is a row's if that replaces the recorded mail or there is none. A cancellation
 * counts only once Sealpost has it, since the mail may go out until then.
 */
function newestState(found: KeyAnswer & { rows: Row[] }): KeyState {
  const open = found.rows.filter((row) => !row.mail.cancel && !isOutdated(row, found));
  const replacement = open.map(({ mail }) => mail.replace).lastIndexOf(true);
  if (open.length === 0 || (found.state && replacement < 0)) return stateOf(found, 'absent');
  const waits = open.slice(Math.max(replacement, 0)).some(({ refusedBy }) => refusedBy === null);
  return { id: null, status: waits ? 'in_outbox' : 'refused', cause: null, delivery: null };
}

/** A row stays in the table for a while after Sealpost has taken it, or a later change of its key. */
function isOutdated(row: Row, { lastChange }: KeyAnswer): boolean {
  if (!lastChange || (lastChange.refused && lastChange.seq === row.seq)) return false;
  return compare(row, lastChange) <= 0;
}

function compare(one: Order, other: Order): number {
  return one.committedAt - other.committedAt || one.seq - other.seq;
}
