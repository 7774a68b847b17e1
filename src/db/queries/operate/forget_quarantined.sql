-- Discards the unreadable input that names this person.
UPDATE parking
SET state = 'discarded', closed_at = :now, body = ''
WHERE hash IN (SELECT value FROM json_each(:hashes)) AND state = 'parked'
RETURNING 1
