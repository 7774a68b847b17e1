-- Logs a lift that ended no pause, if wake, which runs just before, has woken a mail.
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
SELECT :now, :operator, :action, :scope, (SELECT reason FROM pauses WHERE scope = :scope), :result, :note
WHERE changes() > 0 AND NOT EXISTS (SELECT 1 FROM pauses WHERE scope = :scope AND until = :now)
