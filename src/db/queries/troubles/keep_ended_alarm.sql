-- Keeps the alarm :code, which end_alarm.sql is about to delete, if it was reported. With :counts, it counts the mails
-- that have suffered since the trouble began, among 1000 that wait and 10000 of each other kind.
--
-- Those are the mails of :families, or all if that is NULL. With :reasons, an attempt of theirs must have met one.
INSERT OR IGNORE INTO outbox_ended_alarms
  (code, since, until, ending, concerned, stops, late, waiting, expired, failed, unknown, is_to_be_posted)
SELECT
  code, :began_at, :now, :ending, causes, :stops, late, waiting, expired,
  -- A refused mail has no row in the outbox.
  iif(code = 'requests_refused', figure, failed), unknown,
  -- No end is posted if no post of the beginning was tried.
  :has_alarm_url AND post_state <> 2
FROM alarms
CROSS JOIN (
  SELECT
    count(*) FILTER (WHERE fate = 'sent') AS late, count(*) FILTER (WHERE fate = 'waits') AS waiting,
    count(*) FILTER (WHERE fate = 'expired') AS expired, count(*) FILTER (WHERE fate = 'failed') AS failed,
    count(*) FILTER (WHERE fate = 'unknown') AS unknown
  FROM (
    -- A mail whose deadline has passed has ended, whether or not a consumer has stored that yet.
    SELECT *, CASE
      WHEN relay_at IS NULL THEN status
      WHEN not_after <= :now AND status <> 'processing' THEN iif(doubts > 0, 'unknown', 'expired')
      ELSE 'waits'
    END AS fate
    FROM outbox
  ) o
  WHERE :counts
    AND seq IN (
      SELECT * FROM (
        SELECT seq FROM outbox INDEXED BY outbox_sent WHERE status = 'sent' AND settled_at >= :began_at LIMIT 10000
      )
      UNION ALL SELECT * FROM (
        SELECT seq FROM unreached_mails WHERE settled_at >= :began_at AND status <> 'canceled' LIMIT 10000
      )
      UNION ALL SELECT * FROM (SELECT seq FROM outbox INDEXED BY outbox_due WHERE relay_at > 0 LIMIT 1000)
      UNION ALL SELECT * FROM (
        SELECT seq FROM outbox WHERE status = 'unknown' AND resolved_at IS NULL AND seq > 0
        ORDER BY seq DESC LIMIT 10000
      )
    )
    AND CASE
      WHEN status = 'unknown' THEN coalesce(window_anchor_at, created_at) >= :began_at - :late_ms
      WHEN status = 'sent' OR relay_at IS NOT NULL
        THEN coalesce(settled_at, :now) - max(created_at, coalesce(not_before, 0)) > :late_ms
          AND cause NOT IN ('held', 'outside_hours', 'app_limit')
      ELSE true
    END
    AND (:families IS NULL OR +family IN (SELECT value FROM json_each(:families)))
    AND (
      :reasons IS NULL
      OR EXISTS (SELECT 1 FROM attempts WHERE outbox_id = o.id AND error IN (SELECT value FROM json_each(:reasons)))
    )
)
WHERE code = :code AND seen_at <= :now AND reported_at IS NOT NULL
