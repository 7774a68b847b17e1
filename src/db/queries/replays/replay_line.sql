-- Stores the counts of one request of a replay. A replay submits a backlog of intents (requests for a mail) under one
-- name, its `batch`. `fresh` counts new intents, `known` duplicates, and `changed` those that reuse a key with
-- different content.
--
-- `copies` is how often an intent is repeated within the request; the copies of a changed intent count as changed. A
-- request is identified by the id of its first intent, so a repeated transaction keeps the first counts.
--
-- `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
INSERT INTO replays (request, batch, mode, fresh, known, changed, at)
WITH page AS MATERIALIZED (
  SELECT
    o.id IS NOT NULL AS is_new, j.value ->> 'copies' AS copies,
    o.id IS NULL AND {fingerprint_conflict} AS changed
  FROM json_each(:intents) j
  LEFT JOIN outbox o ON o.id = j.value ->> 'id'
)
SELECT
  :intents ->> '$[0].id', :batch, :mode, sum(page.is_new),
  sum(iif(page.changed, 0, page.copies + NOT page.is_new)),
  sum(iif(page.changed, page.copies + 1, 0)), :now
FROM page
WHERE true
ON CONFLICT (request) DO NOTHING
