-- Discards the oldest open quarantine entries that match an operator's filter. discard_lines.sql has just logged them
-- with the same selection.
--
-- `parking` is the quarantine for unreadable input, and 'parked' marks an open entry.
UPDATE parking
SET state = 'discarded', closed_at = :now, body = ''
WHERE hash IN (
  SELECT hash
  FROM parking
  WHERE state = 'parked' AND (:source IS NULL OR source = :source) AND (:reason IS NULL OR reason = :reason)
  ORDER BY first_seen_at, hash
  LIMIT :rows_max
)
RETURNING hash
