-- Condition on an unfinished row of `outbox`: the mail is queued as soon as it is due. Bulk mails (mass mailings) are
-- instead admitted to the queue gradually, unless they were queued already or the provider may have accepted an attempt
-- (`doubts`).
--
-- It must equal the condition of the partial index `outbox_due_single`, or SQLite cannot use that index.
(bulk = 0 OR doubts > 0 OR status IN ('enqueued', 'processing'))
