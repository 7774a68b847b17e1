-- Deletes a person's invitations. This is a step of `sealpost forget`, which erases one person's data.
DELETE FROM invitations WHERE email = :email RETURNING 1
