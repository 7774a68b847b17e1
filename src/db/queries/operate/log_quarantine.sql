-- Logs an operator's operation on a quarantine entry, if the entry exists.
--
-- - `parking` is the quarantine for unreadable input, and 'parked' marks an open entry.
-- - `was` records the state before the operation.
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
-- This runs before the operation. An entry that was closed in this very millisecond still counts as open.
SELECT :now, :operator, :action, hash, iif(closed_at = :now, 'parked', state), :result, :note
FROM parking
WHERE hash = :hash
