-- Deletes the letters of this person's finished mails.
DELETE FROM letters WHERE outbox_id IN {mails_to_forget}
RETURNING 1
