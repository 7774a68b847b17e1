-- The recursive table `s`: every account under which a provider in the table `event` has accepted a mail. The index of
-- message ids begins with the account, so each account costs one index lookup.
s (provider, scope) AS MATERIALIZED (
  SELECT DISTINCT provider, '' FROM event
  UNION ALL SELECT provider, (SELECT min(o.provider_scope) FROM outbox o
    WHERE o.provider = s.provider AND o.provider_scope > s.scope AND o.provider_message_id IS NOT NULL)
  FROM s WHERE scope IS NOT NULL)
