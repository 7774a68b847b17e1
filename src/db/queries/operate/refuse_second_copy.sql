-- Aborts the transaction unless the mail :id is still owed. Any row inserted into `guards` violates a constraint.
INSERT INTO guards (broken)
SELECT 'copied' FROM outbox o WHERE id = :id AND {why_not_owed} IS NOT NULL
