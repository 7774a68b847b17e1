-- Closed parking entries, by the time of their closing.
SELECT hash, source, reason, origin, body_bytes, body = '' AND body_bytes > 0 AS body_gone, times, first_seen_at,
  last_seen_at, state, closed_at
FROM parking
WHERE state <> 'parked' AND state = :state AND (closed_at, hash) > (:after, :hash)
ORDER BY closed_at, hash
LIMIT :rows_max
