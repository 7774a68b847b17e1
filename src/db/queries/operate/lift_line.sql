-- Logs the lifting of a pause, if end_pause, which runs just before, has changed it.
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
SELECT :now, :operator, :action, :scope, (SELECT reason FROM pauses WHERE scope = :scope), :result, :note
WHERE changes() > 0
