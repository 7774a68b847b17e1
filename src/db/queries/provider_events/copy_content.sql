-- Copies the content of the mail :id, which may or may not have been sent, to the new mail :new_id, with which an
-- operator sends it again.
--
-- `letters` holds each mail's content.
INSERT INTO letters (outbox_id, body)
SELECT :new_id, body
FROM letters
WHERE outbox_id = :id
