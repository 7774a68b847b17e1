-- Discards the quarantine entries :hashes, which mention a person. This is a step of `sealpost forget`, which erases
-- one person's data.
--
-- `parking` is the quarantine for unreadable input, and 'parked' marks an open entry.
UPDATE parking
SET state = 'discarded', closed_at = :now, body = ''
WHERE hash IN (SELECT value FROM json_each(:hashes)) AND state = 'parked'
RETURNING 1
