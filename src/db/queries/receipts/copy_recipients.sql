-- The same recipients for the mail that is sent again.
INSERT INTO recipients (outbox_id, position, is_to, recipient_hash, domain_hash)
SELECT :new_id, position, is_to, recipient_hash, domain_hash FROM recipients WHERE outbox_id = :id
