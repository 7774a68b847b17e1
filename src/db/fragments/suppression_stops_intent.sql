-- Condition: a suppression keeps the intent `j` from everybody in its `to`. In Rust this is `Suppression::stops`.
NOT EXISTS (SELECT 1 FROM json_each(j.value, '$.to_hashes') recipient
  WHERE NOT EXISTS (SELECT 1 FROM suppressions s
    WHERE s.recipient_hash = recipient.value AND s.family IN ('*', j.value ->> 'family') AND {suppression_in_force}
      AND NOT coalesce(j.value ->> 'requested' AND s.spares_from <= :now
        AND instr(',' || s.complained_about || ',', ',' || (j.value ->> 'family') || ',') = 0, 0)))
