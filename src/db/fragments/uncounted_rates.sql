-- Query: the amounts to add to the delivery statistics (`outbox_rates`, in its column order), by day and family. They
-- come from the next :window rows of `events`, the history of all mails, that have not been counted yet.
-- If an outcome changes later, the trigger `outbox_rates_taken_back` subtracts it again.
--
-- 86400000 is a day in ms.
WITH change AS (
  SELECT
    -- A mail counts on the day it was sent (`settled_at`). If an operator merely declared it sent ('verdict_sent'),
    -- that column may be cleared later, so the event's time is used.
    iif(e.cause = 'verdict_sent', e.at, coalesce(o.settled_at, e.at)) / 86400000 AS day,
    o.family, e.cause, e.from_status IS NOT 'sent' AS became_sent,
    iif(e.from_status IS 'sent', 0, (
      SELECT max(count(*) - 1, 0) FROM outbox_recipients
      WHERE outbox_id = o.id AND coalesce(cause, 'refused_by_server') = 'refused_by_server'
    )) AS further,
    -- `ms` is how long the mail waited from being due until the provider accepted it. Only the provider's response
    -- (the cause 'accepted') gives that time, so it is NULL for every other event.
    iif(e.cause = 'accepted', max(0, o.settled_at - max(o.created_at, coalesce(o.not_before, 0))), NULL) AS ms
  FROM events e
  CROSS JOIN outbox o ON o.id = e.outbox_id
  -- {last_counted_event_seq} is the `seq` of the last event that has been counted.
  WHERE e.seq > {last_counted_event_seq}
    AND e.seq <= {last_counted_event_seq} + :window
    AND e.to_status = 'sent'
    AND (
      -- Either the mail has just become `sent`, or the provider has reported on its sole recipient. The trigger
      -- `outbox_rates_of_person` counts the results of several.
      e.from_status IS NOT 'sent' OR e.cause IN ('delivery_delivered', 'delivery_bounced', 'delivery_complained')
        AND NOT EXISTS (SELECT 1 FROM outbox_recipients WHERE outbox_id = o.id)
    )
),
-- The statistics keep each family's all-time totals under the day -1. Joining these two rows counts each change once
-- for its own day, and once for those totals.
span (is_day) AS (SELECT 1 UNION ALL SELECT 0)
SELECT
  iif(span.is_day, day, -1) AS day,
  family,
  sum(became_sent) AS sent,
  -- A mail that was reported as spam has arrived too.
  sum(cause IN ('delivery_delivered', 'delivery_complained')) AS delivered,
  sum(cause = 'delivery_bounced') AS bounced,
  sum(cause = 'delivery_complained') AS complained,
  -- The number and the sum of the known waits.
  count(ms) AS timed,
  coalesce(sum(ms), 0) AS waited_ms,
  -- A histogram: how many mails waited at most 250 ms, at most 500 ms, and so on. `IS 1` turns NULL into false.
  sum(ms <= 250 IS 1),
  sum(ms <= 500 IS 1), sum(ms <= 1000 IS 1), sum(ms <= 2000 IS 1), sum(ms <= 5000 IS 1), sum(ms <= 15000 IS 1),
  sum(ms <= 60000 IS 1), sum(ms <= 300000 IS 1), sum(ms <= 3600000 IS 1), sum(ms <= 86400000 IS 1),
  sum(further)
FROM change
CROSS JOIN span
GROUP BY 1, 2
