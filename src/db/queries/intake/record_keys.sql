-- Stores the hashes of each mail's deduplication key, such as `order-7`, so that a repeated request finds the mail. It
-- runs right after a request's new mails are inserted.
--
-- Each item `j` of the JSON list :intents is one requested mail. Its `keys` (`hashed`) are the hashes of its key: one
-- for each hashing secret (`secret_id`) and each namespace that the app has used.
INSERT INTO intent_keys (key, secret_id, outbox_id)
SELECT hashed.value ->> 'key', hashed.value ->> 'secret_id', existing.id
FROM json_each(:intents) j
-- `existing` is the mail that already has this key ({mail_by_key}), which gains any missing hashes, or else the new
-- mail. If `j` was merged into a waiting mail with another key, neither exists, and nothing is stored.
CROSS JOIN outbox existing ON existing.id = coalesce({mail_by_key}, j.value ->> 'id'),
  json_each(j.value, '$.keys') hashed
-- A hash marked `is_sought` is normally only looked up. It is stored if `j` repeats another app's mail with the same
-- content (NOT {fingerprint_differs}), so that the caller still finds that mail if the apps stop sharing keys.
WHERE hashed.value ->> 'is_sought' IS NULL OR (existing.app IS NOT j.value ->> 'app' AND NOT {fingerprint_differs})
ON CONFLICT (key) DO NOTHING
