-- An unsent mail that waits for an operator (a dead letter) may also be listed in the quarantine, `parking`. When an
-- operator discards that entry, this statement cancels the mail, so that nobody retries it.
UPDATE outbox
SET
  -- Also clear the mail's failure, and the mark that it may have crashed a Worker (`suspect`).
  status = 'canceled', cause = 'discarded', last_error = NULL, dead_class = NULL, settled_at = :now, suspect = 0,
  updated_at = :now
WHERE status = 'dead_letter'
  -- No attempt can have been accepted by the provider.
  AND doubts = 0
  AND id IN (
    -- In an entry from 'outbox', `origin` is the mail's id.
    SELECT origin
    FROM parking
    -- The entries that this transaction discarded. The redundant first condition selects a partial index.
    WHERE state <> 'parked' AND state = 'discarded' AND closed_at = :now AND source = 'outbox'
  )
