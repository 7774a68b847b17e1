-- Receipts that waited, the newest ones, and have a row now. It is found as in record_event.sql.
WITH RECURSIVE page AS MATERIALIZED (
  SELECT * FROM receipts WHERE outbox_id IS NULL AND received_at > :since ORDER BY received_at DESC LIMIT :rows_max),
s (provider, scope) AS MATERIALIZED (
  SELECT DISTINCT provider, '' FROM page
  UNION ALL SELECT provider, (SELECT min(o.provider_scope) FROM outbox o
    WHERE o.provider = s.provider AND o.provider_scope > s.scope AND o.provider_message_id IS NOT NULL)
  FROM s WHERE scope IS NOT NULL)
UPDATE receipts
SET outbox_id = found.outbox_id
FROM (SELECT page.event_id,
    coalesce((SELECT o.id FROM outbox o WHERE o.id = page.tagged_id),
      (SELECT o.id FROM outbox o WHERE o.provider = page.provider AND o.provider_scope = page.provider_scope
        AND o.provider_message_id = page.message_id),
      (SELECT o.id FROM s CROSS JOIN outbox o ON o.provider = page.provider AND o.provider_scope = s.scope
        AND o.provider_message_id = page.message_id)) AS outbox_id
  FROM page) AS found
WHERE receipts.event_id = found.event_id AND found.outbox_id IS NOT NULL
