-- Removes the search texts of a person's finished mails. This is a step of `sealpost forget`, which erases one person's
-- data.
--
-- {mails_to_forget} lists the ids of the finished mails that went to the person or mention them.
UPDATE outbox
SET search_text = NULL
WHERE id IN {mails_to_forget} AND search_text IS NOT NULL
