-- Guard: refuses a different form under a known id.
INSERT INTO guards (broken)
SELECT 'submission'
FROM form_submissions
WHERE id = :id AND (form <> :form OR fields <> :fields)
