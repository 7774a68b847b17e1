-- Copies the attachments of the mail :id to the mail :new_id, with which an operator sends it again. Both refer to the
-- same objects in the file store.
INSERT INTO attachments (outbox_id, position, body, object)
SELECT :new_id, position, body, object
FROM attachments
WHERE outbox_id = :id
