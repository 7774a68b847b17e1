-- Subquery: the next quarantine entries to discard, which are the oldest open ones that match an operator's filter.
--
-- `parking` is the quarantine for unreadable input, and 'parked' marks an open entry.
(
  SELECT hash
  FROM parking
  WHERE state = 'parked' AND (:source IS NULL OR source = :source) AND (:reason IS NULL OR reason = :reason)
  ORDER BY first_seen_at, hash
  LIMIT :rows_max
)
