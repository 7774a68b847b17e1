-- Deletes a person's pledges, unless they are kept for accounting (:keeps_pledges). This is a step of `forget`, which
-- erases one person's data. Forms are indexed by the normalised address (:counted_as), and then matched by the exact
-- one (:email).
DELETE FROM pledges
WHERE :keeps_pledges = 0
  AND id IN (SELECT id FROM form_submissions WHERE email = :counted_as AND lower(fields ->> '$.email') = :email)
RETURNING 1
