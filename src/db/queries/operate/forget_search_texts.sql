-- Removes the search texts of this person's finished mails.
UPDATE outbox SET search_text = NULL WHERE id IN {mails_to_forget} AND search_text IS NOT NULL
