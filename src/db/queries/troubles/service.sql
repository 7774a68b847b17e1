-- Reads the state of the relay, the queue, the letterbox, the quarantine and the schema, as one row.
SELECT
  relay.last_tick_at,
  coalesce({lately_missed_ticks}, 0) AS missed_ticks,
  iif(relay.broker_error IS NOT NULL AND {mail_waits_for_queue}, relay.broker_error, NULL) AS queue_error,
  letterbox_since, late_letters,
  -- Entries from 'outbox' stand for unsent mails, not for input.
  (SELECT count(*) FROM (SELECT 1 FROM parking WHERE state = 'parked' AND source <> 'outbox' LIMIT 1000))
    AS quarantined,
  (SELECT max(version) FROM schema_migrations) AS schema_version,
  max({schema_serves_from}, coalesce((SELECT serves_from FROM schema_migrations WHERE version = 1), 0))
    AS schema_serves_from
FROM (
  SELECT min(created_at) AS letterbox_since, count(*) FILTER (WHERE created_at <= :late_since) AS late_letters
  -- `seq > 0` is always true, and makes SQLite search an index.
  FROM (SELECT created_at FROM letterbox WHERE closed_at IS NULL AND seq > 0 ORDER BY seq LIMIT :rows_max)
)
LEFT JOIN relay_health relay ON relay.id = 1
