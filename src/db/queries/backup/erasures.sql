-- Returns a page of the logged erasures of personal data, so that `sealpost restore` can list those that it would undo.
-- `subject` is the hash of the person's address.
SELECT seq, subject, at
FROM operator_log
WHERE seq > :after AND action = 'person_forgotten'
ORDER BY seq
LIMIT :rows_max
