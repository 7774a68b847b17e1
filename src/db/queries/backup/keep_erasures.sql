-- Keeps the logged erasures of personal data before a restore replaces the operator log. `subject` is the hash of the
-- person's address.
INSERT INTO outbox_kept_erasures (subject, at, operator, note, selection)
SELECT subject, at, operator, note, selection
FROM operator_log
WHERE action = 'person_forgotten'
ON CONFLICT DO NOTHING
