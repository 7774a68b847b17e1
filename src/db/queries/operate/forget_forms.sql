-- Deletes a person's form submissions, except pledges that are kept for accounting (:keeps_pledges). This is a step of
-- `sealpost forget`, which erases one person's data. It runs after the statements that find applications and pledges
-- through these rows.
--
-- The indexed column `email` has the normalised address (:counted_as), which several addresses can share. The submitted
-- `fields` are therefore compared with the exact one (:email).
DELETE FROM form_submissions
WHERE id IN (SELECT id FROM form_submissions WHERE email = :counted_as AND lower(fields ->> '$.email') = :email)
  AND (:keeps_pledges = 0 OR form <> 'pledge')
RETURNING 1
