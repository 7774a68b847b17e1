-- Remembers which mail is the highest revision, after a request's mails are inserted. For example, an app submits
-- revision 1 of a mail with the key `order-7`, and corrects it with revision 2. Their ordinary key hashes include the
-- revision, so neither can find the other. `intent_keys` therefore also maps a hash of `order-7` alone to the highest
-- revision, and this statement updates that row.
--
-- The JSON list :keys has hashes of both sorts. A request may be about several orders, so all hashes of one order share
-- a number, `key_group`. {revisions} lists the mails that these hashes find, each with that number.
INSERT INTO intent_keys (key, secret_id, outbox_id)
WITH highest AS MATERIALIZED (
  -- With max(), SQLite takes `id` from the row that has the maximum.
  SELECT key_group, id, max(revision) FROM ({revisions}) GROUP BY key_group
),
key_hashes AS MATERIALIZED (
  -- The hashes to store, all without a revision. Only they come with a `secret_id`, which names the secret that they
  -- were hashed with. The other entries of :keys serve only to find mails.
  SELECT item.value ->> 'key_group' AS key_group, item.value ->> 'key' AS key, item.value ->> 'secret_id' AS secret_id
  FROM json_each(:keys) item
  WHERE item.value ->> 'secret_id' IS NOT NULL
)
SELECT key_hashes.key, key_hashes.secret_id, highest.id
FROM key_hashes
JOIN highest ON highest.key_group = key_hashes.key_group
-- `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
WHERE true
ON CONFLICT (key) DO UPDATE
SET outbox_id = excluded.outbox_id
WHERE outbox_id <> excluded.outbox_id
