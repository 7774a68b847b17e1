// Estimates the space that waiting mails will need until they are sent, which the Durable Object keeps in reserve.
// Counting all of them is slow, so between counts capacity.ts only adds new mails to a running total. The total is an
// upper bound, because it includes mails that have since been sent.
import type { SqlStorage } from 'cloudflare:workers';

/** The bytes that a recorded mail will still add: attempts, history and provider events, with a few retries. */
const MAIL_BYTES = 4_000;
/** The assumed size of a rendered template. */
const TEMPLATE_BYTES = 30_000;
/**
 * Before a mail is sent, its request to the provider is rendered, and stays frozen until the send is over. At most this
 * many mails are queued for sending at a time, which bounds the space for those requests.
 */
const FROZEN_MAILS_MAX = 10_000;
const FROZEN_BYTES_MAX = FROZEN_MAILS_MAX * TEMPLATE_BYTES;

/**
 * SQL for the size of a mail's future provider request: its content (`letter_bytes`) plus its template. It is 0 if the
 * mail is finished (no `relay_at`) or its request is already stored (`request_id`).
 */
const FUTURE_REQUEST_BYTES = `iif(relay_at IS NOT NULL AND request_id IS NULL, letter_bytes + (template IS NOT NULL) * ${TEMPLATE_BYTES}, 0)`;

/** The number of waiting mails up to the sequence number `seq`, and the bytes of their future provider requests. */
export type Waiting = { seq: number; mails: number; bodyBytes: number };

/** Newly recorded mails. `kind` is that of the least urgent among them. */
export type Recorded = Waiting & { kind: 'bulk' | 'ordinary' | 'urgent' };

export function reserveBytes({ mails, bodyBytes }: Waiting): number {
  return mails * MAIL_BYTES + Math.min(bodyBytes, FROZEN_BYTES_MAX);
}

export function sum(earlier: Waiting, later: Waiting): Waiting {
  return { seq: later.seq, mails: earlier.mails + later.mails, bodyBytes: earlier.bodyBytes + later.bodyBytes };
}

export function newestSeq(sql: SqlStorage): number {
  return Number(sql.exec('SELECT max(seq) AS seq FROM outbox').one().seq);
}

/** Sums up the mails recorded after `seq`. Returns undefined if there are none. */
export function recordedAfter(sql: SqlStorage, seq: number): Recorded | undefined {
  // `count(relay_at)` counts the unfinished mails. Priority 0 means urgent.
  const query = `SELECT max(seq) AS seq, count(relay_at) AS mails, total(${FUTURE_REQUEST_BYTES}) AS bodyBytes,
    CASE WHEN max(bulk) THEN 'bulk' WHEN max(priority) THEN 'ordinary' ELSE 'urgent' END AS kind FROM outbox WHERE seq > ?`;
  const row = sql.exec(query, seq).one();
  return row.seq === null ? undefined : (row as Recorded);
}

/**
 * Counts the waiting mails up to `seq`. Request sizes are summed only for the `FROZEN_MAILS_MAX` mails that are due
 * first, since no more requests are stored at a time.
 */
export function countWaiting(sql: SqlStorage, seq: number): Waiting {
  const fromWaitingMails = 'FROM outbox INDEXED BY outbox_due WHERE relay_at IS NOT NULL AND seq <= ?1';
  const query = `SELECT ?1 AS seq, (SELECT count(*) ${fromWaitingMails}) AS mails, total(bytes) AS bodyBytes
    FROM (SELECT ${FUTURE_REQUEST_BYTES} AS bytes ${fromWaitingMails} ORDER BY relay_at LIMIT ${FROZEN_MAILS_MAX})`;
  return sql.exec(query, seq).one() as Waiting;
}
