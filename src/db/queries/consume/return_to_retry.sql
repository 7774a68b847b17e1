-- Schedules a retry for waiting mails whose queue messages ended up in the dead-letter queue, never before their
-- `not_before`.
--
-- `relay_at` is when the relay next checks a mail. It is set only while the mail is waiting or being sent.
UPDATE outbox
SET
  status = 'retry', cause = 'queue_exhausted',
  next_attempt_at = max(:next_attempt_at, coalesce(not_before, 0)),
  relay_at = max(:next_attempt_at, coalesce(not_before, 0)),
  updated_at = :now
WHERE id IN (SELECT value FROM json_each(:ids))
  AND status IN ('pending', 'enqueued', 'retry')
  -- A mail that already waits for a later time does not depend on this message. It keeps its time and its cause, by
  -- which it is found when a pause ends.
  AND coalesce(next_attempt_at, 0) <= :next_attempt_at
