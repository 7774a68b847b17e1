-- Logs an operator's repeated `lift-pause`. The first lift ends the pause of :scope, but wakes (makes due) only a
-- limited number of the mails that waited. A repetition finds no pause to end, and is logged here if it woke more.
--
-- The entry looks like that of any lift: `was` is the reason for the pause, and `result` is always 'runs_out'.
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
SELECT
  :now, :operator, 'pause_lifted', :scope,
  (SELECT reason FROM pauses WHERE {is_lifted_with_scope} ORDER BY scope <> :scope, until DESC LIMIT 1),
  'runs_out', :note
-- `changes()` is the number of mails woken by wake.sql, which runs just before. A pause with `until = :now` was ended
-- by this very lift, which is then logged already.
WHERE changes() > 0 AND NOT EXISTS (SELECT 1 FROM pauses WHERE {is_lifted_with_scope} AND until = :now)
