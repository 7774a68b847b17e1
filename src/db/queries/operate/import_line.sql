-- Logs an import in one line, unless it changes nothing. The result is the number of recipients.
INSERT INTO operator_log (at, operator, action, subject, result, selection, note)
SELECT :now, :operator, 'suppressions_imported', :reason, CAST(people AS TEXT),
  substr(json_object('families', json(:families)), 1, 1000), :note
FROM (SELECT sum(is_new) AS people FROM {imported})
WHERE people > 0
