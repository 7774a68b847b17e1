-- Runs when an operator discards entries of the quarantine (`parking`), which holds unreadable input. An entry with the
-- source 'outbox' stands for a dead letter: an unsent mail that waits for an operator, whose id is in `origin`. This
-- statement cancels those mails, so that nobody retries them, and clears their failure and crash (`suspect`) marks.
UPDATE outbox
SET
  status = 'canceled', cause = 'discarded', last_error = NULL, dead_class = NULL, settled_at = :now, suspect = 0,
  updated_at = :now
WHERE status = 'dead_letter'
  -- No attempt can have been accepted by the provider.
  AND doubts = 0
  AND id IN (
    SELECT origin
    FROM parking
    -- The entries that this transaction discarded. The redundant first condition selects a partial index.
    WHERE state <> 'parked' AND state = 'discarded' AND closed_at = :now AND source = 'outbox'
  )
