// Finds and cancels a mail that may still be a row of the app's outbox. The table is read first: a row that has left it
// by then is recorded in Sealpost.
//
// The IO steps of a cancellation, and what a crash right after each leaves behind:
//
// 1. Post the key's rows as canceled. Deleting them would not be enough, since a sweep may have read them. A mail that
//    was new is now canceled, and the next sweep marks its row as refused.
// 2. Delete the rows, also refused ones. A mail that Sealpost had before still waits, and the app has had no response.
// 3. Cancel the mail in Sealpost. Only its response tells the app that the mail is canceled.
import { byKey, type KeyLookUp, type KeySource, type KeyState, keyJson, lookUp, stateIn } from './by-key.js';
import type { Connection } from './connection.js';
import { SealpostError } from './error.js';
import type { Options } from './exchange.js';
import type { MailKey } from './intent.js';
import { haveSameKey, keyedOf, lacksKey, rangesOfKey } from './outbox-ids.js';
import { type Post, SMALL_PAGE_ROWS } from './outbox-poster.js';
import type { OutboxTable, PageRow } from './outbox-table.js';

/** The errors for a family or key that Sealpost does not take, and under which it has recorded nothing. */
const KEY_REFUSED = ['intents_invalid', 'not_allowed'];

export function outboxByKey(table: OutboxTable, post: Post, connection: Connection): KeySource {
  const sealpost = byKey(connection);

  /** A row may have an `idempotencyKey` as its family's only key field, and only Sealpost knows that field's name. */
  async function askFirst(mail: MailKey, options?: Options): Promise<KeyLookUp> {
    try {
      if (mail.idempotencyKey !== undefined) return await lookUp(connection, mail, options);
    } catch (error) {
      if (!isKeyRefused(error)) throw error;
    }
    return { intents: [] };
  }

  async function* rowsOf(mail: MailKey, { keyField }: KeyLookUp, options?: Options): AsyncGenerator<PageRow[]> {
    // The rows that lack the same value are other people's. This throws, unless the family has no such field.
    if (lacksKey(mail)) await sealpost.statusByKey(mail, options);
    const asStored = keyedOf({ intent: keyJson(mail) });
    for await (const page of table.pages(rangesOfKey(mail, keyField), () => ({
      rowsMax: SMALL_PAGE_ROWS,
      except: [],
    }))) {
      table.assertNoneHidden();
      const rows = page.filter((row) => haveSameKey(keyedOf(row), asStored));
      if (rows.length > 0) yield rows;
    }
  }

  return {
    async statusByKey(mail, options) {
      const known = await askFirst(mail, options);
      if (known.intents.length > 0) return stateIn(known);
      let status: 'absent' | 'refused' | 'in_outbox' = 'absent';
      for await (const rows of rowsOf(mail, known, options)) {
        status = rows.some(({ refusedBy }) => refusedBy === null) ? 'in_outbox' : 'refused';
        if (status === 'in_outbox') break;
      }
      const state = await ifRecorded(sealpost.statusByKey(mail, options), status !== 'absent');
      return state ?? { id: null, status, cause: null, delivery: null };
    },

    async cancelByKey(mail, options) {
      for await (const rows of rowsOf(mail, await askFirst(mail, options), options)) {
        const canceled = rows.map((row) => ({ ...row, canceled: true as const }));
        // Sealpost records a refused row as a canceled mail with its key, and without content. An alarm about that row
        // may stay until an admin dismisses it.
        await post(canceled, options);
        // Sealpost cannot record a refused row's key if it has a value that is not allowed, or if the app may not use
        // the family. Such a row is deleted all the same, and goes out only if a deployment cures it in the seconds in
        // which a sweep is still posting it.
        await table.delete(rows);
      }
      const result = await sealpost.cancelByKey(mail, options);
      return result.id === null ? { ...result, status: 'absent' } : result;
    },
  };
}

function isKeyRefused(error: unknown): boolean {
  return error instanceof SealpostError && KEY_REFUSED.includes(error.code);
}

/** Without a row, a refused key is the caller's mistake. With one, its family may merely await its deployment. */
async function ifRecorded(call: Promise<KeyState>, hasRow: boolean): Promise<KeyState | undefined> {
  try {
    const result = await call;
    return result.id === null ? undefined : result;
  } catch (error) {
    if (hasRow && isKeyRefused(error)) return undefined;
    throw error;
  }
}
