// The types of the events that report a mail's outcome to an app, and the iterator over the event feed. An app gets the
// same events from its webhook and from the feed; see docs/events.md.
import type { FamilyName } from './intent.js';

/**
 * The fields in the `data` of every event. Addresses, texts, tags and headers are empty once the mail's personal data
 * has been deleted.
 */
export interface EventData {
  /** The id that Sealpost returned when it recorded the mail. */
  email_id: string;
  /** The `Message-ID` that the provider was given, or an empty text. */
  message_id: string;
  /** When the mail was recorded. */
  created_at: string;
  from: string;
  to: string[];
  subject: string;
  tags: Record<string, string>;
  /** The mail's own headers. */
  headers: { name: string; value: string }[];
  sealpost: {
    family: FamilyName;
    /**
     * The mail's `idempotencyKey`, as the app gave it. A mail that is sensitive or has a secret shows no key, nor does
     * one whose content is deleted.
     */
    idempotencyKey?: string | number;
    /** Its `key`, likewise. */
    key?: Record<string, string | number>;
    /** Its revision. It comes with either key. */
    revision?: number;
    /** True beside a key that belongs to a newer mail by now. If you track mails by key, skip this event. */
    replaced?: boolean;
    /** The cause of the mail's new state, or the type of the provider event. */
    cause: string;
    /**
     * Whom a bounce blames, or a delay whose reason is known. With `set_up`, the sender or the content was refused, so
     * do not mark the address as bad.
     */
    fault?: 'address' | 'set_up' | 'unclear';
    /** True if it is unclear which of the mail's recipients the event is about. Do not mark an address as bad then. */
    recipientUnclear?: boolean;
    /** True on `email.delivery_delayed` if the mail had ended unsent, and waits in Sealpost again, as after an undo. */
    requeued?: boolean;
  };
}

/** The event types, each with the additional fields of its `data`. */
export interface EventDetails {
  'email.sent': unknown;
  'email.delivered': unknown;
  'email.delivery_delayed': unknown;
  'email.bounced': { bounce: { type: 'Permanent' | 'Transient' | 'Undetermined'; subType: string; message: string } };
  'email.complained': unknown;
  'email.failed': { failed: { reason: string } };
  'email.suppressed': { suppressed: { type: string; message: string } };
  'email.opened': { open?: { timestamp: string; ipAddress: string; userAgent: string } };
  'email.clicked': { click: { link: string; timestamp: string; ipAddress: string; userAgent: string } };
  /** It is unknown whether the provider accepted the mail. */
  'sealpost.unknown': unknown;
  /** The mail was not sent, and waits for an operator. */
  'sealpost.dead_letter': unknown;
  'sealpost.expired': unknown;
  'sealpost.canceled': unknown;
  'sealpost.unsubscribed': unknown;
}

export type EventType = keyof EventDetails;

/** An event; `MailEvent<'email.bounced'>` is one of that type. It may come again, with the same `id`. */
export type MailEvent<Type extends EventType = EventType> = {
  [Each in Type]: { id: string; type: Each; created_at: string; data: EventData & EventDetails[Each] };
}[Type];

/**
 * An event of Resend about a contact, or about mail that did not go through Sealpost. The app gets it unchanged if the
 * setting `APP_WEBHOOK_FORWARD` is on.
 */
export interface ForwardedEvent {
  id: string;
  type: string;
  created_at: string;
  data: Record<string, unknown>;
  forwarded: true;
}

/** One response of the feed. */
export interface FeedPage {
  items: MailEvent[];
  next: string;
  hasMore: boolean;
}

/** The events after a cursor, oldest first. A loop over the feed ends at the newest; a later loop continues there. */
export interface Feed extends AsyncIterable<MailEvent> {
  /** Pass this as `after` to continue later. It advances only after a whole page, so it never skips an event. */
  readonly cursor: string | undefined;
}

/** Creates a feed that begins after the cursor `start`. `page` fetches the events after a cursor. */
export function feed(start: string | undefined, page: (after: string | undefined) => Promise<FeedPage>): Feed {
  let cursor = start;
  return {
    get cursor() {
      return cursor;
    },
    async *[Symbol.asyncIterator]() {
      for (;;) {
        const { items, next, hasMore } = await page(cursor);
        yield* items;
        cursor = next;
        if (!hasMore) return;
      }
    },
  };
}
