-- Deletes a person's applications to programmes. This is a step of `forget`, which erases one person's data. Forms are
-- indexed by the normalised address (:counted_as), and then matched by the exact one (:email).
DELETE FROM applications
WHERE id IN (SELECT id FROM form_submissions WHERE email = :counted_as AND lower(fields ->> '$.email') = :email)
RETURNING 1
