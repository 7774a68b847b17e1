-- Finds the mails that an operator's search term identifies exactly, the newest first. The term may be an address, a
-- mail id, a provider's message id or an app's deduplication key. The caller passes it in each of these forms:
-- :recipient_hash, :ids, :texts and :keys.
--
-- - A family is a kind of mail, such as a password reset.
-- - {accounts} defines `account`: every account (`scope`) ever used at the providers in `event`. A message id can only
--   be looked up together with an account.
WITH RECURSIVE event (provider) AS (SELECT value FROM json_each(:providers)), {accounts}
-- {found_mail} is the columns of a search result: the ids, kind, times and state of the mail `o`.
-- {recipient_outcomes} is the columns with the mail's recipients, those who were excluded, and the provider's events
-- for each.
SELECT {found_mail}, {recipient_outcomes}
FROM outbox o
WHERE
  o.seq IN (
    -- By first recipient.
    SELECT seq
    FROM (
      SELECT o.seq
      FROM outbox o
      -- {passes_filter} applies the operator's filters (kind of mail, app, state and time) and the page cursor :before.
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
    FROM account
    CROSS JOIN json_each(:texts) j
    CROSS JOIN outbox o
      ON o.provider = account.provider AND o.provider_scope = account.scope AND o.provider_message_id = j.value
    UNION ALL
    -- By key. An app may derive a key from a one-time code, so a match could confirm a guess. A key therefore finds
    -- only mails without a secret, in families that are not sensitive (:readable).
    SELECT o.seq
    FROM json_each(:keys) k
    CROSS JOIN intent_keys known ON known.key = k.value
    CROSS JOIN outbox o ON o.id = known.outbox_id
    -- {has_secret} is true if the mail's content has a one-time code or link.
    WHERE o.family IN (SELECT value FROM json_each(:readable)) AND NOT {has_secret}
  )
  AND {passes_filter}
ORDER BY o.seq DESC
LIMIT :rows_max
