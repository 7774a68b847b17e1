-- Erases finished mails from a stored batch request when another of its mails has become `unknown`. Otherwise their
-- text would stay until an operator resolves that mail. This statement runs when the consumer records its results:
-- :changes has an item `c` for each mail concerned.
WITH mail (id) AS (
  SELECT id
  FROM outbox
  WHERE request_id IN (
    SELECT o.request_id
    FROM json_each(:changes) c
    CROSS JOIN outbox o ON o.id = c.value ->> 'id'
    WHERE o.status = 'unknown'
  )
) {erase_from_requests}
