-- Deletes the pledges that a person submitted through a form, unless they are kept for accounting (:keeps_pledges).
-- This is a step of `sealpost forget`, which erases one person's data.
--
-- {forms_of_person} lists the ids of the form submissions with the person's exact address.
DELETE FROM pledges
WHERE :keeps_pledges = 0
  AND id IN {forms_of_person}
RETURNING 1
