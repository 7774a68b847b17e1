-- Reads the suppressions (blocks on mail to an address) that are in force for the recipients :hashes, for an export.
SELECT recipient_hash, family, reason, until, spares_from, complained_about,
  -- For an unsubscription from all families with a link: those that the recipient has come back to, if any.
  iif(family = 'with-unsubscribe' AND reason = 'unsubscribed', (
    SELECT group_concat(own.family) FROM suppressions own
    WHERE own.recipient_hash = s.recipient_hash AND own.family <> '*' AND own.lifted_at IS NOT NULL
  ), NULL) AS freed_families
FROM suppressions s
WHERE recipient_hash IN (SELECT value FROM json_each(:hashes)) AND {suppression_in_force}
ORDER BY recipient_hash, family
