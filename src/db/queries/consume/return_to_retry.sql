-- Schedules a retry for waiting mails whose queue messages have used up their retries and arrived in the dead-letter
-- queue. The retry is never before a mail's earliest sending time, `not_before`.
--
-- `relay_at` is set only while a mail is unfinished (waiting or being sent). It is when to queue the mail again.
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
