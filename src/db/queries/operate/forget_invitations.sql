-- Deletes a person's invitations. This is a step of `forget`, which erases one person's data.
DELETE FROM invitations WHERE email = :email RETURNING 1
