// Estimates the space that waiting mails will need until they are sent, which the Durable Object keeps in reserve.
// Counting all of them is slow, so capacity.ts adds new mails to a running total, which is therefore an upper bound.
import type { SqlStorage } from 'cloudflare:workers';

/** The bytes that a recorded mail will still add: attempts, history and provider events, with a few retries. */
const MAIL_BYTES = 4_000;
/** The assumed size of a rendered template. */
const TEMPLATE_BYTES = 30_000;
/** A request is stored (frozen) only while its mail is being sent, and the relay queues this many mails at most. */
const FROZEN_MAILS_MAX = 10_000;
const FROZEN_BYTES_MAX = FROZEN_MAILS_MAX * TEMPLATE_BYTES;

/** SQL for the size of a mail's future provider request. Only unfinished mails have a `relay_at`. */
const TO_FREEZE = `iif(relay_at IS NOT NULL AND request_id IS NULL, letter_bytes + (template IS NOT NULL) * ${TEMPLATE_BYTES}, 0)`;

/** Waiting mails up to a `seq`, and the bytes of their requests that are not frozen yet. */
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
  const query = `SELECT max(seq) AS seq, count(relay_at) AS mails, total(${TO_FREEZE}) AS bodyBytes,
    CASE WHEN max(bulk) THEN 'bulk' WHEN max(priority) THEN 'ordinary' ELSE 'urgent' END AS kind FROM outbox WHERE seq > ?`;
  const row = sql.exec(query, seq).one();
  return row.seq === null ? undefined : (row as Recorded);
}

/** Counts the waiting mails up to `seq`. */
export function countWaiting(sql: SqlStorage, seq: number): Waiting {
  const waiting = 'FROM outbox INDEXED BY outbox_due WHERE relay_at IS NOT NULL AND seq <= ?1';
  const query = `SELECT ?1 AS seq, (SELECT count(*) ${waiting}) AS mails, total(bytes) AS bodyBytes
    FROM (SELECT ${TO_FREEZE} AS bytes ${waiting} ORDER BY relay_at LIMIT ${FROZEN_MAILS_MAX})`;
  return sql.exec(query, seq).one() as Waiting;
}

/** Counts the mails that consumers are working on. */
export function countClaimed(sql: SqlStorage): number {
  return Number(sql.exec('SELECT count(*) AS mails FROM outbox WHERE claim_token IS NOT NULL').one().mails);
}
