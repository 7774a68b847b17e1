// A compile-time compatibility test for the types that release 0.4.0 (commit 12fdd94) added. As in compare.ts, each
// assignment compiles only if the current type can be used in place of the released one.
import type * as Today from 'sealpost/testing';
import type { EventType, MailEvent } from 'sealpost-client';
import type * as ReleasedClient from '../released/client-12fdd94/index.js';
import type * as Released from '../released/client-12fdd94/testing.js';
import type { Used } from './compare.js';

export type { ForwardedEvent } from 'sealpost-client';

// `Used<T>` rewrites a type so that added fields and string values are compatible, and removed ones are not.
declare const today: Used<typeof Today>;
export const released: Used<typeof Released> = today;

// compare.ts skips the event types added after 0.3.0 (commit 1770e08), so compare each event type here.
declare const events: { [Type in EventType]: Used<Omit<MailEvent<Type>, 'type'>> };
export const releasedEvents: {
  [Type in ReleasedClient.EventType]: Used<Omit<ReleasedClient.MailEvent<Type>, 'type'>>;
} = events;
