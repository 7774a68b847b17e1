-- Stores the keys of new mails, and the keys that a new secret or owner makes for known mails. An intent that was not
-- recorded because of its send's name gets no keys. A key that is only looked for is stored if the caller repeats
-- another's mail, so that it still finds that mail once it is kept apart.
INSERT INTO intent_keys (key, secret_id, outbox_id)
SELECT own.value ->> 'key', own.value ->> 'secret_id', before.id
FROM json_each(:intents) j CROSS JOIN outbox before ON before.id = coalesce({known_mail}, j.value ->> 'id'),
  json_each(j.value, '$.keys') own
WHERE own.value ->> 'is_sought' IS NULL OR (before.app IS NOT j.value ->> 'app' AND NOT {other_fingerprint})
ON CONFLICT (key) DO NOTHING
