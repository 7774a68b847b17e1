-- Which intents have a known key with another meaning.
SELECT j.key AS position
FROM json_each(:intents) j CROSS JOIN outbox before ON before.id = coalesce({known_mail}, {shared_mail})
WHERE {other_fingerprint}
