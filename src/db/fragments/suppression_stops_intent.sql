-- Condition: a mail that an app submits has nobody left to go to, because all its `to` addresses are blocked. It is
-- false for a mail to Ann and Bob if only Ann is blocked. `requested.value` is the mail, as JSON.
--
-- An address is blocked by a suppression, which is stored after a bounce or a spam complaint, for example. A complaint
-- has exemptions: Ann still gets a password reset that she asks for, and if she has only reported the newsletter, all
-- mail without an unsubscribe link. `with_link` lists 'with-unsubscribe' and the families that have such a link.
--
-- Keep this in step with `Suppression::stops`, which has the same rule in Rust.
NOT EXISTS (
  -- Look for a recipient whom no suppression blocks.
  SELECT 1
  FROM json_each(requested.value, '$.to_hashes') recipient
  CROSS JOIN (
    SELECT requested.value ->> 'family' AS family,
      requested.value ->> 'family' IN (SELECT value FROM json_each(requested.value, '$.with_link')) AS has_link
  ) mail
  WHERE NOT EXISTS (
    SELECT 1
    FROM suppressions s
    WHERE s.recipient_hash = recipient.value
      -- A suppression covers all mail ('*'), one family, or those with a link.
      AND (
        s.family IN ('*', mail.family)
        OR s.family = 'with-unsubscribe' AND mail.has_link AND NOT (
          -- An unsubscriber may have come back to this family.
          s.reason = 'unsubscribed' AND EXISTS (
            SELECT 1 FROM suppressions own
            WHERE own.recipient_hash = s.recipient_hash AND own.family = mail.family AND own.lifted_at IS NOT NULL
          )
        )
      )
      -- {suppression_in_force} is true if the suppression has neither expired nor been lifted.
      AND {suppression_in_force}
      -- The mail is not exempt. To be exempt it must pass all three tests, and a NULL counts as failing.
      AND (
        -- 1. The exemption has begun. After a complaint it begins at once, or when an earlier, temporary block of all
        --    mail ends. After a bounce `spares_from` is NULL, because no mail would arrive.
        s.spares_from <= :now
        -- 2. Its family is not in the comma-separated list of those that the person complained about.
        AND instr(',' || replace(s.complained_about, ':', ',') || ',', ',' || mail.family || ',') = 0
        -- 3. With a link, it is requested and no complaint is about a family with a link. Without one, it is requested
        --    or all complaints are. The JSON flag 'requested' is unrelated to the alias.
        AND (
          SELECT iif(
            mail.has_link,
            requested.value ->> 'requested' AND NOT max(had_link), requested.value ->> 'requested' OR min(had_link)
          )
          FROM (
            SELECT instr(about.value, ':') > 0
              OR about.value IN (SELECT value FROM json_each(requested.value, '$.with_link')) AS had_link
            FROM json_each('["' || replace(s.complained_about, ',', '","') || '"]') about
          )
        )
      ) IS NOT TRUE
  )
)
