-- Guard: refuses a new form if :most forms have named the same address since :since, so that forms cannot flood
-- somebody with mail. Applications do not count, because their mail is sent only after a person's decision.
--
-- Any row inserted into `guards` violates a constraint, which aborts the transaction.
INSERT INTO guards (broken)
SELECT 'address'
WHERE NOT EXISTS (SELECT 1 FROM form_submissions WHERE id = :id)
  AND (
    SELECT count(*)
    FROM (
      SELECT 1
      FROM form_submissions
      WHERE email = :email AND received_at > :since AND form <> 'application'
      LIMIT :most
    )
  ) >= :most
