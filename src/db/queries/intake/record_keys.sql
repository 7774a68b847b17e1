-- Stores the hashes of each mail's deduplication key, such as `order-7`, so that a repeated request finds the mail. It
-- runs right after a request's new mails are inserted.
--
-- Each item `j` of the JSON list :intents is one requested mail. Its `keys` (`own`) are the hashes of its key: one for
-- each hashing secret (`secret_id`) and each namespace that the app has used.
INSERT INTO intent_keys (key, secret_id, outbox_id)
SELECT own.value ->> 'key', own.value ->> 'secret_id', before.id
FROM json_each(:intents) j
-- `before` is the mail that already has this key ({known_mail}), which gains any missing hashes, or else the new mail.
-- If `j` was merged into a waiting mail with another key, neither exists, and nothing is stored.
CROSS JOIN outbox before ON before.id = coalesce({known_mail}, j.value ->> 'id'), json_each(j.value, '$.keys') own
-- A hash marked `is_sought` is normally only looked up. It is stored if `j` repeats another app's mail with the same
-- content (NOT {other_fingerprint}), so that the caller still finds that mail if the apps stop sharing keys.
WHERE own.value ->> 'is_sought' IS NULL OR (before.app IS NOT j.value ->> 'app' AND NOT {other_fingerprint})
ON CONFLICT (key) DO NOTHING
