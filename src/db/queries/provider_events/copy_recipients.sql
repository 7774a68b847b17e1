-- Runs when an operator resends the mail :id, of which it is unknown whether it went out. It copies the recipients to
-- the new mail :new_id. Only a mail with several recipients has rows in this table.
INSERT INTO outbox_recipients (outbox_id, position, is_to, recipient_hash, domain_hash, is_erased)
SELECT :new_id, position, is_to, recipient_hash, domain_hash, is_erased
FROM outbox_recipients
WHERE outbox_id = :id
