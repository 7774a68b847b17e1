-- pending, enqueued, retry -> retry; never earlier than its window opens. One that waits for a later time has
-- gone on without its message: it keeps that time, and why it waits, by which the end of a pause finds it.
UPDATE outbox
SET status = 'retry', cause = 'queue_exhausted', next_attempt_at = max(:next_attempt_at, coalesce(not_before, 0)),
  relay_at = max(:next_attempt_at, coalesce(not_before, 0)), updated_at = :now
WHERE id IN (SELECT value FROM json_each(:ids)) AND status IN ('pending', 'enqueued', 'retry')
  AND coalesce(next_attempt_at, 0) <= :next_attempt_at
