-- Refuses a decision about a person's application to a programme, if somebody else has decided since the application
-- was read. `round` counts its decisions, and :round is the count that was read.
--
-- Any row inserted into `guards` violates a constraint, which aborts the transaction. The inserted word is only a
-- label.
INSERT INTO guards (broken)
SELECT 'decision'
WHERE NOT EXISTS (SELECT 1 FROM applications WHERE id = :id AND round = :round)
