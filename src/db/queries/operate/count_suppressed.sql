-- How many of these recipients have a suppression in force.
SELECT count(DISTINCT recipient_hash) FROM suppressions
WHERE recipient_hash IN (SELECT value FROM json_each(:hashes)) AND {suppression_in_force}
