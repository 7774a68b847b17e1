-- Discards unreadable input that names this person.
UPDATE parking
SET state = 'discarded', closed_at = :now, body = ''
WHERE state = 'parked' AND body <> '' AND instr(lower(body), :email) > 0
RETURNING 1
