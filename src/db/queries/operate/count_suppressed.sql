-- Counts how many of the recipients :hashes are still suppressed after an import has been undone.
--
-- {suppression_in_force} is true if the suppression has neither expired nor been lifted.
SELECT count(DISTINCT recipient_hash)
FROM suppressions
WHERE recipient_hash IN (SELECT value FROM json_each(:hashes)) AND {suppression_in_force}
