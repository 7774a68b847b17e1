-- Logs that an operator reprocesses (replays) a quarantined provider event (source 'receipts'), if the entry is still
-- open.
--
-- - `parking` is the quarantine for unreadable input, and 'parked' marks an open entry.
-- - `was` records the state before the operation.
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
SELECT :now, :operator, :action, hash, state, :result, :note
FROM parking
WHERE hash = :hash AND state = 'parked' AND source = 'receipts'
