-- Logs that an operator lifts a suppression (a block on mail to an address), if there is one to lift. It runs before
-- lift_suppression.sql, and stores the family as the result.
--
-- `was` records the state before the operation.
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
SELECT :now, :operator, 'suppression_lifted', recipient_hash, reason, family, :note
FROM suppressions
WHERE {suppression_to_lift}
