-- Writes a line into the operator log if try_now.sql, which runs just before, has made a mail due.
--
-- `selection` records the operator's filter as JSON, if there was one.
INSERT INTO operator_log (at, operator, action, subject, result, note, selection)
SELECT :now, :operator, 'tried_now', :subject, 'due', :note, :selection
WHERE changes() > 0
