-- Stores an application, once for each form.
INSERT INTO applications (id, email, name, received_at, programme, message)
VALUES (:id, :email, :name, :now, :programme, :message)
ON CONFLICT (id) DO NOTHING
