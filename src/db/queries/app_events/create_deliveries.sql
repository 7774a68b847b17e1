-- Creates deliveries for the next :window rows of `events` after the webhook's cursor. A delivery is an event that
-- still has to be posted to an app's webhook endpoint.
--
-- An event goes to its app's own endpoint, or else to the common endpoint (''), which apps in :kept_apart never use. It
-- is skipped if that endpoint is not among the configured :endpoints.
INSERT INTO outbox_deliveries (event_seq, endpoint, since, next_try_at)
SELECT seq, endpoint, :now, 0
FROM (
  SELECT
    e.seq,
    iif(
      o.app IN (SELECT value FROM json_each(:endpoints)) OR o.app IN (SELECT value FROM json_each(:kept_apart)),
      o.app, ''
    ) AS endpoint
  FROM outbox_feed feed
  CROSS JOIN events e
  CROSS JOIN outbox o ON o.id = e.outbox_id
  WHERE feed.id = 1
    AND e.seq > feed.webhook_after
    AND e.seq <= feed.webhook_after + :window
    AND e.at >= feed.webhook_since
    AND {is_for_app}
    AND NOT {is_of_renamed_app_apart}
)
WHERE endpoint IN (SELECT value FROM json_each(:endpoints))
