-- Guard: refuses the request if a known key comes with another meaning.
INSERT INTO guards (broken)
SELECT 'meaning'
FROM json_each(:intents) j CROSS JOIN outbox before ON before.id = {known_mail}
WHERE {other_fingerprint}
LIMIT 1
