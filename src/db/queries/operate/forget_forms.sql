-- Deletes this person's forms. It runs after the statements that find their rows through the forms.
DELETE FROM form_submissions
WHERE id IN (SELECT id FROM form_submissions WHERE email = :counted_as AND lower(fields ->> '$.email') = :email)
  AND (:keeps_pledges = 0 OR form <> 'pledge')
RETURNING 1
