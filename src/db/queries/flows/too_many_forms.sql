-- Refuses a new form submission if :most submissions have named the same address since :since, so that forms cannot
-- flood somebody with mail. A repetition of the stored submission :id passes. The form 'application' (to join a
-- programme) does not count, because its mail is sent only after somebody has reviewed it.
--
-- Any row inserted into `guards` violates a constraint, which aborts the transaction. The inserted word is only a
-- label.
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
