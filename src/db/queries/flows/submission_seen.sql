-- Whether another request has recorded this form before.
SELECT request <> :request AS duplicate FROM form_submissions WHERE id = :id
