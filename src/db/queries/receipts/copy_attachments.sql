-- The same attachments for the mail that is sent again.
INSERT INTO attachments (outbox_id, position, body) SELECT :new_id, position, body FROM attachments
  WHERE outbox_id = :id
