-- Closes a quarantine entry that an operator has replayed or discarded (:state), and removes its body. For a replayed
-- queue message, :mail_id is the mail that it names, and the entry stays open if there is no such mail.
--
-- `parking` is the quarantine for unreadable input, and 'parked' marks an open entry.
--
-- {quarantine_entry} is the columns that describe an entry to an operator, without its body.
UPDATE parking
SET state = :state, closed_at = :now, body = '', origin = coalesce(:mail_id, origin)
WHERE hash = :hash AND state = 'parked' AND (:mail_id IS NULL OR EXISTS (SELECT 1 FROM outbox WHERE id = :mail_id))
RETURNING {quarantine_entry}
