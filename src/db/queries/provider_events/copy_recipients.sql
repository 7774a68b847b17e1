-- The same recipients for the mail that is sent again.
INSERT INTO outbox_recipients (outbox_id, position, is_to, recipient_hash, domain_hash)
SELECT :new_id, position, is_to, recipient_hash, domain_hash FROM outbox_recipients WHERE outbox_id = :id
