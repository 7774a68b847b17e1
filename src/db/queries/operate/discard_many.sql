-- Discards the oldest open quarantine entries that match an operator's filter. log_discard_many.sql has just logged
-- them with the same selection.
--
-- `parking` is the quarantine for unreadable input, and 'parked' marks an open entry.
--
-- {entries_to_discard} lists the hashes of the oldest open entries that match the filter, up to :rows_max.
UPDATE parking
SET state = 'discarded', closed_at = :now, body = ''
WHERE hash IN {entries_to_discard}
RETURNING hash
