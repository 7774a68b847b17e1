-- Logs that an operator replays or discards a quarantine entry. It runs just before close_entry.sql, and has the same
-- conditions. The action is 'parking_replayed' or 'parking_discarded', after the entry's new :state.
--
-- - `parking` is the quarantine for unreadable input, and 'parked' marks an open entry.
-- - `was` records the state before the operation.
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
SELECT :now, :operator, 'parking_' || :state, hash, state, :state, :note
FROM parking
WHERE hash = :hash AND state = 'parked' AND (:mail_id IS NULL OR EXISTS (SELECT 1 FROM outbox WHERE id = :mail_id))
