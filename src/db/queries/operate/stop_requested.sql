-- A suppression that stays because of complaints also stops requested families for as long as the operator's lasts.
UPDATE suppressions SET spares_from = max(spares_from, :until)
WHERE recipient_hash IN (SELECT value FROM json_each(:hashes)) AND family IN (SELECT value FROM json_each(:families))
  AND spares_from IS NOT NULL AND lifted_at IS NULL AND NOT :spares
