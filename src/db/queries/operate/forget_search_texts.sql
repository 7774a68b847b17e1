-- Removes the search texts of a person's finished mails. This is a step of `forget`, which erases one person's data.
UPDATE outbox
SET search_text = NULL
WHERE id IN {mails_to_forget} AND search_text IS NOT NULL
