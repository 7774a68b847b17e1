-- Logs the operation if retry, which runs just before, has changed a delivery.
INSERT INTO operator_log (at, operator, action, subject, result, note)
SELECT :now, :operator, 'retried_events', :subject, 'due', :note
WHERE changes() > 0
