-- Guard: refuses to send a canceled mail again. Whoever canceled it was told that it would not be.
INSERT INTO guards (broken)
SELECT 'called off'
WHERE EXISTS (SELECT 1 FROM outbox
  WHERE id = :id AND (called_off_at IS NOT NULL OR cause IN ('canceled_by_producer', 'canceled_by_operator')))
