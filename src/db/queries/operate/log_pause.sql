-- Logs that an operator sets a pause. It runs before the change, so `was` is the reason of the previous pause in force.
--
-- `selection` records the operator's filter as JSON, if there was one.
INSERT INTO operator_log (at, operator, action, subject, was, result, note, selection)
SELECT
  :now, :operator, :action, :scope,
  (SELECT reason FROM pauses WHERE scope = :scope AND until > :now),
  :result, :note, :selection
