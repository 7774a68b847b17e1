-- Closes the quarantine entry of a provider's webhook event, and removes its body. It runs when an operator has had the
-- event processed again (replayed), this time successfully.
--
-- `parking` is the quarantine for unreadable input, and 'parked' marks an open entry.
UPDATE parking
SET state = 'replayed', closed_at = :now, body = ''
WHERE hash = :hash AND state = 'parked'
RETURNING
  -- `body_gone` tells a removed body from one that was always empty. `times` counts how often the input arrived.
  hash, source, reason, origin, body_bytes, body = '' AND body_bytes > 0 AS body_gone, times, first_seen_at,
  last_seen_at, state, closed_at
