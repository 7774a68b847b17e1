-- Makes a waiting mail due for the relay: never before it may be tried, and never later than it was. Its state stays.
UPDATE outbox
SET relay_at = min(relay_at, max(:now, coalesce(next_attempt_at, 0), coalesce(not_before, 0))), updated_at = :now
WHERE id = :id AND status IN ('pending', 'enqueued', 'retry')
  AND EXISTS (SELECT 1 FROM parking WHERE hash = :hash AND state = 'parked')
