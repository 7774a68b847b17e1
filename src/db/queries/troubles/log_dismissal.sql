-- Logs the dismissal of the alarm :code.
INSERT INTO operator_log (at, operator, action, subject, result, note)
VALUES (:now, :operator, 'alarm_dismissed', :code, 'dismissed', :note)
