-- Clears the queue's last error, whichever path has published successfully.
UPDATE relay_health SET broker_error = NULL WHERE id = 1 AND broker_error IS NOT NULL
