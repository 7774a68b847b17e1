-- Subquery: the ids of the forms that a person has submitted.
--
-- The indexed column `email` has the normalised address (:without_tag_and_dots), which several addresses can share. The
-- submitted `fields` are therefore compared with the exact one (:email).
(SELECT id FROM form_submissions WHERE email = :without_tag_and_dots AND lower(fields ->> '$.email') = :email)
