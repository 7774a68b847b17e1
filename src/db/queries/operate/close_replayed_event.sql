-- Closes the quarantine entry of a provider event that an operator has replayed successfully, and removes its body.
--
-- `parking` is the quarantine for unreadable input, and 'parked' marks an open entry.
UPDATE parking
SET state = 'replayed', closed_at = :now, body = ''
WHERE hash = :hash AND state = 'parked'
RETURNING
  hash, source, reason, origin, body_bytes, body = '' AND body_bytes > 0 AS body_gone, times, first_seen_at,
  last_seen_at, state, closed_at
