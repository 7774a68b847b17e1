// What 1770e08 added to the types, held against today's as in compare.ts: more names, and `sealpost/testing`.
import type * as Today from 'sealpost/testing';
import type * as Released from '../released/client-1770e08/testing.js';
import type { Used } from './compare.js';

export type { ReportType, TestClient, TestMail, TestSettings } from 'sealpost/testing';
export type {
  Bytes,
  EventData,
  EventDetails,
  EventType,
  Feed,
  Forecast,
  MailEvent,
  Recipients,
  RemoteAttachment,
  Replay,
  Replayed,
  Resubscribed,
} from 'sealpost-client';

declare const today: Used<typeof Today>;
export const released: Used<typeof Released> = today;
