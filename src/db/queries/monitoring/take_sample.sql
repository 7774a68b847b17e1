-- Adds the longest current delay, and the mails sent since the previous run, to the sample that begins at :at. A sample
-- is one point of the dashboard's chart, and covers ten minutes. It runs every minute. Two simultaneous runs may count
-- a mail twice, which is good enough for a chart.
--
-- `owed_since` is when a mail became due.
INSERT INTO samples (at, seen_at, late_ms, sent)
SELECT
  :at, :now,
  coalesce(:now - (SELECT owed_since FROM owed_mails WHERE owed_since <= :now ORDER BY owed_since LIMIT 1), 0),
  (
    SELECT count(*)
    FROM outbox
    -- Count from the previous run (`seen_at`), but at most from ten minutes ago (:since).
    WHERE settled_at > max(:since, coalesce((SELECT max(seen_at) FROM samples), 0))
      AND settled_at <= :now
      AND pruned_at IS NULL
      AND status = 'sent'
  )
-- `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
WHERE true
ON CONFLICT (at) DO UPDATE
SET seen_at = excluded.seen_at, late_ms = max(late_ms, excluded.late_ms), sent = sent + excluded.sent
