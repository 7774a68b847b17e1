-- Deletes this person's lead.
DELETE FROM leads WHERE email = :email RETURNING 1
