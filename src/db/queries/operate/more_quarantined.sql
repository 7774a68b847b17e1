-- Returns whether open quarantine entries still match an operator's filter, after a page of them was discarded.
--
-- `parking` is the quarantine for unreadable input, and 'parked' marks an open entry.
SELECT EXISTS (
  SELECT 1
  FROM parking
  WHERE state = 'parked' AND (:source IS NULL OR source = :source) AND (:reason IS NULL OR reason = :reason)
) AS more
