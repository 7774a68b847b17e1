-- Returns whether the form submission :id is a duplicate, which it is if a different HTTP request stored it.
SELECT request <> :request AS duplicate FROM form_submissions WHERE id = :id
