-- Points each fact key at the mail with the highest revision, so that other revisions can find that mail. A fact is
-- what a key identifies, such as an order, and a higher revision corrects the mail about it. A fact key is hashed
-- without the revision; in :keys, only those to be stored have a `secret_id`.
--
-- `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
INSERT INTO intent_keys (key, secret_id, outbox_id)
WITH page AS MATERIALIZED (
  -- With max(), SQLite takes `id` from the row that has the maximum.
  SELECT fact, id, max(revision) FROM ({revisions}) GROUP BY fact
),
k AS MATERIALIZED (
  SELECT j.value ->> 'fact' AS fact, j.value ->> 'key' AS key, j.value ->> 'secret_id' AS secret_id
  FROM json_each(:keys) j
  WHERE j.value ->> 'secret_id' IS NOT NULL
)
SELECT k.key, k.secret_id, page.id
FROM k
JOIN page ON page.fact = k.fact
WHERE true
ON CONFLICT (key) DO UPDATE
SET outbox_id = excluded.outbox_id
WHERE outbox_id <> excluded.outbox_id
