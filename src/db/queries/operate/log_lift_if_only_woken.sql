-- Logs an operator's `lift-pause` that ended no pause, but still woke mails (made them due now). One lift wakes only a
-- limited number of mails, so an operator may repeat it to wake more, and that must show in the log too.
--
-- The entry looks like that of any lift: `was` is the reason for the pause, and 'runs_out' is the fixed result.
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
SELECT :now, :operator, 'pause_lifted', :scope, (SELECT reason FROM pauses WHERE scope = :scope), 'runs_out', :note
-- `changes()` is the number of mails woken by wake.sql, which runs just before. A pause with `until = :now` was ended
-- by this very lift, which is then logged already.
WHERE changes() > 0 AND NOT EXISTS (SELECT 1 FROM pauses WHERE scope = :scope AND until = :now)
