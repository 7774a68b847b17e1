-- Logs that an operator lifted a pause, if end_pause.sql, which runs just before, has changed it.
--
-- `was` records why sending had been paused. Lifting only expires the pause, so its row still has the reason.
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
SELECT
  :now, :operator, 'pause_lifted', :scope,
  (SELECT reason FROM pauses WHERE {is_lifted_with_scope} ORDER BY scope <> :scope, until DESC LIMIT 1),
  'runs_out', :note
WHERE changes() > 0
