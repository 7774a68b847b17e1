-- Logs the operation if try_now, which runs just before, has woken a mail.
INSERT INTO operator_log (at, operator, action, subject, result, note, selection)
SELECT :now, :operator, 'tried_now', :subject, 'due', :note, :selection
WHERE changes() > 0
