-- Refuses a verdict unless the mail is still `unknown` and unresolved. A verdict is an operator's decision about a mail
-- whose outcome is `unknown`.
--
-- Any row inserted into `guards` violates a constraint, which aborts the transaction.
INSERT INTO guards (broken)
SELECT 'unknown'
WHERE NOT EXISTS (SELECT 1 FROM outbox WHERE id = :id AND status = 'unknown' AND resolved_at IS NULL)
