-- The queue works again, whoever noticed it.
UPDATE relay_health SET broker_error = NULL WHERE id = 1 AND broker_error IS NOT NULL
