-- Finding a mail by the provider's message id requires our account at that provider, because the index is on (provider,
-- account, message id). The account may have changed since the mail was sent, so all are tried.
--
-- This defines the table `account`: every account (`scope`) that has sent a mail. It covers the providers that the
-- including statement lists in a table named `event`.
account (provider, scope) AS MATERIALIZED (
  -- Start with '', which sorts before every account.
  SELECT DISTINCT provider, ''
  FROM event
  UNION ALL
  SELECT
    provider,
    (
      -- Find the next account with one index lookup. NULL ends the recursion.
      SELECT min(o.provider_scope)
      FROM outbox o
      WHERE o.provider = account.provider AND o.provider_scope > account.scope AND o.provider_message_id IS NOT NULL
    )
  FROM account
  WHERE scope IS NOT NULL
)
