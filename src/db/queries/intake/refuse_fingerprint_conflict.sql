-- Guard: refuses an app's request if one of its :intents reuses a key with a different fingerprint. A fingerprint is
-- the hash of a mail's recipient, content, attachments and sending window.
--
-- Any row inserted into `guards` violates a constraint, which aborts the transaction.
INSERT INTO guards (broken)
SELECT 'meaning'
FROM json_each(:intents) j
CROSS JOIN outbox before ON before.id = {known_mail}
WHERE {other_fingerprint}
LIMIT 1
