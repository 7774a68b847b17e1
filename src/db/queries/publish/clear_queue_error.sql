-- Clears the queue's last error (`broker_error`) whenever the queue has accepted messages, from the relay or from
-- anywhere else.
UPDATE relay_health
SET broker_error = NULL
WHERE id = 1 AND broker_error IS NOT NULL
