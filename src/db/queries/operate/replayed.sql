-- Closes the quarantine entry of a queue message that an operator has had processed again, and removes its body, if the
-- message's mail :id exists.
--
-- `parking` is the quarantine for unreadable input, and 'parked' marks an open entry.
UPDATE parking
SET state = 'replayed', closed_at = :now, body = '', origin = :id
WHERE hash = :hash AND state = 'parked' AND EXISTS (SELECT 1 FROM outbox WHERE id = :id)
RETURNING
  -- `body_gone` tells a removed body from one that was always empty. `times` counts how often the input arrived.
  hash, source, reason, origin, body_bytes, body = '' AND body_bytes > 0 AS body_gone, times, first_seen_at,
  last_seen_at, state, closed_at
