-- Guard: refuses a verdict unless the mail is unknown and not resolved.
INSERT INTO guards (broken)
SELECT 'unknown'
WHERE NOT EXISTS (SELECT 1 FROM outbox WHERE id = :id AND status = 'unknown' AND resolved_at IS NULL)
