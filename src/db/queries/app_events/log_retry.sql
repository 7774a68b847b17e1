-- Logs an operator's retry of webhook deliveries, if retry.sql, which runs just before, has changed any.
INSERT INTO operator_log (at, operator, action, subject, result, note)
SELECT :now, :operator, 'retried_events', :subject, 'due', :note
WHERE changes() > 0
