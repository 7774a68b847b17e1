-- Guard: refuses a decision if somebody else has decided about the application since it was read. `round` counts its
-- decisions.
--
-- Any row inserted into `guards` violates a constraint, which aborts the transaction.
INSERT INTO guards (broken)
SELECT 'decision'
WHERE NOT EXISTS (SELECT 1 FROM applications WHERE id = :id AND round = :round)
