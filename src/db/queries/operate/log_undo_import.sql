-- Logs that an operator undoes the import of a suppression list, unless that changes nothing. The result is the number
-- of recipients.
--
-- {is_based_on_import} is true if the import being undone is a source of the suppression `s`, and `s` is not lifted.
INSERT INTO operator_log (at, operator, action, subject, result, note)
SELECT :now, :operator, 'import_undone', 'suppressions', CAST(people AS TEXT), :note
FROM (SELECT count(DISTINCT recipient_hash) AS people FROM suppressions s WHERE {is_based_on_import})
WHERE people > 0
RETURNING CAST(result AS INTEGER)
