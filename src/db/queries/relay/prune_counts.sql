-- Deletes the counts of `max_per_recipient` whose window has passed, within the page that next_counts.sql has just
-- chosen. :kept_ms maps each family with a limit to how long its counts are needed.
DELETE FROM outbox_recipient_counts AS counted
-- If no page is due, this bound is NULL and no row matches.
WHERE outbox_id > (SELECT counts_after FROM relay_health WHERE id = 1 AND changes() > 0)
  AND outbox_id <= (SELECT coalesce(counts_until, '~') FROM relay_health WHERE id = 1)
  AND max(due_at, coalesce(stopped_at, 0)) + coalesce(:kept_ms ->> family, :unlimited_kept_ms) < min(
    :now,
    -- A mail that waits in the letterbox will be counted at the time when its app wrote it.
    coalesce((SELECT created_at FROM letterbox WHERE closed_at IS NULL AND seq > 0 ORDER BY seq LIMIT 1), :now)
  )
  -- In a mail to several people, such a row keeps that person out of a retry.
  AND (stopped_at IS NULL OR NOT EXISTS (SELECT 1 FROM outbox_recipients WHERE outbox_id = counted.outbox_id))
