-- Suppresses a recipient for an operator, as a fact of :now. A suppression that is in force and lasts as long stays.
INSERT INTO suppressions (recipient_hash, family, reason, until, created_at, fact_at)
VALUES (:recipient_hash, :family, :reason, :until, :now, :now)
ON CONFLICT (recipient_hash, family) DO UPDATE SET
  reason = excluded.reason, until = excluded.until, lifted_at = NULL, created_at = :now, fact_at = :now,
    outbox_id = NULL, spares_from = NULL, complained_about = NULL
WHERE NOT {suppression_in_force} OR until < coalesce(excluded.until, 9223372036854775807)
