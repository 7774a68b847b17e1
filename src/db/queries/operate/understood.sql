-- Closes a parking entry as replayed, and removes its body.
UPDATE parking
SET state = 'replayed', closed_at = :now, body = ''
WHERE hash = :hash AND state = 'parked'
RETURNING hash, source, reason, origin, body_bytes, body = '' AND body_bytes > 0 AS body_gone, times, first_seen_at,
  last_seen_at, state, closed_at
