-- Lists a page of the replayed or discarded (:state) quarantine entries, in the order in which they were closed. The
-- redundant `state <> 'parked'` selects a partial index.
--
-- `parking` is the quarantine for unreadable input, and 'parked' marks an open entry.
SELECT
  -- `body_gone` tells a removed body from one that was always empty. `times` counts how often the input arrived.
  hash, source, reason, origin, body_bytes, body = '' AND body_bytes > 0 AS body_gone, times, first_seen_at,
  last_seen_at, state, closed_at
FROM parking
WHERE state <> 'parked' AND state = :state AND (closed_at, hash) > (:after, :hash)
ORDER BY closed_at, hash
LIMIT :rows_max
