-- Deletes the links to the secrets of this person's finished mails.
DELETE FROM letter_secrets WHERE outbox_id IN {mails_to_forget}
