-- Defines the recursive table `s`: every account (`scope`) under which a provider in the table `event` has accepted a
-- mail. Statements use it to find a message id in former accounts too, because the index of message ids can only be
-- searched with an account. Each account costs one index lookup.
s (provider, scope) AS MATERIALIZED (
  SELECT DISTINCT provider, ''
  FROM event
  UNION ALL
  SELECT
    provider,
    (
      SELECT min(o.provider_scope)
      FROM outbox o
      WHERE o.provider = s.provider AND o.provider_scope > s.scope AND o.provider_message_id IS NOT NULL
    )
  FROM s
  WHERE scope IS NOT NULL
)
