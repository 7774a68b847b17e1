-- Refuses an operator's request to send the mail :id again if its content has been deleted.
--
-- - Any row inserted into `guards` violates a constraint, which aborts the transaction.
-- - `letters` holds each mail's content.
INSERT INTO guards (broken)
SELECT 'letter'
WHERE NOT EXISTS (SELECT 1 FROM letters WHERE outbox_id = :id)
