-- Suppresses the recipients :hashes for :families, for an operator or an import. With :spares, `requested` families are
-- exempt: at once (0), or from the end of the suppression in force.
--
-- - From `spares_from` on, a suppression lets `requested` families, such as password resets, through.
-- - `grounds` records which imports a suppression is based on, so that an import can be undone.
-- - `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
-- - 9223372036854775807, the largest integer, stands for "no end".
INSERT INTO suppressions (
  recipient_hash, family, reason, until, created_at, fact_at, spares_from, complained_about, grounds
)
SELECT h.value, f.value, :reason, :until, :now, :now, iif(:spares, 0, NULL), iif(:spares, '', NULL), :ground
FROM json_each(:hashes) h
CROSS JOIN json_each(:families) f
WHERE true
ON CONFLICT (recipient_hash, family) DO UPDATE
SET
  reason = excluded.reason, until = excluded.until, lifted_at = NULL, created_at = :now, fact_at = :now,
  outbox_id = NULL,
  spares_from = iif(:spares AND {suppression_in_force}, until, excluded.spares_from),
  complained_about = excluded.complained_about
-- An existing suppression is replaced only if it would end sooner. A lifted one is replaced only with :undoes_lift,
-- which imports do not set.
WHERE iif(lifted_at IS NULL, until < coalesce(excluded.until, 9223372036854775807), :undoes_lift)
