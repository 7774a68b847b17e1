-- Moves a mail that waits for its time and has never been frozen. The relay publishes it at the new time. A message
-- that is in the queue already finds it not due, and a publication that is under way no longer marks it.
-- Resend's API has no deadlines, so not_after is the family's default, which moves with the mail.
UPDATE outbox
SET not_before = :at, relay_at = max(:at, :now), next_attempt_at = iif(status = 'retry', max(:at, :now), NULL),
  not_after = :deadlines ->> ('$.' || family), publish_count = publish_count + 1, updated_at = :now
WHERE id = :id AND app IN (SELECT value FROM json_each(:names)) AND via_emails = 1
  AND status IN ('pending', 'enqueued', 'retry')
  AND not_before > :now AND request_sha256 IS NULL
