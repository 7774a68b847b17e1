-- Discards a quarantine entry at an operator's request, and removes its body.
--
-- `parking` is the quarantine for unreadable input, and 'parked' marks an open entry.
UPDATE parking
SET state = 'discarded', closed_at = :now, body = ''
WHERE hash = :hash AND state = 'parked'
RETURNING hash
