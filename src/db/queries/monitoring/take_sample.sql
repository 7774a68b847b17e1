-- Runs every minute to update a sample: one point of the dashboard's chart, which covers the ten minutes from :at. The
-- sample keeps the longest delay seen (`late_ms`), and adds up the mails sent. Two simultaneous runs may count a mail
-- twice, which is good enough for a chart.
INSERT INTO samples (at, seen_at, late_ms, sent)
SELECT
  :at, :now,
  -- {earliest_due_at} is when the longest-waiting unsent mail became due, or NULL.
  coalesce(:now - {earliest_due_at}, 0),
  (
    SELECT count(*)
    FROM outbox
    -- Count from the previous run (`seen_at`), but at most from ten minutes ago (:since).
    WHERE settled_at > max(:since, coalesce((SELECT seen_at FROM samples WHERE at > 0 ORDER BY at DESC LIMIT 1), 0))
      AND settled_at <= :now
      -- `pruned_at` is set once a mail's content has been deleted after its retention period.
      AND pruned_at IS NULL
      AND status = 'sent'
  )
-- `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
WHERE true
ON CONFLICT (at) DO UPDATE
SET seen_at = excluded.seen_at, late_ms = max(late_ms, excluded.late_ms), sent = sent + excluded.sent
