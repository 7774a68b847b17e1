-- Stores each mail's deduplication key, such as `order-7`, so that a repeated request finds the mail. It runs right
-- after a request's new mails are inserted. Each item `j` of the JSON list :intents is one requested mail.
--
-- Keys are stored as hashes. One key has several (`hashed`): one for each hashing secret (`secret_id`) and each
-- namespace that the app has used.
INSERT INTO intent_keys (key, secret_id, outbox_id)
SELECT hashed.value ->> 'key', hashed.value ->> 'secret_id', existing.id
FROM json_each(:intents) j
-- The hashes point at `existing`, which depends on what became of `j`:
-- - It is a duplicate: {mail_by_key} finds the mail that has its key, which gains any missing hashes.
-- - It is new: its own `id` finds the mail.
-- - It was merged into a waiting mail with another key: neither finds a mail, and nothing is stored.
CROSS JOIN outbox existing ON existing.id = coalesce({mail_by_key}, j.value ->> 'id'),
  json_each(j.value, '$.keys') hashed
-- A hash marked `is_sought` is only for finding earlier mails, and is not stored.
WHERE hashed.value ->> 'is_sought' IS NULL
  -- The exception: two apps share their keys, and `j` repeats the other app's mail with the same content
  -- (NOT {fingerprint_differs}). The caller must still find that mail if they stop sharing.
  OR (existing.app IS NOT j.value ->> 'app' AND NOT {fingerprint_differs})
ON CONFLICT (key) DO NOTHING
