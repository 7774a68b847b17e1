-- pending, enqueued, retry -> retry, never before the mail's window opens. A mail that already waits for a later time
-- does not depend on this queue message. It keeps its time and its cause, by which the end of a pause finds it.
UPDATE outbox
SET status = 'retry', cause = 'queue_exhausted', next_attempt_at = max(:next_attempt_at, coalesce(not_before, 0)),
  relay_at = max(:next_attempt_at, coalesce(not_before, 0)), updated_at = :now
WHERE id IN (SELECT value FROM json_each(:ids)) AND status IN ('pending', 'enqueued', 'retry')
  AND coalesce(next_attempt_at, 0) <= :next_attempt_at
