-- Deletes the letters of this person's finished mails. It runs after the statements that search these letters.
DELETE FROM letters WHERE outbox_id IN {mails_to_forget}
RETURNING 1
