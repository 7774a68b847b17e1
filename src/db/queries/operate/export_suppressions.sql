-- Reads the suppressions (blocks on mail to an address) that are in force for the recipients :hashes, for an export.
SELECT recipient_hash, family, reason, until, spares_from, complained_about
FROM suppressions
WHERE recipient_hash IN (SELECT value FROM json_each(:hashes)) AND {suppression_in_force}
ORDER BY recipient_hash, family
