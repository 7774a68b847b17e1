-- Deletes a person's form submissions, except pledges that are kept for accounting (:keeps_pledges). This is a step of
-- `sealpost forget`, which erases one person's data. It runs after the statements that find applications and pledges
-- through these rows.
--
-- {forms_of_person} lists the ids of the form submissions with the person's exact address.
DELETE FROM form_submissions
WHERE id IN {forms_of_person}
  AND (:keeps_pledges = 0 OR form <> 'pledge')
RETURNING 1
