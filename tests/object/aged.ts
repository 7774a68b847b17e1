// Fills a database by SQL with the rows that a long time of sending leaves behind. The bench uses it too.
const DAY_MS = 86_400_000;
const RETENTION_MS = 7 * DAY_MS;
const PAGE_MAILS = 5_000;

export interface Age {
  mails: number;
  /** The mails are spread evenly over this many days before `now`, which is the Worker's time. */
  days: number;
  now: number;
}

/** SQL for random hexadecimal digits. */
const hex = (digits: number): string => `lower(hex(randomblob(${digits / 2})))`;

/**
 * Adds delivered mails of the family `emails`. Those of the last week have their content, attempt and provider events,
 * and the others are pruned. Mail number N has the subject "Invoice N". `sql` runs one statement.
 */
export async function addOldMails(sql: (text: string) => Promise<unknown>, age: Age): Promise<void> {
  for (let done = 0; done < age.mails; done += PAGE_MAILS) {
    const count = Math.min(PAGE_MAILS, age.mails - done);
    for (const statement of [insertMails(age, done, count), ...insertTheirRows(count)]) await sql(statement);
  }
  await sql(`INSERT OR IGNORE INTO reconciliations (day, at, recorded, counted, sent, heard, strays, owed)
    SELECT day * ${DAY_MS}, (day + 1) * ${DAY_MS}, sum(sent) OVER so_far, sum(sent) OVER so_far, sent, sent, 0, 0
    FROM outbox_rates WHERE day BETWEEN 0 AND ${Math.floor(age.now / DAY_MS) - 2} WINDOW so_far AS (ORDER BY day)`);
  await sql('UPDATE outbox_rates_position SET counted = (SELECT max(seq) FROM events)');
  await sql(`INSERT OR REPLACE INTO outbox_feed (id, kept_after, webhook_after, webhook_since, dated_until)
    SELECT 1, coalesce(max(seq) FILTER (WHERE at <= ${age.now - RETENTION_MS}), 0),
      iif(webhook_after IS NULL, NULL, max(seq)), webhook_since, max(seq)
    FROM events LEFT JOIN outbox_feed`);
}

function insertMails({ mails, days, now }: Age, done: number, count: number): string {
  const isPruned = `at <= ${now - RETENTION_MS}`;
  const columns = {
    id: 'id',
    family: "'emails'",
    fingerprint: hex(64),
    fingerprint_version: 1,
    fingerprint_secret_id: "'k1'",
    recipient_hash: hex(64),
    domain_hash: hex(64),
    idempotency_key: 'key',
    status: "'sent'",
    cause: "'accepted'",
    delivery: "'delivered'",
    delivery_at: 'at',
    delivery_rank: 3,
    claim_count: 1,
    attempt_count: 1,
    publish_count: 1,
    published_at: 0,
    window_anchor_at: 'at',
    letter_bytes: 720,
    request_id: 'key',
    request_position: 0,
    request_sha256: 'hash',
    standalone_request: 'substr(hash, 1, 8)',
    request_bytes: 860,
    provider: "'resend'",
    provider_scope: "'main'",
    provider_message_id: hex(36),
    created_at: 'at - 200',
    updated_at: 'at',
    settled_at: 'at',
    pruned_at: `iif(${isPruned}, at + ${RETENTION_MS}, NULL)`,
    search_text: `iif(${isPruned}, NULL, char(31) || 'customer' || n || '@example.org invoice ' || n)`,
  };
  return `WITH RECURSIVE numbers (n) AS (SELECT ${done + 1} UNION ALL SELECT n + 1 FROM numbers LIMIT ${count}),
    mails AS MATERIALIZED (
      SELECT n, printf('em_%08d', n) || ${hex(16)} AS id, 'sealpost-' || ${hex(64)} || '-0' AS key, ${hex(64)} AS hash,
        ${Math.floor(now)} - (${mails + 1} - n) * ${Math.floor((days * DAY_MS) / mails)} AS at
      FROM numbers)
    INSERT INTO outbox (${Object.keys(columns)}) SELECT ${Object.values(columns)} FROM mails`;
}

/** The other rows of the newest `count` mails. */
function insertTheirRows(count: number): string[] {
  const isNew = `o.seq > (SELECT max(seq) FROM outbox) - ${count}`;
  const isKept = `${isNew} AND pruned_at IS NULL`;
  const number = 'CAST(substr(id, 4, 8) AS INTEGER)';
  return [
    `INSERT INTO intent_keys (key, secret_id, outbox_id) SELECT substr(idempotency_key, 10, 64), 'k1', id FROM outbox o WHERE ${isNew}`,
    `INSERT INTO letters SELECT id, json_object(
        'content', json_object('from', json_object('email', 'shop@example.com'), 'subject', 'Invoice ' || ${number},
          'text', ${hex(600)}),
        'to', json_object('email', 'customer' || ${number} || '@example.org'), 'v', 1)
      FROM outbox o WHERE ${isKept}`,
    `INSERT INTO attempts (id, outbox_id, claim_token, opened_at, planned_at, closed_at, outcome, http_status, error,
        provider_message_id, request_id, provider)
      SELECT 'att_' || substr(id, 4), id, ${hex(30)}, created_at, created_at, settled_at, 'accepted', 200, 'accepted',
        provider_message_id, request_id, provider FROM outbox o WHERE ${isKept}`,
    // Both are inserted as `sent`, since a trigger would add the event of a `delivered` out of order.
    `INSERT INTO receipts (event_id, news, at, received_at, provider, provider_scope, message_id, tagged_id,
        recipient_hash, outbox_id, processed_at)
      SELECT o.id || value, 'sent', settled_at, settled_at, provider, provider_scope, provider_message_id, o.id,
        recipient_hash, o.id, settled_at FROM outbox o CROSS JOIN json_each('["sent","delivered"]') WHERE ${isKept}`,
    `UPDATE receipts SET news = 'delivered' WHERE event_id IN (SELECT id || 'delivered' FROM outbox o WHERE ${isKept})`,
    `WITH steps (before, after, why, news) AS (VALUES ('pending', 'processing', 'claimed', NULL),
        ('processing', 'sent', 'accepted', NULL), ('sent', 'sent', 'delivery_sent', NULL),
        ('sent', 'sent', 'delivered', 'delivered'), ('sent', 'sent', 'delivery_delivered', NULL))
      INSERT INTO events (outbox_id, from_status, to_status, cause, at, news, receipt_id)
      SELECT id, before, after, why, settled_at, news, id || news FROM outbox o CROSS JOIN steps
      WHERE ${isNew} AND (pruned_at IS NULL OR why = 'delivery_delivered')`,
    ...[`settled_at / ${DAY_MS}`, '-1'].map(
      (day) => `INSERT INTO outbox_rates (day, family, sent, delivered)
        SELECT ${day} AS day, family, count(*), count(*) FROM outbox o WHERE ${isNew} GROUP BY day
        ON CONFLICT DO UPDATE SET sent = sent + excluded.sent, delivered = delivered + excluded.delivered`,
    ),
  ];
}
