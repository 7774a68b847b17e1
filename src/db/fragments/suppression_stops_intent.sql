-- Condition: every `to` address of the `requested` mail is blocked by a suppression `s`. For example, it is false for
-- a mail to Ann and Bob if only Ann is blocked. In Rust this is `Suppression::stops`.
NOT EXISTS (
  -- Look for a recipient who may get the mail.
  SELECT 1
  FROM json_each(requested.value, '$.to_hashes') recipient
  WHERE NOT EXISTS (
    SELECT 1
    FROM suppressions s
    WHERE s.recipient_hash = recipient.value
      -- A suppression covers all mail ('*') or one kind of mail.
      AND s.family IN ('*', requested.value ->> 'family')
      -- {suppression_in_force} is true if the suppression has neither expired nor been lifted.
      AND {suppression_in_force}
      -- Ignore the suppression if the mail is exempt, which takes all three of these:
      AND (
        -- Recipients ask for this mail themselves, as with a password reset.
        requested.value ->> 'requested'
        -- The suppression allows such mail by now. With NULL, it never does.
        AND s.spares_from <= :now
        -- This kind of mail is missing from the comma-separated list of those that the person reported as spam.
        AND instr(',' || s.complained_about || ',', ',' || (requested.value ->> 'family') || ',') = 0
      ) IS NOT TRUE
  )
)
