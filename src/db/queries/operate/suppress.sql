-- Suppresses (blocks) the kinds of mail :families for some recipients, for an operator or an imported list. :ends is a
-- JSON object of each recipient's hash and the end of their block, where null means for good.
--
-- :exempts_requested is set for imported spam complaints. Somebody who has complained still gets the mail that they ask
-- for, such as a password reset.
--
-- A suppression in force is never shortened. If one lasts until Friday, a new one until Sunday replaces it, and a new
-- one until Thursday does not.
INSERT INTO suppressions (
  recipient_hash, family, reason, until, created_at, fact_at, spares_from, complained_about, grounds
)
SELECT
  listed.key, family.value, :reason, listed.value, :now,
  -- When the suppression's cause occurred.
  :now AS fact_at,
  -- When the exemption begins: at once (0), or never (NULL).
  iif(:exempts_requested, 0, NULL) AS spares_from,
  -- The list of families that stay blocked despite the exemption, which is empty.
  iif(:exempts_requested, '', NULL) AS complained_about,
  -- The import behind the suppression, if any, so that it can be undone.
  iif(:ground IS NULL, NULL, {import_ground}) AS grounds
FROM json_each(:ends) listed
CROSS JOIN json_each(:families) family
-- `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
WHERE true
-- Below, `excluded` is the new suppression, and all other columns are the existing one's.
ON CONFLICT (recipient_hash, family) DO UPDATE
SET
  reason = excluded.reason, until = excluded.until, lifted_at = NULL, created_at = :now, fact_at = :now,
  outbox_id = NULL,
  -- The exemption must not weaken a suppression in force. If that blocks everything until Friday, password resets go
  -- out only from Friday on.
  spares_from = iif(
    :exempts_requested AND {suppression_in_force}, coalesce(spares_from, until), excluded.spares_from
  ),
  complained_about = excluded.complained_about
-- Whether the new suppression replaces the existing one.
WHERE CASE
  -- The existing one was lifted. An operator may block the recipient again (:undoes_lift). An import may not, because
  -- its list may be older than the decision to lift.
  WHEN lifted_at IS NOT NULL THEN :undoes_lift
  -- An unsubscriber can come back by herself, so any other reason outranks hers if it lasts as long.
  WHEN family = 'with-unsubscribe' AND reason = 'unsubscribed' AND excluded.until IS NULL
    THEN excluded.reason <> reason OR until IS NOT NULL
  -- An operator's own block says that nothing is owed to the person, which that of a bounce or a complaint does not.
  WHEN reason IN ('bounced', 'complained') AND excluded.reason = 'manual' AND excluded.until IS NULL AND :undoes_lift
    THEN true
  -- Any other is replaced only if it would end sooner.
  WHEN excluded.until IS NULL THEN until IS NOT NULL
  ELSE until < excluded.until
END
