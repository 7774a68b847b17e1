// What 12fdd94 added to the types, held against today's as in compare.ts.
import type * as Today from 'sealpost/testing';
import type { EventType, MailEvent } from 'sealpost-client';
import type * as ReleasedClient from '../released/client-12fdd94/index.js';
import type * as Released from '../released/client-12fdd94/testing.js';
import type { Used } from './compare.js';

export type { ForwardedEvent } from 'sealpost-client';

declare const today: Used<typeof Today>;
export const released: Used<typeof Released> = today;

// compare.ts passes over the types of events that 1770e08 lacked.
declare const events: { [Type in EventType]: Used<Omit<MailEvent<Type>, 'type'>> };
export const releasedEvents: {
  [Type in ReleasedClient.EventType]: Used<Omit<ReleasedClient.MailEvent<Type>, 'type'>>;
} = events;
