// A compile-time compatibility test for the types of release 0.10.0 (commit 67a8a10). As in compare.ts, the
// assignment compiles only if the current types can be used in place of the released ones.
import type * as Today from 'sealpost/testing';
import type * as TodaysInbox from 'sealpost/testing/inbox';
import type * as TodaysPlugin from 'sealpost/vite';
import type * as Released from '../released/client-67a8a10/testing.js';
import type * as ReleasedInbox from '../released/client-67a8a10/testing-inbox.js';
import type * as ReleasedPlugin from '../released/client-67a8a10/vite.js';
import type { Used } from './compare.js';

// Every type that a program could name, beside those in compare.ts.
export type {
  Attachments,
  Bytes,
  D1Outbox,
  EventData,
  EventDetails,
  EventType,
  Feed,
  Forecast,
  ForwardedEvent,
  KeyCanceled,
  KeySource,
  KeyState,
  KeyStatus,
  MailEvent,
  MailKey,
  Outbox,
  OutboxDatabase,
  OutboxMail,
  OutboxRow,
  OutboxSettings,
  OutboxStatement,
  Outcome,
  Recipients,
  RefusedRow,
  RemoteAttachment,
  Replay,
  Replayed,
  Resubscribed,
  RunSql,
  SendResult,
  SqlOutbox,
  SqlOutboxSettings,
  SweepResult,
  TextAttachment,
} from 'sealpost-client';

// `Used<T>` rewrites a type so that added fields and string values are compatible, and removed ones are not.
declare const today: Used<typeof Today & typeof TodaysInbox & typeof TodaysPlugin>;
export const released: Used<typeof Released & typeof ReleasedInbox & typeof ReleasedPlugin> = today;

// The other direction: an app's own client with the released members lacks none of today's.
declare const member: keyof Today.TestClient;
export const known: keyof Released.TestClient = member;
