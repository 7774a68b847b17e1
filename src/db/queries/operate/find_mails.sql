-- Finds the mails that an operator's search term identifies exactly, the newest first. The table `event` only passes
-- the providers to the fragment `accounts`, which defines their accounts `s`.
WITH RECURSIVE event (provider) AS (SELECT value FROM json_each(:providers)), {accounts}
SELECT {found_mail}, {recipient_outcomes}
FROM outbox o
WHERE
  o.seq IN (
    -- By first recipient.
    SELECT seq
    FROM (
      SELECT o.seq
      FROM outbox o
      WHERE o.recipient_hash = :recipient_hash AND {passes_filter}
      ORDER BY o.seq DESC
      LIMIT :rows_max
    ) AS newest
    UNION ALL
    -- By any further recipient.
    SELECT o.seq
    FROM outbox_recipients r
    CROSS JOIN outbox o ON o.id = r.outbox_id
    WHERE r.recipient_hash = :recipient_hash AND r.position > 0
    UNION ALL
    -- By our id.
    SELECT seq
    FROM outbox
    WHERE id IN (SELECT value FROM json_each(:ids))
    UNION ALL
    -- By the provider's message id.
    SELECT o.seq
    FROM s
    CROSS JOIN json_each(:texts) j
    CROSS JOIN outbox o
      ON o.provider = s.provider AND o.provider_scope = s.scope AND o.provider_message_id = j.value
    UNION ALL
    -- By key. An app may derive a key from a one-time code, so a match could confirm a guess. A key therefore finds
    -- only mails without a secret, in families that are not sensitive (:readable).
    SELECT o.seq
    FROM json_each(:keys) k
    CROSS JOIN intent_keys known ON known.key = k.value
    CROSS JOIN outbox o ON o.id = known.outbox_id
    WHERE o.family IN (SELECT value FROM json_each(:readable)) AND NOT {has_secret}
  )
  AND {passes_filter}
ORDER BY o.seq DESC
LIMIT :rows_max
