-- Suppresses recipients for an operator, as a fact of :now. A suppression that is in force and lasts as long stays.
-- With :spares, requested families are spared, from the end of a suppression in force on.
INSERT INTO suppressions (recipient_hash, family, reason, until, created_at, fact_at, spares_from, complained_about,
  grounds)
SELECT h.value, f.value, :reason, :until, :now, :now, iif(:spares, 0, NULL), iif(:spares, '', NULL), :ground
FROM json_each(:hashes) h CROSS JOIN json_each(:families) f
WHERE true
ON CONFLICT (recipient_hash, family) DO UPDATE SET
  reason = excluded.reason, until = excluded.until, lifted_at = NULL, created_at = :now, fact_at = :now,
    outbox_id = NULL, spares_from = iif(:spares AND {suppression_in_force}, until, excluded.spares_from),
    complained_about = excluded.complained_about
WHERE iif(lifted_at IS NULL, until < coalesce(excluded.until, 9223372036854775807), :undoes_lift)
