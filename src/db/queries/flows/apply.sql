-- Stores the application from a submitted form. :id is the submission's id, so a repeated submission changes nothing.
INSERT INTO applications (id, email, name, received_at, programme, message)
VALUES (:id, :email, :name, :now, :programme, :message)
ON CONFLICT (id) DO NOTHING
