-- Blocks (suppresses) the kinds of mail :families to the recipients :hashes, for an operator or an imported list. A
-- NULL :until means for good. With :spares, mail that the person asks for, such as a password reset, is exempt.
--
-- A block in force is never shortened. For example, if an address is blocked until Friday, a new block until Sunday
-- replaces that one, and a new block until Thursday does not.
INSERT INTO suppressions (
  recipient_hash, family, reason, until, created_at, fact_at, spares_from, complained_about, grounds
)
-- The last four values: the block's cause is dated now; any exemption begins at once (0); it has no exceptions ('');
-- and :ground identifies the import, so that it can be undone.
SELECT h.value, f.value, :reason, :until, :now, :now, iif(:spares, 0, NULL), iif(:spares, '', NULL), :ground
FROM json_each(:hashes) h
CROSS JOIN json_each(:families) f
-- `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
WHERE true
ON CONFLICT (recipient_hash, family) DO UPDATE
SET
  reason = excluded.reason, until = excluded.until, lifted_at = NULL, created_at = :now, fact_at = :now,
  outbox_id = NULL,
  -- If the existing suppression is in force, the exemption begins only at its end (`until`, read from the old row).
  -- {suppression_in_force} is true if the suppression has neither expired nor been lifted.
  spares_from = iif(:spares AND {suppression_in_force}, until, excluded.spares_from),
  complained_about = excluded.complained_about
-- An existing suppression is replaced only if it would end sooner. A lifted one is replaced only with :undoes_lift,
-- which imports do not set.
WHERE iif(lifted_at IS NULL, until < coalesce(excluded.until, 9223372036854775807), :undoes_lift)
