-- Chooses where posting events to the apps' webhooks begins, on the first run with a webhook configured. The rows of
-- `events` after the cursor `webhook_after` will be posted. Those up to `kept_after` have expired, so the cursor is
-- never lower.
UPDATE outbox_feed
SET
  webhook_since = :since,
  webhook_after = coalesce(
    (
      -- Just before the first event from the time :since on, among the newest :rows_max.
      SELECT seq - 1
      FROM events
      WHERE seq > max(kept_after, (SELECT max(seq) FROM events) - :rows_max) AND at >= :since
      ORDER BY seq
      LIMIT 1
    ),
    -- If there is none, only future events are posted.
    max(kept_after, coalesce((SELECT max(seq) FROM events), 0))
  )
WHERE id = 1 AND webhook_after IS NULL
