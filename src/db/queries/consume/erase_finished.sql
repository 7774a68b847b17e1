-- Erases the finished mails from the shared requests of these mails, which may have become unknown. Otherwise their
-- text would stay for as long as nobody decides about those.
WITH mail (id) AS (SELECT id FROM outbox WHERE request_id IN (SELECT o.request_id
  FROM json_each(:changes) c CROSS JOIN outbox o ON o.id = c.value ->> 'id' WHERE o.status = 'unknown'))
{erase_from_requests}
