-- Condition: every `to` address of the requested mail `j` is suppressed (blocked), for the mail's family (kind of mail)
-- or for all mail ('*'). The double NOT EXISTS reads "no recipient is without a suppression". In Rust this is
-- `Suppression::stops`.
NOT EXISTS (
  SELECT 1
  FROM json_each(j.value, '$.to_hashes') recipient
  WHERE NOT EXISTS (
    SELECT 1
    FROM suppressions s
    WHERE s.recipient_hash = recipient.value
      AND s.family IN ('*', j.value ->> 'family')
      -- {suppression_in_force} is true if the suppression has neither expired nor been lifted.
      AND {suppression_in_force}
      -- Mail that recipients have `requested` themselves, such as a password reset, is exempt from the time
      -- `spares_from` on, unless they reported that family as spam (`complained_about`, a comma-separated list).
      AND NOT coalesce(
        j.value ->> 'requested'
        AND s.spares_from <= :now
        AND instr(',' || s.complained_about || ',', ',' || (j.value ->> 'family') || ',') = 0,
        0
      )
  )
)
