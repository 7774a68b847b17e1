-- Gives a key to the stored mail that its replacement equals, so that the replacement is a duplicate. Each item of
-- :replacements is a change, with the hashes of its key.
INSERT INTO intent_keys (key, secret_id, outbox_id)
SELECT stored.value ->> 'key', stored.value ->> 'secret_id', o.id
FROM json_each(:replacements) asked
CROSS JOIN outbox_key_changes change ON {is_last_change}
CROSS JOIN outbox o ON o.id = change.mail_id
CROSS JOIN json_each(asked.value, '$.keys') stored
WHERE stored.value ->> 'is_lookup_only' IS NOT TRUE
ON CONFLICT (key) DO NOTHING
