-- Query: the amounts that the next :window uncounted rows of `events` add to the delivery statistics, in the column
-- order of `outbox_rates`. The trigger `outbox_rates_taken_back` subtracts outcomes that change later.
--
-- 86400000 is a day in ms.
SELECT
  iif(span.is_day, day, -1) AS day,
  family,
  sum(is_sent) AS sent,
  sum(cause IN ('delivery_delivered', 'delivery_complained')) AS delivered,
  sum(cause = 'delivery_bounced') AS bounced,
  sum(cause = 'delivery_complained') AS complained,
  count(ms) AS timed,
  coalesce(sum(ms), 0) AS waited_ms,
  -- A histogram of the time until acceptance. `IS 1` counts an unknown time as 0.
  sum(ms <= 250 IS 1),
  sum(ms <= 500 IS 1), sum(ms <= 1000 IS 1), sum(ms <= 2000 IS 1), sum(ms <= 5000 IS 1), sum(ms <= 15000 IS 1),
  sum(ms <= 60000 IS 1), sum(ms <= 300000 IS 1), sum(ms <= 3600000 IS 1), sum(ms <= 86400000 IS 1)
FROM (
  SELECT
    -- An operator's verdict may be disproved, which clears `settled_at`, so it counts on the day of its event.
    iif(e.cause = 'verdict_sent', e.at, coalesce(o.settled_at, e.at)) / 86400000 AS day,
    o.family, e.cause, e.from_status IS NOT 'sent' AS is_sent,
    -- The time of acceptance is known only from a provider's response.
    iif(e.cause = 'accepted', max(0, o.settled_at - max(o.created_at, coalesce(o.not_before, 0))), NULL) AS ms
  FROM events e
  CROSS JOIN outbox o ON o.id = e.outbox_id
  WHERE e.seq > {counted_events}
    AND e.seq <= {counted_events} + :window
    AND e.to_status = 'sent'
    AND (
      e.from_status IS NOT 'sent' OR e.cause IN ('delivery_delivered', 'delivery_bounced', 'delivery_complained')
    )
) AS change
-- Each change counts twice: for its own day, and for the day -1, which holds the totals.
CROSS JOIN (SELECT 1 AS is_day UNION ALL SELECT 0) AS span
GROUP BY 1, 2
