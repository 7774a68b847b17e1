-- A suppression that stays because of complaints also stops requested families for as long as the operator's lasts.
UPDATE suppressions SET spares_from = max(spares_from, :until)
WHERE recipient_hash = :recipient_hash AND family = :family AND spares_from IS NOT NULL
