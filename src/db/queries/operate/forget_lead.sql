-- Deletes a person's sales lead. This is a step of `sealpost forget`, which erases one person's data.
DELETE FROM leads WHERE email = :email RETURNING 1
