-- By the id that the mail carries, otherwise by the provider's id: in the present account, then in former ones.
-- Nothing where the event is known, unless it still waits for a row and there is one now.
-- The index of message ids begins with the account, so the accounts are listed first, each with one look into it.
WITH RECURSIVE s (scope) AS (
  SELECT ''
  UNION ALL SELECT (SELECT min(o.provider_scope) FROM outbox o
    WHERE o.provider = :provider AND o.provider_scope > s.scope AND o.provider_message_id IS NOT NULL)
  FROM s WHERE scope IS NOT NULL)
INSERT INTO receipts (event_id, news, detail, at, received_at, provider, provider_scope, message_id, tagged_id,
  recipient_hash, of_the_row, outbox_id)
SELECT :event_id, :news, :detail, :at, :now, :provider, :provider_scope, :message_id, :tagged_id, :recipient_hash,
  :of_the_row, found.id
FROM (SELECT coalesce((SELECT o.id FROM outbox o WHERE o.id = :tagged_id),
      (SELECT o.id FROM outbox o WHERE o.provider = :provider AND o.provider_scope = :provider_scope
        AND o.provider_message_id = :message_id),
      (SELECT o.id FROM s CROSS JOIN outbox o ON o.provider = :provider AND o.provider_scope = s.scope
        AND o.provider_message_id = :message_id)) AS id) AS found
WHERE true
ON CONFLICT (event_id) DO UPDATE SET outbox_id = excluded.outbox_id
WHERE receipts.outbox_id IS NULL AND excluded.outbox_id IS NOT NULL
