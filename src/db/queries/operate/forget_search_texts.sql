-- Removes the search texts of a person's finished mails. This is a step of `sealpost forget`, which erases one person's
-- data.
--
-- {mails_to_forget} lists the ids of the finished mails that have the person in `to` or mention them.
-- A mail that the person is only taken out of keeps its content, so it must stay {hidden_from} whom its text has said.
UPDATE outbox AS o
SET search_text = NULL, hidden_from = {hidden_from}
WHERE id IN (SELECT id FROM {mails_to_forget} UNION ALL SELECT id FROM {mails_taken_out_of}) AND search_text IS NOT NULL
