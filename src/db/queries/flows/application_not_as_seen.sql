-- Guard: refuses a decision if somebody else has decided about the application since it was read.
INSERT INTO guards (broken)
SELECT 'decision'
WHERE NOT EXISTS (SELECT 1 FROM applications WHERE id = :id AND round = :round)
