-- Closes a parking entry as discarded, and removes its body.
UPDATE parking SET state = 'discarded', closed_at = :now, body = '' WHERE hash = :hash
  AND state = 'parked' RETURNING hash
