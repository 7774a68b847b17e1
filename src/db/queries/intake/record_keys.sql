-- Stores each mail's deduplication key, such as `order-7`, so that a repeated request finds the mail. It runs right
-- after a request's new mails are inserted. Each item of the JSON list :intents is one `requested` mail.
--
-- Keys are stored as hashes. One key has several (`hashed`), because a hash depends on the hashing secret (`secret_id`)
-- and on the key space. A key space is the range within which a key identifies one mail: a family for all apps that
-- share their keys, such as `receipt`, or for one app alone, such as `shop/receipt`. See src/config/owners.rs.
INSERT INTO intent_keys (key, secret_id, outbox_id)
SELECT hashed.value ->> 'key', hashed.value ->> 'secret_id', existing.id
FROM json_each(:intents) requested
-- The hashes point at `existing`, the mail that is now stored for `requested`:
-- - It is a duplicate: {mail_by_key} finds the mail that has its key, which gains any missing hashes.
-- - It is new: its own `id` finds the mail.
-- - It was merged into a waiting mail with another key: neither finds a mail, and record_merged_keys.sql follows.
CROSS JOIN outbox existing ON existing.id = coalesce({mail_by_key}, requested.value ->> 'id')
JOIN json_each(requested.value, '$.keys') hashed
-- A hash with `is_lookup_only` is one that the key would have had under other settings, such as in the private key
-- spaces of an app that shares its keys. It finds a mail that was recorded before a deployment changed them. It is
-- normally not stored, because a retry finds a new mail by the current hashes.
WHERE hashed.value ->> 'is_lookup_only' IS NOT TRUE
  -- The exception is for apps that share their keys. Suppose that one app has sent `order-7`, and a second requests the
  -- same mail, so {fingerprint_differs}, which compares `requested` with `existing`, is false. All the second app's
  -- hashes are stored. Otherwise, once the apps stop sharing, its retry would miss that mail and send a duplicate.
  OR (existing.app IS NOT requested.value ->> 'app' AND NOT {fingerprint_differs})
ON CONFLICT (key) DO NOTHING
