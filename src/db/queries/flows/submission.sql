-- Stores the submitted form.
INSERT INTO form_submissions (id, form, email, fields, received_at, request)
VALUES (:id, :form, :email, :fields, :now, :request)
ON CONFLICT (id) DO NOTHING
