// The letterbox: an app that shares the database owes its mails in its own transaction.
import type { Intent } from './intent.js';
import { toJson } from './json.js';
import { checkTimes } from './times.js';

const PUT = 'INSERT INTO letterbox (id, intent, created_at) VALUES (?, ?, ?) ON CONFLICT (id) DO NOTHING';

/** A statement that puts one intent into the letterbox. */
export interface Letter {
  sql: string;
  args: [id: string, intent: string, createdAt: number];
}

/**
 * The statements that owe these mails, for the transaction that writes what they are about: with it they stand or fall.
 * Made once or made anew, they owe each fact one mail.
 */
export function letterboxStatements(intents: Intent[]): Letter[] {
  const now = Date.now();
  return intents.map((intent) => {
    if (intent.replace || Reflect.get(intent, 'cancel'))
      throw new TypeError("Sealpost: nothing was stored, because the letterbox cannot replace or cancel an email. Use outboxRow, with an outbox in your app's database.");
    const json = toJson(intent);
    checkTimes(intent);
    return { sql: PUT, args: [crypto.randomUUID(), json, now] };
  });
}
