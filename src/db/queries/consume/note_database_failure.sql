-- Records that the database has failed a Worker which held a mail in isolation. That counts like a missed tick, so
-- claim.sql does not take the unsettled claim for a crash.
UPDATE relay_health
SET missed_at = :now, missed_ticks = missed_ticks + (missed_at IS NOT :now)
WHERE id = 1
