-- Whether a form was recorded under this id.
SELECT 1 FROM form_submissions WHERE id = :id
