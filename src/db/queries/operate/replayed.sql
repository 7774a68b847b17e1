-- Closes the quarantine entry of a queue message that an operator has had processed again, and removes its body, if the
-- message's mail :id exists.
--
-- `parking` is the quarantine for unreadable input, and 'parked' marks an open entry.
--
-- {quarantine_entry} is the columns that describe an entry to an operator, without its body.
UPDATE parking
SET state = 'replayed', closed_at = :now, body = '', origin = :id
WHERE hash = :hash AND state = 'parked' AND EXISTS (SELECT 1 FROM outbox WHERE id = :id)
RETURNING {quarantine_entry}
