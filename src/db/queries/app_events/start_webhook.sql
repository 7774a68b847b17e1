-- Sets the webhook's cursor (`webhook_after`) on its first run: just before the first event since :since among the
-- newest :rows_max rows of the feed, or else at the feed's end.
--
-- The apps' event feed begins after the event `kept_after`.
UPDATE outbox_feed
SET
  webhook_since = :since,
  webhook_after = coalesce(
    (
      SELECT seq - 1
      FROM events
      WHERE seq > max(kept_after, (SELECT max(seq) FROM events) - :rows_max) AND at >= :since
      ORDER BY seq
      LIMIT 1
    ),
    max(kept_after, coalesce((SELECT max(seq) FROM events), 0))
  )
WHERE id = 1 AND webhook_after IS NULL
