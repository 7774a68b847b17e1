-- Cancels the dead letters whose quarantine entries this transaction has discarded, so that nothing retries them. None
-- of them can have been sent. The redundant `state <> 'parked'` selects a partial index.
--
-- - `parking` is the quarantine for unreadable input, and 'parked' marks an open entry.
-- - `doubts` counts the attempts that the provider may have accepted.
-- - `suspect` marks a mail that may have crashed a Worker.
UPDATE outbox
SET
  status = 'canceled', cause = 'discarded', last_error = NULL, dead_class = NULL, settled_at = :now, suspect = 0,
  updated_at = :now
WHERE status = 'dead_letter'
  AND doubts = 0
  AND id IN (
    SELECT origin
    FROM parking
    WHERE state <> 'parked' AND state = 'discarded' AND closed_at = :now AND source = 'outbox'
  )
