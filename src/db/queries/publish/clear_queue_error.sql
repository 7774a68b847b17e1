-- Clears the queue's last error (`broker_error`) once the queue has accepted messages again. `relay_health` has a
-- single row, which monitoring reads.
UPDATE relay_health
SET broker_error = NULL
WHERE id = 1 AND broker_error IS NOT NULL
