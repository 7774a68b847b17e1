-- Condition: the intent `j` reuses a key with a different fingerprint. A fingerprint is the hash of a mail's recipient,
-- content, attachments and sending window. The intent is compared with the recorded mail. If there is none,
-- `contradicts` is whether it differs from an earlier intent of the same request.
coalesce((SELECT {other_fingerprint} FROM outbox before WHERE before.id = {known_mail}), j.value ->> 'contradicts')
