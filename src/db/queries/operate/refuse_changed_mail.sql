-- Refuses to send a copy of the mail :id if its state has changed since it was read, for example because another
-- operator retried the dead letter (an unsent mail that waits for an operator).
--
-- Any row inserted into `guards` violates a constraint, which aborts the transaction.
INSERT INTO guards (broken)
SELECT 'changed'
FROM outbox
WHERE id = :id AND status <> :status
