-- Deletes a person's form submissions. This is a step of `forget`, which erases one person's data. It runs after the
-- statements that find applications and pledges through these rows. Forms are indexed by the normalised address
-- (:counted_as), and then matched by the exact one (:email).
DELETE FROM form_submissions
WHERE id IN (SELECT id FROM form_submissions WHERE email = :counted_as AND lower(fields ->> '$.email') = :email)
  AND (:keeps_pledges = 0 OR form <> 'pledge')
RETURNING 1
