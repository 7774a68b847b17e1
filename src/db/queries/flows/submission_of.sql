-- Returns a row if a form submission is stored under :id.
SELECT 1 FROM form_submissions WHERE id = :id
