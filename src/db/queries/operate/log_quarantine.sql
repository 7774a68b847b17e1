-- Logs that an operator is about to view or replay an entry of `parking`, the quarantine for unreadable input. Nothing
-- is logged if the entry does not exist.
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
-- `was` is the entry's state just before :now, the time of the operator's request: 'parked' while it is open, and
-- 'replayed' or 'discarded' once it is closed. An entry that was closed exactly at :now was still open before.
SELECT :now, :operator, :action, hash, iif(closed_at = :now, 'parked', state), :result, :note
FROM parking
WHERE hash = :hash
