// What became of a mail, as the webhook and the feed tell it: docs/events.md.
import type { FamilyName } from './intent.js';

/** What the `data` of every event has. Its addresses, texts, tags and headers are empty once the mail's personal data is gone. */
export interface EventData {
  /** The id that Sealpost answered when it recorded the mail. */
  email_id: string;
  /** The `Message-ID` that the provider was given, or an empty text. Sealpost sends it from 0.4.0 on. */
  message_id?: string;
  /** When the mail was recorded. */
  created_at: string;
  from: string;
  to: string[];
  subject: string;
  tags: Record<string, string>;
  /** The mail's own headers. Sealpost sends them from 0.4.0 on. */
  headers?: { name: string; value: string }[];
  sealpost: {
    family: FamilyName;
    /** The cause of the mail's new state, or the word of the provider's event. */
    cause: string;
    /** The event may be about any of the mail's recipients, whoever is in `to`. Mark no address as bad then. */
    recipientUnclear?: boolean;
  };
}

/** The types of events, each with what its `data` has besides. */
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
  'sealpost.unknown': unknown;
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

/** An event of Resend about other mail or a contact, which `APP_WEBHOOK_FORWARD` passes on unchanged. */
export interface ForwardedEvent {
  id: string;
  type: string;
  created_at: string;
  data: Record<string, unknown>;
  forwarded: true;
}

/** One answer of the feed. */
export interface FeedPage {
  items: MailEvent[];
  next: string;
  hasMore: boolean;
}

/** The events after a cursor, the oldest first. A loop over it ends with the newest; another loop goes on from there. */
export interface Feed extends AsyncIterable<MailEvent> {
  /** The `after` with which to go on later. It moves once the loop has handled a whole page, so it never skips an event. */
  readonly cursor: string | undefined;
}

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
