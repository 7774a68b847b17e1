-- Logs that an operator reprocesses (replays) a quarantined provider event (source 'receipts'), if the entry is still
-- open.
--
-- - `parking` is the quarantine for unreadable input, and 'parked' marks an open entry.
-- - `was` records the state before the operation.
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
-- Only an open entry is selected, and it has no `closed_at`, so `was` is always 'parked'.
SELECT :now, :operator, :action, hash, iif(closed_at = :now, 'parked', state), :result, :note
FROM parking
WHERE hash = :hash AND state = 'parked' AND source = 'receipts'
