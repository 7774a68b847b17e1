-- Guards an operator's decision about the mail :id, whose status 'unknown' means that the provider may or may not have
-- accepted it. The transaction aborts if the status has changed, or somebody has decided already (`resolved_at`).
--
-- Any row inserted into `guards` violates a constraint, which aborts the transaction.
INSERT INTO guards (broken)
SELECT 'unknown'
WHERE NOT EXISTS (SELECT 1 FROM outbox WHERE id = :id AND status = 'unknown' AND resolved_at IS NULL)
