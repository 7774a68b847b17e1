-- Condition: every `to` recipient of the intent `j` is suppressed, for its family or for all ('*'). In Rust this is
-- `Suppression::stops`.
--
-- From `spares_from` on, a suppression lets `requested` families, such as password resets, through.
NOT EXISTS (
  SELECT 1
  FROM json_each(j.value, '$.to_hashes') recipient
  WHERE NOT EXISTS (
    SELECT 1
    FROM suppressions s
    WHERE s.recipient_hash = recipient.value
      AND s.family IN ('*', j.value ->> 'family')
      AND {suppression_in_force}
      -- A `requested` family can be exempt, unless the recipient complained about that very family.
      AND NOT coalesce(
        j.value ->> 'requested'
        AND s.spares_from <= :now
        AND instr(',' || s.complained_about || ',', ',' || (j.value ->> 'family') || ',') = 0,
        0
      )
  )
)
