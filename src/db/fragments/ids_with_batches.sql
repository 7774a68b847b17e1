-- Query: the mails :ids, and those that go to the provider in the same batch calls. Only an unfinished mail has
-- `relay_at`. :alone is set if the mails are to run in isolation, so that no new batch is formed.
SELECT value AS id
FROM json_each(:ids)
UNION
-- The other mails of the same stored requests.
SELECT id
FROM outbox
WHERE request_id IN (
  SELECT requested.request_id
  FROM json_each(:ids) listed
  JOIN outbox requested ON requested.id = listed.value
  WHERE requested.relay_at IS NOT NULL AND requested.request_id IS NOT NULL
)
UNION
-- The unrendered mails that the app submitted in the same batch (`batch_of`).
SELECT id
FROM outbox
WHERE relay_at IS NOT NULL
  -- The unary plus keeps SQLite from using an index on this column.
  AND +request_id IS NULL
  AND goes_alone = 0
  AND batch_of IN (
    SELECT requested.batch_of
    FROM json_each(:ids) listed
    JOIN outbox requested ON requested.id = listed.value
    WHERE NOT :alone
  )
