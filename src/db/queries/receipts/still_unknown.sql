-- Refuses a verdict about a mail that no longer asks for one.
INSERT INTO guards (broken)
SELECT 'unknown'
WHERE NOT EXISTS (SELECT 1 FROM outbox WHERE id = :id AND status = 'unknown' AND resolved_at IS NULL)
