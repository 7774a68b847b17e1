-- Blocks (suppresses) the kinds of mail :families to the recipients :hashes, for an operator or an imported list. A
-- NULL :until means for good. :exempts_requested lets through mail that the person asks for, like a password reset.
--
-- A block in force is never shortened. For example, if an address is blocked until Friday, a new block until Sunday
-- replaces that one, and a new block until Thursday does not.
INSERT INTO suppressions (
  recipient_hash, family, reason, until, created_at, fact_at, spares_from, complained_about, grounds
)
SELECT
  recipient.value, family.value, :reason, :until, :now,
  -- When the block's cause occurred.
  :now AS fact_at,
  -- When the exemption begins: at once, or never.
  iif(:exempts_requested, 0, NULL) AS spares_from,
  -- The list of families that stay blocked despite the exemption, which is empty.
  iif(:exempts_requested, '', NULL) AS complained_about,
  -- The import behind the block, if any, so that it can be undone.
  :import_entry AS grounds
FROM json_each(:hashes) recipient
CROSS JOIN json_each(:families) family
-- `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
WHERE true
ON CONFLICT (recipient_hash, family) DO UPDATE
SET
  reason = excluded.reason, until = excluded.until, lifted_at = NULL, created_at = :now, fact_at = :now,
  outbox_id = NULL,
  -- If the existing suppression is in force, the exemption begins only at its end.
  -- {suppression_in_force} is true if the suppression has neither expired nor been lifted.
  spares_from = iif(:exempts_requested AND {suppression_in_force}, suppressions.until, excluded.spares_from),
  complained_about = excluded.complained_about
WHERE CASE
  -- Imports leave a lifted suppression alone.
  WHEN lifted_at IS NOT NULL THEN :undoes_lift
  -- Any other is replaced only if it would end sooner.
  WHEN :until IS NULL THEN until IS NOT NULL
  ELSE until < :until
END
