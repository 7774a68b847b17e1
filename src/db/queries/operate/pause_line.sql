-- Logs the setting of a pause, with the reason of the pause in force. It runs before the change.
INSERT INTO operator_log (at, operator, action, subject, was, result, note, selection)
SELECT :now, :operator, :action, :scope, (SELECT reason FROM pauses WHERE scope = :scope AND until > :now),
  :result, :note,
  :selection
