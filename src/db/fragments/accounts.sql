-- Used when delivery events arrive from a mail provider. An event may be about a mail that was sent through an earlier
-- account at that provider, and the index of message ids can only be searched with an account.
--
-- This defines the recursive table `account`, which lists every account (`scope`) that has sent a mail, for each
-- provider in the table `event` (the incoming events).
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
