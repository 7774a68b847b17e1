-- Moves the scheduled mail :id to the time :at, for the Resend-compatible API (`/emails`). The mail must have come
-- through that API (`via_emails`) from the calling app, whose names are listed in :names. A message that is already in
-- the queue cannot send the mail early, because `not_before` is checked again before sending.
--
-- - `relay_at` is set only while a mail is unfinished (waiting or being sent). It is when to queue the mail again.
-- - `request_sha256` is NULL until the mail has been rendered into a request to the provider.
UPDATE outbox
SET
  not_before = :at,
  relay_at = max(:at, :now),
  next_attempt_at = iif(status = 'retry', max(:at, :now), NULL),
  -- That API cannot set a deadline, so the default moves with the mail. :deadlines has it for each family (kind of
  -- mail).
  not_after = :deadlines ->> ('$.' || family),
  -- If the mail is being queued right now, the changed count keeps publish/mark_published.sql from overwriting these
  -- times.
  publish_count = publish_count + 1,
  updated_at = :now
WHERE id = :id
  AND app IN (SELECT value FROM json_each(:names))
  AND via_emails = 1
  AND status IN ('pending', 'enqueued', 'retry')
  AND not_before > :now
  AND request_sha256 IS NULL
