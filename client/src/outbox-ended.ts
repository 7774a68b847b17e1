// Finds the refused rows that a later row of their key has ended, with `replace` or `cancel`. No sweep may offer them
// again, so they would stay in the table, and be listed as lost.
import { isAppsOwnId, keyText, lacksKey, outlineOf, rangeOfRow, rangesOfKey } from './outbox-ids.js';
import type { OutboxTable, PageRow } from './outbox-table.js';

/** The refused rows among which those with an app's own ids are looked for. No index finds these by their keys. */
const ROWS_MAX = 100;
/** Spares parsing a plain row. */
const MAY_BE_CHANGE = /"(?:replace|cancel)"/;

/** Sealpost has answered each row of `page`, and has refused `refusedNow`. A page of plain rows costs no query. */
export async function endedRows(table: OutboxTable, page: PageRow[], refusedNow: PageRow[]): Promise<{ id: string }[]> {
  const changes = page
    .filter(({ intent }) => MAY_BE_CHANGE.test(intent))
    .map((row) => ({ row, mail: outlineOf(row) }))
    // The rows that lack the same value are other people's.
    .filter(({ mail }) => (mail.replace || mail.cancel) && !lacksKey(mail))
    // A change ends each revision of its key.
    .map((change) => ({ ...change, key: keyText({ ...change.mail, revision: 0 }) }));
  if (changes.length === 0) return [];

  function isEnded(refused: PageRow): boolean {
    const refusedKey = keyText({ ...outlineOf(refused), revision: 0 });
    return changes.some(
      ({ row, key }) => key === refusedKey && (row.committedAt - refused.committedAt || row.seq - refused.seq) > 0,
    );
  }

  const ids = refusedNow.filter(isEnded).map(({ id }) => id);
  const someRefused = await table.someRefused(ROWS_MAX);
  if (someRefused.length > 0) {
    const ranges = [
      ...changes.flatMap(({ mail }) => rangesOfKey(mail)),
      ...someRefused.filter(isAppsOwnId).map(rangeOfRow),
    ];
    for await (const rows of table.pages(ranges, () => ({ rowsMax: ROWS_MAX, except: [] }))) {
      for (const row of rows) if (row.refusedBy !== null && isEnded(row)) ids.push(row.id);
    }
  }
  return ids.map((id) => ({ id }));
}
