-- Guard: refuses a form submission whose id is already stored with a different form or different fields.
--
-- Any row inserted into `guards` violates a constraint, which aborts the transaction. The inserted word is only a
-- label.
INSERT INTO guards (broken)
SELECT 'submission'
FROM form_submissions
WHERE id = :id AND (form <> :form OR fields <> :fields)
