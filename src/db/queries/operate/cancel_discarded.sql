-- dead_letter -> canceled, for the mails whose parking entries this transaction has discarded. None of them can have
-- gone out.
UPDATE outbox
SET status = 'canceled', cause = 'discarded', last_error = NULL, dead_class = NULL, settled_at = :now, suspect = 0,
  updated_at = :now
WHERE status = 'dead_letter' AND doubts = 0
  AND id IN (
    SELECT origin FROM parking WHERE state <> 'parked' AND state = 'discarded' AND closed_at = :now
      AND source = 'outbox')
