-- The same attachments for the mail that is sent again. Both mails name the same objects in the store.
INSERT INTO attachments (outbox_id, position, body, object)
SELECT :new_id, position, body, object FROM attachments WHERE outbox_id = :id
