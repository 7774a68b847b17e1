-- Fixes the `created_at` of new events before an app first gets them, so that each mail's latest event agrees with
-- polling. It covers the :window rows after the cursor :after, or without one after the webhook's, and any earlier rows
-- that are not dated yet, up to :rows_max in all. Each inserted row runs the trigger of its `step`.
WITH bounds (dated_until, until) AS MATERIALIZED (
  SELECT max(dated_until, kept_after), max(coalesce(:after, webhook_after), kept_after) + :window
  FROM outbox_feed
  WHERE id = 1
),
undated AS MATERIALIZED (
  SELECT
    e.seq, e.outbox_id, e.at, bounds.until,
    CASE
      -- An unsubscription tells no result, and a result that is told again has its date.
      WHEN e.news IS NOT NULL THEN iif(e.news = 'unsubscribed' OR e.id_status IS NOT NULL, NULL, 'report')
      -- {is_for_app} is true here for an outcome such as 'sent' or 'failed'.
      WHEN {is_for_app} THEN 'state'
      WHEN coalesce(e.id_status, e.to_status) NOT IN ('pending', 'enqueued', 'processing', 'retry') THEN NULL
      -- It was waiting already, even if the event that said so has left the feed unread.
      WHEN e.from_status IN ('pending', 'enqueued', 'processing', 'retry') THEN NULL
      -- The id may have ended before: this is a retry, or concerns a mail that was sent in another's place.
      WHEN e.from_status IN ('failed', 'canceled', 'dead_letter') OR e.id_status IS NOT NULL THEN 'requeue'
      WHEN e.from_status IS NULL AND (SELECT first_id <> id FROM outbox WHERE id = e.outbox_id) THEN 'requeue'
    END AS step,
    e.from_status IS 'sent' OR coalesce(e.news, e.id_status) IS NOT NULL AS may_change_result
  FROM bounds
  CROSS JOIN events e ON e.seq > max(bounds.dated_until, bounds.until - :rows_max) AND e.seq <= bounds.until
)
INSERT INTO outbox_dating (step, mail_id, seq, now)
SELECT *
FROM (
  SELECT step, outbox_id, seq, at FROM undated WHERE step IS NOT NULL
  UNION ALL
  SELECT DISTINCT 'restate', outbox_id, until, :now FROM undated WHERE may_change_result
)
ORDER BY step = 'restate', seq
