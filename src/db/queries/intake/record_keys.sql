-- Stores the keys by which later duplicates are recognised. Each item `j` of :intents is an app's request for one mail.
-- Its mail `before` is new, or is an existing mail that gains the hashes of a new secret or app name. An intent that
-- was dropped for its collapse key has no mail, and gets no keys.
INSERT INTO intent_keys (key, secret_id, outbox_id)
SELECT own.value ->> 'key', own.value ->> 'secret_id', before.id
FROM json_each(:intents) j
CROSS JOIN outbox before ON before.id = coalesce({known_mail}, j.value ->> 'id'), json_each(j.value, '$.keys') own
-- A key marked `is_sought` is normally only looked up. It is stored if the caller repeats another app's mail, so that
-- the caller still finds that mail if it stops sharing keys with other apps.
WHERE own.value ->> 'is_sought' IS NULL OR (before.app IS NOT j.value ->> 'app' AND NOT {other_fingerprint})
ON CONFLICT (key) DO NOTHING
