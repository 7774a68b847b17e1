-- Deletes the applications that a person submitted through a form. This is a step of `sealpost forget`, which erases
-- one person's data.
--
-- The indexed column `email` has the normalised address (:counted_as), which several addresses can share. The submitted
-- `fields` are therefore compared with the exact one (:email).
DELETE FROM applications
WHERE id IN (SELECT id FROM form_submissions WHERE email = :counted_as AND lower(fields ->> '$.email') = :email)
RETURNING 1
