-- Returns the positions of the :intents that reuse a key with a different fingerprint, for the error response. A
-- fingerprint is the hash of a mail's recipient, content, attachments and sending window.
SELECT j.key AS position
FROM json_each(:intents) j
CROSS JOIN outbox before ON before.id = coalesce({known_mail}, {shared_mail})
WHERE {other_fingerprint}
