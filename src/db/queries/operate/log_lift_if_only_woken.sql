-- Logs an operator's `lift-pause` that found no pause to end, but still resumed mails: `changes()` counts the rows of
-- wake.sql, which runs just before. If a pause did end (`until = :now`), log_lift.sql has logged that.
--
-- `was` records the state before the operation.
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
SELECT :now, :operator, 'pause_lifted', :scope, (SELECT reason FROM pauses WHERE scope = :scope), 'runs_out', :note
WHERE changes() > 0 AND NOT EXISTS (SELECT 1 FROM pauses WHERE scope = :scope AND until = :now)
