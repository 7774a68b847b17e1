// What the Worker answers. A test holds these types to answers that it really gave.
import type { FamilyName } from './intent.js';
import type { AnswerCode, AskingStatus, Cause, Delivery, FieldCode, OpenStatus, SettledStatus } from './schema.js';

/** Where a mail stands: docs/states.md. */
export type Status = OpenStatus | SettledStatus | AskingStatus;

export interface Receipt {
  id: string;
  seq: number;
  /** Whether nothing new was recorded; then no second mail goes out. */
  duplicate: boolean;
  /** Of a duplicate: `key` where this very fact is recorded; `id` where another mail with this `id` waits, and nobody owes this one. */
  duplicateOf?: 'key' | 'id';
  status: Status;
  /** Only if it is `suppressed` by its family's `max_per_recipient`, or waits for the app's `per_day`. Nothing is wrong with the address then. */
  cause?: 'recipient_limit' | 'app_limit';
  /** Why it has ended without going out. */
  stoppedBy?: Cause;
  /** Why it does not go out now. */
  waitsFor?: Cause | 'scheduled';
  /** Whose codes and links the mail has: this request's, or those of an earlier one. */
  secret?: 'stored' | 'reused';
}

export interface Replayed {
  batch: string;
  mode: 'send' | 'backfill';
  new: number;
  known: number;
  /** Known with another meaning: nothing was recorded for them. */
  changed: number;
  /** In the order of the request. */
  intents: (Omit<Receipt, 'duplicate'> & { outcome: 'new' | 'known' | 'changed' })[];
}

/** How many intents of a replay are of one kind, and the first of them. */
interface Counted {
  count: number;
  samples: { position: number; id?: string; status?: Status }[];
}

/** What a replay would do. Intents outside their window and suppressed ones count as new, too. */
export interface Forecast {
  new: Counted;
  known: Counted;
  changed: Counted;
  outsideWindow: { closed: Counted; notYetOpen: Counted };
  suppressed: Counted;
}

/** A part of a list, the newest first. `next` goes into `after` for the next part; null on the last one. */
export interface Page<Item> {
  items: Item[];
  next: string | null;
}

/** Where an intent or a letter stands. A letter that is not adopted yet, or was refused, has no `id` and no `status`. */
export interface Standing {
  /** The id that was asked for. */
  asked: string;
  id: string | null;
  family: FamilyName | null;
  status: Status | null;
  /** Why; of a refused letter, what is wrong with it. */
  cause: Cause | FieldCode | AnswerCode | null;
  delivery: Delivery | null;
  /** Only of a mail with several recipients: each one's result, in the order of `to`, `cc` and `bcc`. */
  recipients?: { status: Status; cause: Cause; delivery: Delivery | null }[];
  /** Of a letter whose mail has one-time codes or links: `reused` where it says those of an earlier mail. */
  secret?: 'stored' | 'reused';
  /** Of a key whose request was merged into another's mail by its `id`. */
  merged?: boolean;
  updatedAt: string;
}

export interface Canceled {
  id: string;
  /** False where the mail may have gone out before. Nothing sends it any more. */
  canceled: boolean;
  status: Status;
}

export interface Resubscribed {
  family: FamilyName;
  /** False where something else keeps these mails from them, such as a complaint. */
  subscribed: boolean;
  suppressedFor: string | null;
}

/** Everything that happened to one intent: docs/api.md. */
export interface Story {
  id: string;
  seq: number;
  family: FamilyName;
  /** The name of the token that recorded it. */
  app: string | null;
  /** How many it has in `to`, `cc` and `bcc`. */
  recipients: number;
  /** How many of them do not get it: suppressed, or not allowed in this environment. */
  recipientsLeftOut: number;
  revision: number;
  status: Status;
  cause: Cause;
  deadLetterClass: 'pipeline' | 'recipient' | null;
  delivery: Delivery | null;
  deliveryAt: string | null;
  deliveryDetail: string | null;
  resend: number;
  resendOf: string | null;
  /** The mail that an operator sent in its place, if the state is that mail's. */
  stateOf?: string;
  replayBatch: string | null;
  batchId: string | null;
  resolvedAt: string | null;
  attemptCount: number;
  claimCount: number;
  publishCount: number;
  nextAttemptAt: string | null;
  notBefore: string | null;
  notAfter: string | null;
  /** The provider that it went to, or was last to go to. */
  provider: string | null;
  providerMessageId: string | null;
  lastError: string | null;
  createdAt: string;
  updatedAt: string;
  settledAt: string | null;
  /** In a family with `at_least_once`: it was sent a second time, or is about to be. */
  secondCopy?: { firstProvider: string; provider: string | null; text: string };
  attempts: { id: string; openedAt: string; closedAt: string | null; outcome: string | null; httpStatus: number | null; code: string | null; provider?: string }[];
  events: { from: Status | null; to: Status; cause: string; at: string; replayBatch?: string }[];
  /** `recipientUnclear`: a bounce or complaint that suppressed nobody, since the provider does not say whom it is about. */
  receipts: { news: string; detail: string | null; at: string; receivedAt: string; recipientUnclear: boolean }[];
}
