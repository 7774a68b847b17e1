-- Deletes the applications that a person submitted through a form. This is a step of `sealpost forget`, which erases
-- one person's data.
--
-- {forms_of_person} lists the ids of the form submissions with the person's exact address.
DELETE FROM applications
WHERE id IN {forms_of_person}
RETURNING 1
