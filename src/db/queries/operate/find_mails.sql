-- Finds the mails that an operator's search term identifies exactly, the newest first. The operator does not say what
-- the term is, so it is tried as an address (:recipient_hash), a mail id (:ids), a provider's message id (:texts) and
-- an app's deduplication key (:keys).
--
-- Message ids are indexed by (provider, our account there, message id), so each account has to be tried. {accounts}
-- defines the table `account`, with every account (`scope`) that has sent a mail. It expects the providers in a table
-- named `event`.
WITH RECURSIVE event (provider) AS (SELECT value FROM json_each(:providers)), {accounts}
-- {found_mail} is the columns of a search result: the ids, kind, times and state of the mail `o`.
SELECT {found_mail}, {recipient_outcomes}
FROM outbox o
WHERE
  o.seq IN (
    -- By the first recipient, who is stored in the mail's own row. One address may have very many mails, so this branch
    -- stops after a page. It must filter before that, or the page could come out short.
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
    -- By any further recipient. Position 0 is the first one again.
    SELECT o.seq
    FROM outbox_recipients r
    CROSS JOIN outbox o ON o.id = r.outbox_id
    WHERE r.recipient_hash = :recipient_hash AND r.position > 0 AND NOT r.is_erased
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
    -- only mails without such a code, and only those that operators may read.
    SELECT o.seq
    FROM json_each(:keys) k
    CROSS JOIN intent_keys known ON known.key = k.value
    CROSS JOIN outbox o ON o.id = known.outbox_id
    -- {has_secret} is true if the mail's content has a one-time code or link.
    WHERE {is_readable} AND NOT {has_secret}
  )
  AND {passes_filter}
ORDER BY o.seq DESC
LIMIT :rows_max
