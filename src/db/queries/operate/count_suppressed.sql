-- Counts how many of the addresses in :hashes are still suppressed (blocked from getting mail), after an operator has
-- undone the import of a suppression list.
--
-- {suppression_in_force} is true if the suppression has neither expired nor been lifted.
SELECT count(DISTINCT recipient_hash)
FROM suppressions
WHERE recipient_hash IN (SELECT value FROM json_each(:hashes)) AND {suppression_in_force}
