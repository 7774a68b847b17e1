-- Guard: refuses a new form if too many recent forms name the same address. Applications do not count, because their
-- mail is sent only after a person's decision.
INSERT INTO guards (broken)
SELECT 'address'
WHERE NOT EXISTS (SELECT 1 FROM form_submissions WHERE id = :id)
  AND (SELECT count(*)
    FROM (
      SELECT 1 FROM form_submissions WHERE email = :email AND received_at > :since
    AND form <> 'application' LIMIT :most)) >= :most
