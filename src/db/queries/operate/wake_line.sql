-- Logs an operator's lift that found no pause to end, if wake.sql, which runs just before, has made a mail due.
--
-- `was` records the state before the operation.
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
SELECT :now, :operator, :action, :scope, (SELECT reason FROM pauses WHERE scope = :scope), :result, :note
WHERE changes() > 0 AND NOT EXISTS (SELECT 1 FROM pauses WHERE scope = :scope AND until = :now)
