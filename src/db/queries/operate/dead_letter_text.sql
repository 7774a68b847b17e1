-- Reads the content of the mail :id if it is a dead letter (an unsent mail that waits for an operator), to explain why
-- it could not be sent.
--
-- `letters` holds each mail's content.
SELECT l.body
FROM outbox o
JOIN letters l ON l.outbox_id = o.id
WHERE o.id = :id AND o.status = 'dead_letter'
