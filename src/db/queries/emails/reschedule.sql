-- Moves a mail that waits for its time and has never been frozen. The relay publishes it at the new time. A message
-- that is in the queue already finds it not due, and a publication that is under way no longer marks it.
UPDATE outbox
SET not_before = :at, relay_at = max(:at, :now), next_attempt_at = iif(status = 'retry', max(:at, :now), NULL),
  publish_count = publish_count + 1, updated_at = :now
WHERE id = :id AND app IN (SELECT value FROM json_each(:names)) AND via_emails = 1
  AND status IN ('pending', 'enqueued', 'retry')
  AND not_before > :now AND request_sha256 IS NULL AND coalesce(:at < not_after, 1)
