-- Writes a line into the operator log for each quarantine entry that discard_many.sql is about to discard.
--
-- - `was` records the state before the operation.
-- - `selection` records the operator's filter as JSON, if there was one.
-- - {entries_to_discard} lists the hashes of the oldest open entries that match the filter, up to :rows_max.
INSERT INTO operator_log (at, operator, action, subject, was, result, note, selection)
SELECT :now, :operator, 'parking_discarded', page.hash, 'parked', 'discarded', :note, :selection
FROM {entries_to_discard} AS page
