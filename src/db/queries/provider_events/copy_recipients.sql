-- Copies the recipients of the `unknown` mail :id to the mail :new_id, with which an operator sends it again. Only a
-- mail with several recipients has such rows.
INSERT INTO outbox_recipients (outbox_id, position, is_to, recipient_hash, domain_hash)
SELECT :new_id, position, is_to, recipient_hash, domain_hash
FROM outbox_recipients
WHERE outbox_id = :id
