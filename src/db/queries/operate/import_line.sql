-- Writes one line into the operator log for the import of a suppression list, unless the import changes nothing. The
-- result is the number of recipients. `selection` holds at most 1000 characters.
--
-- {imported} has a row for each recipient in the list. `is_new` means that more of their mail will be blocked, and
-- `is_lifted` that an earlier block was lifted, which an import respects.
INSERT INTO operator_log (at, operator, action, subject, result, selection, note)
SELECT
  :now, :operator, 'suppressions_imported', :reason,
  CAST(people AS TEXT),
  substr(json_object('families', json(:families)), 1, 1000),
  :note
FROM (SELECT sum(is_new) AS people FROM {imported})
WHERE people > 0
