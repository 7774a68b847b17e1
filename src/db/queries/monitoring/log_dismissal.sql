-- Logs what dismiss_stalls.sql, which runs just before, has done.
INSERT INTO operator_log (at, operator, action, subject, result, note)
SELECT :now, :operator, 'alarm_dismissed', :code, 'dismissed', :note
WHERE changes() > 0
