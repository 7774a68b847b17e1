-- Runs every minute to update a sample: one point of the dashboard's chart, which covers the ten minutes from :at. The
-- sample keeps the longest delay seen (`late_ms`), and adds up the mails sent. Two simultaneous runs may count a mail
-- twice, which is good enough for a chart.
--
-- `owed_mails` lists the unsent mails that are not held back on purpose, and `owed_since` is when each became due.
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
      -- `pruned_at` is set once a mail's content has been deleted after its retention period.
      AND pruned_at IS NULL
      AND status = 'sent'
  )
-- `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
WHERE true
ON CONFLICT (at) DO UPDATE
SET seen_at = excluded.seen_at, late_ms = max(late_ms, excluded.late_ms), sent = sent + excluded.sent
