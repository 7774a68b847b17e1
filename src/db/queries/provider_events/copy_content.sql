-- The same letter for the mail that is sent again.
INSERT INTO letters (outbox_id, body) SELECT :new_id, body FROM letters WHERE outbox_id = :id
