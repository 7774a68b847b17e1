// A compile-time compatibility test for the types that release 0.3.0 (commit 1770e08) added. The re-exports compile
// only if those names still exist, and the assignment only if the current `sealpost/testing` can be used in place of
// the released one. See also compare.ts.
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

// `Used<T>` rewrites a type so that added fields and string values are compatible, and removed ones are not.
declare const today: Used<typeof Today>;
export const released: Used<typeof Released> = today;
