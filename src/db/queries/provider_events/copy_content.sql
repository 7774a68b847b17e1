-- Copies the content of the `unknown` mail :id to the mail :new_id, with which an operator sends it again.
--
-- `letters` holds each mail's content.
INSERT INTO letters (outbox_id, body)
SELECT :new_id, body
FROM letters
WHERE outbox_id = :id
