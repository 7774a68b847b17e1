-- Moves a scheduled mail of the app with these :names to the time :at. This statement serves the Resend-compatible API
-- (`/emails`). A message that is already in the queue cannot send the mail early, because the consumer checks
-- `not_before`.
--
-- - `relay_at` is when the relay next checks a mail. It is set only while the mail is waiting or being sent.
-- - `request_sha256` is NULL until the mail's provider request is frozen (stored for all attempts).
UPDATE outbox
SET
  not_before = :at,
  relay_at = max(:at, :now),
  next_attempt_at = iif(status = 'retry', max(:at, :now), NULL),
  -- That API has no deadlines, so the family's default deadline moves with the mail.
  not_after = :deadlines ->> ('$.' || family),
  -- This keeps a publication that is in progress from marking the mail as queued.
  publish_count = publish_count + 1,
  updated_at = :now
WHERE id = :id
  AND app IN (SELECT value FROM json_each(:names))
  AND via_emails = 1
  AND status IN ('pending', 'enqueued', 'retry')
  AND not_before > :now
  AND request_sha256 IS NULL
