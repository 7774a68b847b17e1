-- Stores a submitted form, once for each id. :request is random for each HTTP request, which lets submission_seen.sql
-- detect a duplicate.
INSERT INTO form_submissions (id, form, email, fields, received_at, request)
VALUES (:id, :form, :email, :fields, :now, :request)
ON CONFLICT (id) DO NOTHING
