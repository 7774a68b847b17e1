-- Writes a line into the operator log for each quarantine entry that discard_many.sql is about to discard.
--
-- - `parking` is the quarantine for unreadable input, and 'parked' marks an open entry.
-- - `was` records the state before the operation.
-- - `selection` records the operator's filter as JSON, if there was one.
INSERT INTO operator_log (at, operator, action, subject, was, result, note, selection)
SELECT :now, :operator, 'parking_discarded', page.hash, 'parked', 'discarded', :note, :selection
FROM (
  SELECT hash
  FROM parking
  WHERE state = 'parked' AND (:source IS NULL OR source = :source) AND (:reason IS NULL OR reason = :reason)
  ORDER BY first_seen_at, hash
  LIMIT :rows_max
) AS page
